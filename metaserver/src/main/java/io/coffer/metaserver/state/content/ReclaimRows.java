package io.coffer.metaserver.state.content;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.PartitionId;
import io.coffer.common.id.UploadId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.metaserver.store.Family;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.ScalarRows;
import io.coffer.metaserver.store.Table;
import io.coffer.proto.metadata.ValueMessages;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** The tables and row keys of the reclaim queue. See {@code docs/internals/formats/metadata-rows.md}. */
public final class ReclaimRows {
    /** The part of the queue that lists extents. */
    public static final Table<ExtentSlice> DUE_EXTENTS = Table.ofMessages(
            Family.RECLAIM, ValueMessages.ExtentSlice.parser(), ExtentSlice::toMessage, ExtentSlice::fromMessage);

    /** The part of the queue that lists what is to be released; the key says it all. */
    public static final Table<Boolean> DUE_RELEASES = new Table<>(Family.RECLAIM, ScalarRows.PRESENT);

    /** The number of postponed deletions of each volume that has any. The extents themselves are rows of {@link #DUE_EXTENTS}. */
    public static final Table<Long> POSTPONED_COUNTS = new Table<>(Family.RECLAIM, ScalarRows.NUMBER);

    /** The stored bytes of each volume's replaced runs that wait for their release. */
    public static final Table<Long> REPLACED_BYTES = new Table<>(Family.RECLAIM, ScalarRows.NUMBER);

    /** No release is due before this many milliseconds since 1970; see {@link ReclaimQueue}. */
    public static final byte[] RELEASES_HEAD = Keys.utf8("releases_head");

    /** The same for extents. */
    public static final byte[] EXTENTS_HEAD = Keys.utf8("extents_head");

    /** The microseconds by which the {@link QueueClock} is ahead of the group's time. */
    public static final byte[] QUEUE_LEAD = Keys.utf8("queue_lead");

    /** The group's time before the last batch at which it stood still. */
    public static final byte[] STALLED_CLOCK = Keys.utf8("stalled_clock");

    /** The time of day of that batch. */
    public static final byte[] STALLED_STAMP = Keys.utf8("stalled_stamp");

    private static final byte EXTENTS = 1;
    private static final byte RELEASES = 2;
    private static final byte POSTPONED = 7;
    private static final byte POSTPONED_COUNT = 8;
    private static final byte REPLACED = 27;
    private static final byte RETIRED_CONTENT = 1;
    private static final byte UPLOAD_PARTS = 2;
    private static final byte ASSEMBLY_PARTS = 3;
    private static final byte PARTITION_UPLOADS = 4;
    private static final byte CHAIN_END = 5;
    private static final byte CLIENT_TOKEN = 6;
    private static final byte RESTORED_COPY = 7;
    private static final byte RESTORE_ROW = 8;
    private static final byte HISTORY = 9;

    private ReclaimRows() {}

    /** A row of {@link Family#RECLAIM} for an extent. */
    public static byte[] dueExtent(long dueMillis, ExtentId extent) {
        return ByteBuffer.allocate(1 + 3 * Long.BYTES)
                .put(EXTENTS)
                .putLong(dueMillis)
                .putLong(extent.high())
                .putLong(extent.low())
                .array();
    }

    /** Before every extent that is due at {@code dueMillis} or later. */
    public static byte[] extentsDueFrom(long dueMillis) {
        return ByteBuffer.allocate(1 + Long.BYTES)
                .put(EXTENTS)
                .putLong(dueMillis)
                .array();
    }

    /** A row of {@link Family#RECLAIM} for something to be released. */
    public static byte[] dueRelease(long dueMillis, ReleaseTask task) {
        ByteBuffer row = ByteBuffer.allocate(2 + 3 * Long.BYTES).put(RELEASES).putLong(dueMillis);
        switch (task) {
            case ReleaseTask.RetiredContent(long id) -> row.put(RETIRED_CONTENT).putLong(id);
            case ReleaseTask.UploadParts(UploadId upload) ->
                row.put(UPLOAD_PARTS).putLong(upload.high()).putLong(upload.low());
            case ReleaseTask.AssemblyParts(UploadId upload) ->
                row.put(ASSEMBLY_PARTS).putLong(upload.high()).putLong(upload.low());
            case ReleaseTask.PartitionUploads(PartitionId partition) ->
                row.put(PARTITION_UPLOADS).putLong(partition.value());
            case ReleaseTask.RestoredCopy(ExtentId remote) ->
                row.put(RESTORED_COPY).putLong(remote.high()).putLong(remote.low());
            case ReleaseTask.RestoreRow(BucketId bucket, long slot) ->
                row.put(RESTORE_ROW).putLong(bucket.value()).putLong(slot);
            case ReleaseTask.History(BucketId bucket, long generation) ->
                row.put(HISTORY).putLong(bucket.value()).putLong(generation);
            case ReleaseTask.ChainEnd(long chain, long end) ->
                row.put(CHAIN_END).putLong(chain).putLong(end);
            case ReleaseTask.ClientTokenRow(long high, long low) ->
                row.put(CLIENT_TOKEN).putLong(high).putLong(low);
        }
        return Arrays.copyOf(row.array(), row.position());
    }

    /** Before everything that is to be released at {@code dueMillis} or later. */
    public static byte[] releasesDueFrom(long dueMillis) {
        return ByteBuffer.allocate(1 + Long.BYTES)
                .put(RELEASES)
                .putLong(dueMillis)
                .array();
    }

    /** When what a row of {@link Family#RECLAIM} says is due. */
    public static long dueMillis(byte[] row) {
        return ByteBuffer.wrap(row).getLong(1);
    }

    /** The task in a row's key that {@link #dueRelease} made. */
    public static ReleaseTask releaseTask(byte[] row) {
        ByteBuffer task = ByteBuffer.wrap(row).position(1 + Long.BYTES);
        byte kind = task.get();
        return switch (kind) {
            case RETIRED_CONTENT -> new ReleaseTask.RetiredContent(task.getLong());
            case UPLOAD_PARTS -> new ReleaseTask.UploadParts(new UploadId(task.getLong(), task.getLong()));
            case ASSEMBLY_PARTS -> new ReleaseTask.AssemblyParts(new UploadId(task.getLong(), task.getLong()));
            case PARTITION_UPLOADS -> new ReleaseTask.PartitionUploads(new PartitionId(task.getLong()));
            case RESTORED_COPY -> new ReleaseTask.RestoredCopy(new ExtentId(task.getLong(), task.getLong()));
            case RESTORE_ROW -> new ReleaseTask.RestoreRow(new BucketId(task.getLong()), task.getLong());
            case HISTORY -> new ReleaseTask.History(new BucketId(task.getLong()), task.getLong());
            case CHAIN_END -> new ReleaseTask.ChainEnd(task.getLong(), task.getLong());
            case CLIENT_TOKEN -> new ReleaseTask.ClientTokenRow(task.getLong(), task.getLong());
            default -> throw new IllegalArgumentException("unknown kind of release: " + kind);
        };
    }

    /** The prefix of a volume's postponed deletions. */
    public static byte[] postponed(VolumeId volume) {
        return ByteBuffer.allocate(1 + Long.BYTES)
                .put(POSTPONED)
                .putLong(volume.value())
                .array();
    }

    public static byte[] postponed(VolumeId volume, ExtentId extent) {
        return ByteBuffer.allocate(1 + 3 * Long.BYTES)
                .put(postponed(volume))
                .put(ContentRows.extent(extent))
                .array();
    }

    /** The prefix of all rows of {@link #POSTPONED_COUNTS}. */
    public static byte[] postponedCounts() {
        return new byte[] {POSTPONED_COUNT};
    }

    public static byte[] postponedCount(VolumeId volume) {
        return ByteBuffer.allocate(1 + Long.BYTES)
                .put(POSTPONED_COUNT)
                .putLong(volume.value())
                .array();
    }

    /** The prefix of all rows of {@link #REPLACED_BYTES}. */
    public static byte[] replacedBytes() {
        return new byte[] {REPLACED};
    }

    public static byte[] replacedBytes(VolumeId volume) {
        return ByteBuffer.allocate(1 + Long.BYTES)
                .put(REPLACED)
                .putLong(volume.value())
                .array();
    }

    /** The volume in a key of {@link #POSTPONED_COUNTS} or {@link #REPLACED_BYTES}. */
    public static VolumeId volume(byte[] row) {
        return new VolumeId(ByteBuffer.wrap(row).getLong(1));
    }
}
