package io.coffer.common.concurrent;

import java.time.Duration;
import java.util.concurrent.Executor;

/**
 * Runs the tasks whose delay would be taken for a failure: heartbeats, Raft's timers, and the connections between nodes. These get threads of the operating
 * system, because a virtual thread waits for a carrier behind all transfers of the process.
 */
public final class ControlThreads {
    private static final Duration IDLE = Duration.ofSeconds(30);

    /** Tasks may block. Their owners bound their number. */
    public static final Executor POOL =
            new ElasticPool(new NamedThreads("control-task"), ElasticPool.UNBOUNDED, 0, IDLE);

    private ControlThreads() {}
}
