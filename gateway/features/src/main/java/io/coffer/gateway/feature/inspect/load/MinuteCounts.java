package io.coffer.gateway.feature.inspect.load;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/** Counters of the last minute, which forget their additions in slices of ten seconds. Thread-safe. */
final class MinuteCounts {
    static final int SLICES = 6;
    static final long SLICE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final int counters;
    private final long[] counts;
    private long newestSlice;

    MinuteCounts(int counters, long nowNanos) {
        this.counters = counters;
        this.counts = new long[SLICES * counters];
        this.newestSlice = Math.floorDiv(nowNanos, SLICE_NANOS);
    }

    /** @param amounts one for each counter */
    synchronized void add(long nowNanos, long... amounts) {
        advance(nowNanos);
        int first = start(newestSlice);
        for (int counter = 0; counter < counters; counter++) {
            counts[first + counter] += amounts[counter];
        }
    }

    synchronized long[] sums(long nowNanos) {
        advance(nowNanos);
        long[] sums = new long[counters];
        for (int i = 0; i < counts.length; i++) {
            sums[i % counters] += counts[i];
        }
        return sums;
    }

    private void advance(long nowNanos) {
        long slice = Math.floorDiv(nowNanos, SLICE_NANOS);
        for (long next = Math.max(newestSlice, slice - SLICES) + 1; next <= slice; next++) {
            Arrays.fill(counts, start(next), start(next) + counters, 0);
        }
        newestSlice = Math.max(newestSlice, slice);
    }

    private int start(long slice) {
        return Math.floorMod(slice, SLICES) * counters;
    }
}
