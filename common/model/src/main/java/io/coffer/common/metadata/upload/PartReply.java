package io.coffer.common.metadata.upload;

import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ReplyMessages;

/** A committed part. */
public record PartReply(long modifiedMillis) implements Reply {
    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.getPartBuilder().setModifiedMillis(modifiedMillis);
    }

    public static PartReply fromMessage(ReplyMessages.PartReply m) {
        return new PartReply(m.getModifiedMillis());
    }
}
