package io.coffer.common.chunk;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Signals that a chunk operation did not happen, or that its outcome is unknown ({@link ChunkError#UNAVAILABLE}). */
public final class ChunkException extends IOException {
    private final ChunkError error;

    public ChunkException(ChunkError error, String message) {
        this(error, message, null);
    }

    public ChunkException(ChunkError error, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.error = error;
    }

    public ChunkError error() {
        return error;
    }
}
