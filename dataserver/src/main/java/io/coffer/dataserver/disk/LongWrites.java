package io.coffer.dataserver.disk;

import io.coffer.common.concurrent.ElasticPool;
import io.coffer.common.concurrent.NamedThreads;
import io.coffer.common.concurrent.Threads;
import io.coffer.dataserver.format.DataserverLimits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;

/**
 * Performs one disk's uncached writes on a few platform threads, because such a write blocks and would pin a virtual thread's
 * carrier. The queue is bounded by the number of buffers. Thread-safe.
 */
final class LongWrites implements AutoCloseable {
    private static final Duration IDLE = Duration.ofSeconds(30);

    private final ExecutorService pool;

    LongWrites(String name, Threads threads) {
        pool = new ElasticPool(
                new NamedThreads(name, threads), DataserverLimits.LONG_WRITE_THREADS, ElasticPool.UNBOUNDED, IDLE);
    }

    /** Starts writing the buffer's remaining bytes. The buffer must not be touched until the write finishes. */
    LongWrite begin(Region region, ByteBuffer data, long at) {
        try {
            return submit(region, data, at);
        } catch (RejectedExecutionException e) {
            return new LongWrite(CompletableFuture.failedFuture(new IOException("the disk is closed", e)));
        }
    }

    private LongWrite submit(Region region, ByteBuffer data, long at) {
        return new LongWrite(CompletableFuture.runAsync(
                () -> {
                    try {
                        region.writeUncached(data, at);
                    } catch (IOException e) {
                        throw new CompletionException(e);
                    }
                },
                pool));
    }

    /** After what was begun. */
    @Override
    public void close() {
        pool.close();
    }
}
