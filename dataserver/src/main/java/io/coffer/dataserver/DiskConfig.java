package io.coffer.dataserver;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A directory to use as a disk.
 *
 * @param expected the disk that belongs there: if the directory is empty or missing, that one isn't mounted. Without it, such a directory
 *     becomes a new disk
 * @param map decides the node of each disk that it knows
 */
public record DiskConfig(String path, Optional<DiskId> expected, ClusterMap map) {
    public DiskConfig(String path, Optional<DiskId> expected) {
        this(path, expected, ClusterMap.EMPTY);
    }

    public static DiskConfig of(String path) {
        return new DiskConfig(path, Optional.empty());
    }

    /** A directory of a node, with the disk that the cluster map expects there. A disk that an operator has given up has no path any more. */
    public static DiskConfig of(String path, NodeId node, ClusterMap map) {
        List<Disk> own = map.disks().values().stream()
                .filter(disk -> disk.node().equals(node) && !disk.path().isEmpty())
                .sorted(Comparator.comparing(Disk::state)
                        .thenComparing(disk -> disk.id().value()))
                .toList();
        Optional<Disk> expected =
                own.stream().filter(disk -> disk.path().equals(path)).findFirst();
        return new DiskConfig(path, expected.or(() -> displaced(own)).map(Disk::id), map);
    }

    /**
     * A disk whose path another one has taken. When a disk dies and the mounts shift, some other path is left empty, so the displaced disk is expected
     * at every path that has none.
     */
    private static Optional<Disk> displaced(List<Disk> healthiestFirst) {
        Set<String> taken = new HashSet<>();
        for (Disk disk : healthiestFirst) {
            if (!taken.add(disk.path())) {
                return Optional.of(disk);
            }
        }
        return Optional.empty();
    }
}
