package io.coffer.common.metadata.bucket;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.PartitionId;
import io.coffer.common.metadata.Refusal;
import io.coffer.proto.metadata.ValueMessages;

/**
 * The partition a caller believes a key lives in; the group refuses with {@link Refusal#WRONG_PARTITION} if that is over.
 *
 * @param convertedMillis the last {@link PolicyChange} that the caller knows, and therefore the policy under which it writes
 */
public record PartitionRef(BucketId bucket, PartitionId partition, long epoch, long convertedMillis) {
    public PartitionRef(BucketId bucket, PartitionId partition, long epoch) {
        this(bucket, partition, epoch, 0);
    }

    public ValueMessages.PartitionRef toMessage() {
        return ValueMessages.PartitionRef.newBuilder()
                .setBucket(bucket.value())
                .setPartition(partition.value())
                .setEpoch(epoch)
                .setConvertedMillis(convertedMillis)
                .build();
    }

    public static PartitionRef fromMessage(ValueMessages.PartitionRef m) {
        return new PartitionRef(
                new BucketId(m.getBucket()), new PartitionId(m.getPartition()), m.getEpoch(), m.getConvertedMillis());
    }
}
