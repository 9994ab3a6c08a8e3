package io.coffer.common.unit;

import java.util.function.ToLongFunction;

/** Reads the limits of quotas and rates, for commands and files alike. A wrong text gives an {@link IllegalArgumentException} that names the cause. */
public final class LimitText {
    /** Stands for the word that removes a limit. */
    public static final long NONE = -1;

    /** The automatic limit on entries, as the admin API takes it. */
    public static final long AUTOMATIC = 0;

    private LimitText() {}

    /** Reads {@code none} and {@code unlimited} as {@link #NONE}, and any other text with the reader. */
    public static long orNone(String text, ToLongFunction<String> reader) {
        String typed = Typed.words(text);
        return typed.matches("(?i)none|unlimited") ? NONE : reader.applyAsLong(typed);
    }

    public static long bytes(String text) {
        return DataSize.parse(text).bytes();
    }

    public static long count(String text) {
        try {
            long count = Long.parseLong(text);
            if (count >= 0) {
                return count;
            }
        } catch (NumberFormatException e) {
            // Refused below, like a negative number.
        }
        throw new IllegalArgumentException(Typed.quoted(text) + " is not a whole number such as 1000000");
    }

    public static long entries(String text) {
        if (text.equalsIgnoreCase("auto")) {
            return AUTOMATIC;
        }
        if (count(text) == 0) {
            throw new IllegalArgumentException("give at least 1, 'auto' or 'none'");
        }
        return count(text);
    }

    public static long percent(String text) {
        return count(text.replaceFirst(" ?%$", ""));
    }
}
