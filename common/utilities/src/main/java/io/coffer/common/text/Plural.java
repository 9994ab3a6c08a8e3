package io.coffer.common.text;

/** Counts in English sentences. */
public final class Plural {
    private Plural() {}

    /** Such as {@code 1 disk} or {@code 3 disks}, for a noun whose plural adds an s. */
    public static String count(long number, Object noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
