package io.coffer.common.metadata.reclaim;

import io.coffer.common.codec.Messages;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.proto.metadata.ReplyMessages;
import java.util.List;

/** The extents whose chunks are due to be deleted. */
public record ReclaimReply(List<ExtentSlice> extents) implements Reply {
    public ReclaimReply {
        extents = List.copyOf(extents);
    }

    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.getReclaimBuilder().addAllExtents(Messages.map(extents, ExtentSlice::toMessage));
    }

    public static ReclaimReply fromMessage(ReplyMessages.ReclaimReply m) {
        return new ReclaimReply(Messages.map(m.getExtentsList(), ExtentSlice::fromMessage));
    }
}
