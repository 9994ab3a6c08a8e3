package io.coffer.gateway.access.share;

import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import java.time.Duration;

/**
 * Lets requests wait for slots that have no queue of their own, because taking one must be cheap. The first waiting request of each tenant tries again
 * and again, and the others wait behind it. Thread-safe.
 */
public final class Lobby implements Measured {
    private static final Duration PAUSE = Duration.ofMillis(5);

    private final Turns line;
    private final Duration patience;

    /** Takes a slot, or fails with SlowDown. */
    @FunctionalInterface
    public interface Attempt {
        void run() throws RequestException;
    }

    /** @param work in the plural, for the reason of a refusal */
    public Lobby(String work, Duration patience) {
        this.line = new Turns(work, new Turns.Limits(Integer.MAX_VALUE, 1, Integer.MAX_VALUE, patience));
        this.patience = patience;
    }

    /** Returns when the attempt has succeeded. SlowDown if that takes too long. */
    public void await(Party party, Attempt attempt) throws RequestException {
        long deadline = System.nanoTime() + patience.toNanos();
        try (Turns.Turn _ = line.enter(party)) {
            while (System.nanoTime() - deadline < 0) {
                if (succeeds(attempt)) {
                    return;
                }
                Thread.sleep(PAUSE);
            }
            attempt.run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RequestException(RequestError.SLOW_DOWN);
        }
    }

    /** Makes the attempt once. */
    public static boolean succeeds(Attempt attempt) throws RequestException {
        try {
            attempt.run();
            return true;
        } catch (RequestException e) {
            if (e.error() != RequestError.SLOW_DOWN) {
                throw e;
            }
            return false;
        }
    }

    @Override
    public MetricSet metrics() {
        return line.metrics();
    }
}
