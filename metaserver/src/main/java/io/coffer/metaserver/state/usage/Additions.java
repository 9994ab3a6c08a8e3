package io.coffer.metaserver.state.usage;

import io.coffer.common.metadata.usage.UsageSubject;
import io.coffer.common.metadata.usage.UsageTotals;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.Tables;
import io.coffer.metaserver.store.Transaction;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Collects the additions of one command, so that the rows of a shared account, tenant or cluster are read and written once. */
final class Additions {
    /** In the order of arrival, because every member must give new series the same numbers. */
    private final Map<Slot, UsageTotals> sums = new LinkedHashMap<>();

    private record Slot(UsageSubject subject, int hour) {}

    /** Adds to a subject and to all its ancestors. */
    void add(UsageSubject subject, int hour, UsageTotals addition) {
        for (int depth = 0; depth <= subject.depth(); depth++) {
            sums.merge(new Slot(subject.ancestor(depth), hour), addition, UsageTotals::plus);
        }
    }

    void writeTo(Transaction tx) {
        sums.forEach((slot, sum) -> write(tx, seriesOf(tx, slot.subject()), slot.hour(), sum));
    }

    /** Totals are cumulative, so a late addition also changes the rows of all later hours. */
    private static void write(Transaction tx, long series, int hour, UsageTotals addition) {
        byte[] own = UsageRows.totals(series, hour);
        Map<byte[], UsageTotals> before = new TreeMap<>(Arrays::compareUnsigned);
        try (Rows<UsageTotals> rows = tx.scanPrefix(UsageRows.TOTALS, UsageRows.totals(series))) {
            for (; rows.valid() && Arrays.compareUnsigned(rows.key(), own) < 0; rows.next()) {
                before.put(rows.key(), rows.value());
            }
            before.put(own, rows.valid() ? rows.value() : UsageTotals.NONE);
        }
        before.forEach((row, totals) -> tx.put(UsageRows.TOTALS, row, totals.plus(addition)));
    }

    private static long seriesOf(Transaction tx, UsageSubject subject) {
        byte[] row = UsageRows.series(subject);
        UsageRows.Series known = tx.get(UsageRows.SERIES, row);
        if (known != null) {
            return known.number();
        }
        long number = Objects.requireNonNullElse(tx.get(Tables.NUMBERS, UsageRows.LAST_SERIES_ROW), 0L) + 1;
        tx.put(Tables.NUMBERS, UsageRows.LAST_SERIES_ROW, number);
        tx.put(UsageRows.SERIES, row, new UsageRows.Series(subject, number));
        return number;
    }
}
