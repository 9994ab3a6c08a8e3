package io.coffer.dataserver;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.ClusterId;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.NodeCommand.AdoptDisks;
import io.coffer.common.metadata.cluster.NodeCommand.RegisterNode;
import io.coffer.common.metadata.value.SystemGroup;
import io.coffer.dataserver.chunk.ChunkDisk;
import io.coffer.dataserver.chunk.ChunkMemory;
import io.coffer.dataserver.disk.DiskDirectory;
import io.coffer.dataserver.disk.DiskRefusedException;
import io.coffer.dataserver.format.DiskIdentity;
import io.coffer.dataserver.index.IndexMemory;
import io.coffer.dataserver.index.IndexPlaces;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a new dataserver adopt the disks of other nodes that it finds at its paths, before it opens them. The disks are only read: one command changes
 * their node on the cluster map, so a start that is interrupted has adopted all of them or none. A node that has disks adopts no more by itself,
 * because a foreign disk there may be a mistake. Used by one thread.
 */
public final class DiskAdoption {
    /** How long a former node may still count as up after it has stopped. */
    static final Duration PATIENCE = Duration.ofSeconds(30);

    private static final Logger LOG = LoggerFactory.getLogger(DiskAdoption.class);

    private final List<String> paths;
    private final ClusterId cluster;
    private final Node self;
    private final SystemGroup group;
    private final DataServer.Surroundings surroundings;
    private final long beganNanos;

    public DiskAdoption(
            List<String> paths, ClusterId cluster, Node self, SystemGroup group, DataServer.Surroundings surroundings) {
        this.paths = List.copyOf(paths);
        this.cluster = cluster;
        this.self = self;
        this.group = group;
        this.surroundings = surroundings;
        this.beganNanos = surroundings.ticker().nanos();
    }

    /**
     * Can be repeated when it has failed.
     *
     * @return the map by which to open the disks; empty if this has to be repeated, because a former node still counts as up
     */
    public Optional<ClusterMap> attempt() throws MetadataUnavailableException, RefusedException, InterruptedException {
        ClusterMap map = group.map();
        if (map.disks().values().stream().anyMatch(disk -> disk.node().equals(self.id()))) {
            return Optional.of(map);
        }
        List<String> empty = new ArrayList<>();
        Map<String, DiskIdentity> foreign = findForeign(map, empty);
        if (foreign.isEmpty()) {
            return Optional.of(map);
        }
        if (foreign.values().stream().anyMatch(identity -> isInUse(map, identity))
                && surroundings.ticker().nanos() - beganNanos < PATIENCE.toNanos()) {
            return Optional.empty();
        }
        group.submit(new RegisterNode(self));
        List<AdoptDisks.Found> found = new ArrayList<>();
        foreign.forEach((path, identity) -> inspect(path, identity).ifPresent(found::add));
        group.submit(new AdoptDisks(self.id(), found, empty));
        return Optional.of(group.map());
    }

    /** The disks of other nodes of this cluster, by path. If there are two copies of one disk, neither is adopted. */
    private Map<String, DiskIdentity> findForeign(ClusterMap map, List<String> empty) {
        Map<String, DiskIdentity> foreign = new LinkedHashMap<>();
        for (String path : paths) {
            try {
                DiskDirectory.identify(surroundings.files().apply(path), path)
                        .ifPresentOrElse(identity -> foreign.put(path, identity), () -> empty.add(path));
            } catch (DiskRefusedException | IOException e) {
                LOG.debug("cannot identify the disk at {}; opening it will report the error", path, e);
            }
        }
        List<?> ids = foreign.values().stream().map(DiskIdentity::disk).toList();
        foreign.entrySet()
                .removeIf(found -> found.getValue().node().equals(self.id()) && !isGivenAway(map, found.getKey()));
        foreign.values()
                .removeIf(identity -> !identity.cluster().equals(cluster)
                        || !map.disks().containsKey(identity.disk())
                        || Collections.frequency(ids, identity.disk()) > 1);
        return foreign;
    }

    /** A restore may have returned a disk of this node to its former one. This node must then register, so that an operator can name it. */
    private boolean isGivenAway(ClusterMap map, String path) {
        try (DiskDirectory directory =
                DiskDirectory.inspect(surroundings.files().apply(path), path)) {
            return directory.isGivenAway(map);
        } catch (DiskRefusedException | IOException e) {
            LOG.debug("cannot inspect the disk at {}; opening it will report the error", path, e);
            return false;
        }
    }

    private static boolean isInUse(ClusterMap map, DiskIdentity identity) {
        Disk disk = map.disks().get(identity.disk());
        return disk != null && disk.isInUse(map.nodes().get(disk.node()));
    }

    /** Reads the disk's sequence, which tells an old image from the disk. */
    private Optional<AdoptDisks.Found> inspect(String path, DiskIdentity identity) {
        DataServerOptions options = DataServerOptions.DEFAULT;
        try (IndexMemory memory = new IndexMemory(options.indexMemoryBytes());
                ChunkDisk disk = ChunkDisk.open(
                        DiskDirectory.inspect(surroundings.files().apply(path), path),
                        new ChunkDisk.Shared(
                                options.disk(),
                                memory,
                                new IndexPlaces(Optional.empty(), surroundings.files()),
                                ChunkMemory.of(options.bufferBytes()),
                                surroundings.random(),
                                (chunk, what) -> {},
                                surroundings.threads()))) {
            return Optional.of(new AdoptDisks.Found(
                    disk.id(), identity.node(), path, disk.status().sequence()));
        } catch (DiskRefusedException | IOException | RuntimeException e) {
            LOG.warn("the disk at {} cannot be adopted: {}", path, e.getMessage(), e);
            return Optional.empty();
        }
    }
}
