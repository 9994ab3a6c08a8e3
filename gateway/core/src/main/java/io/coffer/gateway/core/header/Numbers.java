package io.coffer.gateway.core.header;

import java.util.OptionalLong;

/** Reads the whole numbers in the headers, parameters and documents of requests. */
public final class Numbers {
    private Numbers() {}

    /** Empty unless the text is a decimal number in the closed range. */
    public static OptionalLong parse(String text, long least, long most) {
        try {
            long number = Long.parseLong(text);
            return number >= least && number <= most ? OptionalLong.of(number) : OptionalLong.empty();
        } catch (NumberFormatException e) {
            return OptionalLong.empty();
        }
    }
}
