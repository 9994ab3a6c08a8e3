package io.coffer.common.metadata.bucket;

import io.coffer.common.codec.Messages;
import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ReplyMessages;
import java.util.List;

/** The purges that are under way, or that have ended at locked versions. */
public record PurgesReply(List<Purge> purges) implements Reply {
    public PurgesReply {
        purges = List.copyOf(purges);
    }

    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.getPurgesBuilder().addAllPurges(Messages.map(purges, Purge::toMessage));
    }

    public static PurgesReply fromMessage(ReplyMessages.PurgesReply m) {
        return new PurgesReply(Messages.map(m.getPurgesList(), Purge::fromMessage));
    }
}
