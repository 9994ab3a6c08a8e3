package io.coffer.common.metadata.rewrite;

import io.coffer.common.id.BucketId;
import io.coffer.proto.metadata.RewriteMessages;

/**
 * A key whose content may not have the layout of its bucket's policy, although a walk has passed it.
 *
 * @param sequence changes each time the key is queued
 */
public record Revisit(BucketId bucket, String key, long sequence) {
    public RewriteMessages.Revisit toMessage() {
        return RewriteMessages.Revisit.newBuilder()
                .setBucket(bucket.value())
                .setKey(key)
                .setSequence(sequence)
                .build();
    }

    public static Revisit fromMessage(RewriteMessages.Revisit m) {
        return new Revisit(new BucketId(m.getBucket()), m.getKey(), m.getSequence());
    }
}
