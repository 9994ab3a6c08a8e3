package io.coffer.common.metadata.bucket;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.PartitionId;
import io.coffer.common.metadata.Refusal;
import io.coffer.proto.metadata.ValueMessages;
import org.jspecify.annotations.Nullable;

/**
 * The partition a caller believes a key lives in; the group refuses with {@link Refusal#WRONG_PARTITION} if that is no
 * longer true.
 *
 * @param convertedMillis the last {@link PolicyChange} that the caller knows, and therefore the policy under which it writes
 * @param origin null unless the caller knows that the bucket has subscriptions
 * @param momentMicros the moment that a view shows; 0 for the present. Every command refuses a view, except as the source of a copy
 * @param accessKey the key of the request, if the caller knows that the bucket has a recovery window; otherwise empty
 */
public record PartitionRef(
        BucketId bucket,
        PartitionId partition,
        long epoch,
        long convertedMillis,
        @Nullable Origin origin,
        long momentMicros,
        String accessKey) {
    public PartitionRef(BucketId bucket, PartitionId partition, long epoch, long convertedMillis) {
        this(bucket, partition, epoch, convertedMillis, null, 0, "");
    }

    public PartitionRef(BucketId bucket, PartitionId partition, long epoch) {
        this(bucket, partition, epoch, 0);
    }

    public PartitionRef causedBy(Origin request) {
        return new PartitionRef(bucket, partition, epoch, convertedMillis, request, momentMicros, accessKey);
    }

    public PartitionRef signedBy(String key) {
        return new PartitionRef(bucket, partition, epoch, convertedMillis, origin, momentMicros, key);
    }

    public PartitionRef inPresent() {
        return new PartitionRef(bucket, partition, epoch, convertedMillis, origin, 0, accessKey);
    }

    public boolean isPast() {
        return momentMicros != 0;
    }

    public ValueMessages.PartitionRef toMessage() {
        ValueMessages.PartitionRef.Builder m = ValueMessages.PartitionRef.newBuilder()
                .setBucket(bucket.value())
                .setPartition(partition.value())
                .setEpoch(epoch)
                .setConvertedMillis(convertedMillis)
                .setMomentMicros(momentMicros)
                .setAccessKey(accessKey);
        return (origin == null ? m : m.setOrigin(origin.toMessage())).build();
    }

    public static PartitionRef fromMessage(ValueMessages.PartitionRef m) {
        return new PartitionRef(
                new BucketId(m.getBucket()),
                new PartitionId(m.getPartition()),
                m.getEpoch(),
                m.getConvertedMillis(),
                m.hasOrigin() ? Origin.fromMessage(m.getOrigin()) : null,
                m.getMomentMicros(),
                m.getAccessKey());
    }
}
