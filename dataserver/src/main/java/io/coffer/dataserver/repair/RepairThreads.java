package io.coffer.dataserver.repair;

import io.coffer.common.concurrent.Signal;
import io.coffer.common.concurrent.Threads;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives each {@link RepairStep} a thread of its own while it has work, so that no kind of repair waits for another. One further thread asks
 * the idle steps whether they have any. They are not jobs of the scheduler, because simulations run them on their own threads and in their own time.
 */
public final class RepairThreads implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RepairThreads.class);

    private static final Duration LOOKS = Duration.ofSeconds(1);
    private static final Duration AFTER_A_BUG = Duration.ofSeconds(10);

    private final List<Worker> workers;
    private final Threads threads;
    private final Semaphore news = new Semaphore(0);
    private final CountDownLatch closing = new CountDownLatch(1);
    private final Signal.Listening listening;
    private final Thread watcher;

    private RepairThreads(List<RepairStep> steps, Signal urgent, Threads threads) {
        this.workers = steps.stream().map(Worker::new).toList();
        this.threads = threads;
        this.listening = urgent.listen(news::release);
        this.watcher = threads.unstarted("repair", this::watch);
    }

    /** @param urgent announces work that should not wait for the next look */
    public static RepairThreads start(List<RepairStep> steps, Signal urgent, Threads threads) {
        RepairThreads started = new RepairThreads(steps, urgent, threads);
        started.watcher.start();
        return started;
    }

    private void watch() {
        try {
            while (closing.getCount() > 0) {
                workers.forEach(Worker::startIfNeeded);
                if (news.tryAcquire(LOOKS.toNanos(), TimeUnit.NANOSECONDS)) {
                    news.drainPermits();
                }
            }
        } catch (InterruptedException e) {
            // closed
        }
    }

    private final class Worker {
        private final RepairStep step;
        private @Nullable Thread thread;

        /** The step belongs to the worker's thread while this is set, and otherwise to the watcher. */
        private volatile boolean running;

        Worker(RepairStep step) {
            this.step = step;
        }

        void startIfNeeded() {
            if (running || !hasWork()) {
                return;
            }
            running = true;
            try {
                thread = threads.unstarted("repair " + name(), this::run);
                thread.start();
            } catch (OutOfMemoryError e) {
                running = false;
                LOG.warn("{} waits, because no thread can be started: {}", name(), e.getMessage());
            }
        }

        private void run() {
            try {
                Duration pause = runStep();
                while (hasWork() && !closing.await(pause.toNanos(), TimeUnit.NANOSECONDS)) {
                    pause = runStep();
                }
            } catch (InterruptedException e) {
                // closed
            } finally {
                running = false;
                // The watcher has skipped this worker for any work that was announced since the last question.
                news.release();
            }
        }

        private boolean hasWork() {
            try {
                return step.hasWork();
            } catch (RuntimeException e) {
                return true; // The step meets the same failure, logs it and pauses.
            }
        }

        private Duration runStep() throws InterruptedException {
            try {
                return step.step();
            } catch (RuntimeException e) {
                LOG.error("{} failed", name(), e);
                return AFTER_A_BUG;
            }
        }

        private String name() {
            return step.getClass().getSimpleName();
        }
    }

    /** Interrupts the running steps and waits for all threads to end. */
    @Override
    public void close() throws InterruptedException {
        listening.close();
        closing.countDown();
        end(watcher);
        for (Worker worker : workers) {
            end(worker.thread);
        }
    }

    private static void end(@Nullable Thread thread) throws InterruptedException {
        if (thread != null) {
            thread.interrupt();
            thread.join();
        }
    }
}
