package io.coffer.deploy.node;

import io.coffer.deploy.config.StartException;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Waits, at a start, for what other processes have to bring about. */
final class StartupRetry {
    /** A whole cluster may be starting on busy machines. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final Duration PAUSE = Duration.ofMillis(250);

    private static final Logger LOG = LoggerFactory.getLogger(StartupRetry.class);

    private StartupRetry() {}

    /** What is asked for again and again. */
    @FunctionalInterface
    interface Attempt<T> {
        /** Empty to be asked again. */
        Optional<T> get() throws InterruptedException, StartException;
    }

    /** @param what to say when it doesn't come */
    static <T> T until(String what, Attempt<T> attempt) throws StartException, InterruptedException {
        return patiently(attempt).orElseThrow(() -> new StartException(what));
    }

    /** @param what to log now and then while it doesn't come */
    static <T> T withoutLimit(String what, Attempt<T> attempt) throws StartException, InterruptedException {
        Optional<T> found = patiently(attempt);
        while (found.isEmpty()) {
            LOG.warn("{}", what);
            found = patiently(attempt);
        }
        return found.get();
    }

    private static <T> Optional<T> patiently(Attempt<T> attempt) throws StartException, InterruptedException {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        Optional<T> found = attempt.get();
        while (found.isEmpty() && System.nanoTime() - deadline <= 0) {
            Thread.sleep(PAUSE);
            found = attempt.get();
        }
        return found;
    }
}
