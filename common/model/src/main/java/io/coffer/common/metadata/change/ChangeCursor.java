package io.coffer.common.metadata.change;

import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.clock.TrustedTime;
import io.coffer.proto.metadata.ChangeMessages;
import java.time.Duration;

/**
 * The progress of one consumer in a change log, whose entries are numbered from 1.
 *
 * @param watch whether it has no subscription, and ends with its lease
 * @param position the last entry that it has acknowledged
 * @param holder the gateway that alone may advance it until {@code leaseMillis}
 * @param deliveredMillis the time of its last advance; 0 for never
 * @param failures the number of attempts that have failed in a row
 * @param failure the reason of the last of them
 * @param retryMillis the time of the next attempt after a failure
 * @param wakeMillis the time at which it has work other than delivering entries; 0 for never
 */
public record ChangeCursor(
        String consumer,
        boolean watch,
        long position,
        long holder,
        long leaseMillis,
        long deliveredMillis,
        int failures,
        String failure,
        long retryMillis,
        long wakeMillis)
        implements Reply {
    public static final Duration LEASE = Duration.ofSeconds(30);

    /** The longest time for which a consumer schedules its next turn ahead. */
    public static final Duration LONGEST_WAIT = Duration.ofDays(1);

    public static ChangeCursor at(String consumer, boolean watch, long position) {
        return new ChangeCursor(consumer, watch, position, 0, 0, 0, 0, "", 0, 0);
    }

    /** The cursor with a lease that no gateway holds. */
    public ChangeCursor blockedUntil(long millis) {
        return new ChangeCursor(
                consumer, watch, position, 0, millis, deliveredMillis, failures, failure, retryMillis, wakeMillis);
    }

    /**
     * The cursor without any lease or wait that lies too far in the future, because it was set by a clock that was
     * ahead.
     */
    public ChangeCursor correctedAt(long nowMillis) {
        long latest = nowMillis + LONGEST_WAIT.toMillis();
        return new ChangeCursor(
                consumer,
                watch,
                position,
                holder,
                leaseMillis > nowMillis + LEASE.plus(TrustedTime.MAX_SKEW).toMillis() ? 0 : leaseMillis,
                deliveredMillis,
                failures,
                failure,
                retryMillis > latest ? 0 : retryMillis,
                wakeMillis > latest ? 1 : wakeMillis);
    }

    public ChangeCursor wokenAt(long millis) {
        return new ChangeCursor(
                consumer,
                watch,
                position,
                holder,
                leaseMillis,
                deliveredMillis,
                failures,
                failure,
                retryMillis,
                millis);
    }

    public ChangeCursor recovered() {
        return new ChangeCursor(consumer, watch, position, holder, leaseMillis, deliveredMillis, 0, "", 0, wakeMillis);
    }

    /** The time of its next turn; {@link Long#MAX_VALUE} for never. */
    public long dueMillis(boolean behind) {
        return behind ? retryMillis : wakeMillis == 0 ? Long.MAX_VALUE : Math.max(wakeMillis, retryMillis);
    }

    public ChangeMessages.ChangeCursor toMessage() {
        return ChangeMessages.ChangeCursor.newBuilder()
                .setConsumer(consumer)
                .setWatch(watch)
                .setPosition(position)
                .setHolder(holder)
                .setLeaseMillis(leaseMillis)
                .setDeliveredMillis(deliveredMillis)
                .setFailures(failures)
                .setFailure(failure)
                .setRetryMillis(retryMillis)
                .setWakeMillis(wakeMillis)
                .build();
    }

    public static ChangeCursor fromMessage(ChangeMessages.ChangeCursor m) {
        return new ChangeCursor(
                m.getConsumer(),
                m.getWatch(),
                m.getPosition(),
                m.getHolder(),
                m.getLeaseMillis(),
                m.getDeliveredMillis(),
                m.getFailures(),
                m.getFailure(),
                m.getRetryMillis(),
                m.getWakeMillis());
    }
}
