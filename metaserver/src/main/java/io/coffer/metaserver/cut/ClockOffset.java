package io.coffer.metaserver.cut;

import static com.google.common.base.Preconditions.checkState;

import java.time.Duration;

/**
 * An upper bound on the lead of another server's monotonic clock over this one's. It exceeds the truth by the time that the fastest recent
 * question took to get there. Thread-safe.
 */
final class ClockOffset {
    /** A correction up to this size is small against a commit. */
    static final Duration TOLERANCE = Duration.ofNanos(200_000);

    /** Two clocks drift apart by less than one part in this many. */
    private static final long DRIFT_PART = 10_000;

    /** The number of measurements in a row that make the offset precise. One of so many is almost certainly a fast one. */
    private static final int CONFIRMATIONS = 8;

    /** The drift has used up the tolerance after this time without an answer. */
    private static final long FORGOTTEN_NANOS = TOLERANCE.toNanos() * DRIFT_PART;

    private boolean isKnown;
    private long offset;
    private long sinceNanos;
    private long notedNanos;
    private int confirmations;

    /** The latest time that the other clock can have shown at a moment of this one. It needs an earlier {@link #note}. */
    synchronized long latestAt(long nanos) {
        checkState(isKnown, "the other clock has not been measured");
        return nanos + boundAt(nanos);
    }

    private long boundAt(long nanos) {
        return offset + Math.abs(nanos - sinceNanos) / DRIFT_PART;
    }

    /** Whether several answers in a row, up to a recent one, have needed no large correction. */
    synchronized boolean isSharpAt(long nanos) {
        return confirmations >= CONFIRMATIONS && nanos - notedNanos < FORGOTTEN_NANOS;
    }

    /** Learns from a time that the other clock showed between two moments of this one. A clock that has jumped ahead, as at a reboot, begins again. */
    synchronized void note(long sentNanos, long otherNanos, long receivedNanos) {
        long upper = otherNanos - sentNanos;
        long bound = boundAt(receivedNanos);
        boolean isContradicted = !isKnown || otherNanos - receivedNanos > bound;
        boolean confirms =
                !isContradicted && bound - upper <= TOLERANCE.toNanos() && sentNanos - notedNanos < FORGOTTEN_NANOS;
        confirmations = confirms ? Math.min(CONFIRMATIONS, confirmations + 1) : 0;
        notedNanos = receivedNanos;
        if (isContradicted || upper < bound) {
            isKnown = true;
            offset = upper;
            sinceNanos = sentNanos;
        }
    }
}
