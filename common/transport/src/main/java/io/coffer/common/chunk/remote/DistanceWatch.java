package io.coffer.common.chunk.remote;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Notices that the route of a connection has become much longer or shorter. Pings give the hint, but load delays them too. So the handshake of a new TCP
 * connection decides, which the peer's kernel answers. Used by the connection's event loop.
 */
final class DistanceWatch {
    /** The shortest of so many pings counts. */
    private static final int PINGS = 4;

    private static final Duration MIN_CHANGE = Duration.ofNanos(1_500_000);
    private static final Duration PROBE_INTERVAL = Duration.ofSeconds(10);

    private final Duration known;
    private final Supplier<CompletableFuture<Duration>> probe;
    private final Runnable changed;

    private long shortestNanos = Long.MAX_VALUE;
    private int pings;
    private boolean probed;
    private long probedNanos;

    /**
     * @param known the distance at the connection's start
     * @param probe measures the distance of a new connection
     * @param changed may run on any thread
     */
    DistanceWatch(Duration known, Supplier<CompletableFuture<Duration>> probe, Runnable changed) {
        this.known = known;
        this.probe = probe;
        this.changed = changed;
    }

    void answered(long pingNanos, long nowNanos) {
        shortestNanos = Math.min(shortestNanos, nowNanos - pingNanos);
        if (++pings < PINGS) {
            return;
        }
        boolean due = !probed || nowNanos - probedNanos >= PROBE_INTERVAL.toNanos();
        if (due && differs(Duration.ofNanos(shortestNanos))) {
            probed = true;
            probedNanos = nowNanos;
            var _ = probe.get().thenAccept(measured -> {
                if (differs(measured)) {
                    changed.run();
                }
            });
        }
        pings = 0;
        shortestNanos = Long.MAX_VALUE;
    }

    private boolean differs(Duration other) {
        return isFarLonger(other, known) || isFarLonger(known, other);
    }

    private static boolean isFarLonger(Duration one, Duration other) {
        return one.compareTo(other.multipliedBy(2).plus(MIN_CHANGE)) > 0;
    }
}
