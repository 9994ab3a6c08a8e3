package io.coffer.deploy.cli.admin;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.temporal.TemporalAccessor;
import java.util.List;
import java.util.Locale;

/** Reads the moments that operators type. */
final class Moments {
    static final String HELP = "A time in your zone, such as \"2030-01-31 08:00\", or in RFC 3339.";

    private Moments() {}

    /**
     * Returns the moment in RFC 3339.
     *
     * @param zone applies to a time without an offset
     * @throws IllegalArgumentException if the text does not mean exactly one moment
     */
    static String parse(String typed, ZoneId zone) {
        TemporalAccessor time;
        try {
            time = DateTimeFormatter.ISO_DATE_TIME.parseBest(
                    typed.strip()
                            .toUpperCase(Locale.ROOT)
                            .replaceFirst(" ", "T")
                            .replace(" ", ""),
                    OffsetDateTime::from,
                    LocalDateTime::from);
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException(
                    "'" + typed + "' is not a time such as \"2030-01-31 08:00\" or 2030-01-31T08:00:00Z", e);
        }
        if (!(time instanceof LocalDateTime local)) {
            return Instant.from(time).toString();
        }
        List<ZoneOffset> offsets = zone.getRules().getValidOffsets(local);
        return switch (offsets.size()) {
            case 0 ->
                throw new IllegalArgumentException(
                        "'%s' does not exist in %s, because the clocks go forward then".formatted(typed, zone));
            case 1 -> local.toInstant(offsets.getFirst()).toString();
            default ->
                throw new IllegalArgumentException("'%s' occurs twice in %s: give %s or %s"
                        .formatted(typed, zone, local.atOffset(offsets.getFirst()), local.atOffset(offsets.getLast())));
        };
    }
}
