package io.coffer.common.concurrent;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import jdk.management.VirtualThreadSchedulerMXBean;

/**
 * Keeps bulk work from starving other virtual threads. Their scheduler is not fair: a carrier stays with one queue for as long as that has tasks, so under
 * full load the other queues can wait for many seconds. Bulk work therefore stands still now and then, until all queues are empty. Thread-safe.
 */
public final class Carriers {
    private static final long PERIOD_NANOS = Duration.ofMillis(20).toNanos();

    /** The limit on a pause of bulk work, because short requests alone may keep the queues from becoming empty. */
    private static final long LONGEST_PAUSE_NANOS = Duration.ofMillis(60).toNanos();

    private static final long POLL_NANOS = Duration.ofMillis(1).toNanos() / 2;

    private static final VirtualThreadSchedulerMXBean SCHEDULER =
            ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);

    /** One thread watches the queues, and the others wait for this lock. */
    private static final ReentrantLock PAUSE = new ReentrantLock();

    private static volatile long pausedNanos = System.nanoTime();

    private Carriers() {}

    /** Call it before each piece of bulk work. It returns at once unless other threads wait for a carrier. */
    public static void giveWay() {
        if (!isDue()) {
            return;
        }
        PAUSE.lock();
        try {
            if (isDue()) {
                long deadline = System.nanoTime() + LONGEST_PAUSE_NANOS;
                while (SCHEDULER.getQueuedVirtualThreadCount() > 0 && System.nanoTime() - deadline < 0) {
                    LockSupport.parkNanos(POLL_NANOS);
                }
                pausedNanos = System.nanoTime();
            }
        } finally {
            PAUSE.unlock();
        }
    }

    private static boolean isDue() {
        return System.nanoTime() - pausedNanos > PERIOD_NANOS;
    }
}
