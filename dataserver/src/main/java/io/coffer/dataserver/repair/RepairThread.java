package io.coffer.dataserver.repair;

import io.coffer.common.concurrent.Threads;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs one {@link RepairStep} in a loop on its own thread, so that no kind of repair waits for another. */
public final class RepairThread implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RepairThread.class);

    private static final Duration AFTER_A_BUG = Duration.ofSeconds(10);

    private final RepairStep step;
    private final CountDownLatch closing = new CountDownLatch(1);
    private final Thread thread;

    private RepairThread(String name, RepairStep step, Threads threads) {
        this.step = step;
        this.thread = threads.unstarted(name, this::run);
    }

    /** Starts the thread. */
    public static RepairThread start(String name, RepairStep step, Threads threads) {
        RepairThread started = new RepairThread(name, step, threads);
        started.thread.start();
        return started;
    }

    private void run() {
        try {
            Duration pause = Duration.ZERO;
            while (!closing.await(pause.toNanos(), TimeUnit.NANOSECONDS)) {
                pause = runStep();
            }
        } catch (InterruptedException e) {
            // closed
        }
    }

    private Duration runStep() throws InterruptedException {
        try {
            return step.step();
        } catch (RuntimeException e) {
            LOG.error("{} failed", step.getClass().getSimpleName(), e);
            return AFTER_A_BUG;
        }
    }

    /** Interrupts the running step and waits for the thread to end. */
    @Override
    public void close() throws InterruptedException {
        closing.countDown();
        thread.interrupt();
        thread.join();
    }
}
