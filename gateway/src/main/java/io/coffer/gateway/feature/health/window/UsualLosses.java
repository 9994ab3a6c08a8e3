package io.coffer.gateway.feature.health.window;

import io.coffer.common.metadata.recovery.BucketActivity;
import io.coffer.common.metadata.usage.WindowSample;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/** The largest hourly losses of a bucket in its past weeks, followed by the largest on any other day. */
record UsualLosses(List<Long> objects, List<Long> bytes) {
    static final long HOUR = 60;
    static final long DAY = 24 * HOUR;

    /** The minutes that do not count as the past, so that a slow attack does not become usual while it lasts. */
    static final long RECENT = 12 * HOUR;

    static final UsualLosses NONE = of(List.of());

    private static final int FACTOR = 2;
    private static final double SHARE = 0.1;
    private static final double MOST = 2.0 / 3;

    /** Losses below the first bound are never unusual, and those above the second need no share of the bucket. */
    private record Bounds(long trifling, long vast) {}

    private static final Bounds OBJECTS = new Bounds(10, 100_000);
    private static final Bounds BYTES = new Bounds(100L << 20, 1L << 40);

    static UsualLosses of(List<BucketActivity> hours) {
        return new UsualLosses(peaks(hours, BucketActivity::losses), peaks(hours, BucketActivity::lostBytes));
    }

    /** A burst may straddle two hours, so each hour is counted with the one before. */
    private static List<Long> peaks(List<BucketActivity> hours, ToLongFunction<BucketActivity> measure) {
        Map<Long, Long> sums = new TreeMap<>();
        for (BucketActivity hour : hours) {
            sums.merge(hour.minute(), measure.applyAsLong(hour), Long::sum);
            sums.merge(hour.minute() + HOUR, measure.applyAsLong(hour), Long::sum);
        }
        Map.Entry<Long, Long> top =
                sums.entrySet().stream().max(Map.Entry.comparingByValue()).orElse(Map.entry(0L, 0L));
        return List.of(
                top.getValue(),
                sums.entrySet().stream()
                        .filter(sum -> Math.abs(sum.getKey() - top.getKey()) > RECENT)
                        .mapToLong(Map.Entry::getValue)
                        .max()
                        .orElse(0));
    }

    boolean areExceededBy(BucketActivity hour, WindowSample left) {
        return exceeds(hour.losses(), hour.writes(), left.objects(), OBJECTS, objects)
                || exceeds(hour.lostBytes(), hour.writtenBytes(), left.bytes(), BYTES, bytes);
    }

    private static boolean exceeds(long lost, long written, long left, Bounds bounds, List<Long> peaks) {
        long size = left + Math.max(0, lost - written);
        // One attack must not make the next one usual.
        long usual = lost > MOST * size ? peaks.getLast() : peaks.getFirst();
        return lost >= bounds.trifling() && (lost >= SHARE * size || lost >= bounds.vast()) && lost > FACTOR * usual;
    }
}
