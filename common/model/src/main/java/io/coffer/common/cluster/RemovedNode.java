package io.coffer.common.cluster;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.NodeId;
import io.coffer.proto.metadata.ValueMessages;

/**
 * A node that an operator has permanently removed. Its certificate may stay valid for a long time, so every certificate check consults these
 * entries.
 *
 * @param removedMillis the time of the removal, in milliseconds since 1970
 * @param inOrder whether it has left with its host after the cluster had taken over all its data, so that it may destroy its keys
 * @param keysDestroyed whether the node has reported that it has done so
 */
public record RemovedNode(NodeId id, long removedMillis, boolean inOrder, boolean keysDestroyed) {
    /** A node that keeps its keys. */
    public RemovedNode(NodeId id, long removedMillis) {
        this(id, removedMillis, false, false);
    }

    public ValueMessages.RemovedNode toMessage() {
        return ValueMessages.RemovedNode.newBuilder()
                .setId(IdCodec.encode(id))
                .setRemovedMillis(removedMillis)
                .setInOrder(inOrder)
                .setKeysDestroyed(keysDestroyed)
                .build();
    }

    public static RemovedNode fromMessage(ValueMessages.RemovedNode m) {
        return new RemovedNode(IdCodec.node(m.getId()), m.getRemovedMillis(), m.getInOrder(), m.getKeysDestroyed());
    }
}
