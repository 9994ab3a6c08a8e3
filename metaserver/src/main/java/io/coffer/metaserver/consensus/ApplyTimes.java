package io.coffer.metaserver.consensus;

import java.util.OptionalLong;

/** The times at which a member began to apply its last entries, and since when it leads. Thread-safe. */
final class ApplyTimes {
    /** A busy group applies this many entries in about a second, and a question is normally a millisecond old. */
    private static final int KEPT = 1024;

    private final long[] indexes = new long[KEPT];
    private final long[] nanos = new long[KEPT];
    private long count;
    private long lastTerm;
    private long electedTerm = -1;
    private long ledTerm = -1;
    private long readyTerm = -1;
    private long readySinceNanos;

    /** Is called before anybody can see the effect of the entry. */
    synchronized void note(long term, long index) {
        lastTerm = term;
        if (term == electedTerm) {
            ledTerm = term;
        }
        int slot = (int) (count++ % KEPT);
        indexes[slot] = index;
        nanos[slot] = System.nanoTime();
    }

    /** The member has won the election of a term. It may step down or close before it applies an entry of that term, and is then never ready. */
    synchronized void elected(long term) {
        electedTerm = term;
    }

    /** The last entry is the member's first one as the leader, and it still leads. */
    synchronized void ready() {
        readyTerm = lastTerm;
        readySinceNanos = System.nanoTime();
    }

    /** Whether the member led the group in the term of its last entry. */
    synchronized boolean ledLast() {
        return ledTerm == lastTerm;
    }

    /** The last entry at a moment; empty if the member's last leadership began later, or the moment is too long ago. */
    synchronized OptionalLong lastAt(long moment) {
        if (readyTerm != lastTerm || moment - readySinceNanos < 0) {
            return OptionalLong.empty();
        }
        for (long at = count - 1; at >= Math.max(0, count - KEPT); at--) {
            int slot = (int) (at % KEPT);
            if (moment - nanos[slot] >= 0) {
                return OptionalLong.of(indexes[slot]);
            }
        }
        return OptionalLong.empty();
    }
}
