package io.coffer.gateway.api.admin.cluster;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.split.Cut;
import io.coffer.common.metadata.split.PartitionsPage;
import io.coffer.common.metadata.split.SplitQuery;
import io.coffer.common.metadata.split.SplitState;
import io.coffer.common.metadata.standin.ListStandIns;
import io.coffer.common.metadata.standin.StandInsReply;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Asks bucket groups about their partitions and splits, for one request. A group that does not answer has no figures, and fails no list. */
final class SplitSurvey {
    private final MetadataService metadata;
    private final ClusterMap map;
    private final boolean isOffered;
    private final Set<GroupId> silent;

    /** How far the split of a group is. */
    enum Stage {
        NONE,
        COUNTING,
        WAITING,
        PAUSED,
        CLEANING,
        UNKNOWN
    }

    /**
     * @param cut null if none is being prepared
     * @param obstacle the reason why the split does not advance; empty if none is known
     */
    record Split(Stage stage, @Nullable Cut cut, String obstacle) {
        static final Split NONE = new Split(Stage.NONE, null, "");
        static final Split UNASKED = new Split(Stage.UNKNOWN, null, "");

        boolean isServing() {
            return stage != Stage.PAUSED && stage != Stage.UNKNOWN;
        }
    }

    SplitSurvey(MetadataService metadata, ClusterMap map, Collection<GroupId> groups) throws RequestException {
        this.metadata = metadata;
        this.map = map;
        this.isOffered = metadata.hasReached(KnownVersions.DISK_FAULTS);
        this.silent = isOffered ? metadata.silent(groups) : Set.of();
    }

    Split splitOf(GroupId group) {
        if (!isOffered || group.isSystem()) {
            return Split.NONE;
        }
        SplitState state = ask(group, new SplitQuery.GetSplitState());
        if (state == null) {
            return new Split(Stage.UNKNOWN, null, "metadata group " + group.value() + " does not answer");
        }
        Cut cut = state.cut();
        if (state.fork() != null) {
            return new Split(Stage.PAUSED, cut, "");
        }
        if (cut == null) {
            return state.leftovers() ? new Split(Stage.CLEANING, null, "") : Split.NONE;
        }
        return new Split(cut.isCounted() ? Stage.WAITING : Stage.COUNTING, cut, obstacle(group));
    }

    private String obstacle(GroupId group) {
        MetadataGroup planned = map.groups().get(group);
        if (planned != null && planned.move() != null) {
            return "a member of metadata group " + group.value() + " is moving";
        }
        StandInsReply standIns = ask(group, new ListStandIns(null, 0));
        if (standIns != null && standIns.waiting() > 0) {
            return "extents of metadata group " + group.value()
                    + " wait to be erasure-coded; see 'coffer admin repair status'";
        }
        return "";
    }

    /** Null if the group does not tell. */
    @Nullable
    Integer countPartitions(GroupId group) {
        int count = 0;
        long start = 0;
        do {
            PartitionsPage page = ask(group, new SplitQuery.ListPartitions(start));
            if (page == null) {
                return null;
            }
            count += page.partitions().size();
            start = page.next();
        } while (start != 0);
        return count;
    }

    /** Empty if the group does not tell, or has just cut the partition. */
    Optional<PartitionsPage.Load> loadOf(Partition partition) {
        PartitionsPage page = ask(
                partition.group(), new SplitQuery.ListPartitions(partition.id().value()));
        return page == null
                ? Optional.empty()
                : page.partitions().stream()
                        .findFirst()
                        .filter(load -> load.partition().id().equals(partition.id()));
    }

    private <R extends Reply> @Nullable R ask(GroupId group, Query<R> query) {
        try {
            return !isOffered || group.isSystem() || silent.contains(group) ? null : metadata.query(group, query);
        } catch (RefusedException | RequestException e) {
            return null;
        }
    }
}
