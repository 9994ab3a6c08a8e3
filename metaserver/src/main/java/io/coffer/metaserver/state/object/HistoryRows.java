package io.coffer.metaserver.state.object;

import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.recovery.BucketActivity;
import io.coffer.metaserver.store.Family;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.ScalarRows;
import io.coffer.metaserver.store.Table;
import io.coffer.proto.metadata.RecoveryMessages;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The tables and row keys of the history that a recovery window records. See {@code docs/internals/formats/recovery-window.md}. */
public final class HistoryRows {
    /** Removed versions. They lie behind the live versions of all buckets, so a walk over the family meets them and a listing does not. */
    public static final Table<StoredVersion> KEPT = ObjectRows.VERSIONS;

    /** By key and time: the sequence of the version that was the newest until then. */
    public static final Table<Long> TENURES = new Table<>(Family.RECLAIM, ScalarRows.NUMBER);

    /** Names the rows of both tables in the order in which they expire. */
    public static final Table<RecoveryMessages.JournalRow> JOURNAL =
            Table.ofMessages(Family.RECLAIM, RecoveryMessages.JournalRow.parser(), row -> row, row -> row);

    public static final Table<BucketActivity> ACTIVITY = Table.ofMessages(
            Family.RECLAIM,
            RecoveryMessages.BucketActivity.parser(),
            BucketActivity::toMessage,
            BucketActivity::fromMessage);

    private static final byte KEPT_BIT = (byte) 0x80;
    private static final byte TENURES_PART = 0x41;
    private static final byte JOURNAL_PART = 0x42;
    private static final byte ACTIVITY_PART = 0x43;

    private HistoryRows() {}

    /** The place in {@link #KEPT} that corresponds to a row or a bound of the live versions. */
    public static byte[] kept(byte @Nullable [] live) {
        byte[] row = Objects.requireNonNull(live).clone();
        row[0] |= KEPT_BIT;
        return row;
    }

    /** A version can be removed twice, because a rollback or replication can bring it back. */
    public static byte[] kept(BucketId bucket, byte[] key, long sequence, long removedMicros) {
        return kept(Keys.escape(bucket, key, 2 * Long.BYTES)
                .putLong(~sequence)
                .putLong(removedMicros)
                .array());
    }

    public static boolean isKept(byte[] versionRow) {
        return (versionRow[0] & KEPT_BIT) != 0;
    }

    /** The bucket in a row of a live or a kept version. */
    public static BucketId bucketOf(byte[] versionRow) {
        return new BucketId(Keys.numberOf(versionRow) & Long.MAX_VALUE);
    }

    static long sequenceOf(byte[] keptRow) {
        return ~ByteBuffer.wrap(keptRow).getLong(keptRow.length - 2 * Long.BYTES);
    }

    /** The time at the end of a row of {@link #KEPT}, {@link #TENURES} or {@link #JOURNAL}. */
    public static long microsOf(byte[] row) {
        return ByteBuffer.wrap(row).getLong(row.length - Long.BYTES);
    }

    /** The place in {@link #TENURES} that corresponds to a bound of the live versions. */
    public static byte[] tenures(byte @Nullable [] live) {
        return ByteBuffer.allocate(1 + Objects.requireNonNull(live).length)
                .put(TENURES_PART)
                .put(live)
                .array();
    }

    public static byte[] tenure(BucketId bucket, byte[] key, long endMicros) {
        return tenures(Keys.escape(bucket, key, Long.BYTES).putLong(endMicros).array());
    }

    public static byte[] tenureKey(byte[] row) {
        return Keys.escapedKey(Arrays.copyOfRange(row, 1, row.length));
    }

    public static byte[] journal(BucketId bucket, long tick) {
        return timed(JOURNAL_PART, bucket, tick, new byte[0]);
    }

    /** With an empty actor, this is the first row of the minute. */
    public static byte[] activity(BucketId bucket, long minute, String actor) {
        return timed(ACTIVITY_PART, bucket, minute, Keys.utf8(actor));
    }

    private static byte[] timed(byte part, BucketId bucket, long time, byte[] rest) {
        return ByteBuffer.allocate(1 + 2 * Long.BYTES + rest.length)
                .put(part)
                .putLong(bucket.value())
                .putLong(time)
                .put(rest)
                .array();
    }
}
