package io.coffer.common.metadata.cluster;

import io.coffer.common.codec.Messages;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ReplyMessages;
import java.util.List;

/**
 * The answer to a report of missed writes.
 *
 * @param stale volumes whose members have changed since the write: it doesn't count
 */
public record BehindReply(List<VolumeId> stale) implements Reply {
    public BehindReply {
        stale = List.copyOf(stale);
    }

    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.getBehindBuilder().addAllStale(Messages.map(stale, VolumeId::value));
    }

    public static BehindReply fromMessage(ReplyMessages.BehindReply m) {
        return new BehindReply(Messages.map(m.getStaleList(), VolumeId::new));
    }
}
