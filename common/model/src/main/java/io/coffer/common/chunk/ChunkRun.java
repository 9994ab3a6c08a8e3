package io.coffer.common.chunk;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.function.Supplier;

/** A range of a chunk that its node sends without further requests. Used by one thread. */
public interface ChunkRun extends AutoCloseable {
    /** Whether these bytes of the chunk can still be read. Earlier ones may have been dropped. */
    boolean has(long offset, int length);

    /**
     * Fills the target with verified bytes that the run {@linkplain #has has}. After a failure the run can only be closed.
     *
     * @param patience supplies the longest time to wait. It is called again when that time is over, so the limit may
     *     grow
     */
    void read(long offset, ByteBuffer target, Supplier<Duration> patience) throws ChunkException;

    @Override
    void close();
}
