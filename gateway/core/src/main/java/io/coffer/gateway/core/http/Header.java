package io.coffer.gateway.core.http;

import java.nio.charset.StandardCharsets;
import java.util.Locale;

/**
 * One header line.
 *
 * @param name as it was sent
 * @param lowerCaseName made once, as many look for names that begin or end in some way
 * @param value without surrounding white space
 */
public record Header(String name, String lowerCaseName, String value) {
    public Header(String name, String value) {
        this(name, name.toLowerCase(Locale.ROOT), value);
    }

    /** Whether a name in lower case may have this character. */
    public static boolean isOfLowerCaseName(int c) {
        return c >= 'a' && c <= 'z' || c >= '0' && c <= '9' || "!#$%&'*+-.^_`|~".indexOf(c) >= 0;
    }

    /** Whether a value may have this character, which excludes all control characters of ASCII but the tab. */
    public static boolean isOfValue(int c) {
        return c >= ' ' && c != 0x7f || c == '\t';
    }

    /** A text in the form of a value: one character for each byte of its UTF-8. */
    public static String bytesOf(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    /** The line. */
    @Override
    public String toString() {
        return name + ": " + value;
    }
}
