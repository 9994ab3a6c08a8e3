package io.coffer.common.metadata.bucket;

import io.coffer.proto.metadata.ValueMessages;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/**
 * The time for which a version stays locked after the release of its event hold.
 *
 * @param days 0 if it is given in years
 * @param years 0 if it is given in days
 */
public record HoldDuration(int days, int years) {
    public static final int MAX_DAYS = 36_500;
    public static final int MAX_YEARS = 100;

    private static final int DAYS_OF_A_YEAR = 365;

    public HoldDuration {
        if (days < 0 || days > MAX_DAYS || years < 0 || years > MAX_YEARS || (days == 0) == (years == 0)) {
            throw new IllegalArgumentException("a duration of " + days + " days and " + years + " years");
        }
    }

    /** Whether one duration is shorter than another. Null stands for no hold, which is shorter than any hold. */
    public static boolean isShorter(@Nullable HoldDuration one, @Nullable HoldDuration other) {
        return other != null && (one == null || one.nominalDays() < other.nominalDays());
    }

    /** Its length as policies see it, for which a year has 365 days. */
    public int nominalDays() {
        return days + DAYS_OF_A_YEAR * years;
    }

    /**
     * Its end in milliseconds since 1970. A later start never gives an earlier end, so years from a leap day end with February if their last
     * year has no such day.
     */
    public long endFrom(long startMillis) {
        if (days > 0) {
            return startMillis + Duration.ofDays(days).toMillis();
        }
        OffsetDateTime start = Instant.ofEpochMilli(startMillis).atOffset(ZoneOffset.UTC);
        OffsetDateTime end = start.plusYears(years);
        return (end.getDayOfMonth() == start.getDayOfMonth()
                        ? end
                        : end.truncatedTo(ChronoUnit.DAYS).plusDays(1))
                .toInstant()
                .toEpochMilli();
    }

    public ValueMessages.HoldDuration toMessage() {
        return ValueMessages.HoldDuration.newBuilder()
                .setDays(days)
                .setYears(years)
                .build();
    }

    public static HoldDuration fromMessage(ValueMessages.HoldDuration m) {
        return new HoldDuration(m.getDays(), m.getYears());
    }
}
