package io.coffer.dataserver.repair;

import io.coffer.common.time.Ticker;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** A token bucket that limits bytes per second. A caller may overdraw it, and the deficit is refilled first. Thread-safe. */
final class Bandwidth {
    /** The bucket holds at most the bytes of this much idle time. */
    private static final Duration MAX_BURST = Duration.ofMillis(250);

    private final long bytesPerSecond;
    private final Ticker ticker;

    /** Guarded by this, as is {@code bytes}. */
    private long refilledNanos;

    private double bytes;

    Bandwidth(long bytesPerSecond, Ticker ticker) {
        if (bytesPerSecond < 1) {
            throw new IllegalArgumentException("bytes per second: " + bytesPerSecond);
        }
        this.bytesPerSecond = bytesPerSecond;
        this.ticker = ticker;
        this.refilledNanos = ticker.nanos();
        this.bytes = bytesIn(MAX_BURST.toNanos());
    }

    private double bytesIn(long nanos) {
        return (double) bytesPerSecond * nanos / TimeUnit.SECONDS.toNanos(1);
    }

    /** Returns the bytes that may be used now; zero or less while there is a deficit. */
    synchronized long available() {
        long now = ticker.nanos();
        bytes = Math.min(bytes + bytesIn(now - refilledNanos), Math.max(1, bytesIn(MAX_BURST.toNanos())));
        refilledNanos = now;
        return (long) Math.floor(bytes);
    }

    synchronized void use(long used) {
        bytes -= used;
    }

    /** Returns the time until at least one byte is available. */
    synchronized Duration untilAvailable() {
        double deficit = 1 - bytes;
        return deficit <= 0
                ? Duration.ZERO
                : Duration.ofNanos((long) Math.ceil(deficit / bytesPerSecond * TimeUnit.SECONDS.toNanos(1)));
    }
}
