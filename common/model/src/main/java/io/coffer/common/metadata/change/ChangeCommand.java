package io.coffer.common.metadata.change;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.PartitionId;
import io.coffer.common.metadata.BucketGroupCommand;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketDocumentReply;
import io.coffer.common.metadata.bucket.Partition;
import java.nio.ByteBuffer;
import java.util.List;

/** Commands about the change logs of a bucket group. */
public sealed interface ChangeCommand<R extends Reply> extends BucketGroupCommand<R> {
    /**
     * Gives a bucket's log these consumers. A new one begins behind the last entry.
     *
     * @param revision that of the bucket's partition settings; a command with an earlier one changes nothing
     */
    record SetSubscriptions(BucketId bucket, PartitionId partition, long revision, List<Subscription> subscriptions)
            implements ChangeCommand<Reply.Done> {
        public SetSubscriptions {
            subscriptions = List.copyOf(subscriptions);
        }

        /** @param document the bucket's {@code SUBSCRIPTIONS}, read after the bucket */
        public static SetSubscriptions of(Bucket bucket, Partition partition, BucketDocumentReply document) {
            return new SetSubscriptions(
                    bucket.id(),
                    partition.id(),
                    bucket.settings().partition().revision(),
                    Subscription.decode(document.content()));
        }
    }

    /**
     * Takes or renews the lease of a cursor, and acknowledges the entries up to a position. The refusals are NO_SUCH_ENTITY, and STALE_EPOCH during
     * the lease of another holder.
     *
     * @param failure the reason why the next entry was not delivered, which postpones the next attempt; empty for none
     * @param pauseMillis the least time until that attempt; 0 before version 7 of the cluster
     */
    record AdvanceCursor(BucketId bucket, String consumer, long holder, long position, String failure, int pauseMillis)
            implements ChangeCommand<ChangeCursor> {}

    /**
     * Keeps a change for later, and advances the cursor to it in the same step. The refusals are those of {@link AdvanceCursor}, and ENTITY_IN_USE if
     * the consumer or the group has set aside too many.
     */
    record SetChangeAside(BucketId bucket, String consumer, long holder, RefusedChange change)
            implements ChangeCommand<ChangeCursor> {}

    /** Deletes changes that were set aside. It needs no lease, and passes over unknown numbers. */
    record DeleteSetAside(BucketId bucket, String consumer, List<Long> numbers) implements ChangeCommand<Reply.Done> {
        public DeleteSetAside {
            numbers = List.copyOf(numbers);
        }
    }

    /**
     * Stores the progress of a consumer's work other than delivering entries, such as a scan, and clears its failure.
     * Only the holder of its cursor may do so; the refusals are those of {@link AdvanceCursor}.
     *
     * @param definitionHash the hash code of the definition that it has followed. If that was replaced meanwhile, it is woken at once
     * @param wakeAfterMillis the time until it has more of that work; negative for never
     */
    record NoteProgress(
            BucketId bucket,
            String consumer,
            long holder,
            ByteBuffer progress,
            int definitionHash,
            long wakeAfterMillis)
            implements ChangeCommand<Reply.Done> {
        public NoteProgress {
            progress = progress.asReadOnlyBuffer();
        }
    }

    /**
     * Makes a cursor behind the last entry that ends with its lease, or renews and advances it. The refusals are NO_SUCH_BUCKET, and ENTITY_IN_USE
     * if the log has too many watches.
     */
    record WatchChanges(BucketId bucket, String consumer, long position) implements ChangeCommand<ChangeCursor> {}

    /**
     * Deletes expired watches, and a batch of the entries that no consumer needs.
     *
     * @param bucketGone whether the system group has forgotten the bucket, so that a log without waiting entries ends
     */
    record TrimChangeLog(BucketId bucket, boolean bucketGone) implements ChangeCommand<Reply.Done> {}

    /** Sets {@link ChangeTotals#maxBytes}. */
    record LimitChangeLogs(long maxBytes) implements ChangeCommand<Reply.Done> {}
}
