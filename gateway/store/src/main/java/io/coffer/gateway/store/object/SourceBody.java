package io.coffer.gateway.store.object;

import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.payload.ObjectBody;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** An object's bytes as the body of a write. Used by one thread. */
final class SourceBody implements ObjectBody, AutoCloseable {
    private final ObjectPieces pieces;
    private final long length;
    private @Nullable Piece lent;

    SourceBody(ObjectPieces pieces, long length) {
        this.pieces = pieces;
        this.length = length;
    }

    @Override
    public long length() {
        return length;
    }

    @Override
    public @Nullable ByteBuffer read() throws RequestException, IOException {
        takeBack();
        Piece next = pieces.next();
        lent = next;
        return next == null ? null : next.bytes();
    }

    private void takeBack() {
        Piece piece = lent;
        lent = null;
        if (piece != null) {
            piece.close();
        }
    }

    @Override
    public void close() {
        takeBack();
        pieces.close();
    }
}
