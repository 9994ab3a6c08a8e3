package io.coffer.common.text;

import org.jspecify.annotations.Nullable;

/**
 * Characters that web pages and word processors put in the place of plain ones. Nobody sees the difference, so that whoever refuses them
 * has to say what they are, and where.
 */
public final class LookAlikes {
    private static final String NO_BREAK = "a no-break space";
    private static final String INVISIBLE = "an invisible space";
    private static final String QUOTE = "a typographic quotation mark";
    private static final String DASH = "a typographic dash";

    private LookAlikes() {}

    /** The character's name; null if it is not easily mistaken for another. */
    public static @Nullable String name(char c) {
        return switch (c) {
            case '\u00a0', '\u2007', '\u202f' -> NO_BREAK;
            case '\u200b', '\u2060', '\ufeff' -> INVISIBLE;
            case '\u2018', '\u2019', '\u201a', '\u201b', '\u201c', '\u201d', '\u201e', '\u201f', '\u00ab', '\u00bb' ->
                QUOTE;
            case '\u2010', '\u2011', '\u2012', '\u2013', '\u2014', '\u2212' -> DASH;
            default -> null;
        };
    }

    /** The text that a reader takes the character for. */
    static String plain(char c) {
        return switch (name(c)) {
            case NO_BREAK -> " ";
            case INVISIBLE -> "";
            case QUOTE -> "\"";
            case DASH -> "-";
            case null, default -> String.valueOf(c);
        };
    }

    /** Whether it is mistaken for white space. */
    public static boolean isSpace(char c) {
        return String.valueOf(name(c)).endsWith("space");
    }

    /** The first of them from one offset to another, with its place; null when there is none. */
    public static @Nullable String find(String text, int from, int to) {
        for (int i = Math.max(0, from); i < Math.min(to, text.length()); i++) {
            String name = name(text.charAt(i));
            if (name != null) {
                return place(text, i) + " has " + name + " (U+%04X)".formatted((int) text.charAt(i));
            }
        }
        return null;
    }

    /** An offset as people count. */
    public static String place(String text, int offset) {
        int line = 1;
        int column = 1;
        for (int i = 0; i < Math.min(offset, text.length()); i++) {
            if (text.charAt(i) == '\n') {
                line++;
                column = 1;
            } else {
                column++;
            }
        }
        return "line " + line + ", column " + column;
    }
}
