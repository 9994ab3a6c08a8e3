package io.coffer.common.cluster;

/**
 * The versions of a cluster that a program knows. A cluster version is a number that says which commands, fields and stored formats are in use; it
 * rises when an operator wants it and every node knows the next one. See {@code docs/internals/formats/cluster-version.md}.
 */
public record KnownVersions(int oldest, int newest) {
    /** Of clusters that never heard of versions. */
    public static final int FIRST = 1;

    /** The version that brings protection policies and erasure-coded volumes. */
    public static final int ERASURE_CODES = 3;

    /** The version that brings tenants, users, groups, roles, their policies and their keys. */
    public static final int IDENTITIES = 4;

    /** The version that brings profiles, delivery hosts, websites, access logs and compression. */
    public static final int PROFILES = 5;

    /** The version that brings the handling of full, damaged and moved disks. */
    public static final int DISK_FAULTS = 6;

    /** Those of this program. */
    public static final KnownVersions OWN = new KnownVersions(FIRST, DISK_FAULTS);

    /** Those of a program that doesn't tell. */
    public static final KnownVersions UNREPORTED = new KnownVersions(FIRST, FIRST);

    public KnownVersions {
        if (oldest < FIRST || newest < oldest) {
            throw new IllegalArgumentException("versions " + oldest + " to " + newest);
        }
    }

    public boolean include(int version) {
        return version >= oldest && version <= newest;
    }

    /** For people: {@code 1}, or {@code 1 to 2}. */
    @Override
    public String toString() {
        return oldest == newest ? Integer.toString(oldest) : oldest + " to " + newest;
    }
}
