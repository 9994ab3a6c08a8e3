package io.coffer.gateway.feature.inspect.load;

import io.coffer.common.unit.HeapShare;
import io.coffer.gateway.core.cache.Caches;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The counts of the last minute for each key, address, bucket or disk at one gateway. When it is full, it keeps those with the most requests. Thread-safe.
 *
 * @param <K> the subject of a row
 */
final class Ranking<K> {
    /** The four rankings divide their share of the heap. */
    private static final long BYTES = HeapShare.LOAD_RANKINGS.bytes() / 4;

    private static final int BYTES_OF_ROW = 600;

    private static final int REQUESTS = 0;
    private static final int MOVED = 1;
    private static final int ERRORS = 2;
    private static final int NANOS = 3;
    private static final int DELAY = 4;
    private static final int COUNTERS = 5;

    private final Map<Subject<K>, Counted> rows = Caches.of(BYTES, BYTES_OF_ROW);

    /** @param owner the tenant or account that decides who sees the row; empty if only operators do */
    record Subject<K>(String owner, K name) {}

    /** @param error null for none */
    record Request(String account, long bytes, @Nullable String error, long nanos) {}

    private static final class Counted {
        final MinuteCounts counts;
        volatile String account = "";
        volatile String lastError = "";

        Counted(long nowNanos) {
            counts = new MinuteCounts(COUNTERS, nowNanos);
        }
    }

    /** @param delayNanos the time for which the subject itself has delayed a slow request */
    void add(Subject<K> subject, Request request, long delayNanos, long nowNanos) {
        Counted row = rows.get(subject);
        if (row == null) {
            row = rows.computeIfAbsent(subject, _ -> new Counted(nowNanos));
        }
        if (!request.account().isEmpty()) {
            row.account = request.account();
        }
        if (request.error() != null) {
            row.lastError = request.error();
        }
        row.counts.add(nowNanos, 1, request.bytes(), request.error() == null ? 0 : 1, request.nanos(), delayNanos);
    }

    Map<K, LoadRow> rows(Predicate<String> owners, Function<K, String> names, long nowNanos) {
        Map<K, LoadRow> found = new HashMap<>();
        rows.forEach((subject, row) -> {
            long[] sums = row.counts.sums(nowNanos);
            if (sums[REQUESTS] > 0 && owners.test(subject.owner())) {
                found.merge(
                        subject.name(),
                        new LoadRow(
                                names.apply(subject.name()),
                                row.account,
                                sums[REQUESTS],
                                sums[MOVED],
                                sums[ERRORS],
                                LoadRow.rounded(sums[NANOS] / 1e6 / sums[REQUESTS]),
                                sums[ERRORS] == 0 ? "" : row.lastError),
                        LoadRow::plus);
            }
        });
        return found;
    }

    /** The subject that has delayed slow requests for the longest time, with its account. */
    Optional<Map.Entry<K, String>> mostDelaying(long nowNanos) {
        return rows.entrySet().stream()
                .map(row -> Map.entry(row, row.getValue().counts.sums(nowNanos)[DELAY]))
                .filter(delay -> delay.getValue() > 0)
                .max(Map.Entry.comparingByValue())
                .map(delay ->
                        Map.entry(delay.getKey().getKey().name(), delay.getKey().getValue().account));
    }

    /** Idle rows would keep new subjects out of a full ranking. Returns whether any row is left. */
    boolean forgetIdle(long nowNanos) {
        rows.values().removeIf(row -> row.counts.sums(nowNanos)[REQUESTS] == 0);
        return !rows.isEmpty();
    }
}
