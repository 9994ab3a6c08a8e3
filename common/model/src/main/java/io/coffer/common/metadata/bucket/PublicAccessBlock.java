package io.coffer.common.metadata.bucket;

import io.coffer.proto.metadata.ValueMessages;

/** The flags that make a bucket refuse new public grants and ignore existing ones. */
public record PublicAccessBlock(
        boolean blockPublicAcls, boolean ignorePublicAcls, boolean blockPublicPolicy, boolean restrictPublicBuckets) {
    /** Whether this block has every flag of the other. */
    public boolean includes(PublicAccessBlock other) {
        return (blockPublicAcls || !other.blockPublicAcls)
                && (ignorePublicAcls || !other.ignorePublicAcls)
                && (blockPublicPolicy || !other.blockPublicPolicy)
                && (restrictPublicBuckets || !other.restrictPublicBuckets);
    }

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
