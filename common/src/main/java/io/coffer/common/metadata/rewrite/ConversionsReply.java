package io.coffer.common.metadata.rewrite;

import io.coffer.common.codec.Messages;
import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ReplyMessages;
import io.coffer.proto.metadata.RewriteMessages;
import java.util.List;

/** Conversions, with the unfinished ones first. */
public record ConversionsReply(List<Conversion> conversions) implements Reply {
    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.getConversionsBuilder().addAllConversions(Messages.map(conversions, Conversion::toMessage));
    }

    public static ConversionsReply fromMessage(RewriteMessages.ConversionsReply m) {
        return new ConversionsReply(Messages.map(m.getConversionsList(), Conversion::fromMessage));
    }
}
