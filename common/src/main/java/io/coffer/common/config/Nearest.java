package io.coffer.common.config;

import java.util.Collection;
import java.util.Comparator;

/** Finds what somebody who mistyped a name meant. */
public final class Nearest {
    private static final int SLIPS = 3;

    private Nearest() {}

    /** The end of a sentence about an unknown name. */
    public static String hint(String unknown, Collection<String> known) {
        return known.stream()
                .filter(name -> !name.isEmpty())
                .min(Comparator.comparingInt(name -> distance(unknown, name)))
                .map(name -> "; the nearest known is " + name)
                .orElse("");
    }

    /** The same for a name that may be right in another place, so that only a slip of the pen gets a hint. */
    public static String hintIfClose(String unknown, Collection<String> known) {
        return hint(
                unknown,
                known.stream().filter(name -> distance(unknown, name) <= SLIPS).toList());
    }

    /** How many letters must be put in, taken out or changed. */
    private static int distance(String a, String b) {
        int[] row = new int[b.length() + 1];
        for (int j = 0; j <= b.length(); j++) {
            row[j] = j;
        }
        for (int i = 1; i <= a.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= b.length(); j++) {
                int changed = diagonal + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(changed, 1 + Math.min(row[j], row[j - 1]));
            }
        }
        return row[b.length()];
    }
}
