package io.coffer.gateway.store.extent;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Sums the time that an extent's writer has waited for each volume member, to find one that delays all the others. Used by one thread. */
final class SlowMemberDetector {
    /** Less than this is no reason to lose a chunk for a while. */
    private static final long LEAST_NANOS = Duration.ofMillis(800).toNanos();

    /** A slow member takes this many times as long as all the others together. If all are slow, none is dropped. */
    private static final int FACTOR = 4;

    /** A distant member takes bytes at this rate too. The first one to block is charged the wait for all that are as far away. */
    private static final long FAIR_BYTES_PER_SECOND = 4 << 20;

    private final long[] waitedNanos;
    private final long[] awaitedBytes;
    private final Patience patience;
    private long allNanos;

    SlowMemberDetector(int members, Patience patience) {
        this.patience = patience;
        this.waitedNanos = new long[members];
        this.awaitedBytes = new long[members];
    }

    /** Notes the wait for a member to take so many bytes, and returns whether it is a laggard now. */
    boolean waited(int index, long nanos, int bytes) {
        awaitedBytes[index] += bytes;
        waitedNanos[index] += nanos;
        allNanos += nanos;
        return waitedNanos[index] > allowedNanos(index)
                && waitedNanos[index] > TimeUnit.SECONDS.toNanos(awaitedBytes[index]) / FAIR_BYTES_PER_SECOND;
    }

    /** The wait for a member beyond which it is a laggard. */
    long allowedNanos(int index) {
        return Math.max(Math.max(LEAST_NANOS, patience.forStreamNanos()), FACTOR * (allNanos - waitedNanos[index]));
    }
}
