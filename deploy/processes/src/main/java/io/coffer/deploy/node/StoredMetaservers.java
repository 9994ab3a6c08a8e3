package io.coffer.deploy.node;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.config.HostPort;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.FileSystem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the addresses of all metaservers and the removed nodes for a node's next start. The configured ones may have been replaced by then, and only the members of the
 * system group store the map. See docs/internals/formats/raft-storage.md. Thread-safe.
 */
public final class StoredMetaservers {
    static final String FILE_NAME = "metaservers";

    private static final Logger LOG = LoggerFactory.getLogger(StoredMetaservers.class);
    private static final String HEAD = "coffer-metaservers: 1\n";
    private static final String REMOVED_FILE = "removed-nodes";
    private static final String REMOVED_HEAD = "coffer-removed-nodes: 1\n";
    private static final int MAX_BYTES = 16 << 20;

    private final FileSystem directory;
    private List<HostPort> stored;
    private volatile Set<NodeId> removed;
    private volatile long revision;

    public StoredMetaservers(FileSystem directory) {
        this.directory = directory;
        this.stored = read(FILE_NAME, HEAD, HostPort::parse);
        this.removed = Set.copyOf(read(REMOVED_FILE, REMOVED_HEAD, NodeId::parse));
    }

    private <T> List<T> read(String name, String head, Function<String, T> parser) {
        try {
            if (directory.exists(name)) {
                String text = new String(directory.readSmall(name, MAX_BYTES), StandardCharsets.UTF_8);
                if (text.startsWith(head)) {
                    return text.lines().skip(1).map(parser).toList();
                }
            }
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn("cannot read the file '{}': {}", name, e.getMessage());
        }
        return List.of();
    }

    /**
     * Whether the stored list has the node as removed. It applies only until the first map arrives, and keeps that map
     * from coming from the former metaservers of a recovered cluster.
     */
    boolean wasRemoved(NodeId node) {
        return revision == 0 && removed.contains(node);
    }

    /** The configured addresses, followed by the stored ones. */
    public synchronized List<HostPort> after(List<HostPort> configured) {
        return Stream.concat(configured.stream(), stored.stream()).distinct().toList();
    }

    /** Stores the addresses if they have changed. A failed write is repeated with the next map. */
    synchronized void update(ClusterMap map) {
        if (map.revision() <= revision) {
            return;
        }
        revision = map.revision();
        List<HostPort> addresses = Metaservers.on(map)
                .sorted(Comparator.comparing(HostPort::toString))
                .toList();
        try {
            refuse(map.removed().keySet());
            store(addresses);
        } catch (IOException e) {
            LOG.warn("cannot write the file '{}' or '{}': {}", FILE_NAME, REMOVED_FILE, e.getMessage());
        }
    }

    /** The nodes that the next start refuses until it has a map. */
    public Set<NodeId> refused() {
        return removed;
    }

    public synchronized void refuse(Set<NodeId> nodes) throws IOException {
        if (!nodes.equals(removed)) {
            write(REMOVED_FILE, REMOVED_HEAD, nodes);
            removed = Set.copyOf(nodes);
        }
    }

    public synchronized void store(List<HostPort> addresses) throws IOException {
        if (!addresses.equals(stored)) {
            write(FILE_NAME, HEAD, addresses);
            stored = addresses;
        }
    }

    private void write(String name, String head, Collection<?> lines) throws IOException {
        String text = lines.stream().map(line -> line + "\n").collect(Collectors.joining("", head, ""));
        directory.replace(name, text.getBytes(StandardCharsets.UTF_8));
    }
}
