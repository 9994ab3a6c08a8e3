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
 * {@link TrustedTime#TRIAL} on the lock clock. All values are in microseconds. The rows need cluster version 9, and change only when a clock jumps.
 *
 * @param believed the lead that has passed a trial
 * @param claimed the larger lead that is on trial; 0 for none
 * @param claimedAt the time of the lock clock at which that trial began
 */
public record UnwatchedTime(long believed, long claimed, long claimedAt) {
    private static final byte[] BELIEVED = Keys.utf8("unwatched");
    private static final byte[] CLAIMED = Keys.utf8("unwatched_claim");
    private static final byte[] CLAIMED_AT = Keys.utf8("unwatched_claim_at");

    private static final long MICROS_PER_MILLI = 1000;
    private static final long SLACK = TrustedTime.SLACK.toMillis() * MICROS_PER_MILLI;
    private static final long TRIAL = TrustedTime.TRIAL.toMillis() * MICROS_PER_MILLI;

    public static UnwatchedTime read(Reader rows) {
        return new UnwatchedTime(number(rows, BELIEVED), number(rows, CLAIMED), number(rows, CLAIMED_AT));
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
        UnwatchedTime next = after(timeOfDay - lockClock, lockClock);
        if (!next.equals(this)) {
            tx.put(Tables.NUMBERS, BELIEVED, next.believed);
            tx.put(Tables.NUMBERS, CLAIMED, next.claimed);
            tx.put(Tables.NUMBERS, CLAIMED_AT, next.claimedAt);
        }
        return next;
    }

    private UnwatchedTime after(long lead, long lockClock) {
        if (lead <= believed + SLACK) {
            // The lead shrinks while the lock clock catches up. A clock that is behind the lock clock proves nothing.
            return new UnwatchedTime(lead >= 0 && lead < believed - SLACK ? lead : believed, 0, 0);
        }
        if (claimed == 0) {
            return new UnwatchedTime(believed, lead, lockClock);
        }
        if (lockClock - claimedAt >= TRIAL) {
            return new UnwatchedTime(Math.min(claimed, lead), 0, 0);
        }
        return lead < claimed - SLACK ? new UnwatchedTime(believed, lead, claimedAt) : this;
    }
}
