package io.coffer.metaserver.background.reclaim;

import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.split.NeededReply;
import io.coffer.common.metadata.split.SplitQuery;
import io.coffer.metaserver.background.step.Calls;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the extents that other groups need, because a fork leaves two groups naming the same chunks. A group that no longer needs an extent never
 * needs it again, so the last one to give it up finds no other, and deletes the chunks.
 */
public final class SharedExtents {
    /** The due time from which a group keeps its queued extents for a backup. */
    @FunctionalInterface
    interface KeptFrom {
        long of(GroupId group) throws MetadataUnavailableException;
    }

    /** Counts only references. */
    public static final KeptFrom NOTHING_KEPT = _ -> Long.MAX_VALUE;

    private SharedExtents() {}

    /** Follows the forks through which an extent can have passed. Each answer names its group's relatives, so a fork during the search is not missed. */
    public static Set<ExtentId> neededElsewhere(Calls calls, GroupId self, List<ExtentId> extents, KeptFrom kept)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        record Visit(GroupId group, long newestMillis) {}
        Set<ExtentId> needed = new HashSet<>();
        Set<GroupId> seen = new HashSet<>(Set.of(self));
        Deque<Visit> visits = new ArrayDeque<>();
        calls.ask(self, new SplitQuery.GetSplitState())
                .history()
                .relatives()
                .reversed()
                .forEach(relative -> visits.add(new Visit(relative.group(), relative.newestMillis())));
        for (Visit visit = visits.poll(); visit != null; visit = visits.poll()) {
            long newest = visit.newestMillis();
            GroupId group = visit.group();
            List<ExtentId> asked = extents.stream()
                    .filter(id -> id.birthMillis() <= newest && !needed.contains(id))
                    .toList();
            if (!asked.isEmpty() && seen.add(group)) {
                NeededReply answer = calls.ask(group, new SplitQuery.FindNeeded(asked, kept.of(group)));
                needed.addAll(answer.extents());
                answer.history()
                        .relatives()
                        .reversed()
                        .forEach(next -> visits.add(new Visit(next.group(), Math.min(newest, next.newestMillis()))));
            }
        }
        return needed;
    }
}
