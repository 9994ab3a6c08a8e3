package io.coffer.common.metadata.bucket;

import io.coffer.common.codec.Messages;
import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ReplyMessages;
import java.util.List;

/** A page of buckets. */
public record BucketsReply(List<Bucket> buckets, boolean truncated) implements Reply {
    public BucketsReply {
        buckets = List.copyOf(buckets);
    }

    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.getBucketsBuilder()
                .addAllBuckets(Messages.map(buckets, Bucket::toMessage))
                .setTruncated(truncated);
    }

    public static BucketsReply fromMessage(ReplyMessages.BucketsReply m) {
        return new BucketsReply(Messages.map(m.getBucketsList(), Bucket::fromMessage), m.getTruncated());
    }

    /** The name after which the next page begins. Empty if this page is the last. */
    public String next() {
        return truncated ? buckets.getLast().qualifiedName() : "";
    }
}
