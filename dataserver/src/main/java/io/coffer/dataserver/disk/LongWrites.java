package io.coffer.dataserver.disk;

import io.coffer.common.concurrent.NamedThreads;
import io.coffer.common.concurrent.Threads;
import io.coffer.dataserver.format.DataserverLimits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Performs one disk's uncached writes on a few platform threads, because such a write blocks and would pin a virtual thread's
 * carrier. The queue is bounded by the number of buffers. Thread-safe.
 */
final class LongWrites implements AutoCloseable {
    private static final long IDLE_SECONDS = 30;

    private final ThreadPoolExecutor pool;

    LongWrites(String name, Threads threads) {
        pool = new ThreadPoolExecutor(
                DataserverLimits.LONG_WRITE_THREADS,
                DataserverLimits.LONG_WRITE_THREADS,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                new NamedThreads(name, threads));
        pool.allowCoreThreadTimeOut(true);
    }

    /** Starts writing the buffer's remaining bytes. The buffer must not be touched until the write finishes. */
    LongWrite begin(Region region, ByteBuffer data, long at) {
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
