package io.coffer.common.metadata.bucket;

import io.coffer.proto.metadata.ValueMessages;
import java.time.Duration;

/**
 * The recovery window that applies to a bucket now, as its partitions know it.
 *
 * @param lengthMillis the time for which removed versions are kept; 0 for no window
 * @param pinnedMicros the earliest moment that a view or a rollback needs; 0 for none
 * @param rollback the id of the rollback that may write; 0 for none
 * @param undeletedMillis the time at which the bucket was last undeleted; 0 for never
 * @param purgedMicros the moment up to which the history was given up early; 0 for none
 */
public record RecoveryWindow(
        long lengthMillis, long pinnedMicros, long rollback, long undeletedMillis, long purgedMicros) {
    public static final RecoveryWindow NONE = ofLength(0);

    /** The upper limit of a window's length and of a view's lifetime. */
    public static final Duration LONGEST = Duration.ofDays(36_500);

    public static RecoveryWindow ofLength(long millis) {
        return new RecoveryWindow(millis, 0, 0, 0, 0);
    }

    /** Whether the bucket records its history. A view needs that even after the end of the window. */
    public boolean isOn() {
        return lengthMillis > 0 || pinnedMicros > 0;
    }

    public RecoveryWindow withLength(long millis) {
        return new RecoveryWindow(millis, pinnedMicros, rollback, undeletedMillis, purgedMicros);
    }

    public RecoveryWindow withPins(long micros, long writingRollback) {
        return new RecoveryWindow(lengthMillis, micros, writingRollback, undeletedMillis, purgedMicros);
    }

    public RecoveryWindow undeletedAt(long millis) {
        return new RecoveryWindow(
                lengthMillis, pinnedMicros, rollback, Math.max(millis, undeletedMillis + 1), purgedMicros);
    }

    public RecoveryWindow purgedUntil(long micros) {
        return new RecoveryWindow(
                lengthMillis, pinnedMicros, rollback, undeletedMillis, Math.max(micros, purgedMicros));
    }

    public ValueMessages.RecoveryWindow toMessage() {
        return ValueMessages.RecoveryWindow.newBuilder()
                .setLengthMillis(lengthMillis)
                .setPinnedMicros(pinnedMicros)
                .setRollback(rollback)
                .setUndeletedMillis(undeletedMillis)
                .setPurgedMicros(purgedMicros)
                .build();
    }

    public static RecoveryWindow fromMessage(ValueMessages.RecoveryWindow m) {
        return new RecoveryWindow(
                m.getLengthMillis(), m.getPinnedMicros(), m.getRollback(), m.getUndeletedMillis(), m.getPurgedMicros());
    }
}
