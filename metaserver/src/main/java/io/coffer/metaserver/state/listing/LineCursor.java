package io.coffer.metaserver.state.listing;

import org.jspecify.annotations.Nullable;

/** Walks over the lines of a listing in their order, before common prefixes are rolled up. */
interface LineCursor<T> extends AutoCloseable {
    boolean valid();

    /**
     * Where it stopped, before it found a line, because it had taken its steps: a walk that begins there goes on. Null if it didn't stop.
     */
    default byte @Nullable [] stoppedAt() {
        return null;
    }

    /** The object key of the line, in UTF-8. */
    byte[] key();

    T line();

    void next();

    /** Goes to the first line whose key is at or behind {@code key}; only ever forwards. */
    void skipTo(byte[] key);

    @Override
    void close();
}
