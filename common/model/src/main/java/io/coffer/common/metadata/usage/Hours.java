package io.coffer.common.metadata.usage;

import java.time.Instant;
import java.time.ZoneOffset;

/** Usage is recorded in whole hours since 1970, in UTC. */
public final class Hours {
    public static final long MILLIS = 3_600_000;
    public static final int KEPT_MONTHS = 13;

    private Hours() {}

    public static int of(long millis) {
        return Math.clamp(millis / MILLIS, 0, Integer.MAX_VALUE);
    }

    public static Instant start(int hour) {
        return Instant.ofEpochMilli(hour * MILLIS);
    }

    /** The first hour that is kept at a time: that of the thirteenth month before the current one. */
    public static int horizon(long nowMillis) {
        return of(start(of(nowMillis))
                .atOffset(ZoneOffset.UTC)
                .withDayOfMonth(1)
                .withHour(0)
                .minusMonths(KEPT_MONTHS)
                .toInstant()
                .toEpochMilli());
    }
}
