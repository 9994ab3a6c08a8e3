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

    /** The version that brings profiles, delivery hosts, websites, access logs and compression. */
    public static final int PROFILES = 5;

    /** The version that brings the handling of full, damaged and moved disks. */
    public static final int DISK_FAULTS = 6;

    /** The version that brings event holds, and the protection of the bytes of locked versions. */
    public static final int EVENT_HOLDS = 7;

    /** The versions that this program supports. */
    public static final KnownVersions OWN = new KnownVersions(FIRST, EVENT_HOLDS);

    /** The versions assumed for a program that reports none. */
    public static final KnownVersions UNREPORTED = new KnownVersions(FIRST, FIRST);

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
