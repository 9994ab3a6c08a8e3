package io.coffer.common.chunk;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Writes one chunk. Closing it without a completed {@link #commit} frees the space and leaves nothing readable. Used by one thread
 * at a time.
 */
public interface ChunkWriter extends AutoCloseable {
    /**
     * Completes when the store has reserved room, and fails with {@link ChunkException} if it has refused. The caller
     * may start writing without waiting for it.
     */
    default CompletableFuture<Void> opened() {
        return CompletableFuture.completedFuture(null);
    }

    /** Lets a write fail before its timeout, once the disk has taken no bytes for the given time. */
    default void limitStalls(Supplier<Duration> patience) {}

    /**
     * Appends the buffer's remaining bytes; the buffer is consumed and may be used again at once.
     *
     * @throws ChunkException if the disk can't take them; the writer is then dead
     */
    void write(ByteBuffer data) throws ChunkException;

    /**
     * Makes the chunk durable and readable. The descriptor's length must have been written exactly.
     *
     * @param blockChecksums CRC32C of every 64 KiB block as the sender computed them; compared with what arrived
     * @return completes after the fsync that covers the chunk; fails with {@link ChunkException}
     */
    CompletableFuture<Void> commit(int[] blockChecksums);

    @Override
    void close();
}
