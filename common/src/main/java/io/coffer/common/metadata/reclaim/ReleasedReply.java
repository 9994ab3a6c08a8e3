package io.coffer.common.metadata.reclaim;

import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ReplyMessages;

/** How many part rows one command has released, and whether more are due. */
public record ReleasedReply(int parts, boolean more) implements Reply {
    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.getReleasedBuilder().setParts(parts).setMore(more);
    }

    public static ReleasedReply fromMessage(ReplyMessages.ReleasedReply m) {
        return new ReleasedReply(m.getParts(), m.getMore());
    }
}
