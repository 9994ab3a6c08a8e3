package io.coffer.metaserver.consensus;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;

/** Decides how much a scrub reads, and how fast. */
@FunctionalInterface
public interface ScrubPace {
    /** Everything, without a pause. */
    ScrubPace UNLIMITED = bytes -> true;

    /**
     * Called before each file, and may wait.
     *
     * @return false to leave the file out
     * @throws IOException to end the scrub
     */
    boolean admits(long bytes) throws IOException;

    /** So many bytes in all, without a pause. */
    static ScrubPace atMost(long budget) {
        AtomicLong left = new AtomicLong(budget);
        return bytes -> left.getAndUpdate(before -> before >= bytes ? before - bytes : before) >= bytes;
    }
}
