package io.coffer.common.cluster;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.NodeId;
import io.coffer.proto.metadata.ValueMessages;

/**
 * A node that an operator has permanently removed. Its certificate may stay valid for a long time, so every certificate check consults these
 * entries.
 *
 * @param removedMillis the time of the removal, in milliseconds since 1970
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
