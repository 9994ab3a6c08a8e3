package io.coffer.dataserver.index;

import java.io.IOException;

/** Signals that the index cannot be read or changed. No data are lost, because it can be rebuilt from the segments. */
public final class IndexException extends IOException {
    /** The cause of the failure. */
    public enum Reason {
        /** The stored index is corrupt and must be rebuilt. */
        DAMAGED,
        /** The disk is full; the same call may succeed later. */
        NO_SPACE,
        /** Another server has the index open. */
        IN_USE,
        /** The drive of the index directory is away or fails. The disk itself may be sound. */
        NO_DIRECTORY,
        /** The disk failed. */
        FAILED
    }

    private final Reason reason;

    public IndexException(Reason reason, String message, Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    static IndexException closed() {
        return new IndexException(Reason.FAILED, "the index is closed", new IllegalStateException("used after close"));
    }

    public Reason reason() {
        return reason;
    }

    /** The same failure, with the name of the other drive that has caused it. */
    IndexException in(String directory) {
        return new IndexException(
                reason,
                "the index directory " + directory + (reason == Reason.NO_SPACE ? " is full: " : " has failed: ")
                        + getMessage(),
                this);
    }
}
