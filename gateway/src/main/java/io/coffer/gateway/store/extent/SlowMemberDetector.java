package io.coffer.gateway.store.extent;

import java.time.Duration;

/** Adds up how long each member of a volume has kept the writer of an extent waiting, to find one that holds up all others. Used by one thread. */
final class SlowMemberDetector {
    /** Less than this is no reason to lose a chunk for a while. */
    private static final long LEAST_NANOS = Duration.ofMillis(800).toNanos();

    /** A laggard takes this many times as long as all the others together. Where all are slow, nobody is left behind. */
    private static final int FACTOR = 4;

    private final long[] waitedNanos;
    private long allNanos;

    SlowMemberDetector(int members) {
        this.waitedNanos = new long[members];
    }

    /** Notes a wait, and returns whether the member is a laggard now. */
    boolean waited(int index, long nanos) {
        waitedNanos[index] += nanos;
        allNanos += nanos;
        long own = waitedNanos[index];
        return own > LEAST_NANOS && own > FACTOR * (allNanos - own);
    }
}
