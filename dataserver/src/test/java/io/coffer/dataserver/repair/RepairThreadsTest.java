package io.coffer.dataserver.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.concurrent.Signal;
import io.coffer.common.concurrent.Threads;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class RepairThreadsTest {
    private final List<Thread> made = new CopyOnWriteArrayList<>();
    private final Threads threads = (name, task) -> {
        Thread thread = Threads.PLATFORM.unstarted(name, task);
        made.add(thread);
        return thread;
    };

    private static final class Counted implements RepairStep {
        private final AtomicInteger left = new AtomicInteger();

        @Override
        public boolean hasWork() {
            return left.get() > 0;
        }

        @Override
        public Duration step() {
            left.decrementAndGet();
            return Duration.ZERO;
        }
    }

    @Test
    void aStepHasAThreadOnlyWhileItHasWork() throws Exception {
        Counted busy = new Counted();
        Signal urgent = new Signal();
        try (RepairThreads _ = RepairThreads.start(List.of(new Counted(), busy), urgent, threads)) {
            for (int round = 1; round <= 2; round++) {
                busy.left.set(3);
                urgent.raise();
                await().until(() -> !busy.hasWork() && made.stream().skip(1).noneMatch(Thread::isAlive));
                assertThat(busy.left).hasValue(0);
                assertThat(made).hasSize(1 + round);
            }
        }
        assertThat(made).noneMatch(Thread::isAlive);
    }
}
