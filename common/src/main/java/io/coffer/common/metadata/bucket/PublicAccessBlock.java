package io.coffer.common.metadata.bucket;

import io.coffer.proto.metadata.ValueMessages;

/** Which grants to the public a bucket refuses to be given, and which it ignores. */
public record PublicAccessBlock(
        boolean blockPublicAcls, boolean ignorePublicAcls, boolean blockPublicPolicy, boolean restrictPublicBuckets) {
    public ValueMessages.PublicAccessBlock toMessage() {
        return ValueMessages.PublicAccessBlock.newBuilder()
                .setBlockPublicAcls(blockPublicAcls)
                .setIgnorePublicAcls(ignorePublicAcls)
                .setBlockPublicPolicy(blockPublicPolicy)
                .setRestrictPublicBuckets(restrictPublicBuckets)
                .build();
    }

    public static PublicAccessBlock fromMessage(ValueMessages.PublicAccessBlock m) {
        return new PublicAccessBlock(
                m.getBlockPublicAcls(),
                m.getIgnorePublicAcls(),
                m.getBlockPublicPolicy(),
                m.getRestrictPublicBuckets());
    }
}
