package io.coffer.common.metadata.recovery;

import io.coffer.proto.metadata.RecoveryMessages;
import java.time.Duration;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * The writes and losses that one actor has caused within a minute, or within a longer step that begins with it. A loss is a version that was deleted, overwritten or hidden.
 *
 * @param actor a permanent access key, the ARN of somebody who has logged in without one, one of the constants, or empty if it is unknown
 * @param firstLossMicros 0 without losses, like {@code lastLossMicros}
 */
public record BucketActivity(
        long minute,
        String actor,
        long writes,
        long writtenBytes,
        long losses,
        long lostBytes,
        long firstLossMicros,
        long lastLossMicros) {
    public static final String LIFECYCLE = "(lifecycle)";
    public static final String FORCED_DELETION = "(forced deletion)";
    public static final String ROLLBACK = "(rollback)";

    /** The minimum time for which the activity is kept, because the alarm derives the usual losses from this period. */
    public static final Duration LEAST_KEPT = Duration.ofDays(35);

    public static BucketActivity none(long minute, String actor) {
        return new BucketActivity(minute, actor, 0, 0, 0, 0, 0, 0);
    }

    public static boolean isKey(String actor) {
        return !actor.startsWith("arn:")
                && !Set.of("", "anonymous", LIFECYCLE, FORCED_DELETION, ROLLBACK)
                        .contains(actor);
    }

    public static long minuteOf(long micros) {
        return TimeUnit.MICROSECONDS.toMinutes(micros);
    }

    /** Adds up activities. The result has neither a minute nor an actor. */
    public static BucketActivity sum(Collection<BucketActivity> parts) {
        return parts.stream().reduce(none(0, ""), BucketActivity::plus);
    }

    public BucketActivity plusWrite(long bytes) {
        return plus(new BucketActivity(minute, actor, 1, bytes, 0, 0, 0, 0));
    }

    public BucketActivity plusLoss(long bytes, long micros) {
        return plus(new BucketActivity(minute, actor, 0, 0, 1, bytes, micros, micros));
    }

    /** Adds another activity. The result has the minute and the actor of this one. */
    public BucketActivity plus(BucketActivity other) {
        boolean isFirst = other.losses == 0 || (losses > 0 && firstLossMicros < other.firstLossMicros);
        return new BucketActivity(
                minute,
                actor,
                writes + other.writes,
                writtenBytes + other.writtenBytes,
                losses + other.losses,
                lostBytes + other.lostBytes,
                isFirst ? firstLossMicros : other.firstLossMicros,
                Math.max(lastLossMicros, other.lastLossMicros));
    }

    public RecoveryMessages.BucketActivity toMessage() {
        return RecoveryMessages.BucketActivity.newBuilder()
                .setMinute(minute)
                .setActor(actor)
                .setWrites(writes)
                .setWrittenBytes(writtenBytes)
                .setLosses(losses)
                .setLostBytes(lostBytes)
                .setFirstLossMicros(firstLossMicros)
                .setLastLossMicros(lastLossMicros)
                .build();
    }

    public static BucketActivity fromMessage(RecoveryMessages.BucketActivity m) {
        return new BucketActivity(
                m.getMinute(),
                m.getActor(),
                m.getWrites(),
                m.getWrittenBytes(),
                m.getLosses(),
                m.getLostBytes(),
                m.getFirstLossMicros(),
                m.getLastLossMicros());
    }
}
