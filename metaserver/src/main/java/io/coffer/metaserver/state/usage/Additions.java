package io.coffer.metaserver.state.usage;

import io.coffer.common.metadata.usage.UsageSubject;
import io.coffer.common.metadata.usage.UsageTotals;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.Tables;
import io.coffer.metaserver.store.Transaction;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/** Collects the additions of one command, so that the rows of a shared account, tenant or cluster are read and written once. */
final class Additions {
    /** In the order of arrival, because every member must give new series the same numbers. */
    private final Map<UsageSubject, NavigableMap<Integer, UsageTotals>> sums = new LinkedHashMap<>();

    /** Adds to a subject and to all its ancestors. */
    void add(UsageSubject subject, int hour, UsageTotals addition) {
        for (int depth = 0; depth <= subject.depth(); depth++) {
            sums.computeIfAbsent(subject.ancestor(depth), _ -> new TreeMap<>())
                    .merge(hour, addition, UsageTotals::plus);
        }
    }

    void writeTo(Transaction tx) {
        Map<Long, NavigableMap<Integer, UsageTotals>> bySeries = new TreeMap<>();
        sums.forEach((subject, hours) -> bySeries.put(seriesOf(tx, subject), hours));
        try (Rows<UsageTotals> rows = tx.scanPrefix(UsageRows.TOTALS, Keys.letter(UsageRows.TOTALS_LETTER))) {
            bySeries.replaceAll((series, hours) -> changedRows(rows, series, hours));
        }
        bySeries.forEach((series, hours) ->
                hours.forEach((hour, totals) -> tx.put(UsageRows.TOTALS, UsageRows.totals(series, hour), totals)));
    }

    /** Totals are cumulative, so a late addition also changes the rows of all later hours. */
    private static NavigableMap<Integer, UsageTotals> changedRows(
            Rows<UsageTotals> rows, long series, NavigableMap<Integer, UsageTotals> additions) {
        NavigableMap<Integer, UsageTotals> totals = new TreeMap<>();
        int first = additions.firstKey();
        totals.put(first, UsageTotals.NONE);
        byte[] prefix = UsageRows.totals(series);
        for (rows.seek(prefix); rows.valid() && Keys.startsWith(rows.key(), prefix); rows.next()) {
            int hour = UsageRows.hourOf(rows.key());
            totals.put(Math.max(hour, first), rows.value());
            if (hour <= first) {
                break;
            }
        }
        additions.forEach((hour, addition) -> {
            totals.put(hour, Objects.requireNonNull(totals.floorEntry(hour)).getValue());
            totals.tailMap(hour).replaceAll((_, before) -> before.plus(addition));
        });
        return totals;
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
