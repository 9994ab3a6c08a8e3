package io.coffer.metaserver.command;

/**
 * One member's record of the commands on which the rules have failed. Members that failed on different commands have different
 * states, so each compares its record with the leader's.
 *
 * @param mark changes with every failure; 0 before the first
 * @param asOf index of the last entry that was applied; -1 if it isn't known
 */
public record Failures(long mark, long asOf) {
    /** The value for a leader that sends no record. */
    public static final Failures UNKNOWN = new Failures(0, -1);

    /** The place of a failure that concerns all commands of an entry. */
    public static final int WHOLE_ENTRY = 0;

    private static final int FACTOR = 31;
    private static final int PLACES = 1 << 16;

    /**
     * The mark after one more failure.
     *
     * @param index the index of the log entry
     * @param place the command's position in the entry, from 1; or {@link #WHOLE_ENTRY}
     */
    public static long after(long mark, long index, int place) {
        return FACTOR * mark + PLACES * (index + 1) + place;
    }
}
