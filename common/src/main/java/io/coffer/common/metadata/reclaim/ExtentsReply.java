package io.coffer.common.metadata.reclaim;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.codec.Messages;
import io.coffer.common.id.ExtentId;
import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ReplyMessages;
import java.util.List;

/** The extents that a query has found. */
public record ExtentsReply(List<ExtentId> extents) implements Reply {
    public ExtentsReply {
        extents = List.copyOf(extents);
    }

    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.getExtentsBuilder().addAllExtents(Messages.map(extents, IdCodec::encode));
    }

    public static ExtentsReply fromMessage(ReplyMessages.ExtentsReply m) {
        return new ExtentsReply(Messages.map(m.getExtentsList(), IdCodec::extent));
    }
}
