package io.coffer.common.job;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The thread of one job. It is a platform thread, because steps call native code and must run on time in a busy gateway. */
final class JobThread {
    private static final Logger LOG = LoggerFactory.getLogger(JobThread.class);

    final JobRunner runner;
    private final Thread thread;

    /** Guarded by this. */
    private boolean inStep;

    JobThread(JobRunner runner) {
        this.runner = runner;
        this.thread = Thread.ofPlatform().daemon().name(runner.job.kind.label()).unstarted(this::loop);
    }

    void start() {
        thread.start();
    }

    private void loop() {
        while (setInStep(true)) {
            Duration delay = runner.runDue();
            if (setInStep(false)) {
                sleep(delay);
            }
        }
    }

    /** Returns whether the job continues. */
    private synchronized boolean setInStep(boolean now) {
        inStep = now;
        return !runner.isStopping();
    }

    private void sleep(Duration delay) {
        try {
            if (!runner.isBetweenPasses()) {
                Thread.sleep(delay);
            } else if (runner.job.signal.tryAcquire(delay.toNanos(), TimeUnit.NANOSECONDS)) {
                runner.job.signal.drainPermits();
                runner.wake();
            }
        } catch (InterruptedException e) {
            // The loop finds out whether the job was stopped.
        }
    }

    /** No step begins after this. */
    synchronized void stop() {
        runner.stop();
        if (!inStep || runner.job.interruptible) {
            thread.interrupt();
        }
    }

    /** Waits for the current step as the job's terms say, even if the caller is interrupted. */
    void awaitEnd() {
        Duration timeout = runner.job.closeTimeout;
        long began = System.nanoTime();
        boolean interrupted = false;
        while (thread.isAlive()) {
            try {
                if (timeout == null) {
                    thread.join();
                } else if (!thread.join(timeout.minusNanos(System.nanoTime() - began))) {
                    if (timeout.isPositive()) {
                        LOG.warn("job {} is abandoned, because its step does not end", thread.getName());
                    }
                    break;
                }
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
