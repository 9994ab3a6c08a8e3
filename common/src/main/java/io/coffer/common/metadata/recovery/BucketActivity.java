package io.coffer.common.metadata.recovery;

import io.coffer.proto.metadata.RecoveryMessages;
import java.util.concurrent.TimeUnit;

/**
 * The writes and losses that one actor has caused in a partition within one minute. A loss is an object that was deleted, overwritten or hidden.
 *
 * <p>Backup programs delete their own lock files, and that must not date an attack before the last good backup. The loss of a young object is
 * therefore excused by two further writes, unless many such losses add up.
 *
 * @param actor an access key, one of the constants, or empty if it is unknown
 * @param onsetMicros the time of the first loss that is not excused; 0 for none
 * @param debt the number of writes that would excuse the losses since the onset, up to {@link #INEXCUSABLE}
 */
public record BucketActivity(
        long minute,
        String actor,
        long writes,
        long writtenBytes,
        long losses,
        long lostBytes,
        long firstLossMicros,
        long onsetMicros,
        long writesBeforeOnset,
        long debt) {
    public static final String LIFECYCLE = "(lifecycle)";
    public static final String FORCED_DELETION = "(forced deletion)";
    public static final String ROLLBACK = "(rollback)";

    public static final long INEXCUSABLE = 16;

    private static final long WRITES_PER_LOSS = 2;
    private static final long YOUNG_MICROS = TimeUnit.MINUTES.toMicros(15);

    public static BucketActivity none(long minute, String actor) {
        return new BucketActivity(minute, actor, 0, 0, 0, 0, 0, 0, 0, 0);
    }

    public static long minuteOf(long micros) {
        return TimeUnit.MICROSECONDS.toMinutes(micros);
    }

    public BucketActivity plusWrite(long bytes) {
        long left = debt == INEXCUSABLE ? debt : Math.max(0, debt - 1);
        return new BucketActivity(
                minute,
                actor,
                writes + 1,
                writtenBytes + bytes,
                losses,
                lostBytes,
                firstLossMicros,
                left == 0 ? 0 : onsetMicros,
                writesBeforeOnset,
                left);
    }

    public BucketActivity plusLoss(long bytes, long bornMicros, long nowMicros) {
        long owed = nowMicros - bornMicros < YOUNG_MICROS ? WRITES_PER_LOSS : INEXCUSABLE;
        return new BucketActivity(
                minute,
                actor,
                writes,
                writtenBytes,
                losses + 1,
                lostBytes + bytes,
                losses == 0 ? nowMicros : firstLossMicros,
                debt == 0 ? nowMicros : onsetMicros,
                debt == 0 ? writes : writesBeforeOnset,
                Math.min(INEXCUSABLE, debt + owed));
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
                .setOnsetMicros(onsetMicros)
                .setWritesBeforeOnset(writesBeforeOnset)
                .setDebt(debt)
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
                m.getOnsetMicros(),
                m.getWritesBeforeOnset(),
                m.getDebt());
    }
}
