package io.coffer.common.metadata.standin;

import io.coffer.common.codec.Messages;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.proto.metadata.ReplyMessages;
import java.util.List;

/**
 * A page of the stand-ins that wait to be coded.
 *
 * @param extents whole extents as they are stored, so without a seal even if they are encrypted
 * @param waiting how many wait in the whole group
 * @param waitingBytes the sum of their lengths
 */
public record StandInsReply(List<ExtentSlice> extents, long waiting, long waitingBytes) implements Reply {
    public StandInsReply {
        extents = List.copyOf(extents);
    }

    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.getStandInsBuilder()
                .addAllExtents(Messages.map(extents, ExtentSlice::toMessage))
                .setWaiting(waiting)
                .setWaitingBytes(waitingBytes);
    }

    public static StandInsReply fromMessage(ReplyMessages.StandInsReply m) {
        return new StandInsReply(
                Messages.map(m.getExtentsList(), ExtentSlice::fromMessage), m.getWaiting(), m.getWaitingBytes());
    }
}
