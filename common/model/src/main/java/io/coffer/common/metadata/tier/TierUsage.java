package io.coffer.common.metadata.tier;

import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.TierMessages;

/**
 * The extents of a remote tier, and the waiting work of all classes.
 *
 * @param extents those in use, including those of versions that were deleted in the last minutes
 * @param bytes the stored bytes of these extents
 * @param deleting the extents that wait to be deleted at the remote
 */
public record TierUsage(long extents, long bytes, long deleting, long queuedKeys, long pendingRestores)
        implements Reply {
    public static final TierUsage NONE = new TierUsage(0, 0, 0, 0, 0);

    public TierUsage plus(TierUsage other) {
        return new TierUsage(
                extents + other.extents,
                bytes + other.bytes,
                deleting + other.deleting,
                queuedKeys + other.queuedKeys,
                pendingRestores + other.pendingRestores);
    }

    public TierMessages.TierUsage toMessage() {
        return TierMessages.TierUsage.newBuilder()
                .setExtents(extents)
                .setBytes(bytes)
                .setDeleting(deleting)
                .setQueuedKeys(queuedKeys)
                .setPendingRestores(pendingRestores)
                .build();
    }

    public static TierUsage fromMessage(TierMessages.TierUsage m) {
        return new TierUsage(m.getExtents(), m.getBytes(), m.getDeleting(), m.getQueuedKeys(), m.getPendingRestores());
    }
}
