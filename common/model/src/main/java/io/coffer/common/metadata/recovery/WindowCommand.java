package io.coffer.common.metadata.recovery;

import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.SystemGroupCommand;
import io.coffer.common.metadata.bucket.BucketReply;
import java.util.List;

/** Changes the recovery window and the views of a bucket. Each change takes effect once the partitions have the settings of the reply. */
public sealed interface WindowCommand extends SystemGroupCommand<BucketReply> {
    BucketId bucket();

    /**
     * Lengthens the window at once. A shorter length, or 0, applies only after the present length has passed, and is ignored with {@code neverShortens}.
     *
     * @param ifLengths STALE_EPOCH unless the window has these {@linkplain WindowState#lengths lengths}; empty for any. It needs version 9
     */
    record SetWindow(BucketId bucket, long lengthMillis, boolean neverShortens, List<Long> ifLengths)
            implements WindowCommand {
        public SetWindow(BucketId bucket, long lengthMillis) {
            this(bucket, lengthMillis, false, List.of());
        }
    }

    /**
     * Creates a view with its own name for a bucket, which may be a deleted one. BUCKET_EXISTS, TOO_MANY_BUCKETS,
     * OUTSIDE_WINDOW.
     */
    record CreateView(BucketId bucket, String name, long momentMicros, long lifetimeMillis) implements WindowCommand {}

    /** Deletes a view. It is refused with NO_SUCH_BUCKET if the bucket has no view of this name. */
    record DeleteView(BucketId bucket, String name) implements WindowCommand {}

    /** Brings a deleted bucket back with its settings and its history, but without objects. BUCKET_EXISTS if its name is taken. Idempotent. */
    record UndeleteBucket(BucketId bucket) implements WindowCommand {}

    /** Ends the views, a stuck rollback, the wait for a shorter window and the deleted bucket, as far as they are due by the lock clock. */
    record AdvanceWindow(BucketId bucket) implements WindowCommand {}

    /**
     * Starts a rollback to a moment of the window or of a view. A rollback in place also undeletes a deleted bucket.
     * PRECONDITION_FAILED while another one is running; OUTSIDE_WINDOW, BUCKET_EXISTS.
     */
    record StartRollback(BucketId bucket, RollbackOrder order) implements WindowCommand {}

    /** Stores the result of a step. STALE_EPOCH unless this rollback is running and is at this step. */
    record NoteRollback(
            BucketId bucket, long id, long step, Rollback.State state, RollbackProgress progress, String problem)
            implements WindowCommand {}

    /** Cancels a rollback. It is refused with STALE_EPOCH unless this rollback is running. */
    record CancelRollback(BucketId bucket, long id) implements WindowCommand {}

    /** Gives up the history until a moment, and the bucket itself if it was deleted by then. PRECONDITION_FAILED while a view or a rollback needs an earlier moment. */
    record PurgeWindow(BucketId bucket, long untilMicros) implements WindowCommand {}
}
