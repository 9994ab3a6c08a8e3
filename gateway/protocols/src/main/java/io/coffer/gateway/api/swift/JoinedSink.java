package io.coffer.gateway.api.swift;

import io.coffer.common.io.PooledBuffer;
import io.coffer.gateway.core.http.ResponseSink;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Joins the bodies of segments into one response. That begins with the first segment, so that its refusal can still be the answer. Closing it before
 * {@link #finishAll} closes the connection. Used by the request's thread.
 */
final class JoinedSink implements AutoCloseable {
    private final Opener opener;
    private @Nullable ResponseSink response;
    private boolean finished;

    @FunctionalInterface
    interface Opener {
        ResponseSink begin() throws IOException;
    }

    JoinedSink(Opener opener) {
        this.opener = opener;
    }

    /** The sink for the next segment. */
    ResponseSink next() throws IOException {
        if (response == null) {
            response = opener.begin();
        }
        return new Part(response);
    }

    /** Whether a segment was sent to its end since the last call. */
    boolean takeFinished() {
        boolean was = finished;
        finished = false;
        return was;
    }

    void finishAll() throws IOException {
        Objects.requireNonNull(response).finish();
    }

    @Override
    public void close() {
        if (response != null) {
            response.close();
        }
    }

    private final class Part implements ResponseSink {
        private final ResponseSink whole;

        Part(ResponseSink whole) {
            this.whole = whole;
        }

        @Override
        public int pieceBytes() {
            return whole.pieceBytes();
        }

        @Override
        public void write(PooledBuffer buffer) throws IOException {
            whole.write(buffer);
        }

        @Override
        public int offer(PooledBuffer buffer) throws IOException {
            return whole.offer(buffer);
        }

        @Override
        public void write(ByteBuffer bytes) throws IOException {
            whole.write(bytes);
        }

        @Override
        public void awaitTaken(LongSupplier most) throws IOException {
            whole.awaitTaken(most);
        }

        @Override
        public void flush() throws IOException {
            whole.flush();
        }

        @Override
        public void finish() {
            finished = true;
        }

        @Override
        public void close() {
            // The response goes on with the next segment.
        }
    }
}
