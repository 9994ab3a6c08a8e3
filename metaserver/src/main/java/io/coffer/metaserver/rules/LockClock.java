package io.coffer.metaserver.rules;

import io.coffer.common.metadata.LockTime;

/**
 * The clock by which retention periods end. Setting a host's clock must not end a retention, so this clock advances by the leader's
 * monotonic time and never passes the time of day. Time without a leader, such as downtime or an election, is not counted at once:
 * the clock catches up by a fiftieth of the observed time, or a week in a year. So it may be late, which retains longer, but is
 * never early.
 */
public final class LockClock {

    private LockClock() {}

    /**
     * Its time after a batch, microseconds since 1970.
     *
     * @param before its time before; negative if it has none yet
     * @param stampMicros the batch's time of day
     * @param elapsedMicros the time that the leader has measured since its last batch; 0 if that was in another term
     */
    public static long after(long before, long stampMicros, long elapsedMicros) {
        if (before < 0) {
            return stampMicros;
        }
        long watched = Math.max(0, elapsedMicros);
        return Math.max(before, Math.min(stampMicros, before + LockTime.atMostIn(watched)));
    }
}
