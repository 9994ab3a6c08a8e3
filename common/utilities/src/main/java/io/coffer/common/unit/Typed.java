package io.coffer.common.unit;

import io.coffer.common.text.SavedText;

/** The text of a typed value. */
final class Typed {
    private Typed() {}

    /** Separates the words by one plain space. The console and many locales print a no-break space before a unit. */
    static String words(String text) {
        return text.replaceAll("[\\h\\v]+", " ").strip();
    }

    /** Quotes a refused value, and names a character in it that only looks right. */
    static String quoted(String text) {
        String found = SavedText.lookAlike(words(text), 0, text.length());
        return "'" + text + "'" + (found == null ? "" : " (with " + found.substring(found.indexOf("U+")) + ")");
    }
}
