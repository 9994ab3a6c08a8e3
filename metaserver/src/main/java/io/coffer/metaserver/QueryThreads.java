package io.coffer.metaserver;

import io.coffer.common.concurrent.NamedThreads;
import java.io.Closeable;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Runs the queries that memory cannot answer on platform threads. RocksDB blocks its caller while it reads a disk or skips deleted
 * rows. A virtual thread would also pin its carrier, of which there is one for each processor, and so delay pings, heartbeats and
 * proposals. Thread-safe.
 */
final class QueryThreads implements Executor, Closeable {
    /** Enough to keep several disks busy. */
    private static final int THREADS = 32;

    /** Queries that wait for a thread: as many as one server admits at all. */
    private static final int WAITING = 16_384;

    private static final long IDLE_SECONDS = 30;

    private final ThreadPoolExecutor threads;

    QueryThreads() {
        threads = new ThreadPoolExecutor(
                THREADS,
                THREADS,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(WAITING),
                new NamedThreads("queries"));
        threads.allowCoreThreadTimeOut(true);
    }

    /** @throws RejectedExecutionException if too many wait, or after {@link #close} */
    @Override
    public void execute(Runnable query) {
        threads.execute(query);
    }

    /** Takes no more and waits for those that have begun: the groups close behind it. */
    @Override
    public void close() {
        threads.close();
    }
}
