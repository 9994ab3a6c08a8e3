package org.apache.ratis.util;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class TimeoutTimerTest {
    @Test
    void aTaskThatWaitsHoldsUpNoOtherAndAFailureReachesItsHandler() {
        TimeoutExecutor timer = TimeoutExecutor.getInstance();
        CompletableFuture<IOException> failure = new CompletableFuture<>();
        IOException thrown = new IOException("late");

        timer.onTimeout(TimeDuration.ZERO, failure::join, (RuntimeException _) -> {});
        timer.<IOException>onTimeout(
                TimeDuration.ONE_MILLISECOND,
                () -> {
                    throw thrown;
                },
                failure::complete);

        assertThat(timer).isSameAs(TimeoutTimer.getInstance());
        assertThat(failure).succeedsWithin(Duration.ofMinutes(1)).isSameAs(thrown);
    }
}
