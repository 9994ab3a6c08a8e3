package io.coffer.common.metadata.clock;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.recovery.WindowQuery;
import io.coffer.common.metadata.recovery.WindowsReply;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.metadata.value.SystemGroupCalls;
import io.coffer.common.time.ShiftedClock;
import java.time.Duration;

/**
 * The time by which things are deleted for their age. It is the time of day, as far as the lock clock confirms it. After a jump of the clocks, or after
 * downtime, which looks the same, it stays behind until the store has run with the new time for a {@link #TRIAL}.
 */
public final class TrustedTime {
    /** The time of day is believed at once if it leads by no more, so that restarts and elections delay nothing. All replicas must agree on this. */
    public static final Duration SLACK = Duration.ofHours(1);

    /** Long enough for somebody to notice a wrong clock, with which no client can sign. All replicas must agree on this. */
    public static final Duration TRIAL = Duration.ofDays(7);

    /** A single jump of more than this raises an alarm. A store may be switched off for a long weekend. All replicas must agree on this. */
    public static final Duration LARGE_JUMP = Duration.ofDays(4);

    /** A group's time counts as ahead of the clocks beyond this difference. The hosts of a cluster differ by less. All replicas must agree on this. */
    public static final Duration MAX_SKEW = Duration.ofMinutes(1);

    private TrustedTime() {}

    /** The present, given the latest time of the metadata and the time of day. */
    public static long date(long reachedMillis, long nowMillis) {
        return reachedMillis - nowMillis > MAX_SKEW.toMillis() ? nowMillis : reachedMillis;
    }

    /** The trusted time at a time of day. That costs a query, and a command if the system group's last one does not confirm the time. */
    public static <X extends Exception> long at(SystemGroupCalls<X> system, long nowMillis) throws X {
        if (nowMillis <= limit(system)) {
            return nowMillis;
        }
        try {
            advanceLockClock(system);
        } catch (RefusedException e) {
            throw system.failure(e);
        }
        return Math.min(nowMillis, limit(system));
    }

    /** Reads {@link #limit(WindowsReply)}, and writes nothing. */
    public static <X extends Exception> long limit(SystemGroupCalls<X> system) throws X {
        try {
            return limit(system.query(WindowQuery.ListWindows.CLOCKS));
        } catch (RefusedException e) {
            throw system.failure(e);
        }
    }

    /** The latest time that the system group's last command confirms. */
    public static long limit(WindowsReply clocks) {
        return ShiftedClock.isInUse() ? Long.MAX_VALUE : clocks.confirmedMillis() + SLACK.toMillis();
    }

    /** Advances the system group's lock clock to the present, by a command that changes nothing else. */
    public static <X extends Exception> void advanceLockClock(SystemGroupCalls<X> system) throws RefusedException, X {
        // No value ever has this revision.
        NamedValue.ofText(system, ValueNames.APPROVALS).replace(Long.MAX_VALUE, "");
    }
}
