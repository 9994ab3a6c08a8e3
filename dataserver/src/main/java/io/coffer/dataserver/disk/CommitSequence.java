package io.coffer.dataserver.disk;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Numbers the commits of a disk, and tracks the number up to which all have finished. Thread-safe.
 *
 * <p>Every record header carries that number, so recovery can tell whether a corrupt record is a torn write or was damaged after its
 * commit.
 */
final class CommitSequence {
    /** Unfinished ones in the order they began; guarded by this. */
    private final Map<Long, CommitTicket> unfinished = new LinkedHashMap<>();

    private long next;

    CommitSequence(long next) {
        this.next = next;
    }

    /** The ticket must be passed to {@link #finish}, unless its sync fails. */
    synchronized CommitTicket begin() {
        CommitTicket ticket = new CommitTicket(next, durableBefore());
        unfinished.put(next, ticket);
        next++;
        return ticket;
    }

    synchronized void finish(CommitTicket ticket) {
        unfinished.remove(ticket.sequence());
    }

    synchronized long durableBefore() {
        return unfinished.isEmpty() ? next - 1 : unfinished.keySet().iterator().next() - 1;
    }

    synchronized long next() {
        return next;
    }

    /** Continues behind the highest number a start found. */
    synchronized void continueAt(long sequence) {
        next = Math.max(next, sequence);
    }
}
