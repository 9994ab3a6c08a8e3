package io.coffer.common.metadata.usage;

import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.quota.Quantity;
import io.coffer.proto.metadata.UsageMessages;

/** The bytes and objects of a bucket or of one of its partitions, as quotas count them. */
public record BucketSize(BucketId bucket, Quantity size) {
    UsageMessages.BucketSize toMessage() {
        return UsageMessages.BucketSize.newBuilder()
                .setBucket(bucket.value())
                .setSize(size.toMessage())
                .build();
    }

    static BucketSize fromMessage(UsageMessages.BucketSize m) {
        return new BucketSize(new BucketId(m.getBucket()), Quantity.fromMessage(m.getSize()));
    }
}
