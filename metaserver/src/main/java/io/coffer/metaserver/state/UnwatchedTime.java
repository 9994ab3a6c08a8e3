package io.coffer.metaserver.state;

import io.coffer.common.metadata.clock.TrustedTime;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Tables;
import io.coffer.metaserver.store.Transaction;
import java.util.Objects;

/**
 * The time that a group believes to have passed without a leader to measure it. The lock clock plus this time is the group's {@link TrustedTime}.
 *
 * <p>Downtime and a clock that was set ahead look alike: the time of day leads the lock clock. Such a lead is believed only after it has lasted for
 * {@link TrustedTime#TRIAL} on the lock clock. All values are in microseconds. The rows need cluster version 9, and change only when the lead does.
 *
 * @param believed the lead that has passed a trial
 * @param claimed the larger lead that is on trial; 0 for none
 * @param claimedAt the time of the lock clock at which that trial began
 * @param seen the latest lead, to within {@link TrustedTime#SLACK}
 * @param jumped the lead after the last {@link TrustedTime#LARGE_JUMP}, until that is believed or corrected; 0 for none
 */
public record UnwatchedTime(long believed, long claimed, long claimedAt, long seen, long jumped) {
    private static final byte[] BELIEVED = Keys.utf8("unwatched");
    private static final byte[] CLAIMED = Keys.utf8("unwatched_claim");
    private static final byte[] CLAIMED_AT = Keys.utf8("unwatched_claim_at");
    private static final byte[] SEEN = Keys.utf8("unwatched_seen");
    private static final byte[] JUMPED = Keys.utf8("unwatched_jump");

    private static final long MICROS_PER_MILLI = 1000;
    private static final long SLACK = TrustedTime.SLACK.toMillis() * MICROS_PER_MILLI;
    private static final long TRIAL = TrustedTime.TRIAL.toMillis() * MICROS_PER_MILLI;
    private static final long LARGE_JUMP = TrustedTime.LARGE_JUMP.toMillis() * MICROS_PER_MILLI;

    public static UnwatchedTime read(Reader rows) {
        return new UnwatchedTime(
                number(rows, BELIEVED),
                number(rows, CLAIMED),
                number(rows, CLAIMED_AT),
                number(rows, SEEN),
                number(rows, JUMPED));
    }

    public long believedMillis() {
        return believed / MICROS_PER_MILLI;
    }

    private static long number(Reader rows, byte[] row) {
        return Objects.requireNonNullElse(rows.get(Tables.NUMBERS, row), 0L);
    }

    /**
     * Takes note of a batch, and stores a change.
     *
     * @param timeOfDay the leader's clock at the batch
     * @param lockClock the lock clock after the batch
     */
    public UnwatchedTime advance(Transaction tx, long timeOfDay, long lockClock) {
        UnwatchedTime next = after(timeOfDay - lockClock, lockClock).seeing(timeOfDay - lockClock);
        if (!next.equals(this)) {
            tx.put(Tables.NUMBERS, BELIEVED, next.believed);
            tx.put(Tables.NUMBERS, CLAIMED, next.claimed);
            tx.put(Tables.NUMBERS, CLAIMED_AT, next.claimedAt);
            tx.put(Tables.NUMBERS, SEEN, next.seen);
            tx.put(Tables.NUMBERS, JUMPED, next.jumped);
        }
        return next;
    }

    private UnwatchedTime after(long lead, long lockClock) {
        if (lead <= believed + SLACK) {
            // The lead shrinks while the lock clock catches up. A clock that is behind the lock clock proves nothing.
            return new UnwatchedTime(lead >= 0 && lead < believed - SLACK ? lead : believed, 0, 0, seen, jumped);
        }
        if (claimed == 0) {
            return new UnwatchedTime(believed, lead, lockClock, seen, jumped);
        }
        if (lockClock - claimedAt >= TRIAL) {
            return new UnwatchedTime(Math.min(claimed, lead), 0, 0, seen, jumped);
        }
        return lead < claimed - SLACK ? new UnwatchedTime(believed, lead, claimedAt, seen, jumped) : this;
    }

    /** Tells one large jump from the many small ones of a store that is switched off every night. */
    private UnwatchedTime seeing(long lead) {
        if (lead < 0) {
            return this;
        }
        long jump = lead - seen > LARGE_JUMP ? lead : jumped;
        return new UnwatchedTime(
                believed,
                claimed,
                claimedAt,
                Math.abs(lead - seen) > SLACK ? lead : seen,
                jump > believed + LARGE_JUMP && jump < lead + LARGE_JUMP ? jump : 0);
    }
}
