package io.coffer.gateway.store.object;

import io.coffer.common.io.PooledBuffer;
import io.coffer.gateway.core.http.ResponseSink;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Some bytes of an object that were read. Its owner either sends it or closes it. */
sealed interface Piece extends AutoCloseable {
    ByteBuffer bytes();

    /** Returns the number of bytes at its end that were not sent, because the client has paused. */
    int send(ResponseSink sink) throws IOException;

    @Override
    void close();

    /** Bytes that are kept in metadata. */
    record Inline(ByteBuffer bytes) implements Piece {
        @Override
        public int send(ResponseSink sink) throws IOException {
            sink.write(bytes);
            return 0;
        }

        @Override
        public void close() {}
    }

    /** Bytes of an extent. */
    record Pooled(PooledBuffer buffer) implements Piece {
        @Override
        public ByteBuffer bytes() {
            return buffer.buffer();
        }

        @Override
        public int send(ResponseSink sink) throws IOException {
            return sink.offer(buffer);
        }

        @Override
        public void close() {
            buffer.close();
        }
    }
}
