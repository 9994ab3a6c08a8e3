package io.coffer.gateway.api.s3;

import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.payload.ObjectBody;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Shows each piece of a body to a watcher, which may refuse the request. Used by the request's thread. */
final class WatchedBody implements ObjectBody {
    private final ObjectBody body;
    private final Watcher watcher;
    private long received;

    @FunctionalInterface
    interface Watcher {
        /**
         * @param piece its position must not be changed
         * @param received the bytes so far, including this piece
         */
        void accept(ByteBuffer piece, long received) throws RequestException;
    }

    WatchedBody(ObjectBody body, Watcher watcher) {
        this.body = body;
        this.watcher = watcher;
    }

    @Override
    public long length() {
        return body.length();
    }

    @Override
    public boolean mayBeShorter() {
        return body.mayBeShorter();
    }

    @Override
    public @Nullable ByteBuffer read() throws RequestException, IOException {
        ByteBuffer piece = body.read();
        if (piece != null) {
            received += piece.remaining();
            watcher.accept(piece, received);
        }
        return piece;
    }

    @Override
    public @Nullable String trailer(String name) {
        return body.trailer(name);
    }
}
