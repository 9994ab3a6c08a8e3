package io.coffer.common.metadata;

/**
 * A reading of a group's lock clock, which advances only with commands.
 *
 * @param lockMillis its time at the group's last command
 * @param clockMillis the time of day at that command
 */
public record LockTime(long lockMillis, long clockMillis) {

    private static final long CATCH_UP_PART = 50;

    /** The most that the lock clock advances in a span of real time, because it may be catching up. All replicas must agree on this. */
    public static long atMostIn(long span) {
        return span + span / CATCH_UP_PART;
    }

    /** Estimates the lock clock's time at a time of day. It trusts the time of day, so it is only for display. */
    public long expectedAt(long nowMillis) {
        return lockMillis + Math.max(0, nowMillis - clockMillis);
    }

    /** The time of day at which the lock clock is expected to show a time. */
    public long timeOfDay(long dueMillis) {
        return dueMillis + clockMillis - lockMillis;
    }
}
