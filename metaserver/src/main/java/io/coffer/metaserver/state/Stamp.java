package io.coffer.metaserver.state;

import io.coffer.common.metadata.clock.TrustedTime;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Tables;
import java.util.Objects;

/**
 * The time of one command: the group's hybrid logical clock in microseconds since 1970. It never repeats or goes back within
 * a group, and is the same on every replica.
 */
public final class Stamp {
    private static final long MICROS_PER_MILLI = 1000;
    private static final long MAX_SKEW_MICROS = TrustedTime.MAX_SKEW.toMillis() * MICROS_PER_MILLI;
    private static final long SLACK_MICROS = TrustedTime.SLACK.toMillis() * MICROS_PER_MILLI;

    private final long start;
    private final long lockClock;
    private final long date;
    private final long trusted;
    private long last;

    /**
     * A stamp that dates and expires by the group's time, as all do before cluster version 9.
     *
     * @param micros later than every tick of every command before
     * @param lockMicros the group's lock clock
     */
    public Stamp(long micros, long lockMicros) {
        this(micros, lockMicros, micros, micros);
    }

    private Stamp(long micros, long lockMicros, long dateMicros, long trustedMicros) {
        start = micros;
        lockClock = lockMicros;
        date = dateMicros;
        trusted = trustedMicros;
        last = micros - 1;
    }

    /**
     * A stamp that dates by the leader's clock while the group's time is ahead of it. A clock that is behind the confirmed time is not believed.
     *
     * @param timeOfDay the leader's clock, in microseconds
     */
    public static Stamp of(long micros, long lockMicros, long timeOfDay, UnwatchedTime unwatched) {
        long confirmed = lockMicros + unwatched.believed();
        long present = Math.max(confirmed, timeOfDay);
        long date = micros - present > MAX_SKEW_MICROS ? present : micros;
        return new Stamp(micros, lockMicros, date, Math.min(date, confirmed + SLACK_MICROS));
    }

    /** The stamp for a change of a group's rows outside its log. The caller stores its end as the group's clock. */
    public static Stamp after(Reader rows) {
        return new Stamp(
                Objects.requireNonNullElse(rows.get(Tables.NUMBERS, Tables.CLOCK), 0L) + 1,
                Objects.requireNonNullElse(rows.get(Tables.NUMBERS, Tables.LOCK_CLOCK), 0L));
    }

    /** The moment the command is applied, for comparisons with ticks and ids. It stands still after a clock that was ahead has been corrected. */
    public long nowMillis() {
        return start / MICROS_PER_MILLI;
    }

    /** The same in microseconds. No other command of the group has it. */
    public long nowMicros() {
        return start;
    }

    /** The present, for dates that clients see and for periods that begin now. It is never before the lock clock, but may be before an earlier date. */
    public long dateMillis() {
        return date / MICROS_PER_MILLI;
    }

    /** The same in microseconds. */
    public long dateMicros() {
        return date;
    }

    /** Whether the group's time is ahead of the present, so that a tick is no date. */
    public boolean isAhead() {
        return date != start;
    }

    /** The moment by which things are deleted for their age: see {@link TrustedTime}. */
    public long trustedMillis() {
        return trusted / MICROS_PER_MILLI;
    }

    /** The moment by which retentions end: see {@code LockClock}. */
    public long lockMillis() {
        return lockClock / MICROS_PER_MILLI;
    }

    /** A number that no other tick of the group has: a version's sequence, or the name of a row. */
    public long tick() {
        return ++last;
    }

    /** The last number the command may have used; the next command starts behind it. */
    public long end() {
        return Math.max(last, start);
    }
}
