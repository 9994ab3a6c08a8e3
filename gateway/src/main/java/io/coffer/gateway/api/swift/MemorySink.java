package io.coffer.gateway.api.swift;

import io.coffer.common.io.PooledBuffer;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.ResponseSink;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Collects a response's body in a buffer that has room for it, or drops it. */
final class MemorySink implements ResponseSink {
    private final @Nullable ByteBuffer collected;
    private boolean finished;

    MemorySink(@Nullable ByteBuffer collected) {
        this.collected = collected;
    }

    static MemorySink discarding() {
        return new MemorySink(null);
    }

    /** ServiceUnavailable unless the whole body has come. */
    ByteBuffer bytes() throws RequestException {
        if (!finished || collected == null) {
            throw new RequestException(RequestError.SERVICE_UNAVAILABLE)
                    .because("an object could not be read to its end");
        }
        return collected.duplicate().flip();
    }

    @Override
    public void write(PooledBuffer buffer) throws IOException {
        try (buffer) {
            write(buffer.buffer());
        }
    }

    @Override
    public void write(ByteBuffer bytes) throws IOException {
        if (collected != null) {
            if (bytes.remaining() > collected.remaining()) {
                throw new IOException("the body is longer than expected");
            }
            collected.put(bytes.duplicate());
        }
    }

    @Override
    public void flush() {
        // Nobody waits for the bytes.
    }

    @Override
    public void finish() {
        finished = true;
    }

    @Override
    public void close() {
        // There is no connection.
    }
}
