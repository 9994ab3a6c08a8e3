package io.coffer.common.metadata.bucket;

import io.coffer.proto.metadata.ValueMessages;

/**
 * Marks a {@link Bucket} as the read-only view of another one, whose id, partitions and present settings it has.
 *
 * @param bucket the name of the other bucket, as policies know it
 * @param momentMicros the view shows all changes up to and including this time
 */
public record BucketView(String bucket, long momentMicros) {
    public ValueMessages.BucketView toMessage() {
        return ValueMessages.BucketView.newBuilder()
                .setBucket(bucket)
                .setMomentMicros(momentMicros)
                .build();
    }

    public static BucketView fromMessage(ValueMessages.BucketView m) {
        return new BucketView(m.getBucket(), m.getMomentMicros());
    }
}
