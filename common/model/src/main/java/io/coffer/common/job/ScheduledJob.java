package io.coffer.common.job;

import io.coffer.common.concurrent.ElasticPool;
import io.coffer.common.concurrent.NamedThreads;
import io.coffer.common.concurrent.Reminder;
import io.coffer.common.concurrent.Signal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lends a job a thread whenever its step is due, so a sleeping job has none. The threads are platform threads, because steps call native code and
 * must run on time in a busy gateway. Their number is not bounded, so a job that blocks delays no other. Thread-safe.
 */
final class ScheduledJob {
    private static final Logger LOG = LoggerFactory.getLogger(ScheduledJob.class);

    private static final Executor THREADS =
            new ElasticPool(new NamedThreads("job"), ElasticPool.UNBOUNDED, 0, Duration.ofSeconds(3));

    final JobRunner runner;

    private final Reminder reminder = new Reminder(this::getUp);

    // Guarded by this.
    private final List<Signal.Listening> listening = new ArrayList<>();
    private @Nullable Thread thread;

    /** True before the start, and from the moment a thread is requested until that thread is returned. */
    private boolean awake = true;

    /** Whether a signal was raised since the current step began. */
    private boolean woken;

    /** Whether something has changed since the current step began, so that the delay which it returns may be too long. */
    private boolean changed;

    ScheduledJob(JobRunner runner) {
        this.runner = runner;
    }

    synchronized void start() {
        runner.job.wakers.forEach(signal -> listening.add(signal.listen(this::wake)));
        if (runner.job.activity != null) {
            listening.add(runner.job.activity.listen(this::endDormancy));
        }
        end(runner.untilDue());
    }

    /** Brings the next call forward if a change has ended the job's dormancy. */
    synchronized void endDormancy() {
        changed = true;
        if (!awake) {
            reminder.within(runner.untilDue());
        }
    }

    private synchronized void wake() {
        woken = true;
        if (!awake && runner.isBetweenPasses()) {
            reminder.within(Duration.ZERO);
        }
    }

    private synchronized void getUp() {
        if (awake || runner.isStopping()) {
            return;
        }
        try {
            THREADS.execute(this::work);
            awake = true;
        } catch (OutOfMemoryError e) {
            LOG.warn("job {} waits, because no thread can be started: {}", label(), e.getMessage());
            reminder.within(JobRunner.FIRST_RETRY);
        }
    }

    private void work() {
        Thread self = Thread.currentThread();
        String idleName = self.getName();
        self.setName(label());
        Duration delay = JobRunner.FIRST_RETRY;
        try {
            if (begin(self)) {
                do {
                    delay = runner.runDue();
                } while (delay.isZero() && begin(self));
            }
        } finally {
            self.setName(idleName);
            end(delay);
        }
    }

    /** Returns whether the job continues. */
    private synchronized boolean begin(Thread self) {
        thread = self;
        changed = false;
        Thread.interrupted(); // An interrupt that the last step has left behind must not fail this one.
        if (woken && runner.isBetweenPasses()) {
            woken = false;
            runner.wake();
        }
        return !runner.isStopping();
    }

    private synchronized void end(Duration delay) {
        thread = null;
        awake = false;
        reminder.within(woken && runner.isBetweenPasses() ? Duration.ZERO : delay);
        if (changed) {
            endDormancy();
        }
        notifyAll();
    }

    /** No step begins after this. */
    synchronized void stop() {
        runner.stop();
        listening.forEach(Signal.Listening::close);
        reminder.close();
        if (thread != null && runner.job.interruptible) {
            thread.interrupt();
        }
    }

    /** Waits for the current step as the job's options specify, even if the caller is interrupted. */
    synchronized void awaitEnd() {
        Duration timeout = runner.job.closeTimeout;
        long began = System.nanoTime();
        boolean interrupted = false;
        while (awake) {
            long left = timeout == null ? Long.MAX_VALUE : timeout.toNanos() - (System.nanoTime() - began);
            if (left <= 0) {
                if (timeout != null && timeout.isPositive()) {
                    LOG.warn("job {} is abandoned, because its step does not end", label());
                }
                break;
            }
            try {
                TimeUnit.NANOSECONDS.timedWait(this, left);
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private String label() {
        return runner.job.kind.label();
    }
}
