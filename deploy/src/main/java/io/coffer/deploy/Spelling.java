package io.coffer.deploy;

import java.util.regex.Pattern;

/** Tells a mistyped word. A guess by spelling never leads to a word that destroys or stops something. */
final class Spelling {
    private static final Pattern HARMFUL = Pattern.compile(
            "(--)?(abort|accept|cancel|deactivate|delete|detach|disable|discard|drain|force|format|free|ignore|kill|lost|off|pause|purge|recall"
                    + "|remove|replace|reset|restore|revoke|stop|take-over|unset|yes)(-.*)?");

    /** A word of up to this length may have one mistake, and a longer one two. */
    private static final int SHORT_WORD = 5;

    private static final int MIN_PREFIX = 3;

    private Spelling() {}

    static boolean mayMean(String typed, String known) {
        String word = typed.replaceFirst("^-+", "");
        String name = known.replaceFirst("^-+", "");
        return !HARMFUL.matcher(known).matches()
                && ((word.length() >= MIN_PREFIX && name.startsWith(word))
                        || differsByAtMost(word.length() <= SHORT_WORD ? 1 : 2, word, name));
    }

    /** A mistake is a missing, an added or a wrong letter, or two letters in the wrong order. */
    static boolean differsByAtMost(int mistakes, String word, String name) {
        if (word.isEmpty() || name.isEmpty()) {
            return word.length() + name.length() <= mistakes;
        }
        if (word.charAt(0) == name.charAt(0)) {
            return differsByAtMost(mistakes, word.substring(1), name.substring(1));
        }
        boolean swapped = word.length() > 1 && name.startsWith("" + word.charAt(1) + word.charAt(0));
        return mistakes > 0
                && (differsByAtMost(mistakes - 1, word, name.substring(1))
                        || differsByAtMost(mistakes - 1, word.substring(1), name)
                        || differsByAtMost(mistakes - 1, word.substring(1), name.substring(1))
                        || (swapped && differsByAtMost(mistakes - 1, word.substring(2), name.substring(2))));
    }
}
