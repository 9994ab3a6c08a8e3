package io.coffer.dataserver.background;

import io.coffer.dataserver.chunk.DiskCompaction;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Decides when a job walks over all segments of its disk: only for a while after a change, and less often on a large disk. Used by one thread. */
final class WalkPace {
    /** The effects of a change arrive later, such as the erasure of a dead record. */
    private static final long AFTER_CHANGE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A full disk of 20 TB is walked every 1.5 seconds, and a small disk at every step. */
    private static final long PAUSE_PER_THOUSAND_SEGMENTS_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private DiskCompaction.@Nullable Conditions seen;
    private long sinceChange;
    private long sinceWalk;

    boolean isDue(DiskCompaction.Conditions now, long elapsedNanos) {
        if (!now.equals(seen)) {
            seen = now;
            wake();
        }
        sinceWalk += elapsedNanos;
        long pause = now.segments() / 1000 * PAUSE_PER_THOUSAND_SEGMENTS_NANOS;
        if (sinceChange >= AFTER_CHANGE_NANOS || sinceWalk < pause) {
            return false;
        }
        sinceChange += Math.max(pause, elapsedNanos);
        sinceWalk = 0;
        return true;
    }

    /** Whether no walk follows before the next change. */
    boolean isOver() {
        return sinceChange >= AFTER_CHANGE_NANOS;
    }

    /** Notes a change that the conditions do not show. */
    void wake() {
        sinceChange = 0;
    }
}
