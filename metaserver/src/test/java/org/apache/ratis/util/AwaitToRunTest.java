package org.apache.ratis.util;

import static org.awaitility.Awaitility.await;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Test;

final class AwaitToRunTest {
    private final ReentrantLock log = new ReentrantLock();
    private final AtomicInteger evictions = new AtomicInteger();
    private final AwaitToRun runner = new AwaitToRun("eviction", () -> {
                log.lock();
                log.unlock();
                evictions.incrementAndGet();
            })
            .start();

    @Test
    void aSignalDuringAnEvictionCausesAnother() {
        whileAnEvictionWaits(runner::signal);

        await().until(() -> evictions.get() == 2);
        runner.close();
    }

    @Test
    void theHolderOfTheLockCanCloseIt() {
        whileAnEvictionWaits(runner::close);

        await().until(() -> evictions.get() == 1);
    }

    private void whileAnEvictionWaits(Runnable action) {
        log.lock();
        try {
            runner.signal();
            await().until(log::hasQueuedThreads);
            action.run();
        } finally {
            log.unlock();
        }
    }
}
