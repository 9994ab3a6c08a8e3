package io.coffer.common.unit;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/** Durations as people write them: {@code 250 ms}, {@code 30s}, {@code 1.5 h}, {@code 7d}, {@code 2 weeks}. */
public final class Durations {
    private static final String[] NAMES = {"d", "h", "min", "s", "ms", "us", "ns"};
    private static final long[] NANOS = {
        86_400_000_000_000L, 3_600_000_000_000L, 60_000_000_000L, 1_000_000_000L, 1_000_000L, 1_000L, 1L
    };

    private Durations() {}

    public static Duration parse(String text) {
        try {
            Amount amount = Amount.parse(text);
            if (amount.unit().matches("M|(?i:mo|months?|y|years?)")) {
                throw new IllegalArgumentException(
                        "'" + text + "' has no fixed length: write days such as 90d, or minutes such as 30min");
            }
            BigDecimal unit = BigDecimal.valueOf(unitNanos(amount.unit()));
            return Duration.ofNanos(amount.number().multiply(unit).longValueExact());
        } catch (ArithmeticException | NumberFormatException e) {
            throw new IllegalArgumentException(
                    Typed.quoted(text) + " is not a duration such as 250 ms, 30 s or 1 h", e);
        }
    }

    /** Whether the text is the word for no length at all, where a length can be switched off. */
    public static boolean isOff(String text) {
        return Typed.words(text).equalsIgnoreCase("off");
    }

    /** A warning about a bare {@code m}, for a length that is normally days. */
    public static Optional<String> doubtAbout(String text) {
        String typed = Typed.words(text);
        return typed.matches("[0-9.,]+ ?m")
                ? Optional.of("%1$s means minutes, not months: write %1$sin for minutes, or days such as 60d"
                        .formatted(typed))
                : Optional.empty();
    }

    private static long unitNanos(String name) {
        return switch (name.toLowerCase(Locale.ROOT)) {
            case "w", "week", "weeks" -> 7 * NANOS[0];
            case "d", "day", "days" -> NANOS[0];
            case "h", "hour", "hours" -> NANOS[1];
            case "m", "min", "minute", "minutes" -> NANOS[2];
            case "s", "sec", "second", "seconds" -> NANOS[3];
            case "ms" -> NANOS[4];
            case "us" -> NANOS[5];
            case "ns" -> NANOS[6];
            default -> throw new NumberFormatException(name);
        };
    }

    /** Exact, in the largest unit that divides it; {@link #parse} reads it back. */
    public static String print(Duration duration) {
        long nanos = duration.toNanos();
        int unit = nanos == 0 ? 3 : 0;
        while (nanos % NANOS[unit] != 0) {
            unit++;
        }
        return nanos / NANOS[unit] + " " + NAMES[unit];
    }
}
