package io.coffer.common.chunk.wire;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;

/**
 * A connection that carries only the bytes of one long request at a time, without frames. The request itself travels on the shared connection.
 * No call blocks, and all buffers must be direct. One thread at a time uses it, and any thread may close it.
 */
public interface Lane extends AutoCloseable {
    /** Reads the bytes that have arrived, as far as they fit. */
    void read(ByteBuffer target) throws IOException;

    /** Returns whether all bytes have left. Otherwise the call must be repeated with the remaining bytes, even if there are none. */
    boolean write(ByteBuffer source) throws IOException;

    /** Completes when about so many further bytes have arrived, or the lane is closed. Call it only after a read that left room. */
    CompletableFuture<Void> readable(int bytes);

    /** Completes when a write can go on, or the lane is closed. */
    CompletableFuture<Void> writable();

    /** The same connection without TLS, for the bytes of one request. Both sides must change over while the lane is empty. */
    default Lane bare() {
        return this;
    }

    /** Whether its TLS keys have protected so many bytes that it must take no further request. */
    default boolean isWorn() {
        return false;
    }

    /** Completes when either side has closed the lane. */
    CompletableFuture<Void> closed();

    /** Drops the bytes that are on their way. */
    @Override
    void close();
}
