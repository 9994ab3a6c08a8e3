package io.coffer.common.metadata.recovery;

import io.coffer.proto.metadata.RecoveryMessages;
import java.time.Duration;

/**
 * The last rollback of a bucket.
 *
 * @param id the time of its start in microseconds
 * @param step the number of progress updates so far, which keeps two gateways from counting the same work
 * @param dueMillis the time of the lock clock at which it fails unless it makes progress
 * @param problem the reason why it waits or has failed; empty for none
 */
public record Rollback(
        long id,
        RollbackOrder order,
        State state,
        long step,
        long dueMillis,
        RollbackProgress progress,
        String problem) {
    /** The longest time that a rollback may go without progress, because it keeps the history from expiring. */
    public static final Duration PATIENCE = Duration.ofDays(7);

    public static final String BUCKET_DELETED =
            "The bucket was deleted during the rollback. Roll it back to the same moment again, because an undeletion would bring back only a part.";

    /** The state of a rollback. Only a running rollback changes its state. */
    public enum State {
        RUNNING,
        DONE,
        CANCELLED,
        FAILED;

        private static final String PREFIX = "ROLLBACK_";

        public RecoveryMessages.RollbackState toMessage() {
            return RecoveryMessages.RollbackState.valueOf(PREFIX + name());
        }

        public static State fromMessage(RecoveryMessages.RollbackState m) {
            return valueOf(m.name().substring(PREFIX.length()));
        }
    }

    public Rollback ended(State end, String why) {
        return new Rollback(id, order, end, step, dueMillis, progress, why);
    }
}
