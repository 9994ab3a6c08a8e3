package io.coffer.common.io;

import java.io.IOException;
import java.util.Objects;
import java.util.stream.Stream;

/** The file, or the file system under it, can't be written (EROFS, or a file opened with {@link OpenMode#READ}). */
public final class ReadOnlyException extends IOException {
    /** The system's text of EROFS. */
    static final String TEXT = "Read-only file system";

    public ReadOnlyException(String message) {
        super(message);
    }

    /** Whether a read-only file system caused a failure, also where a library has kept only the system's text. */
    public static boolean isBehind(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(e -> e instanceof ReadOnlyException
                        || String.valueOf(e.getMessage()).contains(TEXT));
    }
}
