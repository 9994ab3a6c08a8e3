package io.coffer.common.metadata.identity;

import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ReplyMessages;

/** A number of entities, or of runs. */
public record CountReply(long count) implements Reply {
    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.getCountBuilder().setCount(count);
    }

    public static CountReply fromMessage(ReplyMessages.CountReply m) {
        return new CountReply(m.getCount());
    }
}
