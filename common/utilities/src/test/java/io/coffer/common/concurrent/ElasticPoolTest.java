package io.coffer.common.concurrent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class ElasticPoolTest {
    private static final Duration FOR_EVER = Duration.ofDays(1);

    private final List<Thread> made = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> gate = new CompletableFuture<>();

    private ElasticPool pool(int threads, int waiting, Duration idle) {
        return new ElasticPool(
                task -> {
                    Thread thread = Thread.ofPlatform()
                            .daemon()
                            .uncaughtExceptionHandler((_, _) -> {})
                            .unstarted(task);
                    made.add(thread);
                    return thread;
                },
                threads,
                waiting,
                idle);
    }

    private void awaitIdle() {
        await().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(1))
                .until(() -> made.stream().allMatch(thread -> thread.getState() == Thread.State.TIMED_WAITING));
    }

    @Test
    void lightTrafficAfterABurstUsesOneThread() throws Exception {
        try (ElasticPool pool = pool(8, 0, FOR_EVER)) {
            for (int i = 0; i < 4; i++) {
                pool.execute(gate::join);
            }
            gate.complete(null);
            Set<Thread> used = new HashSet<>();
            for (int i = 0; i < 10; i++) {
                awaitIdle();
                used.add(pool.submit(Thread::currentThread).get());
            }
            assertThat(made).hasSize(4);
            assertThat(used).hasSize(1);
        }
    }

    @Test
    void threadsThatEndWhileTasksArriveLoseNone() throws Exception {
        try (ElasticPool pool = pool(1, 1, Duration.ZERO)) {
            for (int i = 0; i < 300; i++) {
                pool.submit(() -> {}).get(1, TimeUnit.MINUTES);
            }
            await().until(() -> made.stream().noneMatch(Thread::isAlive));
        }
    }

    @Test
    void tasksWaitInOrderWithinTheLimitAndSurviveAFailureAndTheShutdown() {
        List<Integer> done = new CopyOnWriteArrayList<>();
        ElasticPool pool = pool(1, 3, FOR_EVER);
        pool.execute(() -> {
            gate.join();
            throw new IllegalStateException("a bug");
        });
        Runnable withdrawn = () -> done.add(0);
        pool.execute(withdrawn);
        pool.execute(() -> done.add(1));
        pool.execute(() -> done.add(2));
        assertThatThrownBy(() -> pool.execute(() -> {})).isInstanceOf(RejectedExecutionException.class);
        assertThat(pool.remove(withdrawn)).isTrue();
        pool.shutdown();
        assertThatThrownBy(() -> pool.execute(() -> {})).isInstanceOf(RejectedExecutionException.class);
        assertThat(pool.isTerminated()).isFalse();
        gate.complete(null);
        pool.close();
        assertThat(done).containsExactly(1, 2);
    }

    @Test
    void anInterruptEndsWithItsTask() throws Exception {
        try (ElasticPool pool = pool(1, 1, FOR_EVER)) {
            pool.execute(() -> {
                gate.join();
                Thread.currentThread().interrupt();
            });
            Future<Boolean> next = pool.submit(Thread::interrupted);
            gate.complete(null);
            assertThat(next.get()).isFalse();
        }
    }

    @Test
    void shutdownNowInterruptsAndDrops() {
        AtomicInteger ran = new AtomicInteger();
        ElasticPool pool = pool(1, 1, FOR_EVER);
        Future<Boolean> running = pool.submit(() -> new CountDownLatch(1).await(1, TimeUnit.DAYS));
        pool.execute(ran::incrementAndGet);
        assertThat(pool.shutdownNow()).hasSize(1);
        pool.close();
        assertThatThrownBy(running::get).hasCauseInstanceOf(InterruptedException.class);
        assertThat(ran).hasValue(0);
    }
}
