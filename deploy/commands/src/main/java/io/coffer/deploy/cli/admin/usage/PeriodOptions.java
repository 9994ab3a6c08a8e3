package io.coffer.deploy.cli.admin.usage;

import io.coffer.common.unit.Moments;
import io.coffer.common.unit.Months;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The period of a usage report. */
final class PeriodOptions {
    static final String MONTH = "A month in UTC, such as 2030-01, 'this' or 'last'. Default: this";

    @Option(names = "--month", paramLabel = "MONTH", description = MONTH)
    @Nullable
    String month;

    @Option(
            names = "--from",
            paramLabel = "TIME",
            description =
                    "The start: a month, a day, a whole hour such as '2030-01-31 14:00', or an age such as 7d. All are in UTC.")
    @Nullable
    String from;

    @Option(
            names = "--to",
            paramLabel = "TIME",
            description = "The end, in the same forms. A month or a day is included. Default: now")
    @Nullable
    String to;

    /** Includes its start and excludes its end, which are equal for a point in time. */
    record Span(Instant start, Instant end) {
        static Span of(YearMonth month) {
            return new Span(Months.start(month), Months.start(month.plusMonths(1)));
        }

        static Span of(LocalDate day) {
            Instant start = Moments.start(day);
            return new Span(start, start.plus(Duration.ofDays(1)));
        }

        static Span of(Instant time) {
            return new Span(time, time);
        }
    }

    /** @throws IllegalArgumentException with a message for the user */
    Span resolve(InstantSource clock) {
        if (from == null && to == null) {
            return Span.of(month == null ? Months.current(clock) : Months.parse(month, clock));
        }
        if (month != null) {
            throw new IllegalArgumentException("Give either --month, or --from and --to");
        }
        if (from == null) {
            throw new IllegalArgumentException("--to needs --from");
        }
        return new Span(
                parse(from, clock).start(),
                parse(to == null ? "now" : to, clock).end());
    }

    private static Span parse(String text, InstantSource clock) {
        Optional<LocalDate> day = Moments.day(text).or(() -> Moments.namedDay(text, clock.instant()));
        Instant endOfHour = clock.instant().truncatedTo(ChronoUnit.HOURS).plus(Duration.ofHours(1));
        try {
            if (day.isPresent()) {
                return Span.of(day.orElseThrow());
            }
            return Moments.isRelative(text) || text.contains(":")
                    ? Span.of(Moments.past(text, ZoneOffset.UTC, endOfHour))
                    : Span.of(Months.parse(text, clock));
        } catch (IllegalArgumentException | DateTimeException e) {
            throw new IllegalArgumentException(
                    "'" + text
                            + "' is not a month such as 2030-01, a day such as 2030-01-31, a time such as '2030-01-31 14:00' or a duration such as 7d",
                    e);
        }
    }
}
