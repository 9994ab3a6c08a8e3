package io.coffer.gateway.feature.health.window;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.recovery.BucketActivity;
import io.coffer.common.metadata.usage.WindowSample;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;

/**
 * The largest hourly losses of a bucket in its past weeks, followed by the largest on any other day.
 *
 * @param olderBytes the least size that the bucket has had within its window, so that padding hides nothing
 */
record UsualLosses(List<Long> objects, List<Long> bytes, long olderBytes) {
    static final long HOUR = 60;
    static final long DAY = 24 * HOUR;

    /** The minutes that do not count as the past, so that a slow attack does not become usual while it lasts. */
    static final long RECENT = 12 * HOUR;

    /** Fewer objects than this are never unusual by their number. */
    static final int FEW = 5;

    private static final int FACTOR = 2;
    private static final double SHARE = 0.1;
    private static final double MOST = 2.0 / 3;

    /** Losses below the first bound are never unusual, and those above the second need no share of the bucket. */
    private record Bounds(long trifling, long vast) {}

    private static final Bounds OBJECTS = new Bounds(10, 100_000);

    /** restic rewrites its whole index when it prunes, which is many of the files of a small repository. */
    private static final Bounds OBJECTS_OF_RESTIC = new Bounds(100, 100_000);

    private static final Bounds BYTES = new Bounds(100L << 20, 1L << 40);

    /** A new repository has so few bytes before its first backup. */
    private static final long NEARLY_EMPTY = 4096;

    /** @param hours the writes and losses up to the present, in the order of time */
    static UsualLosses of(List<BucketActivity> hours, long minute, Bucket bucket, WindowSample now) {
        long windowMinutes = TimeUnit.MILLISECONDS.toMinutes(bucket.window().lengthMillis());
        List<BucketActivity> past = hours.stream()
                .filter(hour -> hour.minute() < minute - RECENT && !hour.actor().equals(BucketActivity.ROLLBACK))
                .toList();
        return new UsualLosses(
                peaks(past, BucketActivity::losses),
                peaks(past, BucketActivity::lostBytes),
                leastBytes(hours, minute - windowMinutes, now.bytes(), bucket.versioning() != Versioning.UNVERSIONED));
    }

    /**
     * The first day in which a bucket is filled does not count.
     *
     * @param hides whether lost versions may only be hidden, and so be among the present bytes
     */
    private static long leastBytes(List<BucketActivity> hours, long fromMinute, long present, boolean hides) {
        NavigableMap<Long, Long> sizes = new TreeMap<>();
        Map<Long, Long> leastSizes = new TreeMap<>();
        long size = present;
        long perhapsHidden = 0;
        for (BucketActivity hour : hours.reversed()) {
            size += hour.lostBytes() - hour.writtenBytes();
            perhapsHidden += hides ? hour.lostBytes() : 0;
            sizes.put(hour.minute(), size);
            leastSizes.put(hour.minute(), size - perhapsHidden);
        }
        long filled = leastSizes.entrySet().stream()
                .filter(one -> one.getValue() < NEARLY_EMPTY)
                .mapToLong(one -> one.getKey() + DAY)
                .reduce(fromMinute, Math::max);
        return sizes.tailMap(filled).values().stream().reduce(Long.MAX_VALUE, Math::min);
    }

    /** Whether the losses are too small for any bucket. */
    static boolean areTrifling(BucketActivity hour) {
        return hour.losses() < FEW && hour.lostBytes() < BYTES.trifling();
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

    /** @param counted the objects in a sample of at least an hour before; 0 if there is none */
    boolean areExceededBy(BucketActivity hour, WindowSample left, long counted, boolean ofRestic) {
        long lost = hour.losses();
        long lostBytes = hour.lostBytes();
        long derived = left.objects() + lost - hour.writes();
        // Lock files count as writes but not as losses, so many of them make an old bucket look young.
        long older = derived >= FEW ? derived : Math.min(counted, left.objects() + lost);
        long size = older >= FEW ? older : left.objects() + Math.max(0, lost - hour.writes());
        long sizeBytes = Math.clamp(left.bytes() + lostBytes - hour.writtenBytes(), 0, olderBytes);
        // The files of a young bucket may all have come and gone within the hour.
        boolean isMost = lost >= FEW
                && ((lost > MOST * (older >= FEW ? older : left.objects() + lost)
                                && lostBytes >= (1 - MOST) * Math.max(sizeBytes, older >= FEW ? 0 : left.bytes()))
                        || lostBytes > MOST * olderBytes);
        return (isMost && lost > FACTOR * objects.getLast())
                || exceeds(lost, size, ofRestic ? OBJECTS_OF_RESTIC : OBJECTS, objects)
                || exceeds(lostBytes, sizeBytes, BYTES, bytes);
    }

    private static boolean exceeds(long lost, long size, Bounds bounds, List<Long> peaks) {
        // One attack must not make the next one usual.
        long usual = lost > MOST * size ? peaks.getLast() : peaks.getFirst();
        return lost >= bounds.trifling() && (lost >= SHARE * size || lost >= bounds.vast()) && lost > FACTOR * usual;
    }
}
