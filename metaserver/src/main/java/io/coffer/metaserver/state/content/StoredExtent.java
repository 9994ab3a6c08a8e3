package io.coffer.metaserver.state.content;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.metaserver.state.cluster.ClusterVersionRules;
import io.coffer.metaserver.store.Transaction;
import io.coffer.proto.metadata.RowMessages;
import org.jspecify.annotations.Nullable;

/**
 * An extent that this group was the first to commit.
 *
 * @param length bytes of the whole extent
 * @param references runs that lie in it; at 0 it is on the reclaim queue
 * @param dueMillis where on the queue; 0 while it is referenced
 * @param packedBy for a pack, the bucket for which it was written; otherwise null
 * @param liveBytes for a pack, the stored lengths of the runs that lie in it
 * @param deletedMillis for a pack, the queue's time at which it last released a run that had not moved; otherwise 0
 * @param replaced whether it is on the queue because its last run has moved to another copy
 */
public record StoredExtent(
        VolumeId volume,
        long length,
        long references,
        long dueMillis,
        @Nullable BucketId packedBy,
        long liveBytes,
        long deletedMillis,
        boolean replaced) {
    /** In place of the bucket of a pack that a restore has found. No bucket has this id, so only the weekly walk repacks it. */
    public static final BucketId RESTORED = new BucketId(Long.MAX_VALUE);

    /** The same for a pack that also has bytes that the backup lacks. A newer backup may need them, so its chunks become orphans when it is released. */
    public static final BucketId RESTORED_IN_PART = new BucketId(Long.MAX_VALUE - 1);

    public StoredExtent {
        if (references < 0 || references > 0 && dueMillis != 0) {
            throw new IllegalArgumentException("an extent with " + references + " references, due " + dueMillis);
        }
    }

    public StoredExtent(
            VolumeId volume,
            long length,
            long references,
            long dueMillis,
            @Nullable BucketId packedBy,
            long liveBytes) {
        this(volume, length, references, dueMillis, packedBy, liveBytes, 0, false);
    }

    /** An extent that is not a pack. */
    public StoredExtent(VolumeId volume, long length, long references, long dueMillis) {
        this(volume, length, references, dueMillis, null, 0);
    }

    /** The row with a run more or less: {@code count} is 1 or -1. */
    public StoredExtent plusRun(ExtentSlice slice, int count) {
        return new StoredExtent(
                volume,
                length,
                references + count,
                0,
                packedBy,
                packedBy == null ? 0 : liveBytes + count * slice.extentLength(),
                deletedMillis,
                false);
    }

    public StoredExtent withPackedBy(BucketId bucket) {
        return new StoredExtent(volume, length, references, dueMillis, bucket, liveBytes, deletedMillis, replaced);
    }

    public StoredExtent withReferences(long newReferences, long newDueMillis) {
        return new StoredExtent(
                volume,
                length,
                newReferences,
                newDueMillis,
                packedBy,
                newReferences == 0 ? 0 : liveBytes,
                deletedMillis,
                replaced);
    }

    /** The row of a pack that has lost a run to a deletion. */
    public StoredExtent withDeletion(Transaction tx, long nowMillis) {
        return packedBy == null || !marksReplaced(tx)
                ? this
                : new StoredExtent(
                        volume,
                        length,
                        references,
                        dueMillis,
                        packedBy,
                        liveBytes,
                        QueueClock.at(tx, nowMillis),
                        replaced);
    }

    /** The row for the queue, if the last user of the extent has its bytes elsewhere. */
    public StoredExtent asReplaced(Transaction tx) {
        return new StoredExtent(
                volume, length, references, dueMillis, packedBy, liveBytes, deletedMillis, marksReplaced(tx));
    }

    /** Whether the rows of a group tell replaced bytes from deleted ones. */
    public static boolean marksReplaced(Transaction tx) {
        return ClusterVersionRules.hasReached(tx, KnownVersions.RELEASE_0_4);
    }

    /** Whether all bytes that a backup with this mark may name have later copies. A pack may still hold objects that were deleted since. */
    boolean isReplacedFor(long markMillis) {
        return replaced && deletedMillis < markMillis;
    }

    RowMessages.ExtentRow toRow() {
        return RowMessages.ExtentRow.newBuilder()
                .setVolume(volume.value())
                .setLength(length)
                .setReferences(references)
                .setDueMillis(dueMillis)
                .setPackedBy(packedBy == null ? 0 : packedBy.value())
                .setLiveBytes(liveBytes)
                .setDeletedMillis(deletedMillis)
                .setReplaced(replaced)
                .build();
    }

    static StoredExtent fromRow(RowMessages.ExtentRow row) {
        return new StoredExtent(
                new VolumeId(row.getVolume()),
                row.getLength(),
                row.getReferences(),
                row.getDueMillis(),
                row.getPackedBy() == 0 ? null : new BucketId(row.getPackedBy()),
                row.getLiveBytes(),
                row.getDeletedMillis(),
                row.getReplaced());
    }
}
