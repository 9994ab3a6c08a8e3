package io.coffer.gateway.core.http;

import io.coffer.common.io.CountedBytes;
import io.coffer.common.io.PooledBuffer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.LongSupplier;

/** Accepts a response's body for sending, and blocks while the client is slow. Used by the request's thread. */
public interface ResponseSink extends AutoCloseable {
    /** Up to so many bytes are copied on their way to the network. */
    int COPIED_BYTES = 32 * 1024;

    /** The most bytes that the next buffer should have, because the sink may have to keep a copy. At least {@link #COPIED_BYTES}. */
    default int pieceBytes() {
        return Integer.MAX_VALUE;
    }

    /**
     * Sends the buffer's remaining bytes. Takes the buffer: it is released once sent, or when sending fails; if it has at most
     * {@link #COPIED_BYTES}, at once, however slow the client is.
     */
    void write(PooledBuffer buffer) throws IOException;

    /**
     * Like {@link #write(PooledBuffer)}, for bytes that the caller can read again. If the client pauses, the buffer is released without waiting for it.
     *
     * @return the number of bytes at the buffer's end that were not sent
     */
    default int offer(PooledBuffer buffer) throws IOException {
        write(buffer);
        return 0;
    }

    /** Sends bytes that don't change any more (not copied). */
    void write(ByteBuffer bytes) throws IOException;

    /** Sends a part of shared bytes. Takes over one hold on them, which is released once they are sent or sending has failed. */
    default void write(CountedBytes shared, int offset, int length) throws IOException {
        try {
            write(ByteBuffer.allocate(length).put(shared.slice(offset, length)).flip());
        } finally {
            shared.release();
        }
    }

    /**
     * Waits until at most so many bytes are left that were written and that the network hasn't taken.
     *
     * @param most is asked again whenever it has taken some
     */
    default void awaitTaken(LongSupplier most) throws IOException {}

    /** Pushes what was written to the client now, for answers that take long. */
    void flush() throws IOException;

    /** Ends the body; the whole declared length must have been written. */
    void finish() throws IOException;

    /** Without a {@link #finish}, closes the connection, so that the client can't take a part for the whole. */
    @Override
    void close();
}
