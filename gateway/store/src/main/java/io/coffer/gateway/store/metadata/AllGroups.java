package io.coffer.gateway.store.metadata;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.BucketGroupCommand;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.reclaim.ReclaimQuery;
import io.coffer.gateway.core.error.RequestException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Reaches every bucket group, although groups fork meanwhile. A parent answers without its child's rows only once the cluster map names the child, so a
 * search is complete when a map that was read after it has no further group.
 *
 * @param known a map of any age
 */
public record AllGroups(MetadataService metadata, ClusterMap known) {
    /** A question to one group. */
    @FunctionalInterface
    public interface Condition {
        boolean holdsIn(GroupId group) throws RefusedException, RequestException;
    }

    /** Asks each group once, and stops at the first in which the condition does not hold. */
    public boolean allMatch(Condition condition) throws RefusedException, RequestException {
        Set<GroupId> asked = new HashSet<>();
        List<GroupId> groups = known.bucketGroups();
        do {
            for (GroupId group : groups) {
                asked.add(group);
                if (!condition.holdsIn(group)) {
                    return false;
                }
            }
            groups = metadata.clusterMap().bucketGroups().stream()
                    .filter(group -> !asked.contains(group))
                    .toList();
        } while (!groups.isEmpty());
        return true;
    }

    /** Commits a command in each group. Groups that fork later inherit its effect. */
    public void submit(BucketGroupCommand<?> command) throws RefusedException, RequestException {
        allMatch(group -> {
            metadata.submit(group, command);
            return true;
        });
    }

    /** Those of the extents that no group uses or is about to delete. A group is only asked about those that the groups before it do not know. */
    public Set<ExtentId> unnamed(List<ExtentId> extents) throws RefusedException, RequestException {
        List<ExtentId> left = new ArrayList<>(extents);
        if (!left.isEmpty()) {
            allMatch(group -> {
                left.retainAll(Set.copyOf(metadata.query(group, new ReclaimQuery.FindUnreferenced(List.copyOf(left)))
                        .extents()));
                return !left.isEmpty();
            });
        }
        return Set.copyOf(left);
    }
}
