package io.coffer.common.metadata.object;

import io.coffer.common.codec.Messages;
import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ReplyMessages;
import java.util.List;

/** The outcomes of a batch delete, in the order of its targets. */
public record DeletesReply(List<DeleteReply> replies) implements Reply {
    public DeletesReply {
        replies = List.copyOf(replies);
    }

    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.getDeletesBuilder().addAllReplies(Messages.map(replies, DeleteReply::toMessage));
    }

    public static DeletesReply fromMessage(ReplyMessages.DeletesReply m) {
        return new DeletesReply(Messages.map(m.getRepliesList(), DeleteReply::fromMessage));
    }
}
