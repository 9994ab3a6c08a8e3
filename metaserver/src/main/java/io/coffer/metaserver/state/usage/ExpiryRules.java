package io.coffer.metaserver.state.usage;

import io.coffer.common.metadata.quota.Quantity;
import io.coffer.common.metadata.usage.Hours;
import io.coffer.common.metadata.usage.UsageExpiry;
import io.coffer.common.metadata.usage.UsageTotals;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.Transaction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/** Deletes old usage records in a monthly pass. The month is that of the lock clock, so a clock that is set forward deletes nothing. */
final class ExpiryRules {
    private static final int MAX_VISITS = 250;
    private static final int MAX_DELETIONS = 5000;

    private ExpiryRules() {}

    static UsageExpiry expire(Transaction tx, Stamp stamp) {
        int horizon = Hours.horizon(stamp.lockMillis());
        UsageExpiry last = tx.get(UsageRows.EXPIRY, UsageRows.EXPIRY_ROW);
        byte[] start = Keys.letter(UsageRows.NOTE_LETTER);
        if (last != null && last.horizon() == horizon) {
            if (!last.next().hasRemaining()) {
                return last;
            }
            start = UsageRows.resume(last.next(), start);
        }
        List<byte[]> expired = new ArrayList<>();
        UsageExpiry progress;
        // Notes and series are adjacent, so one scan of keys visits both.
        try (Rows<?> rows = tx.scan(UsageRows.SERIES, start, Keys.successor(Keys.letter(UsageRows.SERIES_LETTER)))) {
            for (int visits = 0;
                    rows.valid() && visits < MAX_VISITS && collect(tx, rows.key(), horizon, expired);
                    visits++) {
                rows.next();
            }
            progress = new UsageExpiry(horizon, ByteBuffer.wrap(rows.valid() ? rows.key() : new byte[0]));
        }
        expired.forEach(row -> tx.delete(UsageRows.TOTALS, row));
        tx.put(UsageRows.EXPIRY, UsageRows.EXPIRY_ROW, progress);
        return progress;
    }

    /** Collects the expired keys of a note or a series. Returns false if some are left for the next command. */
    private static boolean collect(Reader reader, byte[] row, int horizon, List<byte[]> expired) {
        if (row[0] == UsageRows.NOTE_LETTER) {
            if (Objects.requireNonNull(reader.get(UsageRows.NOTES, row)).hour() < horizon) {
                expired.add(row);
            }
            return true;
        }
        long series = Objects.requireNonNull(reader.get(UsageRows.SERIES, row)).number();
        try (Rows<UsageTotals> totals = reader.scanPrefix(UsageRows.TOTALS, UsageRows.totals(series))) {
            byte[] newest = totals.key();
            totals.seek(UsageRows.totals(series, horizon - 1));
            if (!totals.valid()) {
                return true;
            }
            // Later periods are computed from the last totals before the horizon.
            boolean hasEnded =
                    Arrays.equals(totals.key(), newest) && totals.value().size().equals(Quantity.ZERO);
            for (totals.next(); totals.valid(); totals.next()) {
                if (expired.size() >= MAX_DELETIONS) {
                    return false;
                }
                expired.add(totals.key());
            }
            if (hasEnded) {
                expired.add(newest);
                expired.add(row);
            }
            return true;
        }
    }
}
