package io.coffer.common.metadata.split;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.codec.Messages;
import io.coffer.common.id.ExtentId;
import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ReplyMessages;
import io.coffer.proto.metadata.SplitMessages;
import java.util.List;

/** The extents that a group needs, and the relatives that it had at the same moment. */
public record NeededExtents(List<ExtentId> extents, ForkHistory history) implements Reply {
    public NeededExtents {
        extents = List.copyOf(extents);
    }

    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.getNeededBuilder()
                .addAllExtents(Messages.map(extents, IdCodec::encode))
                .setHistory(history.toMessage());
    }

    public static NeededExtents fromMessage(SplitMessages.NeededReply m) {
        return new NeededExtents(
                Messages.map(m.getExtentsList(), IdCodec::extent), ForkHistory.fromMessage(m.getHistory()));
    }
}
