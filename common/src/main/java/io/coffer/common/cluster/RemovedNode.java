package io.coffer.common.cluster;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.NodeId;
import io.coffer.proto.metadata.ValueMessages;

/**
 * A node that an operator took out of the cluster for good. Its certificate may be valid for long, so everybody who checks one knows of it.
 *
 * @param removedMillis when, since 1970
 */
public record RemovedNode(NodeId id, long removedMillis) {
    public ValueMessages.RemovedNode toMessage() {
        return ValueMessages.RemovedNode.newBuilder()
                .setId(IdCodec.encode(id))
                .setRemovedMillis(removedMillis)
                .build();
    }

    public static RemovedNode fromMessage(ValueMessages.RemovedNode m) {
        return new RemovedNode(IdCodec.node(m.getId()), m.getRemovedMillis());
    }
}
