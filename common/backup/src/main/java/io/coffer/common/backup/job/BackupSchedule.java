package io.coffer.common.backup.job;

import io.coffer.common.backup.ExpiryRule;
import io.coffer.common.unit.Durations;
import io.coffer.proto.backup.JobMessages;
import java.time.Duration;

/**
 * Backups that a cluster makes by itself.
 *
 * @param keep which backups stay when a new one is whole
 * @param nextMillis when the next one begins
 */
public record BackupSchedule(BackupOrder order, Duration every, ExpiryRule keep, long nextMillis) {
    private static final Duration SHORTEST = Duration.ofMinutes(1);
    private static final Duration LONGEST = Duration.ofDays(31);

    /** A backup that failed is tried again after this time, unless the next one comes sooner. */
    private static final Duration RETRY = Duration.ofMinutes(10);

    /**
     * Reads the time between two backups, such as {@code 6h}.
     *
     * @throws IllegalArgumentException with a sentence for the operator
     */
    public static Duration parseInterval(String text) {
        Duration every = Durations.parse(text);
        if (every.compareTo(SHORTEST) < 0 || every.compareTo(LONGEST) > 0) {
            throw new IllegalArgumentException("the time between backups must be " + Durations.print(SHORTEST) + " to "
                    + Durations.print(LONGEST));
        }
        return every;
    }

    /** Whether the next backup should begin. One that is more than two intervals away is due too, because a clock that was ahead has planned it. */
    boolean isDue(long nowMillis) {
        return nextMillis <= nowMillis || nextMillis - nowMillis > 2 * every.toMillis();
    }

    BackupSchedule afterAttempt(long begunMillis) {
        return new BackupSchedule(order, every, keep, begunMillis + Math.min(every.toMillis(), RETRY.toMillis()));
    }

    BackupSchedule afterSuccess(long begunMillis) {
        return new BackupSchedule(order, every, keep, begunMillis + every.toMillis());
    }

    JobMessages.Schedule encode() {
        return JobMessages.Schedule.newBuilder()
                .setOrder(order.encode())
                .setEveryMillis(every.toMillis())
                .setKeepLast(keep.last())
                .setKeepDays(keep.days())
                .setNextMillis(nextMillis)
                .build();
    }

    static BackupSchedule decode(JobMessages.Schedule m) {
        return new BackupSchedule(
                BackupOrder.decode(m.getOrder()),
                Duration.ofMillis(m.getEveryMillis()),
                new ExpiryRule(m.getKeepLast(), m.getKeepDays()),
                m.getNextMillis());
    }
}
