package io.coffer.gateway.api.admin.route;

import io.coffer.common.unit.Durations;
import io.coffer.common.unit.Moments;
import io.coffer.common.unit.Months;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.util.OptionalLong;
import java.util.function.Supplier;

/** Times as the admin interface reads and writes them. */
public final class Times {
    private Times() {}

    public static String text(long millis) {
        return Instant.ofEpochMilli(millis).toString();
    }

    /** A moment of a bucket's history, with all its digits. */
    public static String moment(long micros) {
        return Instant.EPOCH.plus(micros, ChronoUnit.MICROS).toString();
    }

    /** Reads a moment that does not depend on the present, and returns microseconds. */
    public static long moment(String name, String text) throws AdminException {
        try {
            return ChronoUnit.MICROS.between(Instant.EPOCH, Moments.fixed(text, null));
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw AdminException.invalid("'" + name + "' must be a time with its zone, such as 2030-01-31T12:00:00Z");
        }
    }

    /** A duration such as {@code 90d}. */
    public static Duration duration(String name, String text, Duration otherwise) throws AdminException {
        try {
            return text.isEmpty() ? otherwise : Durations.parse(text);
        } catch (IllegalArgumentException e) {
            throw AdminException.invalid(
                    "'" + name + "' must be one number with a unit, such as 90s, 30min, 12h or 7d");
        }
    }

    /** A time with its zone, the start of a day in UTC, or a duration from now. Empty stands for never, which is 0. */
    public static long future(String name, String text, long nowMillis) throws AdminException {
        if (text.isEmpty()) {
            return 0;
        }
        long millis = millis(name, () -> Moments.future(text, null, Instant.ofEpochMilli(nowMillis)));
        if (millis <= nowMillis) {
            throw AdminException.invalid("'" + name + "' must lie in the future");
        }
        return millis;
    }

    /** Like {@link #future}, but any time is accepted, and a duration counts back from now. */
    public static OptionalLong past(String name, String text, long nowMillis) throws AdminException {
        return text.isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(millis(name, () -> Moments.past(text, null, Instant.ofEpochMilli(nowMillis))));
    }

    private static long millis(String name, Supplier<Instant> reader) throws AdminException {
        try {
            return reader.get().toEpochMilli();
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw AdminException.invalid(
                    "'" + name
                            + "' must be a time such as 2030-01-31T12:00:00Z, a day such as 2030-01-31, or a duration such as 90d");
        }
    }

    /** A month such as {@code 2030-01}. Empty stands for the current one. */
    public static YearMonth month(String text, InstantSource clock) throws AdminException {
        return AdminException.validated(() -> text.isEmpty() ? Months.current(clock) : Months.parse(text, clock));
    }

    /** Empty for 0, which stands for never. */
    public static String textOrNever(long millis) {
        return millis == 0 ? "" : text(millis);
    }
}
