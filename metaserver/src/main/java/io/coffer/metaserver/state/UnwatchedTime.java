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
 * <p>Downtime looks like a clock that was set ahead, and the correction of such a clock like one that was set back. So a step of the time of day in
 * either direction is believed only after it has lasted for {@link TrustedTime#TRIAL} of measured time. All values are in microseconds. The rows need
 * cluster version 9.
 *
 * @param believed the lead of the time of day over the lock clock that has passed a trial
 * @param step the difference from that lead that is on trial; 0 for none
 * @param lasted the measured time for which the step has lasted
 * @param seen the latest lead, to within {@link TrustedTime#SLACK}
 * @param jumped the lead after the last {@link TrustedTime#LARGE_JUMP}, until that is believed or corrected; 0 for none
 */
public record UnwatchedTime(long believed, long step, long lasted, long seen, long jumped) {
    private static final byte[] BELIEVED = Keys.utf8("unwatched");
    private static final byte[] STEP = Keys.utf8("unwatched_step");
    private static final byte[] LASTED = Keys.utf8("unwatched_lasted");
    private static final byte[] SEEN = Keys.utf8("unwatched_seen");
    private static final byte[] JUMPED = Keys.utf8("unwatched_jump");

    private static final long MICROS_PER_MILLI = 1000;
    private static final long SLACK = TrustedTime.SLACK.toMillis() * MICROS_PER_MILLI;
    private static final long TRIAL = TrustedTime.TRIAL.toMillis() * MICROS_PER_MILLI;
    private static final long LARGE_JUMP = TrustedTime.LARGE_JUMP.toMillis() * MICROS_PER_MILLI;

    /** The start of 2020. A clock that falls back before it has lost its time, and is never believed. */
    private static final long EARLIEST = 1_577_836_800_000_000L;

    /** A group's clocks after a batch. */
    public record Clocks(long lockClock, UnwatchedTime unwatched) {}

    public static UnwatchedTime read(Reader rows) {
        return new UnwatchedTime(
                number(rows, BELIEVED),
                number(rows, STEP),
                number(rows, LASTED),
                number(rows, SEEN),
                number(rows, JUMPED));
    }

    public long believedMillis() {
        return believed / MICROS_PER_MILLI;
    }

    private static long number(Reader rows, byte[] row) {
        return Objects.requireNonNullElse(rows.get(Tables.NUMBERS, row), 0L);
    }

    /** Takes the time of day without a trial, for a group in which nothing rests on the clocks. */
    public Clocks reset(Transaction tx, long timeOfDay) {
        return store(tx, timeOfDay, new UnwatchedTime(0, 0, 0, 0, 0));
    }

    /**
     * Takes note of a batch. If a time before the lock clock passes its trial, the lock clock goes back to it, which ends nothing early.
     *
     * @param timeOfDay the leader's clock at the batch
     * @param lockClock the lock clock after the batch
     * @param advanced the time by which the batch has advanced the lock clock
     * @param watched the time that the leader has measured since the last batch
     */
    public Clocks advance(Transaction tx, long timeOfDay, long lockClock, long advanced, long watched) {
        long lead = timeOfDay - lockClock;
        // The lead shrinks while the lock clock catches up.
        long expected = Math.clamp(lead, Math.max(0, believed - Math.max(0, advanced - watched)), believed);
        long difference = lead - expected;
        UnwatchedTime next;
        if (Math.abs(difference) <= SLACK) {
            next = with(Math.clamp(lead, 0, expected), 0, 0);
        } else if (difference < 0 && timeOfDay < EARLIEST) {
            next = with(expected, 0, 0);
        } else if (Long.signum(difference) != Long.signum(step)) {
            next = with(expected, difference, 0);
        } else {
            long lasting = Math.abs(difference) < Math.abs(step) ? difference : step;
            if (lasted + watched < TRIAL) {
                next = with(expected, lasting, lasted + watched);
            } else if (expected + lasting >= 0) {
                next = with(expected + lasting, 0, 0);
            } else {
                return reset(tx, lockClock + expected + lasting);
            }
        }
        return store(tx, lockClock, next.seeing(lead));
    }

    private UnwatchedTime with(long newBelieved, long newStep, long newLasted) {
        return new UnwatchedTime(newBelieved, newStep, newLasted, seen, jumped);
    }

    private Clocks store(Transaction tx, long lockClock, UnwatchedTime next) {
        store(tx, BELIEVED, believed, next.believed);
        store(tx, STEP, step, next.step);
        store(tx, LASTED, lasted, next.lasted);
        store(tx, SEEN, seen, next.seen);
        store(tx, JUMPED, jumped, next.jumped);
        return new Clocks(lockClock, next);
    }

    private static void store(Transaction tx, byte[] row, long before, long after) {
        if (after != before) {
            tx.put(Tables.NUMBERS, row, after);
        }
    }

    /** Tells one large jump from the many small ones of a store that is switched off every night. */
    private UnwatchedTime seeing(long lead) {
        if (lead < 0) {
            return this;
        }
        long jump = lead - seen > LARGE_JUMP ? lead : jumped;
        return new UnwatchedTime(
                believed,
                step,
                lasted,
                Math.abs(lead - seen) > SLACK ? lead : seen,
                jump > believed + LARGE_JUMP && jump < lead + LARGE_JUMP ? jump : 0);
    }
}
