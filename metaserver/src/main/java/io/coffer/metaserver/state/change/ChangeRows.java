package io.coffer.metaserver.state.change;

import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.change.ChangeTotals;
import io.coffer.common.metadata.change.RefusedChange;
import io.coffer.metaserver.store.Family;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.ScalarRows;
import io.coffer.metaserver.store.Table;
import io.coffer.proto.metadata.ChangeMessages;
import java.nio.ByteBuffer;

/** The tables and row keys of change logs. See {@code docs/internals/formats/change-log.md}. */
final class ChangeRows {
    static final Table<ChangeTotals> TOTALS = Table.ofMessages(
            Family.RECLAIM, ChangeMessages.ChangeTotals.parser(), ChangeTotals::toMessage, ChangeTotals::fromMessage);
    static final Table<ChangeMessages.ChangeLogRow> LOGS =
            Table.ofMessages(Family.RECLAIM, ChangeMessages.ChangeLogRow.parser(), row -> row, row -> row);
    static final Table<ChangeMessages.ChangeRow> ENTRIES =
            Table.ofMessages(Family.RECLAIM, ChangeMessages.ChangeRow.parser(), row -> row, row -> row);
    static final Table<ByteBuffer> DEFINITIONS = new Table<>(Family.RECLAIM, ScalarRows.BYTES);
    static final Table<RefusedChange> SET_ASIDE =
            Table.ofRecords(Family.RECLAIM, RefusedChange.class, ChangeMessages.RefusedChange.getDefaultInstance());
    static final Table<Long> SET_ASIDE_COUNTS = new Table<>(Family.RECLAIM, ScalarRows.NUMBER);
    static final Table<Boolean> DUE = new Table<>(Family.RECLAIM, ScalarRows.PRESENT);

    private static final byte TOTALS_PART = 9;
    private static final byte LOGS_PART = 10;
    private static final byte DEFINITIONS_PART = 11;
    private static final byte DUE_PART = 12;
    private static final byte ENTRIES_PART = 13;
    private static final byte EARLIER_DEFINITIONS_PART = 14;

    private static final byte PROGRESS_PART = 15;
    private static final byte SET_ASIDE_PART = 16;
    private static final byte SET_ASIDE_COUNTS_PART = 17;

    private ChangeRows() {}

    /** A row of {@link #DEFINITIONS} with the progress that a consumer has noted. */
    static byte[] progress(BucketId bucket, String consumer) {
        return row(PROGRESS_PART, bucket.value(), Keys.utf8(consumer));
    }

    /** The prefix of the changes that a consumer has set aside. Its name has no zero byte. */
    static byte[] setAside(BucketId bucket, String consumer) {
        return row(SET_ASIDE_PART, bucket.value(), Keys.utf8(consumer + '\0'));
    }

    static byte[] setAside(BucketId bucket, String consumer, long number) {
        byte[] prefix = setAside(bucket, consumer);
        return ByteBuffer.allocate(prefix.length + Long.BYTES)
                .put(prefix)
                .putLong(number)
                .array();
    }

    static byte[] setAsideCount(BucketId bucket, String consumer) {
        return row(SET_ASIDE_COUNTS_PART, bucket.value(), Keys.utf8(consumer));
    }

    static byte[] totals() {
        return new byte[] {TOTALS_PART};
    }

    static byte[] log(BucketId bucket) {
        return row(LOGS_PART, bucket.value(), new byte[0]);
    }

    static byte[] definition(BucketId bucket, String consumer) {
        return row(DEFINITIONS_PART, bucket.value(), Keys.utf8(consumer));
    }

    /** The definition that applied to the entries up to a number. */
    static byte[] definition(BucketId bucket, String consumer, long last) {
        byte[] name = Keys.utf8(consumer);
        return row(
                EARLIER_DEFINITIONS_PART,
                bucket.value(),
                ByteBuffer.allocate(Long.BYTES + name.length)
                        .putLong(last)
                        .put(name)
                        .array());
    }

    static byte[] due(long millis, long bucket) {
        return row(DUE_PART, millis, Keys.number(bucket));
    }

    static BucketId bucketOfDue(byte[] row) {
        return new BucketId(ByteBuffer.wrap(row).getLong(1 + Long.BYTES));
    }

    static byte[] entry(BucketId bucket, long number) {
        return row(ENTRIES_PART, bucket.value(), Keys.number(number));
    }

    private static byte[] row(byte part, long number, byte[] rest) {
        return ByteBuffer.allocate(1 + Long.BYTES + rest.length)
                .put(part)
                .putLong(number)
                .put(rest)
                .array();
    }
}
