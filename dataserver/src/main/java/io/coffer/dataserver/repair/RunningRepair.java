package io.coffer.dataserver.repair;

import io.coffer.common.concurrent.ElasticPool;
import io.coffer.common.concurrent.NamedThreads;
import io.coffer.common.concurrent.Threads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;

/** A {@link RepairEngine} together with the threads that run it. */
public final class RunningRepair implements AutoCloseable {
    private static final long CLOSE_SECONDS = 5;
    private static final Duration IDLE = Duration.ofSeconds(30);

    private final RepairEngine engine;
    private final ExecutorService copyThreads;
    private final RepairThreads threads;

    private RunningRepair(RepairEngine engine, ExecutorService copyThreads, RepairThreads threads) {
        this.engine = engine;
        this.threads = threads;
        this.copyThreads = copyThreads;
    }

    /** Creates the copy threads for an engine. Idle threads time out. */
    public static ExecutorService copyThreads(Threads threads, RepairEngine.Pace pace) {
        return new ElasticPool(
                new NamedThreads("copy", threads),
                pace.maxCopies() + CrossCheck.AT_A_TIME,
                ElasticPool.UNBOUNDED,
                IDLE);
    }

    /**
     * Runs the steps of the engine, and the deletion of stray chunks.
     *
     * @param copyThreads the engine's copy threads, which {@link #close} shuts down
     */
    public static RunningRepair start(
            RepairEngine engine, StrayChunks strays, ExecutorService copyThreads, Threads threads) {
        List<RepairStep> steps = new ArrayList<>(engine.steps());
        steps.add(strays);
        return new RunningRepair(engine, copyThreads, RepairThreads.start(steps, engine.queued(), threads));
    }

    /** Returns the engine, for its statistics. */
    public RepairEngine engine() {
        return engine;
    }

    /** Stops all threads, and abandons the work in progress. */
    @Override
    public void close() throws InterruptedException {
        threads.close();
        copyThreads.shutdownNow();
        copyThreads.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
    }
}
