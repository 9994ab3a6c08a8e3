package io.coffer.common.unit;

import java.time.Instant;
import java.time.InstantSource;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.util.Locale;

/** Calendar months in UTC. */
public final class Months {
    private static final DateTimeFormatter TYPED = new DateTimeFormatterBuilder()
            .parseCaseInsensitive()
            .appendPattern("[uuuu-M][M-uuuu][MMMM-uuuu][MMM-uuuu]")
            .toFormatter(Locale.ENGLISH);

    private Months() {}

    public static YearMonth current(InstantSource clock) {
        return YearMonth.from(clock.instant().atOffset(ZoneOffset.UTC));
    }

    public static Instant start(YearMonth month) {
        return month.atDay(1).atStartOfDay().toInstant(ZoneOffset.UTC);
    }

    /** Reads {@code 2030-01}, {@code 1/2030}, {@code Jan 2030}, {@code this}, {@code last} or {@code next}. */
    public static YearMonth parse(String text, InstantSource clock) {
        String typed = Typed.words(text).toLowerCase(Locale.ROOT).replaceAll("[/. ]+", "-");
        return switch (typed) {
            case "this", "current" -> current(clock);
            case "last", "previous" -> current(clock).minusMonths(1);
            case "next" -> current(clock).plusMonths(1);
            default -> named(typed, text);
        };
    }

    private static YearMonth named(String typed, String text) {
        try {
            if (typed.matches("\\w+-\\w+")) {
                return YearMonth.parse(typed, TYPED);
            }
        } catch (DateTimeParseException e) {
            // Reported below.
        }
        throw new IllegalArgumentException(Typed.quoted(text) + " is not a month such as 2030-01, 'this' or 'last'");
    }
}
