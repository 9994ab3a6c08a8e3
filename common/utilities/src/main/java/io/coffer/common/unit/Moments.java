package io.coffer.common.unit;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.ResolverStyle;
import java.time.temporal.TemporalAccessor;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Moments as people type them and as other programs print them; see docs/reference/values.md. A text that does not mean exactly one moment gives
 * an {@link IllegalArgumentException} with a message for the user.
 *
 * <p>The zone that a method takes applies to a time without an offset. A server does not know its caller's zone, so it passes null, which refuses
 * such a time. A day without a time always begins in UTC.
 */
public final class Moments {
    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern(
                    "[uuuu-M-d][uuuu/M/d][d.M.uuuu]", Locale.ROOT)
            .withResolverStyle(ResolverStyle.STRICT);

    private static final DateTimeFormatter HTTP =
            DateTimeFormatter.RFC_1123_DATE_TIME.withResolverStyle(ResolverStyle.STRICT);

    private static final String AGO = "(?i) ago$";

    private Moments() {}

    /** Reads any form. A duration counts back from now. */
    public static Instant past(String typed, @Nullable ZoneId zone, Instant now) {
        if (isDuration(typed)) {
            return now.minus(Durations.parse(Typed.words(typed).replaceFirst(AGO, "")));
        }
        return Typed.words(typed).equalsIgnoreCase("now")
                ? now
                : namedDay(typed, now).map(Moments::start).orElseGet(() -> fixed(typed, zone));
    }

    /** Reads a {@link #fixed} moment, or a duration that counts forward from now. */
    public static Instant future(String typed, @Nullable ZoneId zone, Instant now) {
        return isDuration(typed) ? now.plus(Durations.parse(typed)) : fixed(typed, zone);
    }

    /** Whether the text has the shape of a duration, such as {@code 2h} or {@code 2 hours ago}. */
    public static boolean isDuration(String typed) {
        return Typed.words(typed).replaceFirst(AGO, "").matches("[0-9.,]+ ?\\p{L}+");
    }

    /** Whether the text means another moment when it is read again later. */
    public static boolean isRelative(String typed) {
        return isDuration(typed) || Typed.words(typed).matches("(?i)now|today|yesterday");
    }

    /** Reads a day or a time, and refuses the forms that depend on the present. */
    public static Instant fixed(String typed, @Nullable ZoneId zone) {
        String text = Typed.words(typed).toUpperCase(Locale.ROOT);
        TemporalAccessor time;
        try {
            time = text.matches("[A-Z]{3}, .*") ? OffsetDateTime.parse(text, HTTP) : dayAndTime(text);
        } catch (DateTimeException e) {
            String cause = text.matches("[0-9]{1,2}[-/][0-9]{1,2}[-/].*")
                    ? "has no certain order of day and month: write a time"
                    : "is not a time";
            throw new IllegalArgumentException(
                    "%s %s such as \"2030-01-31 08:00\" or 2030-01-31T08:00:00Z, a day such as 2030-01-31, or a duration such as 2h"
                            .formatted(Typed.quoted(typed), cause),
                    e);
        }
        return time instanceof LocalDateTime local ? inZone(typed, local, zone) : Instant.from(time);
    }

    /** Reads a date without a time. Empty if the text is none. */
    public static Optional<LocalDate> day(String typed) {
        try {
            return Optional.of(LocalDate.parse(Typed.words(typed), DAY));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    /** Reads {@code today} or {@code yesterday}. Empty if the text is neither. */
    public static Optional<LocalDate> namedDay(String typed, Instant now) {
        LocalDate today = LocalDate.ofInstant(now, ZoneOffset.UTC);
        return switch (Typed.words(typed).toLowerCase(Locale.ROOT)) {
            case "today" -> Optional.of(today);
            case "yesterday" -> Optional.of(today.minusDays(1));
            default -> Optional.empty();
        };
    }

    public static Instant start(LocalDate day) {
        return day.atStartOfDay().toInstant(ZoneOffset.UTC);
    }

    private static TemporalAccessor dayAndTime(String text) {
        String[] parts = text.split("T|,? ", 2);
        LocalDate day = LocalDate.parse(parts[0], DAY);
        if (parts.length == 1) {
            return start(day);
        }
        String time = parts[1]
                // Go prints the name of the zone after its offset.
                .replaceFirst("([+-][0-9]{4}) ([A-Z]{3,5}|[+-][0-9]{2,4})$", "$1")
                .replace(" ", "")
                .replace(',', '.')
                .replaceFirst("^[0-9]:", "0$0")
                .replaceFirst("(UTC|GMT)$", "Z")
                .replaceFirst("[+-][0-9]{2}$", "$0:00")
                .replaceFirst("([+-][0-9]{2})([0-9]{2})$", "$1:$2");
        return DateTimeFormatter.ISO_DATE_TIME.parseBest(day + "T" + time, OffsetDateTime::from, LocalDateTime::from);
    }

    private static Instant inZone(String typed, LocalDateTime local, @Nullable ZoneId zone) {
        if (zone == null) {
            throw new IllegalArgumentException("'" + typed + "' needs Z or an offset such as +01:00");
        }
        if (isGuess(zone)) {
            throw new IllegalArgumentException("your time zone has no known name: add an offset to '" + typed
                    + "', or set TZ to a name such as Europe/Berlin");
        }
        List<ZoneOffset> offsets = zone.getRules().getValidOffsets(local);
        return switch (offsets.size()) {
            case 0 ->
                throw new IllegalArgumentException(
                        "'%s' does not exist in %s, because the clocks go forward then".formatted(typed, zone));
            case 1 -> local.toInstant(offsets.getFirst());
            default ->
                throw new IllegalArgumentException("'%s' occurs twice in %s: give %s or %s"
                        .formatted(typed, zone, local.atOffset(offsets.getFirst()), local.atOffset(offsets.getLast())));
        };
    }

    /** Adds the local time to a moment in RFC 3339, unless that is UTC. */
    public static String describe(String moment, ZoneId zone) {
        ZonedDateTime local = Instant.parse(moment).atZone(zone);
        return isGuess(zone) || local.getOffset().equals(ZoneOffset.UTC)
                ? moment
                : "%s (%s %s in %s)"
                        .formatted(
                                moment, local.toLocalDate(), local.toLocalTime().withNano(0), zone);
    }

    /** The JDK replaces a POSIX rule in {@code TZ} with today's offset, and reads {@code GMT+3} with the opposite sign to the shell's. */
    private static boolean isGuess(ZoneId zone) {
        return zone.getId().matches("GMT[+-].*");
    }
}
