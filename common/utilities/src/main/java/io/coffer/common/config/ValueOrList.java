package io.coffer.common.config;

/**
 * A value whose type depends on another key, so that a file may also give it as a list.
 *
 * @param text the value, or the items of the list with commas between them, as in a variable
 */
public record ValueOrList(String text, boolean isList) {
    public static ValueOrList parse(String text) {
        return new ValueOrList((String) ValueParser.parse(String.class, text), false);
    }

    /** Hides the value, because it may be a secret. */
    @Override
    public String toString() {
        return "ValueOrList";
    }
}
