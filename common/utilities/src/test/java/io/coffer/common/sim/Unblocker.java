package io.coffer.common.sim;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The JVM's own thread that wakes virtual threads which waited for a monitor. It does so a moment after the monitor came free; a
 * simulation has to wait for that moment, or the order of its threads would depend on real time.
 */
final class Unblocker {
    private final AtomicReference<Runnable> keeping = new AtomicReference<>();
    private final AtomicReference<Runnable> waiting = new AtomicReference<>();

    /** Returns once everybody is awake whose monitor came free before. */
    void settle() {
        // It wakes a batch at a time, in any order: when a second probe is awake, the whole batch of the first one is.
        probe();
        probe();
    }

    private void probe() {
        Object monitor = new Object();
        Executor keepingScheduler = keeping::set;
        Thread keeper = SimulatedThreads.unstarted(keepingScheduler, "keeper", () -> {
            synchronized (monitor) {
                Thread.yield();
            }
        });
        Executor waitingScheduler = waiting::set;
        Thread waiter = SimulatedThreads.unstarted(waitingScheduler, "waiter", () -> {
            synchronized (monitor) {
                // It came free.
            }
        });
        keeper.start();
        goOn(keeping);
        waiter.start();
        goOn(waiting);
        goOn(keeping);
        goOn(waiting);
    }

    private static void goOn(AtomicReference<Runnable> thread) {
        Runnable continuation = thread.getAndSet(null);
        while (continuation == null) {
            Thread.yield(); // the JVM's thread may need this one's processor
            continuation = thread.getAndSet(null);
        }
        continuation.run();
    }
}
