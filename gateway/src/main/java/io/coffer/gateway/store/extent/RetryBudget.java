package io.coffer.gateway.store.extent;

import java.util.concurrent.atomic.AtomicLong;

/** Bounds the memory, across all requests, for bytes that are kept for a retry until they are durable. Thread-safe. */
final class RetryBudget {
    /** The limit for one extent. A longer extent is not retried once its write has begun. */
    static final int PER_EXTENT = 1 << 20;

    /** The limit for all requests, enough for 64 extents. Beyond it, a write that loses a member continues without that member. */
    private static final long TOTAL = 64L << 20;

    private final AtomicLong free = new AtomicLong(TOTAL);

    boolean tryReserve(int bytes) {
        if (free.addAndGet(-bytes) >= 0) {
            return true;
        }
        free.addAndGet(bytes);
        return false;
    }

    void release(int bytes) {
        free.addAndGet(bytes);
    }
}
