package io.coffer.common.metadata.bucket;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.PartitionId;
import io.coffer.common.metadata.BucketGroupCommand;
import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.CommandMessages;

/** Commands that change the partitions that a bucket group serves. */
public sealed interface PartitionCommand<R extends Reply> extends BucketGroupCommand<R> {
    /** Starts serving a partition; one that is served gets the settings, like {@link ApplySettings}. Idempotent. */
    record OpenPartition(BucketId bucket, Partition partition, PartitionSettings settings)
            implements PartitionCommand<Reply.Done> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            CommandMessages.OpenPartition.Builder m =
                    envelope.getOpenPartitionBuilder().setBucket(bucket.value()).setPartition(partition.toMessage());
            if (!settings.equals(PartitionSettings.UNTOLD)) {
                m.setSettings(settings.toMessage());
            }
        }

        public static OpenPartition fromMessage(CommandMessages.OpenPartition m) {
            return new OpenPartition(
                    new BucketId(m.getBucket()),
                    Partition.fromMessage(m.getPartition()),
                    PartitionSettings.fromMessage(m.getSettings()));
        }
    }

    /**
     * Gives a partition its settings, even if it is closed. Settings of an older revision than its own change nothing.
     * Idempotent.
     */
    record ApplySettings(BucketId bucket, PartitionId partition, PartitionSettings settings)
            implements PartitionCommand<Reply.Done> {}

    /**
     * Stops serving a partition until it is reopened. BUCKET_NOT_EMPTY while it has versions or delete markers; uploads
     * in progress are aborted. INVALID_ARGUMENT if it has seen a higher {@link Bucket#deletionFence}. Idempotent.
     */
    record ClosePartition(BucketId bucket, PartitionId partition, long fence) implements PartitionCommand<Reply.Done> {
        public ClosePartition(BucketId bucket, PartitionId partition) {
            this(bucket, partition, 0);
        }
    }

    /** Undoes {@link ClosePartition}; with a {@link Bucket#deletionFence}, only one with a lower fence. A purge names its start time in {@code endedPurge}, which fences its late commands. */
    record ReopenPartition(BucketId bucket, PartitionId partition, long endedPurge, long fence)
            implements PartitionCommand<Reply.Done> {
        public ReopenPartition(BucketId bucket, PartitionId partition, long endedPurge) {
            this(bucket, partition, endedPurge, 0);
        }
    }
}
