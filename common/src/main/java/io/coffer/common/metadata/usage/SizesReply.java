package io.coffer.common.metadata.usage;

import io.coffer.common.codec.Messages;
import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ReplyMessages;
import io.coffer.proto.metadata.UsageMessages;
import java.util.List;

/**
 * A page of sizes.
 *
 * @param currentObjects the objects of a page of partitions, without noncurrent versions and uploads
 * @param next the start of the next page; 0 on the last
 */
public record SizesReply(List<BucketSize> sizes, long currentObjects, long next) implements Reply {
    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.getSizesBuilder()
                .addAllSizes(Messages.map(sizes, BucketSize::toMessage))
                .setCurrentObjects(currentObjects)
                .setNext(next);
    }

    public static SizesReply fromMessage(UsageMessages.SizesReply m) {
        return new SizesReply(
                Messages.map(m.getSizesList(), BucketSize::fromMessage), m.getCurrentObjects(), m.getNext());
    }
}
