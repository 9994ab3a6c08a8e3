package io.coffer.common.cluster;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The sites to which the members of a volume are restricted. The text form is a comma-separated list of names.
 *
 * @param names the names in ascending order; empty if any site is allowed
 */
public record Sites(List<String> names) {
    /**
     * The most sites in a list, because the names are stored with every volume and every temporarily replicated extent.
     */
    private static final int MAX_NAMES = 16;

    /** The first part of a node's location. */
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]{1,63}");

    /** No restriction. */
    public static final Sites ANY = new Sites(List.of());

    public Sites {
        names = names.stream().distinct().sorted().toList();
        if (names.size() > MAX_NAMES) {
            throw new IllegalArgumentException("at most " + MAX_NAMES + " sites can be named");
        }
        names.forEach(Sites::requireName);
    }

    static void requireName(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "'" + name + "' is not the name of a site, which is the first part of a node's location");
        }
    }

    /**
     * Reads names in any order, with commas and perhaps spaces between them.
     *
     * @throws IllegalArgumentException if one of them can't be a site's
     */
    public static Sites parse(String text) {
        return new Sites(Stream.of(text.split(",", -1)).map(String::strip).toList());
    }

    public boolean isAny() {
        return names.isEmpty();
    }

    public boolean include(Node node) {
        return isAny() || names.contains(FailureDomains.name(FailureDomain.SITE, node));
    }

    /** Whether these sites include every site that the others allow. */
    public boolean include(Sites others) {
        return isAny() || !others.isAny() && names.containsAll(others.names);
    }

    /** Formats the sites for a message: {@code site a}, or {@code sites a, b}. */
    public String inWords() {
        return (names.size() == 1 ? "site " : "sites ") + String.join(", ", names);
    }

    @Override
    public String toString() {
        return String.join(",", names);
    }
}
