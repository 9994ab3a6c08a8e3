package io.coffer.gateway.extent;

import java.time.Duration;

/** Counts the members that have answered a commit. Waits for all of them, but not for long once there are enough. Thread-safe. */
final class CommitTally {

    /** How much longer than enough of the others one member may take: a slow disk is waited for, a node that hangs isn't. */
    static final Duration LONGEST_GRACE = Duration.ofSeconds(2);

    private int pending;
    private int succeeded;

    /** @param pending commits that are on their way */
    CommitTally(int pending) {
        this.pending = pending;
    }

    /** Whether so many can't succeed any more. */
    synchronized boolean isHopeless(int needed) {
        return succeeded + pending < needed;
    }

    synchronized void settled(boolean success) {
        pending--;
        succeeded += success ? 1 : 0;
        notifyAll();
    }

    /**
     * Returns when all have answered, when enough have and the others had their grace, when enough can't any more, or after {@code timeout}.
     *
     * @param needed commits that have to succeed
     * @param leastGrace the others get twice as long again as enough of them took, but at least this and at most {@link #LONGEST_GRACE}
     */
    synchronized void await(int needed, Duration timeout, Duration leastGrace) throws InterruptedException {
        long begun = System.nanoTime();
        long now = begun;
        long deadline = now + timeout.toNanos();
        boolean enough = false;
        while (pending > 0 && succeeded + pending >= needed && deadline - now > 0) {
            if (!enough && succeeded >= needed) {
                enough = true;
                long grace = Math.clamp(2 * (now - begun), leastGrace.toNanos(), LONGEST_GRACE.toNanos());
                deadline = Math.min(deadline, now + grace);
            }
            wait(Math.max(1, Duration.ofNanos(deadline - now).toMillis()));
            now = System.nanoTime();
        }
    }
}
