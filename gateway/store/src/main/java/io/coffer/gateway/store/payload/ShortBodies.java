package io.coffer.gateway.store.payload;

import io.coffer.gateway.core.error.RequestException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads a body of limited length into memory. */
public final class ShortBodies {
    private ShortBodies() {}

    /** Gives the next bytes of a body, or null at its end. */
    @FunctionalInterface
    public interface Source {
        @Nullable
        ByteBuffer read() throws RequestException, IOException;
    }

    /** Counts the memory for a piece before it is kept, and may refuse it. */
    @FunctionalInterface
    public interface Meter {
        void count(int bytes) throws RequestException;
    }

    /** Returns nothing as soon as the body exceeds the limit. */
    public static Optional<byte[]> read(Source body, int maxBytes, Meter meter) throws RequestException, IOException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (ByteBuffer piece = body.read(); piece != null; piece = body.read()) {
            if (piece.remaining() > maxBytes - all.size()) {
                return Optional.empty();
            }
            meter.count(piece.remaining());
            byte[] bytes = new byte[piece.remaining()];
            piece.get(bytes);
            all.writeBytes(bytes);
        }
        return Optional.of(all.toByteArray());
    }
}
