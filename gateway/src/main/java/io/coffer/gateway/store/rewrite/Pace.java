package io.coffer.gateway.store.rewrite;

import io.coffer.common.job.Step;
import io.coffer.common.time.Ticker;
import java.time.Duration;
import java.util.function.LongSupplier;

/** Makes a job yield to clients: it runs without a pause on an idle gateway, and for a tenth of the time on one that serves. Used by one thread. */
final class Pace implements Step {
    private static final int REST_FACTOR = 9;

    /** A long transfer shows only at its start and its end, so a gateway counts as busy for this long after a request. */
    private static final Duration BUSY_FOR = Duration.ofSeconds(5);

    private static final Duration LONGEST_REST = Duration.ofMinutes(1);

    private final Step step;
    private final LongSupplier requests;
    private final Ticker ticker;
    private long seenRequests;
    private long idleFromNanos;
    private Duration rest = Duration.ZERO;

    /** @param requests rises while clients are served */
    Pace(Step step, LongSupplier requests, Ticker ticker) {
        this.step = step;
        this.requests = requests;
        this.ticker = ticker;
        this.idleFromNanos = ticker.nanos();
    }

    @Override
    public Progress run() throws Exception {
        long began = ticker.nanos();
        try {
            return step.run();
        } finally {
            long now = ticker.nanos();
            long count = requests.getAsLong();
            if (count != seenRequests) {
                seenRequests = count;
                idleFromNanos = now + BUSY_FOR.toNanos();
            }
            rest = now - idleFromNanos >= 0
                    ? Duration.ZERO
                    : Duration.ofNanos(Math.min((now - began) * REST_FACTOR, LONGEST_REST.toNanos()));
        }
    }

    /** The pause that the last step has earned. */
    Duration rest() {
        return rest;
    }
}
