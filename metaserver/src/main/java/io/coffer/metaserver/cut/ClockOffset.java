package io.coffer.metaserver.cut;

import java.util.OptionalLong;

/**
 * An upper bound on the lead of another server's monotonic clock over this one's. It exceeds the truth by the time that the fastest recent
 * question took to get there. Thread-safe.
 */
final class ClockOffset {
    /** Two clocks drift apart by less than one part in this many. */
    private static final long DRIFT_PART = 10_000;

    private boolean isKnown;
    private long offset;
    private long sinceNanos;

    /** The latest time that the other clock can have shown at a moment of this one; empty before the first answer. */
    synchronized OptionalLong latestAt(long nanos) {
        return isKnown ? OptionalLong.of(nanos + boundAt(nanos)) : OptionalLong.empty();
    }

    private long boundAt(long nanos) {
        return offset + Math.abs(nanos - sinceNanos) / DRIFT_PART;
    }

    /** Learns from a time that the other clock showed between two moments of this one. A clock that has jumped ahead, as at a reboot, begins again. */
    synchronized void note(long sentNanos, long otherNanos, long receivedNanos) {
        long bound = boundAt(receivedNanos);
        if (!isKnown || otherNanos - sentNanos < bound || otherNanos - receivedNanos > bound) {
            isKnown = true;
            offset = otherNanos - sentNanos;
            sinceNanos = sentNanos;
        }
    }
}
