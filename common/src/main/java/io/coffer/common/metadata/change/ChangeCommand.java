package io.coffer.common.metadata.change;

import io.coffer.common.codec.Messages;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.PartitionId;
import io.coffer.common.metadata.BucketGroupCommand;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketDocumentReply;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.proto.metadata.ChangeMessages;
import io.coffer.proto.metadata.CommandMessages;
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

        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getSetSubscriptionsBuilder()
                    .setBucket(bucket.value())
                    .setPartition(partition.value())
                    .setRevision(revision)
                    .addAllSubscriptions(Messages.map(subscriptions, Subscription::toMessage));
        }

        public static SetSubscriptions fromMessage(ChangeMessages.SetSubscriptions m) {
            return new SetSubscriptions(
                    new BucketId(m.getBucket()),
                    new PartitionId(m.getPartition()),
                    m.getRevision(),
                    Messages.map(m.getSubscriptionsList(), Subscription::fromMessage));
        }
    }

    /**
     * Takes or renews the lease of a cursor, and acknowledges the entries up to a position. The refusals are NO_SUCH_ENTITY, and STALE_EPOCH during
     * the lease of another holder.
     *
     * @param failure the reason why the next entry was not delivered, which postpones the next attempt; empty for none
     */
    record AdvanceCursor(BucketId bucket, String consumer, long holder, long position, String failure)
            implements ChangeCommand<ChangeCursor> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getAdvanceCursorBuilder()
                    .setBucket(bucket.value())
                    .setConsumer(consumer)
                    .setHolder(holder)
                    .setPosition(position)
                    .setFailure(failure);
        }

        public static AdvanceCursor fromMessage(ChangeMessages.AdvanceCursor m) {
            return new AdvanceCursor(
                    new BucketId(m.getBucket()), m.getConsumer(), m.getHolder(), m.getPosition(), m.getFailure());
        }
    }

    /**
     * Keeps a change for later, and advances the cursor to it in the same step. The refusals are those of {@link AdvanceCursor}, and ENTITY_IN_USE if
     * the consumer or the group has set aside too many.
     */
    record SetChangeAside(BucketId bucket, String consumer, long holder, RefusedChange change)
            implements ChangeCommand<ChangeCursor> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getSetChangeAsideBuilder()
                    .setBucket(bucket.value())
                    .setConsumer(consumer)
                    .setHolder(holder)
                    .setChange(change.toMessage());
        }

        public static SetChangeAside fromMessage(ChangeMessages.SetChangeAside m) {
            return new SetChangeAside(
                    new BucketId(m.getBucket()),
                    m.getConsumer(),
                    m.getHolder(),
                    RefusedChange.fromMessage(m.getChange()));
        }
    }

    /** Deletes changes that were set aside. It needs no lease, and passes over unknown numbers. */
    record DeleteSetAside(BucketId bucket, String consumer, List<Long> numbers) implements ChangeCommand<Reply.Done> {
        public DeleteSetAside {
            numbers = List.copyOf(numbers);
        }

        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getDeleteSetAsideBuilder()
                    .setBucket(bucket.value())
                    .setConsumer(consumer)
                    .addAllNumbers(numbers);
        }

        public static DeleteSetAside fromMessage(ChangeMessages.DeleteSetAside m) {
            return new DeleteSetAside(new BucketId(m.getBucket()), m.getConsumer(), m.getNumbersList());
        }
    }

    /**
     * Stores the progress of a consumer's work beside the entries, which ends its failure. Only the holder of its cursor may do so; the refusals are those of {@link AdvanceCursor}.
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

        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getNoteProgressBuilder()
                    .setBucket(bucket.value())
                    .setConsumer(consumer)
                    .setHolder(holder)
                    .setProgress(Messages.wrap(progress))
                    .setDefinitionHash(definitionHash)
                    .setWakeAfterMillis(wakeAfterMillis);
        }

        public static NoteProgress fromMessage(ChangeMessages.NoteProgress m) {
            return new NoteProgress(
                    new BucketId(m.getBucket()),
                    m.getConsumer(),
                    m.getHolder(),
                    m.getProgress().asReadOnlyByteBuffer(),
                    m.getDefinitionHash(),
                    m.getWakeAfterMillis());
        }
    }

    /**
     * Makes a cursor behind the last entry that ends with its lease, or renews and advances it. The refusals are NO_SUCH_BUCKET, and ENTITY_IN_USE
     * if the log has too many watches.
     */
    record WatchChanges(BucketId bucket, String consumer, long position) implements ChangeCommand<ChangeCursor> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getWatchChangesBuilder()
                    .setBucket(bucket.value())
                    .setConsumer(consumer)
                    .setPosition(position);
        }

        public static WatchChanges fromMessage(ChangeMessages.WatchChanges m) {
            return new WatchChanges(new BucketId(m.getBucket()), m.getConsumer(), m.getPosition());
        }
    }

    /**
     * Deletes expired watches, and a batch of the entries that no consumer needs.
     *
     * @param bucketGone whether the system group has forgotten the bucket, so that a log without waiting entries ends
     */
    record TrimChangeLog(BucketId bucket, boolean bucketGone) implements ChangeCommand<Reply.Done> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getTrimChangeLogBuilder().setBucket(bucket.value()).setBucketGone(bucketGone);
        }

        public static TrimChangeLog fromMessage(ChangeMessages.TrimChangeLog m) {
            return new TrimChangeLog(new BucketId(m.getBucket()), m.getBucketGone());
        }
    }

    /** Sets {@link ChangeTotals#maxBytes}. */
    record LimitChangeLogs(long maxBytes) implements ChangeCommand<Reply.Done> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getLimitChangeLogsBuilder().setMaxBytes(maxBytes);
        }
    }
}
