package io.coffer.dataserver.disk;

import java.time.Duration;

/**
 * The position of a periodic check in its pass over one disk.
 *
 * @param startMillis the start of the pass, which may be in the future; 0 before the first pass
 * @param done the bytes or chunks that the pass has checked
 * @param after the last segment or extent that it has completed, as text; empty at its start
 * @param stepMillis the time of its last progress
 */
public record CheckCursor(long startMillis, long done, String after, long stepMillis) {
    public static final CheckCursor NONE = new CheckCursor(0, 0, "", 0);

    /** A pass aims at this share of its period, and has the rest for restarts and absent nodes. */
    private static final double PLANNED_SHARE = 0.8;

    public static CheckCursor startingAt(long startMillis, long nowMillis) {
        return new CheckCursor(startMillis, 0, "", nowMillis);
    }

    /** Starts the first pass, or one whose start a wrong clock has put too far ahead. Any other cursor is returned as it is. */
    public CheckCursor scheduled(Duration period, long nowMillis) {
        return startMillis == 0 || startMillis > nowMillis + period.toMillis()
                ? new CheckCursor(nowMillis, done, after, nowMillis)
                : this;
    }

    public CheckCursor advanced(long amount, String position, long nowMillis) {
        return new CheckCursor(startMillis, done + amount, position, nowMillis);
    }

    /** The time until the planned end of the pass; 0 after it. */
    public long leftMillis(Duration period, long nowMillis) {
        return Math.max(0, startMillis + (long) (period.toMillis() * PLANNED_SHARE) - nowMillis);
    }

    /** The time by which the pass has outlasted its period. */
    public long lateSeconds(Duration period, long nowMillis) {
        return startMillis == 0 ? 0 : Math.max(0, nowMillis - startMillis - period.toMillis()) / 1000;
    }
}
