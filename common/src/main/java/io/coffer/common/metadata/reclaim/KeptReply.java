package io.coffer.common.metadata.reclaim;

import io.coffer.common.codec.Messages;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.proto.metadata.ReclaimMessages;
import io.coffer.proto.metadata.ReplyMessages;
import java.util.List;

/**
 * The result of one part of a search among the extents that are kept for a backup.
 *
 * @param nextMillis no extent that the search wants is due earlier
 * @param complete whether the search has reached the present
 */
public record KeptReply(List<ExtentSlice> extents, long nextMillis, boolean complete) implements Reply {
    public KeptReply {
        extents = List.copyOf(extents);
    }

    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.getKeptBuilder()
                .addAllExtents(Messages.map(extents, ExtentSlice::toMessage))
                .setNextMillis(nextMillis)
                .setComplete(complete);
    }

    public static KeptReply fromMessage(ReclaimMessages.KeptReply m) {
        return new KeptReply(
                Messages.map(m.getExtentsList(), ExtentSlice::fromMessage), m.getNextMillis(), m.getComplete());
    }
}
