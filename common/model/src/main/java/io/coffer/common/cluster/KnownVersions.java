package io.coffer.common.cluster;

/**
 * The range of cluster versions that a program supports. The cluster version determines which commands, fields and stored formats are in use.
 * An operator raises it once every node supports the next one. See {@code docs/internals/formats/cluster-version.md}.
 */
public record KnownVersions(int oldest, int newest) {
    /** The version of clusters that predate versioning. */
    public static final int FIRST = 1;

    /** The version that brings protection policies and erasure-coded volumes. */
    public static final int ERASURE_CODES = 3;

    /** The version that brings tenants, users, groups, roles, their policies and their keys. */
    public static final int IDENTITIES = 4;

    /** The version of release 0.2.0. It and each later version guard all the stored data that their release has added. */
    public static final int RELEASE_0_2 = 5;

    public static final int RELEASE_0_3 = 6;

    public static final int RELEASE_0_4 = 7;

    public static final int RELEASE_0_5 = 8;

    public static final int RELEASE_0_6 = 9;

    /** The oldest version at which a store serves: that of the previous release. An older store waits for {@code coffer migrate}. */
    public static final int SERVED = RELEASE_0_5;

    /** The versions that this program supports. */
    public static final KnownVersions OWN = new KnownVersions(FIRST, RELEASE_0_6);

    public KnownVersions {
        if (oldest < FIRST || newest < oldest) {
            throw new IllegalArgumentException("versions " + oldest + " to " + newest);
        }
    }

    public boolean include(int version) {
        return version >= oldest && version <= newest;
    }

    /** Formats the range for display: {@code 1}, or {@code 1 to 2}. */
    @Override
    public String toString() {
        return oldest == newest ? Integer.toString(oldest) : oldest + " to " + newest;
    }
}
