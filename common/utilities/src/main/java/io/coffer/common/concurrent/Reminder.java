package io.coffer.common.concurrent;

import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a check once, at the earliest requested time. Code that begins to wait for something sets the reminder
 * afterwards, and the check sets it again while anything is still awaited. So an idle owner wakes no thread.
 * Thread-safe.
 */
public final class Reminder implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Reminder.class);

    private static final ScheduledThreadPoolExecutor TIMER =
            new ScheduledThreadPoolExecutor(1, new NamedThreads("timer"));

    static {
        TIMER.setRemoveOnCancelPolicy(true);
    }

    private final ScheduledExecutorService timer;
    private final Runnable check;

    // Written under this.
    private volatile @Nullable Setting setting;
    private boolean closed;

    private record Setting(long dueNanos, Future<?> future) {}

    /** @param check runs on the one timer thread of the process, so it must not block */
    public Reminder(Runnable check) {
        this(TIMER, check);
    }

    /** @param timer has one thread, such as an event loop */
    public Reminder(ScheduledExecutorService timer, Runnable check) {
        this.timer = timer;
        this.check = check;
    }

    /** Runs the check after this delay, unless it is due earlier. In that case the call takes no lock. */
    public void within(Duration delay) {
        long due = System.nanoTime() + delay.toNanos();
        if (!isDueBy(due)) {
            set(due, delay);
        }
    }

    private boolean isDueBy(long nanos) {
        Setting now = setting;
        return now != null && now.dueNanos() - nanos <= 0;
    }

    private synchronized void set(long due, Duration delay) {
        if (!closed && !isDueBy(due)) {
            clear();
            setting = new Setting(due, timer.schedule(this::ring, delay.toNanos(), TimeUnit.NANOSECONDS));
        }
    }

    /** Forgets the time that was asked for. */
    public synchronized void clear() {
        Setting old = setting;
        setting = null;
        if (old != null) {
            old.future().cancel(false);
        }
    }

    private void ring() {
        clear();
        try {
            check.run();
        } catch (RuntimeException e) {
            LOG.error("a timed check failed", e);
        }
    }

    /** The reminder is not set again. A check that is about to run still does. */
    @Override
    public synchronized void close() {
        closed = true;
        clear();
    }
}
