package io.coffer.deploy.node;

import io.coffer.deploy.config.StartException;
import io.coffer.deploy.observe.ServiceStatus;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats a step of the start that depends on other processes until it succeeds. */
final class StartupRetry {
    /** The limit for one step. It is long, because a whole cluster may be starting on busy machines. */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final Duration PAUSE = Duration.ofMillis(100);

    private static final Logger LOG = LoggerFactory.getLogger(StartupRetry.class);

    private StartupRetry() {}

    /** The step that is repeated. */
    @FunctionalInterface
    interface Attempt<T> {
        /** Returns empty if the step has to be repeated. */
        Optional<T> get() throws InterruptedException, StartException;
    }

    /** @param failure the message if the step does not succeed in time */
    static <T> T until(String failure, Attempt<T> attempt) throws StartException, InterruptedException {
        try (ServiceStatus.Wait _ = ServiceStatus.PROCESS.waitForPeers(failure)) {
            return untilTimeout(attempt).orElseThrow(() -> new StartException(failure));
        }
    }

    /** @param failure the message that is logged periodically until the step succeeds */
    static <T> T indefinitely(String failure, Attempt<T> attempt) throws StartException, InterruptedException {
        try (ServiceStatus.Wait _ = ServiceStatus.PROCESS.waitForPeers(failure)) {
            Optional<T> found = untilTimeout(attempt);
            while (found.isEmpty()) {
                LOG.warn("{}", failure);
                found = untilTimeout(attempt);
            }
            return found.get();
        }
    }

    private static <T> Optional<T> untilTimeout(Attempt<T> attempt) throws StartException, InterruptedException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        Optional<T> found = attempt.get();
        while (found.isEmpty() && System.nanoTime() - deadline <= 0) {
            Thread.sleep(PAUSE);
            found = attempt.get();
        }
        return found;
    }
}
