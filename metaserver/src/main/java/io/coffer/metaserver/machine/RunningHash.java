package io.coffer.metaserver.machine;

import io.coffer.metaserver.command.ChangesHash;
import io.coffer.metaserver.command.Difference;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Hashes the changes of the last log entries on this member, so that members can detect diverging states.
 *
 * <p>Each entry adds a number to a sum, and members compare the sum's growth over a range of entries. So the starting point does not
 * matter and nothing is stored: after a restart, a received checkpoint or a skipped entry, a member compares only later ranges.
 *
 * <p>Not thread-safe.
 */
final class RunningHash {
    /** The way of computing the hash: to be raised when {@code RowsHash} counts anything else, or when a release changes the bytes of rows. */
    static final int COUNTING = 1;

    /**
     * Entries that a leader's hash covers. Each entry must be covered by some hash, and a leader has fewer proposals than these under way while it
     * makes the next one.
     */
    static final int COVERED = 32;

    /** Followers compare a few entries later. A power of two. */
    private static final int KEPT = 4 * COVERED;

    private static final long NO_ENTRY = Long.MIN_VALUE;

    /** The last entries, each at its index modulo {@link #KEPT}, and the sum behind each. Raft's own entries are missing. */
    private final long[] entries = new long[KEPT];

    private final long[] sums = new long[KEPT];

    /** Nothing is known of entries up to this one. */
    private long begin;

    private long last;
    private long sum;

    /** The last entry up to which the leader of a term had the same. */
    private long comparedTerm;

    private long compared;

    /** @param applied the last entry that the state holds already */
    RunningHash(long applied) {
        beginBehind(applied);
    }

    /** Forgets everything up to an entry, whose changes aren't known or not to be compared. */
    void beginBehind(long entry) {
        Arrays.fill(entries, NO_ENTRY);
        begin = entry;
        put(entry);
    }

    private void put(long entry) {
        entries[slot(entry)] = entry;
        sums[slot(entry)] = sum;
        last = entry;
    }

    private static int slot(long entry) {
        return (int) (entry & KEPT - 1);
    }

    /** @param changes a hash of what the entry has changed */
    void add(long entry, long changes) {
        // Odd factors keep all bits of it, and tell entries apart that have changed places.
        sum += changes * (2 * entry + 1);
        put(entry);
    }

    /** Returns the hash of the last entries, for the other members. */
    ChangesHash latest() {
        long before = Math.max(begin, last - COVERED);
        while (!isKnown(before)) {
            before++;
        }
        return before == last
                ? ChangesHash.NONE
                : new ChangesHash(COUNTING, before + 1, last, sum - sums[slot(before)]);
    }

    private boolean isKnown(long entry) {
        return entry >= begin && entries[slot(entry)] == entry;
    }

    /**
     * Compares what a leader tells with what has changed here.
     *
     * @return the entries that differ; null if none do, or if this member can't tell
     */
    @Nullable
    Difference compare(long term, ChangesHash leader) {
        long before = leader.first() - 1;
        if (leader.counting() != COUNTING || !isKnown(before) || !isKnown(leader.last())) {
            return null;
        }
        boolean goesOn = term == comparedTerm && compared > before;
        long same = goesOn ? compared : before;
        comparedTerm = term;
        compared = leader.last();
        if (sums[slot(leader.last())] - sums[slot(before)] == leader.hash()) {
            return null;
        }
        // The runs that follow hold these entries as well, and would differ again.
        begin = leader.last();
        return new Difference(same + 1, leader.last());
    }
}
