package io.coffer.metaserver.command;

/**
 * A hash of the rows that a run of log entries has changed on one member. Members that began with equal rows and applied the same entries have the
 * same hash, so a leader sends its own with each entry and the others compare.
 *
 * @param counting which way of computing it was used: hashes of different ways say nothing about each other; 0 if there is no hash
 * @param first the first entry that it covers
 * @param last the last entry that it covers
 */
public record ChangesHash(int counting, long first, long last, long hash) {
    /** The value for a member that sends no hash or has applied nothing since its start. */
    public static final ChangesHash NONE = new ChangesHash(0, 0, 0, 0);
}
