package io.coffer.common.metadata.split;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.PartitionId;
import io.coffer.proto.metadata.SplitMessages;

/**
 * The preparation of a partition's cut, which counts the keys before it.
 *
 * @param key the first key of the upper half; empty until the middle is found
 * @param countedUntil the keys before this one are counted
 * @param automatic whether the group has chosen the key; false before cluster version 7
 */
public record Cut(BucketId bucket, PartitionId partition, String key, String countedUntil, boolean automatic) {
    public boolean isCounted() {
        return !key.isEmpty() && key.equals(countedUntil);
    }

    public SplitMessages.Cut toMessage() {
        return SplitMessages.Cut.newBuilder()
                .setBucket(bucket.value())
                .setPartition(partition.value())
                .setKey(key)
                .setCountedUntil(countedUntil)
                .setAutomatic(automatic)
                .build();
    }

    public static Cut fromMessage(SplitMessages.Cut m) {
        return new Cut(
                new BucketId(m.getBucket()),
                new PartitionId(m.getPartition()),
                m.getKey(),
                m.getCountedUntil(),
                m.getAutomatic());
    }
}
