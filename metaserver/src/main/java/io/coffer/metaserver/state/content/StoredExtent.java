package io.coffer.metaserver.state.content;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.object.ExtentSlice;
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
 */
public record StoredExtent(
        VolumeId volume,
        long length,
        long references,
        long dueMillis,
        @Nullable BucketId packedBy,
        long liveBytes) {
    /** In place of the bucket of a pack that a restore has found. No bucket has this id, so only the weekly walk repacks it. */
    public static final BucketId RESTORED = new BucketId(Long.MAX_VALUE);

    /** The same for a pack that also has bytes that the backup lacks. A newer backup may need them, so its chunks become orphans when it is released. */
    public static final BucketId RESTORED_IN_PART = new BucketId(Long.MAX_VALUE - 1);

    public StoredExtent {
        if (references < 0 || references > 0 && dueMillis != 0) {
            throw new IllegalArgumentException("an extent with " + references + " references, due " + dueMillis);
        }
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
                packedBy == null ? 0 : liveBytes + count * slice.extentLength());
    }

    public StoredExtent withPackedBy(BucketId bucket) {
        return new StoredExtent(volume, length, references, dueMillis, bucket, liveBytes);
    }

    public StoredExtent withReferences(long newReferences, long newDueMillis) {
        return new StoredExtent(
                volume, length, newReferences, newDueMillis, packedBy, newReferences == 0 ? 0 : liveBytes);
    }

    RowMessages.ExtentRow toRow() {
        return RowMessages.ExtentRow.newBuilder()
                .setVolume(volume.value())
                .setLength(length)
                .setReferences(references)
                .setDueMillis(dueMillis)
                .setPackedBy(packedBy == null ? 0 : packedBy.value())
                .setLiveBytes(liveBytes)
                .build();
    }

    static StoredExtent fromRow(RowMessages.ExtentRow row) {
        return new StoredExtent(
                new VolumeId(row.getVolume()),
                row.getLength(),
                row.getReferences(),
                row.getDueMillis(),
                row.getPackedBy() == 0 ? null : new BucketId(row.getPackedBy()),
                row.getLiveBytes());
    }
}
