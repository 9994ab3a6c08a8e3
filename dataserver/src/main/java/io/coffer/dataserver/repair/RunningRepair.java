package io.coffer.dataserver.repair;

import io.coffer.common.concurrent.NamedThreads;
import io.coffer.common.concurrent.Threads;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** A {@link RepairEngine} together with the threads that run it. */
public final class RunningRepair implements AutoCloseable {
    private static final long CLOSE_SECONDS = 5;
    private static final long IDLE_SECONDS = 30;

    private final RepairEngine engine;
    private final ExecutorService copyThreads;
    private final List<RepairThread> threads = new ArrayList<>();

    private RunningRepair(RepairEngine engine, ExecutorService copyThreads) {
        this.engine = engine;
        this.copyThreads = copyThreads;
    }

    /** Creates the copy threads for an engine. Idle threads time out. */
    public static ExecutorService copyThreads(Threads threads, RepairEngine.Pace pace) {
        ThreadPoolExecutor copyThreads = new ThreadPoolExecutor(
                pace.maxCopies() + CrossCheck.AT_A_TIME,
                pace.maxCopies() + CrossCheck.AT_A_TIME,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                new NamedThreads("copy", threads));
        copyThreads.allowCoreThreadTimeOut(true);
        return copyThreads;
    }

    /**
     * Starts a thread for each step of the engine, and one for the deletion of stray chunks.
     *
     * @param copyThreads the engine's copy threads, which {@link #close} shuts down
     */
    public static RunningRepair start(
            RepairEngine engine, StrayChunks strays, ExecutorService copyThreads, Threads threads) {
        RunningRepair repair = new RunningRepair(engine, copyThreads);
        int number = 0;
        for (RepairStep step : engine.steps()) {
            repair.threads.add(RepairThread.start("repair-" + ++number, step, threads));
        }
        repair.threads.add(RepairThread.start("strays", strays, threads));
        return repair;
    }

    /** Returns the engine, for its statistics. */
    public RepairEngine engine() {
        return engine;
    }

    /** Stops all threads, and abandons the work in progress. */
    @Override
    public void close() throws InterruptedException {
        for (RepairThread thread : threads) {
            thread.close();
        }
        copyThreads.shutdownNow();
        copyThreads.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
    }
}
