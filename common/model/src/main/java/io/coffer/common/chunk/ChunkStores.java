package io.coffer.common.chunk;

import io.coffer.common.id.NodeId;
import java.util.Optional;

/** Finds each node's chunk store, which is called directly in the same process and over the network otherwise. Thread-safe. */
@FunctionalInterface
public interface ChunkStores {
    /** The chunk store of a node, or empty if the node is unknown. */
    Optional<ChunkStore> of(NodeId node);
}
