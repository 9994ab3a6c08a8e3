package io.coffer.common.metadata.cluster;

import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ReplyMessages;

/** To a heartbeat: what the time of day is for the cluster. */
public record TimeReply(long clusterMillis) implements Reply {
    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.setTime(ReplyMessages.TimeReply.newBuilder().setClusterMillis(clusterMillis));
    }

    public static TimeReply fromMessage(ReplyMessages.TimeReply m) {
        return new TimeReply(m.getClusterMillis());
    }
}
