package io.coffer.common.metadata.rewrite;

import io.coffer.common.codec.Messages;
import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ReplyMessages;
import io.coffer.proto.metadata.RewriteMessages;
import java.util.List;

/** A page of the keys that wait to be converted. */
public record RevisitsReply(List<Revisit> revisits) implements Reply {
    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.getRevisitsBuilder().addAllRevisits(Messages.map(revisits, Revisit::toMessage));
    }

    public static RevisitsReply fromMessage(RewriteMessages.RevisitsReply m) {
        return new RevisitsReply(Messages.map(m.getRevisitsList(), Revisit::fromMessage));
    }
}
