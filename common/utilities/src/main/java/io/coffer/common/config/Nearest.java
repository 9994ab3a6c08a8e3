package io.coffer.common.config;

import java.util.Collection;
import java.util.Comparator;
import org.apache.commons.text.similarity.DamerauLevenshteinDistance;

/** Finds the known name that is closest to a mistyped name. */
public final class Nearest {
    private static final int MAX_TYPOS = 3;

    private Nearest() {}

    /** Returns a suffix for an error message that suggests the nearest known name; empty if no name is known. */
    public static String hint(String unknown, Collection<String> known) {
        return known.stream()
                .filter(name -> !name.isEmpty())
                .min(Comparator.comparingInt(name -> typos(unknown, name)))
                .map(name -> "; the nearest known is " + name)
                .orElse("");
    }

    /** Like {@link #hint}, but suggests only a close match, because the unknown name may be valid in another place. */
    public static String hintIfClose(String unknown, Collection<String> known) {
        return hint(
                unknown,
                known.stream().filter(name -> typos(unknown, name) <= MAX_TYPOS).toList());
    }

    /** The number of characters that are added, omitted or changed, or swapped with their neighbours. */
    public static int typos(String typed, String name) {
        return new DamerauLevenshteinDistance().apply(typed, name);
    }
}
