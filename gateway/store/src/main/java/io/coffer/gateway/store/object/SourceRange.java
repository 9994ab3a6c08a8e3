package io.coffer.gateway.store.object;

import io.coffer.gateway.core.error.RequestException;

/** The bytes of a version that are copied into a part. */
public record SourceRange(SourceVersion source, long offset, long length) {
    /** @throws RequestException InvalidRequest if the range is longer than a part may be */
    public static SourceRange of(SourceVersion source, long offset, long length) throws RequestException {
        ObjectLimits.checkCopySize(length);
        return new SourceRange(source, offset, length);
    }

    /** All bytes of a version. */
    static SourceRange whole(SourceVersion source) {
        return new SourceRange(source, 0, source.version().size());
    }
}
