package io.coffer.dataserver.rpc;

import io.coffer.common.concurrent.Threads;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metric.MetricSet;
import io.coffer.dataserver.chunk.LocalChunkStore;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;

/**
 * Holds the state that a server's connections share.
 *
 * @param store for tasks that run on a thread of their disk
 * @param dispatching the same store for tasks that concern several disks
 * @param severalDisks whether the node has more than one now
 * @param writing the windows of all writes
 * @param reading the budget for bytes that have been read and not yet sent
 * @param streams how many are open
 * @param requests that were taken
 * @param turnedAway requests that were not, because there was too much to do
 */
record ChunkService(
        ClusterId cluster,
        NodeId node,
        LocalChunkStore store,
        InProcessChunkStore dispatching,
        ChunkServerOptions options,
        BooleanSupplier severalDisks,
        DiskBudget writing,
        DiskBudget reading,
        DiskBudget streams,
        ServerLanes lanes,
        LongAdder requests,
        LongAdder turnedAway,
        MetricSet metrics) {

    static ChunkService of(
            LocalChunkStore store, ClusterId cluster, NodeId node, ChunkServerOptions options, Threads threads) {
        BooleanSupplier severalDisks = () -> store.diskIds().size() > 1;
        MetricSet metrics = new MetricSet();
        return new ChunkService(
                cluster,
                node,
                store,
                new InProcessChunkStore(store, options.threadsPerDisk(), threads),
                options,
                severalDisks,
                new DiskBudget(options.writeBytes(), severalDisks),
                new DiskBudget(options.readBytes(), severalDisks),
                new DiskBudget(options.maxStreams(), severalDisks),
                new ServerLanes(options.maxLanes(), metrics),
                metrics.counter("coffer.chunks.requests", "Requests accepted"),
                metrics.counter("coffer.chunks.turned.away", "Requests refused during overload or shutdown"),
                metrics);
    }

    DiskThreads threads() {
        return dispatching.threads();
    }
}
