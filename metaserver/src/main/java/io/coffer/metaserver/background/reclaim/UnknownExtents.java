package io.coffer.metaserver.background.reclaim;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.reclaim.ReclaimQuery;
import io.coffer.metaserver.background.step.Calls;
import io.coffer.metaserver.background.step.Groups;
import io.coffer.metaserver.state.StateLimits;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/** Finds the extents that no bucket group knows. Used by one thread. */
final class UnknownExtents {
    private final Calls calls;
    private final Groups groups;

    UnknownExtents(Calls calls, Groups groups) {
        this.calls = calls;
        this.groups = groups;
    }

    /**
     * Removes the known extents from a set. Reading the same range of ids from each group clears nearly all of them at a cost that does not grow
     * with the number of groups. An extent stays in the set only if every group has also denied it by name.
     */
    void retainUnknown(ClusterMap map, Set<ExtentId> suspects)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        if (suspects.isEmpty()) {
            return;
        }
        // The current map names all groups of a cluster. A group that was omitted would lose its objects.
        List<GroupId> all = map.groups().isEmpty()
                ? groups.all()
                : map.groups().keySet().stream()
                        .filter(group -> !group.isSystem())
                        .sorted()
                        .toList();
        ExtentId first = Collections.min(suspects);
        ExtentId last = Collections.max(suspects);
        for (GroupId group : all) {
            removeListed(group, first, last, suspects);
        }
        removeNamed(all, suspects);
        for (ClusterMap asked = map; !suspects.isEmpty() && !asked.groups().isEmpty(); ) {
            // A group that has forked meanwhile may have dropped extents that its child names.
            ClusterMap now = calls.map();
            List<GroupId> forked = now.bucketGroupsSince(asked);
            if (forked.isEmpty()) {
                return;
            }
            removeNamed(forked, suspects);
            asked = now;
        }
    }

    private void removeNamed(List<GroupId> groups, Set<ExtentId> suspects)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        for (GroupId group : groups) {
            List<ExtentId> asked = suspects.stream().sorted().toList();
            suspects.clear();
            for (int from = 0; from < asked.size(); from += ReclaimLimits.COMPARED_PER_STEP) {
                List<ExtentId> page =
                        asked.subList(from, Math.min(asked.size(), from + ReclaimLimits.COMPARED_PER_STEP));
                suspects.addAll(calls.ask(group, new ReclaimQuery.FindUnreferenced(page))
                        .extents());
            }
        }
    }

    /** Stops where the group has so many extents in the range that asking by name is cheaper. */
    private void removeListed(GroupId group, ExtentId first, ExtentId last, Set<ExtentId> suspects)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        ExtentId from = first;
        for (long left = 4L * suspects.size(); left > 0; left -= StateLimits.MAX_EXTENTS) {
            int limit = (int) Math.min(left, StateLimits.MAX_EXTENTS);
            List<ExtentId> known = calls.ask(group, new ReclaimQuery.ListExtents(from, last, limit))
                    .extents();
            known.forEach(suspects::remove);
            if (known.size() < limit) {
                return;
            }
            from = known.getLast();
        }
    }
}
