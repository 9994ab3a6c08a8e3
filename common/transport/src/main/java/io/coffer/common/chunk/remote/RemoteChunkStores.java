package io.coffer.common.chunk.remote;

import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.chunk.ChunkStores;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.rpc.ChunkTls;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Provides the chunk stores of all dataservers on the cluster map. This process's own store is called directly. The others use
 * connections that are opened on demand and follow address changes. Thread-safe.
 */
public final class RemoteChunkStores implements ChunkStores, AutoCloseable, Measured {
    private static final Logger LOG = LoggerFactory.getLogger(RemoteChunkStores.class);

    private final MetricSet metrics = new MetricSet();
    private final Supplier<ClusterMap> maps;
    private final NodeId self;
    private final @Nullable ChunkStore local;
    private final ChunkClient client;

    /** The stores of the nodes in the most recently read cluster map. Changed only under this field's lock. */
    private final Map<NodeId, RemoteChunkStore> stores = new ConcurrentHashMap<>();

    private long seenRevision = -1;
    private boolean closed;

    /**
     * Identifies the calling process.
     *
     * @param node this process
     * @param local its own chunk store, or null if it has none
     * @param tls null without TLS
     */
    public record Caller(
            ClusterId cluster,
            NodeId node,
            @Nullable ChunkStore local,
            @Nullable ChunkTls tls) {}

    /** @param maps returns the current cluster map; it is called often, so it must be quick */
    public RemoteChunkStores(Supplier<ClusterMap> maps, Caller caller, ChunkClientOptions options) {
        this.maps = maps;
        this.self = caller.node();
        this.local = caller.local();
        this.client = new ChunkClient(caller.cluster(), caller.node(), caller.tls(), options);
        metrics.counter(
                "coffer.reads.file.bytes",
                "Bytes read out of the files of dataservers on the same host",
                () -> stores.values().stream()
                        .mapToLong(RemoteChunkStore::fileBytes)
                        .sum());
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }

    @Override
    public Optional<ChunkStore> of(NodeId id) {
        if (local != null && id.equals(self)) {
            return Optional.of(local);
        }
        ClusterMap map = maps.get();
        Node node = map.nodes().get(id);
        if (node == null
                || node.role() != Node.Role.DATASERVER
                || node.address().isEmpty()) {
            return Optional.empty();
        }
        DataserverAddress peer;
        try {
            peer = DataserverAddress.of(id, node.address());
        } catch (IllegalArgumentException e) {
            LOG.warn("node {} can't be reached: {}", node.label(), e.getMessage());
            return Optional.empty();
        }
        RemoteChunkStore known = stores.get(id);
        return known != null && known.peer().equals(peer) ? Optional.of(known) : replaced(map, peer);
    }

    /** A generation of the metadata backup on a disk, which is always reached over the network. */
    public RemoteBackupDisk backups(Node node, DiskId disk, String path, long generation) {
        return new RemoteBackupDisk(
                request -> {
                    // Another node may have adopted the disk.
                    Disk known = maps.get().disks().get(disk);
                    if (of(known == null ? node.id() : known.node()).orElse(null) instanceof RemoteChunkStore store) {
                        return store.backup(request);
                    }
                    throw new ChunkException(ChunkError.UNAVAILABLE, "its node is not on the cluster map");
                },
                disk,
                generation,
                node.label() + ":" + path,
                false);
    }

    private Optional<ChunkStore> replaced(ClusterMap map, DataserverAddress peer) {
        synchronized (stores) {
            if (closed) {
                return Optional.empty();
            }
            if (map.revision() > seenRevision) {
                seenRevision = map.revision();
                stores.values().removeIf(store -> {
                    boolean gone = !map.nodes().containsKey(store.peer().node());
                    if (gone) {
                        store.close();
                    }
                    return gone;
                });
            }
            RemoteChunkStore known = stores.get(peer.node());
            if (known != null && known.peer().equals(peer)) {
                return Optional.of(known);
            }
            if (known != null) {
                known.close();
            }
            RemoteChunkStore made = new RemoteChunkStore(client, peer);
            stores.put(peer.node(), made);
            return Optional.of(made);
        }
    }

    /** Fails the running requests. */
    @Override
    public void close() {
        synchronized (stores) {
            closed = true;
            stores.values().forEach(RemoteChunkStore::close);
            stores.clear();
        }
        client.close();
    }
}
