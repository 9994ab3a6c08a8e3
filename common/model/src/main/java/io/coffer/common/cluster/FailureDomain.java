package io.coffer.common.cluster;

import java.util.Locale;

/** The levels of failure domains, from the widest to the narrowest. A node's location names the first three. */
public enum FailureDomain {
    SITE,
    RACK,
    HOST,
    NODE,
    DISK;

    /**
     * Reads a name in any letter case.
     *
     * @throws IllegalArgumentException if it names none
     */
    public static FailureDomain parse(String text) {
        for (FailureDomain domain : values()) {
            if (domain.name().equalsIgnoreCase(text.strip())) {
                return domain;
            }
        }
        throw new IllegalArgumentException("a failure domain is site, rack, host, node or disk, not " + text);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
