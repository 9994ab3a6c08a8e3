package io.coffer.common.id;

import java.util.Locale;
import java.util.regex.Pattern;

/** An operator's label for disks that are alike, such as {@code flash}. All members of a volume are on disks of one class. */
public record DiskClass(String name) implements Comparable<DiskClass> {
    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9_-]{0,31}");

    /** The class of every disk and policy that names no other. It is one class among the others, and does not include them. */
    public static final DiskClass DEFAULT = new DiskClass("default");

    public DiskClass {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "'" + name
                            + "' is not the name of a disk class, which has 1 to 32 letters, digits, hyphens and underscores, and begins with a letter");
        }
    }

    /**
     * Reads a name as people type it. Letter case and surrounding spaces do not matter.
     *
     * @throws IllegalArgumentException if it cannot be the name of a class
     */
    public static DiskClass parse(String text) {
        return new DiskClass(text.strip().toLowerCase(Locale.ROOT));
    }

    public boolean isDefault() {
        return equals(DEFAULT);
    }

    /** The stored form. It is empty for the default class, so that messages keep the bytes of earlier releases. */
    public String stored() {
        return isDefault() ? "" : name;
    }

    public static DiskClass fromStored(String stored) {
        return stored.isEmpty() ? DEFAULT : new DiskClass(stored);
    }

    @Override
    public int compareTo(DiskClass other) {
        return name.compareTo(other.name);
    }

    @Override
    public String toString() {
        return name;
    }
}
