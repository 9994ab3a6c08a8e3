package io.coffer.common.cluster;

import java.util.Locale;
import java.util.regex.Pattern;

/** The names of protection policies as people type them. Letter case and spaces around a name don't matter. */
public final class PolicyNames {
    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9_-]{0,62}");
    private static final Pattern LIKE_SCHEME = Pattern.compile("(?s)(ec|replicas?)[-_\\s]*\\d.*");

    private PolicyNames() {}

    /** Whether a text is meant as a scheme, be it a possible one or not. No defined policy has such a name. */
    public static boolean isLikeScheme(String text) {
        return LIKE_SCHEME.matcher(fold(text)).matches();
    }

    /**
     * The name under which {@link ClusterMap#policy} finds what somebody has typed.
     *
     * @throws IllegalArgumentException if the text is meant as a scheme and is none
     */
    public static String normalize(String text) {
        return isLikeScheme(text) ? ProtectionScheme.parse(text).toString() : fold(text);
    }

    /**
     * The name of a policy that an operator defines.
     *
     * @throws IllegalArgumentException if no policy can have it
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

    private static String fold(String text) {
        return text.strip().toLowerCase(Locale.ROOT);
    }
}
