package io.coffer.common.metadata.remote;

import java.util.concurrent.atomic.AtomicLong;

/** Tracks the latest time of any group that metaservers have reported in their responses. Thread-safe. */
final class GroupTime {
    private final AtomicLong latest = new AtomicLong();

    /** @param millis the reported time since 1970; 0 if the metaserver reports none */
    void told(long millis) {
        // Many messages report the same time, so most calls avoid the write.
        if (millis > latest.get()) {
            latest.accumulateAndGet(millis, Math::max);
        }
    }

    long millis() {
        return latest.get();
    }
}
