package io.coffer.gateway.core.header;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalField;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** HTTP's dates, in seconds since 1970: written in one form, and read in every spelling that clients of S3 send. */
public final class HttpDate {
    /** RFC_1123_DATE_TIME would write a day with one digit, which some clients refuse. */
    private static final DateTimeFormatter WRITTEN =
            DateTimeFormatter.ofPattern("EEE, dd MMM u HH:mm:ss 'GMT'", Locale.US);

    /** RFC 850 has two digits of the year; those over half a century ahead mean the past. */
    private static final int OLDEST_TWO_DIGIT_YEAR = 1970;

    /** All but the day of the week: a wrong one is not worth a refusal, or a condition that is passed over. */
    private static final Set<TemporalField> FIELDS = Set.of(
            ChronoField.YEAR,
            ChronoField.MONTH_OF_YEAR,
            ChronoField.DAY_OF_MONTH,
            ChronoField.HOUR_OF_DAY,
            ChronoField.MINUTE_OF_HOUR,
            ChronoField.SECOND_OF_MINUTE,
            ChronoField.NANO_OF_SECOND,
            ChronoField.OFFSET_SECONDS);

    /** The three forms of RFC 9110, and ISO 8601 with and without separators. */
    private static final List<DateTimeFormatter> FORMS = Stream.of(
                    DateTimeFormatter.RFC_1123_DATE_TIME,
                    new DateTimeFormatterBuilder()
                            .parseCaseInsensitive()
                            .appendPattern("EEEE, dd-MMM-")
                            .appendValueReduced(ChronoField.YEAR, 2, 2, OLDEST_TWO_DIGIT_YEAR)
                            .appendPattern(" HH:mm:ss zzz")
                            .toFormatter(Locale.US),
                    DateTimeFormatter.ofPattern("EEE MMM ppd HH:mm:ss uuuu", Locale.US)
                            .withZone(ZoneOffset.UTC),
                    DateTimeFormatter.ISO_OFFSET_DATE_TIME,
                    DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss[.SSS]xx", Locale.US),
                    DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmssXX", Locale.US))
            .map(form -> form.withResolverFields(FIELDS).withResolverStyle(ResolverStyle.STRICT))
            .toList();

    /** Go writes UTC where HTTP has GMT. */
    private static final Pattern UNIVERSAL = Pattern.compile(" (UTC|UT|Z)$");

    /** Android writes GMT+00:00 where RFC 1123 has +0000. */
    private static final Pattern OFFSET = Pattern.compile(" (?:GMT|UTC)?([+-][0-9]{2}):?([0-9]{2})$");

    private HttpDate() {}

    /** {@code Sun, 06 Nov 1994 08:49:37 GMT}. */
    public static String format(long seconds) {
        return WRITTEN.format(LocalDateTime.ofEpochSecond(seconds, 0, ZoneOffset.UTC));
    }

    /** The seconds, or empty when it is no date. */
    public static OptionalLong parse(String text) {
        String date = text.strip();
        if (!date.endsWith(" GMT")) {
            date = OFFSET.matcher(UNIVERSAL.matcher(date).replaceFirst(" GMT")).replaceFirst(" $1$2");
        }
        for (DateTimeFormatter form : FORMS) {
            try {
                return OptionalLong.of(form.parse(date, Instant::from).getEpochSecond());
            } catch (DateTimeParseException e) {
                // Another form, then.
            }
        }
        return OptionalLong.empty();
    }
}
