package io.coffer.common.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class IsolatedCallsTest {
    @Test
    void aCallRunsOnAnotherThreadAndItsFailureReachesTheCaller() throws IOException {
        IsolatedCalls calls = new IsolatedCalls("isolated", Duration.ofMinutes(1));
        assertThat(calls.call(Thread::currentThread).getName()).startsWith("isolated");
        assertThatThrownBy(() -> calls.run(() -> {
                    throw new NoSpaceException("full");
                }))
                .isInstanceOf(NoSpaceException.class);
    }

    @Test
    void nothingPilesUpBehindACallThatHangs() {
        IsolatedCalls calls = new IsolatedCalls("isolated", Duration.ofMillis(200));
        Semaphore answer = new Semaphore(0);
        await().untilAsserted(() -> {
            assertThatThrownBy(() -> calls.run(answer::acquireUninterruptibly)).hasMessageContaining("doesn't answer");
            assertThat(answer.hasQueuedThreads()).isTrue();
        });
        AtomicInteger made = new AtomicInteger();
        assertThatThrownBy(() -> calls.call(made::incrementAndGet)).hasMessageContaining("doesn't answer");
        answer.release();
        await().ignoreExceptions().until(() -> calls.call(() -> true));
        assertThat(made).hasValue(0);
    }
}
