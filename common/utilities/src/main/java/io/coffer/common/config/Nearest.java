package io.coffer.common.config;

import java.util.Collection;
import java.util.Comparator;
import org.apache.commons.text.similarity.DamerauLevenshteinDistance;

/** Finds what somebody who mistyped a name meant. */
public final class Nearest {
    private static final int MAX_TYPOS = 3;

    private Nearest() {}

    /** The end of a sentence about an unknown name. */
    public static String hint(String unknown, Collection<String> known) {
        return known.stream()
                .filter(name -> !name.isEmpty())
                .min(Comparator.comparingInt(name -> typos(unknown, name)))
                .map(name -> "; the nearest known is " + name)
                .orElse("");
    }

    /** The same for a name that may be right in another place, so that only a close one gets a hint. */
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
