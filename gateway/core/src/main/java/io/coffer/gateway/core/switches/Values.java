package io.coffer.gateway.core.switches;

import io.coffer.common.unit.Moments;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The values that a switch can have, and how they are written.
 *
 * @param description for people, such as {@code `both`, `https-only`}
 * @param parser throws an {@link IllegalArgumentException} that says what would have been right
 */
record Values<T>(String description, boolean isList, Function<String, T> parser, Function<T, String> printer) {
    private static final int MAX_TEXT_LENGTH = 4096;

    private static final Set<String> YES = Set.of("true", "on", "yes", "allow");
    private static final Set<String> NO = Set.of("false", "off", "no", "deny");

    static final Values<Boolean> BOOLEAN = oneOf(List.of(true, false), String::valueOf);

    /** Any text of one line. */
    static final Values<String> TEXT = new Values<>("text", false, Values::line, Function.identity());

    /** Text that can be the value of a header. */
    static final Values<String> HEADER = new Values<>("text", false, Values::header, Function.identity());

    /** An address on the web, which may have the placeholders of host templates. */
    static final Values<String> ADDRESS = new Values<>("an address", false, Values::address, Function.identity());

    /** Empty, or an address that can be asked as it stands. */
    static final Values<String> URL = new Values<>("an address", false, Values::url, Function.identity());

    static final Values<List<String>> LIST =
            new Values<>("a list", true, Values::items, items -> String.join(", ", items));

    static final Values<Optional<LocalDate>> DAY = new Values<>(
            "a day, such as `2027-01-31`",
            false,
            Values::day,
            day -> day.map(LocalDate::toString).orElse(""));

    static <E extends Enum<E>> Values<E> of(Class<E> type) {
        return oneOf(List.of(type.getEnumConstants()), constant -> plain(constant.name()));
    }

    /** Letter case does not matter, and all usual words for yes and no stand for each other. */
    static <T> Values<T> oneOf(List<T> choices, Function<T, String> printer) {
        List<String> names = choices.stream().map(printer).toList();
        Function<String, T> parser = text -> choices.stream()
                .filter(choice -> plain(printer.apply(choice)).equals(plain(text)))
                .findFirst()
                .or(() -> choices.stream()
                        .filter(choice -> meanTheSame(printer.apply(choice), plain(text)))
                        .findFirst())
                .orElseThrow(
                        () -> new IllegalArgumentException("'" + text + "' is none of " + String.join(", ", names)));
        return new Values<>("`" + String.join("`, `", names) + "`", false, parser, printer);
    }

    static Values<Integer> number(int least, int most) {
        String range = most == Integer.MAX_VALUE ? least + " or more" : least + " to " + most;
        return new Values<>(range, false, text -> number(text, least, most, range), String::valueOf);
    }

    /** {@code HTTPS_ONLY} is {@code https-only}. */
    static String plain(String text) {
        return text.strip().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static boolean meanTheSame(String one, String other) {
        return (YES.contains(one) && YES.contains(other)) || (NO.contains(one) && NO.contains(other));
    }

    private static int number(String text, int least, int most, String range) {
        try {
            int number = Integer.parseInt(text.strip());
            if (number >= least && number <= most) {
                return number;
            }
        } catch (NumberFormatException e) {
            // Refused below, like a number that is out of range.
        }
        throw new IllegalArgumentException("'" + text + "' is not a number of " + range);
    }

    private static String line(String text) {
        if (text.length() > MAX_TEXT_LENGTH || text.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException("a value is one line of at most " + MAX_TEXT_LENGTH + " characters");
        }
        return text.strip();
    }

    private static String address(String text) {
        String address = text.strip().replaceFirst("/+$", "");
        String example = address.replaceAll("\\{(bucket|region|tenant|domain)}", "x");
        if (!address.isEmpty() && !example.matches("(?i)https?://[\\w.:\\[\\]-]+(/[\\w./~%-]*)?")) {
            throw new IllegalArgumentException(
                    "'" + address + "' is no address such as https://{bucket}.cdn.example.com");
        }
        return address;
    }

    private static String url(String text) {
        String url = line(text);
        if (!url.isEmpty() && !url.matches("(?i)https?://([a-z0-9.-]+|\\[[0-9a-f:.]+])(:[0-9]{1,5})?(/[\\w./~-]*)?")) {
            throw new IllegalArgumentException("'" + url + "' is no address such as https://cdn.example.com/purge");
        }
        return url;
    }

    private static String header(String text) {
        if (line(text).chars().anyMatch(c -> c > '~')) {
            throw new IllegalArgumentException("'" + text + "' goes into a header, which takes ASCII only");
        }
        return text.strip();
    }

    private static List<String> items(String text) {
        return Stream.of(line(text).split(",", -1))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .toList();
    }

    private static Optional<LocalDate> day(String text) {
        Optional<LocalDate> day = Moments.day(text);
        if (day.isEmpty() && !text.isBlank()) {
            throw new IllegalArgumentException("'" + text + "' is not a day such as 2027-01-31");
        }
        return day;
    }
}
