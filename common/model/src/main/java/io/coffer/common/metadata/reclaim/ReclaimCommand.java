package io.coffer.common.metadata.reclaim;

import io.coffer.common.id.ExtentId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.BucketGroupCommand;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.PartitionRef;
import java.util.List;

/** Commands that change the reclaim queue, through which the bytes of removed versions and parts are given back. */
public sealed interface ReclaimCommand<R extends Reply> extends BucketGroupCommand<R> {
    /** Takes extents off the reclaim queue, after their chunks were deleted on every member. */
    record ForgetExtents(List<ExtentId> extents) implements ReclaimCommand<Reply.Done> {}

    /** Releases the extents of discarded uploads and assemblies that are due, a bounded number of part rows at a time. */
    record ReleaseParts(int maxParts) implements ReclaimCommand<ReleasedReply> {}

    /** Makes the group refuse new extents in these volumes with NO_SUCH_VOLUME, permanently. It precedes their deletion. */
    record FenceVolumes(List<VolumeId> volumes) implements ReclaimCommand<Reply.Done> {}

    /** Moves queued extents to the postponed deletions of their volumes, because a member has not deleted its chunk. It can be repeated. */
    record PostponeExtents(List<ExtentId> extents) implements ReclaimCommand<Reply.Done> {}

    /**
     * Starts the grace period of a removed version again, because it is still being read. It has no effect on a version that exists, or whose bytes
     * have been released. It needs version 9 of the cluster.
     */
    record ProlongGrace(PartitionRef partition, String key, long sequence) implements ReclaimCommand<Reply.Done> {}
}
