package io.coffer.common.metadata.cluster;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ReplyMessages;

/** The whole cluster map. */
public record ClusterMapReply(ClusterMap map) implements Reply {
    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.getClusterMapBuilder().setMap(map.toMessage());
    }

    public static ClusterMapReply fromMessage(ReplyMessages.ClusterMapReply m) {
        return new ClusterMapReply(ClusterMap.fromMessage(m.getMap()));
    }
}
