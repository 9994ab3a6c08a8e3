package io.coffer.metaserver.state.usage;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.AccountId;
import io.coffer.common.io.Buffers;
import io.coffer.common.metadata.quota.Quantity;
import io.coffer.common.metadata.usage.UsageExpiry;
import io.coffer.common.metadata.usage.UsageName;
import io.coffer.common.metadata.usage.UsageSubject;
import io.coffer.common.metadata.usage.UsageTotals;
import io.coffer.metaserver.store.Family;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Table;
import io.coffer.proto.metadata.UsageMessages;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The tables and row keys of usage records, in the system group. See {@code docs/internals/formats/usage.md}. */
final class UsageRows {
    static final char TOTALS_LETTER = 'H';
    static final char SIZE_LETTER = 'L';
    static final char NOTE_LETTER = 'N';
    static final char SERIES_LETTER = 'S';

    static final Table<Series> SERIES =
            Table.ofRecords(Family.CLUSTER, Series.class, UsageMessages.UsageSeriesRow.getDefaultInstance());
    static final Table<UsageTotals> TOTALS =
            Table.ofRecords(Family.CLUSTER, UsageTotals.class, UsageMessages.UsageTotals.getDefaultInstance());
    static final Table<RecordedSize> SIZES =
            Table.ofRecords(Family.CLUSTER, RecordedSize.class, UsageMessages.RecordedSizeRow.getDefaultInstance());
    static final Table<Note> NOTES =
            Table.ofRecords(Family.CLUSTER, Note.class, UsageMessages.UsageNoteRow.getDefaultInstance());

    static final Table<UsageExpiry> EXPIRY =
            Table.ofRecords(Family.META, UsageExpiry.class, UsageMessages.UsageExpiry.getDefaultInstance());
    static final byte[] EXPIRY_ROW = Keys.utf8("usage-expiry");

    /** In {@code Tables.NUMBERS}. */
    static final byte[] LAST_SERIES_ROW = Keys.utf8("usage-series");

    /** A subject, and the number under which its totals are stored. */
    record Series(UsageSubject subject, long number) {}

    /**
     * The size that a bucket contributes to the totals of a subject and its ancestors.
     *
     * @param outdated whether the bucket may have another tenant or policy now
     */
    record RecordedSize(UsageSubject subject, String policy, Quantity size, boolean outdated) {}

    /** A fact that late deliveries need: the last sequence number of a writer, or the subject of a deleted account. It expires with its hour. */
    record Note(int hour, long sequence, UsageSubject account) {}

    private UsageRows() {}

    static byte[] series(UsageSubject subject) {
        return seriesWithin(subject, subject.depth(), "");
    }

    /**
     * The prefix of the series of one depth within a subject.
     *
     * @param child narrows it to the subject's children of this name, unless it is empty
     */
    static byte[] seriesWithin(UsageSubject subject, int depth, String child) {
        List<byte[]> parts = new ArrayList<>();
        parts.add(new byte[] {SERIES_LETTER, (byte) depth});
        for (UsageName name : subject.path()) {
            parts.add(Keys.utf8(name.name() + '\0'));
            parts.add(Keys.number(name.id()));
        }
        if (!child.isEmpty()) {
            parts.add(Keys.utf8(child + '\0'));
        }
        ByteBuffer key =
                ByteBuffer.allocate(parts.stream().mapToInt(part -> part.length).sum());
        parts.forEach(key::put);
        return key.array();
    }

    /** The prefix of all totals of a series. */
    static byte[] totals(long series) {
        return numbered(TOTALS_LETTER, series, 0).array();
    }

    /** The totals at the end of an hour. Later hours sort first, so one seek finds the totals at any time. */
    static byte[] totals(long series, int hour) {
        return numbered(TOTALS_LETTER, series, Integer.BYTES)
                .putInt(Integer.MAX_VALUE - hour)
                .array();
    }

    static int hourOf(byte[] totals) {
        return Integer.MAX_VALUE - ByteBuffer.wrap(totals).getInt(1 + Long.BYTES);
    }

    static byte[] size(long bucket) {
        return numbered(SIZE_LETTER, bucket, 0).array();
    }

    static byte[] writer(long writer) {
        return numbered(NOTE_LETTER, writer, 1).put((byte) 'w').array();
    }

    static byte[] deletedAccount(AccountId account) {
        return numbered(NOTE_LETTER, IdCodec.encode(account), 1).put((byte) 'a').array();
    }

    private static ByteBuffer numbered(char letter, long number, int more) {
        return ByteBuffer.allocate(1 + Long.BYTES + more).put((byte) letter).putLong(number);
    }

    /** The key at which a scan continues, which is never before the first key of its range. */
    static byte[] resume(ByteBuffer cursor, byte[] first) {
        byte[] key = Buffers.bytes(cursor);
        return Arrays.compareUnsigned(key, first) > 0 ? key : first;
    }
}
