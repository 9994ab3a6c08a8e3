package io.coffer.common.cluster;

import java.util.Locale;
import java.util.regex.Pattern;
import org.apache.commons.text.similarity.DamerauLevenshteinDistance;

/** The names of protection policies as people type them. Letter case and spaces around a name don't matter. */
public final class PolicyNames {
    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9_-]{0,62}");

    /**
     * Matches the texts that look like a scheme. Names such as {@code ec2-logs} refer to Amazon's EC2, so they stay
     * available for policies and regions.
     */
    private static final Pattern LIKE_SCHEME = Pattern.compile("(?s)(?!ec2[-_][a-z])(ec|replicas?)[-_\\s]*\\d.*");

    private PolicyNames() {}

    /** Whether a text looks like a scheme, valid or not. No defined policy has such a name. */
    public static boolean isLikeScheme(String text) {
        return LIKE_SCHEME.matcher(fold(text)).matches();
    }

    /**
     * Converts user input to the name that {@link ClusterMap#policy} expects.
     *
     * @throws IllegalArgumentException if the text looks like a scheme but is not a valid one
     */
    public static String normalize(String text) {
        return isLikeScheme(text) ? ProtectionScheme.parse(text).toString() : fold(text);
    }

    /**
     * Validates and normalizes the name of a policy that an operator defines.
     *
     * @throws IllegalArgumentException if the name is not allowed
     */
    public static String ofNewPolicy(String text) {
        if (isLikeScheme(text)) {
            throw new IllegalArgumentException("'" + text + "' could be taken for a scheme: choose another name."
                    + " A scheme such as ec-4+2 is a policy already, without being created");
        }
        if (!NAME.matcher(fold(text)).matches()) {
            throw new IllegalArgumentException(
                    "a policy's name has 1 to 63 letters, digits, hyphens and underscores, and begins with a letter");
        }
        return fold(text);
    }

    /** Whether a word differs by one typo from a name of four or more characters: a character added, omitted or changed, or two neighbours swapped. */
    public static boolean isMisspelling(String word, String name) {
        return name.length() >= 4 && new DamerauLevenshteinDistance(1).apply(fold(word), name) == 1;
    }

    private static String fold(String text) {
        return text.strip().toLowerCase(Locale.ROOT);
    }
}
