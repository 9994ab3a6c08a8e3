package io.coffer.it.model;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;

/** The waits of the model test. Their limit only detects a hang. */
final class Waits {
    static final Duration PATIENCE = Duration.ofMinutes(4);
    private static final Duration POLL = Duration.ofMillis(250);

    private Waits() {}

    static void until(String event, Callable<Boolean> hasHappened) {
        Awaitility.await(event)
                .atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(POLL)
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .until(hasHappened);
    }

    /** Waits until the obstacle is empty, and fails with the last one otherwise. */
    static void untilNone(String event, Callable<String> obstacle) {
        Awaitility.await(event)
                .atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(POLL)
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .untilAsserted(() -> assertThat(obstacle.call()).isEmpty());
    }

    /** Paces the load, or lets a fault last. */
    static void pause(long millis) {
        Uninterruptibles.sleepUninterruptibly(Duration.ofMillis(millis));
    }
}
