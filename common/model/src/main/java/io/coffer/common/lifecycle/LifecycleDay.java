package io.coffer.common.lifecycle;

import java.time.Duration;

/**
 * The length of a day in lifecycle rules, which only tests shorten. A period of days ends at the first midnight after
 * the days have passed.
 *
 * @param millis the length of one day; midnights are its multiples since 1970
 */
public record LifecycleDay(long millis) {
    public static final LifecycleDay REAL = new LifecycleDay(Duration.ofDays(1).toMillis());

    public LifecycleDay {
        if (millis <= 0) {
            throw new IllegalArgumentException("a day of " + millis + " ms");
        }
    }

    /** The time at which a period of days ends, counted from a given moment. */
    public long after(long sinceMillis, int days) {
        return (Math.floorDiv(sinceMillis, millis) + days + 1) * millis;
    }

    /** The number of the day that a moment is in. */
    public long of(long nowMillis) {
        return Math.floorDiv(nowMillis, millis);
    }
}
