package io.coffer.common.concurrent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ParallelTest {
    @Test
    void itemsRunSideBySideOnTheGivenNumberOfThreads() throws Exception {
        CyclicBarrier together = new CyclicBarrier(3);
        Map<Integer, Thread> ran = new ConcurrentHashMap<>();
        Parallel.forEach("test", 3, List.of(1, 2, 3, 4, 5, 6), item -> {
            together.await(1, TimeUnit.MINUTES);
            ran.put(item, Thread.currentThread());
        });
        assertThat(ran).hasSize(6);
        assertThat(Set.copyOf(ran.values())).hasSize(3).noneMatch(Thread::isAlive);
    }

    @Test
    void anInterruptReachesTheWorkersAndTheirFailureTheCaller() {
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> Parallel.forEach("test", 2, List.of(1, 2, 3), _ -> new CountDownLatch(1).await()))
                .isInstanceOfAny(InterruptedException.class, java.util.concurrent.CancellationException.class);
        assertThat(Thread.interrupted()).isTrue();
        assertThatThrownBy(() -> Parallel.forEach("test", 2, List.of(1, 2), _ -> {
                    throw new IOException("failed");
                }))
                .hasMessage("failed");
    }
}
