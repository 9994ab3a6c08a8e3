package io.coffer.common.metadata.bucket;

import io.coffer.proto.metadata.ValueMessages;

/**
 * Marks a {@link Bucket} as the read-only view of another one, whose id, partitions and present settings it has.
 *
 * @param bucket the name of the other bucket, as policies know it
 * @param momentMicros the view shows all changes up to and including this time
 * @param ofDeleted whether the other bucket is deleted
 */
public record BucketView(String bucket, long momentMicros, boolean ofDeleted) {
    public ValueMessages.BucketView toMessage() {
        return ValueMessages.BucketView.newBuilder()
                .setBucket(bucket)
                .setMomentMicros(momentMicros)
                .setOfDeleted(ofDeleted)
                .build();
    }

    public static BucketView fromMessage(ValueMessages.BucketView m) {
        return new BucketView(m.getBucket(), m.getMomentMicros(), m.getOfDeleted());
    }
}
