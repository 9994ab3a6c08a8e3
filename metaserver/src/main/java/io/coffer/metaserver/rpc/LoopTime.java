package io.coffer.metaserver.rpc;

import java.time.Duration;

/**
 * Limits the time that an event loop spends on answering queries itself. An answer normally takes microseconds. In a new process on busy processors
 * it takes milliseconds, and a burst of queries would then keep the loop from its pings for so long that the server counts as dead. Thread-safe.
 */
final class LoopTime {
    private static final long SLOW_NANOS = Duration.ofMillis(1).toNanos();

    /** After a slow answer, other threads answer for this many times as long. */
    private static final int REST_FACTOR = 50;

    private static final long LONGEST_REST_NANOS = Duration.ofSeconds(2).toNanos();

    private volatile long restEndsNanos;

    LoopTime(long nowNanos) {
        this.restEndsNanos = nowNanos;
    }

    boolean isAvailable(long nowNanos) {
        return nowNanos - restEndsNanos >= 0;
    }

    void spent(long fromNanos, long toNanos) {
        if (toNanos - fromNanos > SLOW_NANOS) {
            restEndsNanos = toNanos + Math.min(LONGEST_REST_NANOS, REST_FACTOR * (toNanos - fromNanos));
        }
    }
}
