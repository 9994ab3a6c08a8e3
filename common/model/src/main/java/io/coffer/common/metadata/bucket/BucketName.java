package io.coffer.common.metadata.bucket;

/**
 * The name of a bucket, with the tenant in which it is unique. Operators write it as {@code tenant:name}, or as the name alone if it is
 * unique in the cluster. Neither part of a real bucket's name has a colon or a space.
 *
 * @param tenant empty for a name that is unique in the cluster
 */
public record BucketName(String tenant, String name) {
    private static final char QUALIFIER = ':';

    /**
     * The separator between name and tenant. It sorts before every character of a name, so that buckets are stored in
     * the order of their names whatever their tenants are.
     */
    private static final char BEFORE_TENANT = ' ';

    /** Reads a name with or without a tenant. The tenant may be in any letter case. */
    public static BucketName parse(String qualified) {
        int colon = qualified.indexOf(QUALIFIER);
        return colon <= 0
                ? new BucketName("", qualified)
                : new BucketName(fold(qualified.substring(0, colon)), qualified.substring(colon + 1));
    }

    /**
     * Converts ASCII letters to lower case. Other letters are unchanged, so that none of them can turn into an ASCII
     * letter.
     */
    public static String fold(String text) {
        char[] folded = null;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c >= 'A' && c <= 'Z') {
                folded = folded == null ? text.toCharArray() : folded;
                folded[i] = (char) (c - 'A' + 'a');
            }
        }
        return folded == null ? text : new String(folded);
    }

    /** The form under which the bucket is stored, and which no other bucket has. */
    public String folded() {
        return tenant.isEmpty() ? fold(name) : foldedInAnyTenant(name) + tenant;
    }

    /** The prefix that the folded forms of a name share across all tenants. */
    public static String foldedInAnyTenant(String name) {
        return fold(name) + BEFORE_TENANT;
    }

    /** Whether a folded form is that of a name in a tenant. */
    public static boolean isInTenant(String folded) {
        return folded.indexOf(BEFORE_TENANT) >= 0;
    }

    @Override
    public String toString() {
        return tenant.isEmpty() ? name : tenant + QUALIFIER + name;
    }
}
