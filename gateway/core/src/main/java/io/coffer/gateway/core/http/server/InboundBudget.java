package io.coffer.gateway.core.http.server;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Divides the memory for buffered request bodies among the connections: the more bodies, the less each gets. Bodies that flow have a part of their own,
 * so a queue of waiting uploads does not slow down those that it waits for. Thread-safe.
 */
final class InboundBudget {
    /** Enough to make progress; two buffers of a socket read. */
    private static final int MIN_ALLOWANCE_BYTES = 16 * 1024;

    /** Only this part of the memory is shared out: a body may exceed its allowance by one read, and keeps what it has when its share shrinks. */
    private static final int SHARED_PART = 4;

    private final HttpLimits.Body limits;

    /** For bodies of which their handlers have taken one piece at most. */
    final Part starting;

    final Part flowing;

    InboundBudget(HttpLimits.Body limits) {
        this.limits = limits;
        this.starting = new Part(limits.bytesTotal() / 2);
        this.flowing = new Part(limits.bytesTotal());
    }

    long held() {
        return starting.held.get() + flowing.held.get();
    }

    /** Whether the total budget is used up. */
    boolean exhausted() {
        return held() > limits.bytesTotal();
    }

    /** The bodies of one kind, and the bytes that they hold. */
    final class Part {
        private final long bytes;
        private final AtomicLong held = new AtomicLong();
        private final AtomicInteger bodies = new AtomicInteger();

        private Part(long bytes) {
            this.bytes = bytes;
        }

        void bodyBegins() {
            bodies.incrementAndGet();
        }

        void bodyEnds() {
            bodies.decrementAndGet();
        }

        void take(int more) {
            held.addAndGet(more);
        }

        void giveBack(int fewer) {
            held.addAndGet(-fewer);
        }

        /** How much one body may hold now. Bodies that have arrived whole have no share any more, but what they still hold is not shared out again. */
        int allowance() {
            long share = bytes / Math.max(1, bodies.get());
            long free = bytes - held.get();
            return Math.clamp(Math.min(share, free) / SHARED_PART, MIN_ALLOWANCE_BYTES, limits.bytesPerConnection());
        }
    }
}
