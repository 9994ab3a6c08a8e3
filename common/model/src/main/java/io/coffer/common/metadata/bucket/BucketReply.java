package io.coffer.common.metadata.bucket;

import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ReplyMessages;

/** One bucket. */
public record BucketReply(Bucket bucket) implements Reply {
    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.getBucketBuilder().setBucket(bucket.toMessage());
    }

    public static BucketReply fromMessage(ReplyMessages.BucketReply m) {
        return new BucketReply(Bucket.fromMessage(m.getBucket()));
    }
}
