package io.coffer.dataserver.repair;

import io.coffer.common.chunk.ChunkStores;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.value.SystemGroup;
import io.coffer.common.time.Ticker;
import io.coffer.dataserver.chunk.OwnChunks;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * The objects that all steps of a node's repair share.
 *
 * @param own this node's chunks
 * @param stores the chunk stores of all nodes
 * @param maps supplies the newest known cluster map
 * @param budget the common limit on reads
 * @param copyThreads runs the copies, which block on disks and other nodes
 */
record RepairContext(
        NodeId node,
        OwnChunks own,
        ChunkStores stores,
        ChunkCopier copier,
        ChunkRebuilder rebuilder,
        Supplier<ClusterMap> maps,
        SystemGroup group,
        RepairBudget budget,
        Executor copyThreads,
        Ticker ticker) {}
