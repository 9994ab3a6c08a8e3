package io.coffer.metaserver;

import io.coffer.common.concurrent.ElasticPool;
import io.coffer.common.concurrent.NamedThreads;
import java.io.Closeable;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;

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

    private static final Duration IDLE = Duration.ofSeconds(5);

    private final ExecutorService threads;

    QueryThreads() {
        threads = new ElasticPool(new NamedThreads("queries"), THREADS, WAITING, IDLE);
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
