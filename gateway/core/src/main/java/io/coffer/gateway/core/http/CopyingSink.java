package io.coffer.gateway.core.http;

import io.coffer.common.io.PooledBuffer;
import java.io.IOException;

/** A sink within this process. It has no connection, and needs no buffer after the call that writes it. */
public interface CopyingSink extends ResponseSink {
    @Override
    default void write(PooledBuffer buffer) throws IOException {
        try (buffer) {
            write(buffer.buffer());
        }
    }

    @Override
    default void flush() {}

    @Override
    default void finish() throws IOException {}

    @Override
    default void close() {}
}
