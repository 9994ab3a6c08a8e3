package io.coffer.common.concurrent;

import java.time.Duration;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Ends a deadlock among the carriers of virtual threads by lending their scheduler spare threads (decision 0002). A virtual thread keeps its carrier
 * while it waits for a class, and the class loader's lock may be held by, or promised to, a virtual thread that waits for a carrier. Every thread
 * that then loads a class can hang too, so the watch has its own thread and uses only classes of the JDK.
 */
public final class CarrierWatch {
    private static final Duration PERIOD = Duration.ofSeconds(1);

    /** The threads at the head of the queue may wait for the same class, so the number of spare threads grows quickly. */
    private static final int GROWTH = 4;

    private static final int MAX_SPARES = 1024;

    private final AtomicInteger spares = new AtomicInteger();

    private CarrierWatch() {}

    /** Watches until the process ends. */
    public static void start() {
        Thread.ofPlatform().daemon().name("carrier-watch").start(new CarrierWatch()::watch);
    }

    private void watch() {
        try {
            ForkJoinPool scheduler = null;
            while (true) {
                Thread.sleep(PERIOD);
                if (scheduler == null) {
                    scheduler = findScheduler();
                }
                if (scheduler != null && (scheduler.hasQueuedSubmissions() || scheduler.getQueuedTaskCount() > 0)) {
                    runProbe(scheduler);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** The JDK reveals the scheduler only through its carriers. Returns null while there is none. */
    private static @Nullable ForkJoinPool findScheduler() {
        ThreadGroup root = Thread.currentThread().getThreadGroup();
        while (root.getParent() != null) {
            root = root.getParent();
        }
        Thread[] threads = new Thread[root.activeCount()];
        root.enumerate(threads);
        for (Thread thread : threads) {
            if (thread instanceof ForkJoinWorkerThread carrier
                    && carrier.getClass().getName().equals("jdk.internal.misc.CarrierThread")) {
                return carrier.getPool();
            }
        }
        return null;
    }

    /** Returns when a new virtual thread has run. Carriers that are merely busy take other threads from the queues meanwhile. */
    private void runProbe(ForkJoinPool scheduler) throws InterruptedException {
        long taken = scheduler.getStealCount();
        Thread probe = Thread.startVirtualThread(() -> {});
        while (!probe.join(PERIOD)) {
            long before = taken;
            taken = scheduler.getStealCount();
            if (taken == before) {
                addSpares(scheduler);
            }
        }
    }

    /** Raising the scheduler's parallelism would not do, because it starts no carrier for threads that are already queued. */
    private void addSpares(ForkJoinPool scheduler) {
        int running = spares.get();
        for (int count = running; count < Math.min(GROWTH * (running + 1), MAX_SPARES); count++) {
            spares.incrementAndGet();
            Thread.ofPlatform().daemon().name("spare-carrier").start(() -> {
                try {
                    // This runs queued virtual threads until it finds none.
                    scheduler.awaitQuiescence(0, TimeUnit.SECONDS);
                } finally {
                    spares.decrementAndGet();
                }
            });
        }
    }
}
