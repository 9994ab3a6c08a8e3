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
    /**
     * The most by which the time of day may lead the lock clock and still be trusted at once, so that restarts and
     * elections delay nothing. All replicas must agree on this.
     */
    public static final Duration SLACK = Duration.ofHours(1);

    /**
     * The time for which the store must run after a jump of the clocks before it trusts the new time. It is long enough
     * for an operator to notice a wrong clock, which makes the signatures of all clients fail. All replicas must agree
     * on this.
     */
    public static final Duration TRIAL = Duration.ofDays(7);

    /**
     * A single jump of more than this raises an alarm. The limit allows a store to be switched off for a long weekend.
     * All replicas must agree on this.
     */
    public static final Duration LARGE_JUMP = Duration.ofDays(4);

    /** A group's time counts as ahead of the clocks beyond this difference. The hosts of a cluster differ by less. All replicas must agree on this. */
    public static final Duration MAX_SKEW = Duration.ofMinutes(1);

    private TrustedTime() {}

    /**
     * The time with which new things are dated: the latest time of the metadata, or the time of day if the metadata are
     * more than {@link #MAX_SKEW} ahead of it.
     */
    public static long date(long reachedMillis, long nowMillis) {
        return reachedMillis - nowMillis > MAX_SKEW.toMillis() ? nowMillis : reachedMillis;
    }

    /**
     * The trusted time at a time of day. It costs a query, and also a command if the system group's last command does
     * not confirm the time.
     */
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
