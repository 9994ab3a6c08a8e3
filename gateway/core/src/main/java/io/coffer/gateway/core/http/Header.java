package io.coffer.gateway.core.http;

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

    /** The line. */
    @Override
    public String toString() {
        return name + ": " + value;
    }
}
