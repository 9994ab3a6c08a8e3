package io.coffer.common.concurrent;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import jdk.management.VirtualThreadSchedulerMXBean;

/**
 * Ends a deadlock among the carriers of virtual threads by adding carriers for a moment (decision 0002). A virtual thread keeps its carrier while it
 * waits for a class, and the class loader's lock may be held by, or promised to, a virtual thread that waits for a carrier. Every thread that then
 * loads a class can hang too, so the watch has its own thread and uses only classes of the JDK.
 */
public final class CarrierWatch {
    private static final Duration PERIOD = Duration.ofSeconds(1);

    /** How often in a period the queue of waiting threads is measured. */
    private static final int SAMPLES = 10;

    /** The threads at the head of the queue may wait for the same class, so the number of carriers grows quickly. */
    private static final int GROWTH = 4;

    private static final int MAX_CARRIERS = 1024;

    private CarrierWatch() {}

    /** Watches until the process ends. */
    public static void start() {
        Thread.ofPlatform().daemon().name("carrier-watch").start(CarrierWatch::watch);
    }

    private static void watch() {
        try {
            // A command that ends sooner is spared the loading of the management classes.
            Thread.sleep(PERIOD);
            VirtualThreadSchedulerMXBean scheduler =
                    ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
            while (true) {
                if (scheduler.getQueuedVirtualThreadCount() > 0) {
                    runProbe(scheduler);
                }
                Thread.sleep(PERIOD);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns when a new virtual thread has run. */
    private static void runProbe(VirtualThreadSchedulerMXBean scheduler) throws InterruptedException {
        int usual = scheduler.getParallelism();
        Thread probe = startEmptyThread();
        while (probe.isAlive()) {
            if (standsStill(scheduler, probe)) {
                addCarriers(scheduler, probe);
            }
        }
        if (scheduler.getParallelism() != usual) {
            scheduler.setParallelism(usual);
        }
    }

    /** A probe may also wait because the carriers are busy, but their queue then shrinks now and then. */
    private static boolean standsStill(VirtualThreadSchedulerMXBean scheduler, Thread probe)
            throws InterruptedException {
        long queued = scheduler.getQueuedVirtualThreadCount();
        for (int sample = 0; sample < SAMPLES; sample++) {
            long before = queued;
            boolean hasRun = probe.join(PERIOD.dividedBy(SAMPLES));
            queued = scheduler.getQueuedVirtualThreadCount();
            if (hasRun || queued < before) {
                return false;
            }
        }
        return true;
    }

    private static void addCarriers(VirtualThreadSchedulerMXBean scheduler, Thread probe) {
        int blocked = scheduler.getMountedVirtualThreadCount();
        int allowed = Math.max(scheduler.getParallelism(), Math.min(GROWTH * blocked, MAX_CARRIERS));
        scheduler.setParallelism(allowed);
        // The scheduler starts a carrier only when a thread enters an empty queue, or one that must be enlarged.
        while (blocked < allowed && scheduler.getMountedVirtualThreadCount() == blocked && probe.isAlive()) {
            startEmptyThread();
        }
    }

    @CanIgnoreReturnValue
    private static Thread startEmptyThread() {
        return Thread.startVirtualThread(() -> {});
    }
}
