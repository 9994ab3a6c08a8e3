package io.coffer.common.metadata.reclaim;

import io.coffer.common.id.ExtentId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.BucketGroupQuery;
import io.coffer.common.metadata.Reply;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Queries about the reclaim queue, through which the bytes of removed versions and parts are given back. */
public sealed interface ReclaimQuery<R extends Reply> extends BucketGroupQuery<R> {
    /** Which of these extents nothing in the group references or is about to reclaim. */
    record FindUnreferenced(List<ExtentId> extents) implements ReclaimQuery<ExtentsReply> {}

    /** Extents on the reclaim queue that are due at a time of the queue's clock, oldest first. */
    record DueExtents(long fromMillis, long nowMillis, int limit) implements ReclaimQuery<ReclaimReply> {
        public DueExtents(long nowMillis, int limit) {
            this(0, nowMillis, limit);
        }
    }

    /**
     * Searches the due extents that are kept for a backup for those in certain volumes, oldest first. A long queue is searched in parts.
     *
     * @param markMillis the backup's mark, from which extents are kept
     * @param fromMillis the due time at which the search goes on
     * @param onlyReplaced whether to find only extents that a restore can do without, because it finds later copies of their bytes
     */
    record FindKept(long markMillis, long fromMillis, List<VolumeId> volumes, boolean onlyReplaced, int limit)
            implements ReclaimQuery<KeptReply> {}

    /** Reads the queue's clock, and adds up the extents that came due between {@code fromMillis} and that time. A long stretch is answered in parts. */
    record MeasureQueue(long fromMillis) implements ReclaimQuery<QueueReply> {
        /** Reads only the clock. */
        public static final MeasureQueue CLOCK = new MeasureQueue(Long.MAX_VALUE);
    }

    /** Finds the volumes among these that hold an extent of the group, referenced or queued. One query reads one page of the extents. */
    record FindUsedVolumes(List<VolumeId> volumes, @Nullable ExtentId after)
            implements ReclaimQuery<UsedVolumesReply> {}

    /** Lists the extents of a volume whose deletion is postponed, in the order of their ids. */
    record ListPostponed(VolumeId volume, @Nullable ExtentId after, int limit) implements ReclaimQuery<ReclaimReply> {}

    /**
     * Searches the rows that outlive their objects for the first one that keeps plaintext. Send it only from cluster version 9 on.
     *
     * @param position empty, or from an earlier reply
     * @param packsBeforeMillis a pack in use, or a restored copy, that was born before this time counts as plaintext
     */
    record FindTrace(ByteBuffer position, long packsBeforeMillis) implements ReclaimQuery<TraceReply> {
        public FindTrace {
            position = position.asReadOnlyBuffer();
        }
    }

    /** Summarises the waiting work. Its cost does not depend on the number of extents. */
    record GetReclaimBacklog() implements ReclaimQuery<ReclaimBacklog> {}

    /** Lists the group's extents, referenced or not, in an inclusive range of ids. */
    record ListExtents(ExtentId first, ExtentId last, int limit) implements ReclaimQuery<ExtentsReply> {}
}
