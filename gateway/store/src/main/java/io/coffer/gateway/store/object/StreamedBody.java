package io.coffer.gateway.store.object;

import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.ResponseSink;
import io.coffer.gateway.core.response.S3Response;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** An object's bytes as the body of a response, with the first piece read already. Used by one thread. */
final class StreamedBody implements S3Response.Body {
    private final ObjectPieces pieces;
    private final DownloadBuffers buffers;
    private @Nullable Piece first;

    /** Takes over the pieces, and closes them if the first one can't be read. */
    StreamedBody(ObjectPieces pieces, DownloadBuffers buffers) throws RequestException, IOException {
        this.pieces = pieces;
        this.buffers = buffers;
        try {
            this.first = pieces.next();
        } finally {
            if (first == null) {
                pieces.close();
            }
        }
    }

    @Override
    public void writeTo(ResponseSink sink) throws IOException {
        Piece piece = first;
        first = null;
        try (pieces) {
            while (piece != null) {
                pieces.limitTo(sink.pieceBytes());
                pieces.shorten(piece);
                int unsent = piece.send(sink);
                if (unsent > 0) {
                    pieces.pauseBefore(unsent);
                    sink.awaitTaken(() -> 0);
                } else if (!pieces.atEnd()) {
                    sink.awaitTaken(buffers::onTheirWay);
                }
                piece = pieces.next();
            }
        } catch (RequestException e) {
            throw new IOException("the rest of the object can't be read", e);
        }
        sink.finish();
    }

    @Override
    public void close() {
        pieces.close();
        Piece piece = first;
        first = null;
        if (piece != null) {
            piece.close();
        }
    }
}
