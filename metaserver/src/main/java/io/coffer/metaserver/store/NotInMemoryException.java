package io.coffer.metaserver.store;

/** The row requested through {@link GroupStore#memory} is on disk, or may be. */
public final class NotInMemoryException extends RuntimeException {
    NotInMemoryException() {
        // Common, and caught by whoever asked.
        super("not in memory", null, false, false);
    }
}
