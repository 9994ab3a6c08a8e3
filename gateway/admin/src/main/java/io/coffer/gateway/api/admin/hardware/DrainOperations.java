package io.coffer.gateway.api.admin.hardware;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Node;
import io.coffer.common.metadata.RefusedException;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.host.Drains;
import io.coffer.gateway.store.metadata.MetadataService;
import java.util.Comparator;

/** The drains of disks and nodes in the admin interface. Thread-safe. */
public final class DrainOperations {
    private final MetadataService metadata;
    private final Drains drains;
    private final HardwareNames names;

    DrainOperations(MetadataService metadata, Drains drains, HardwareNames names) {
        this.metadata = metadata;
        this.drains = drains;
        this.names = names;
    }

    public record ListedDrain(
            String diskId,
            String nodeId,
            String node,
            String path,

            @Meaning(
                    "MOVING, BLOCKED or EMPTY. An empty disk holds nothing that the store needs and no key, and gets nothing new.")
            String state,

            @Meaning("The volumes that still need the disk.")
            int volumes,

            @Meaning("The size of their members on it.") long leftBytes,

            @Meaning("Why the drain is blocked; empty otherwise.")
            String obstacle) {}

    Page<ListedDrain> list(AdminRequest request) throws RefusedException, RequestException {
        ClusterMap map = metadata.clusterMap();
        return Page.all(drains.all(map).stream()
                .map(progress -> listed(map, progress))
                .sorted(Comparator.comparing(ListedDrain::node).thenComparing(ListedDrain::path))
                .toList());
    }

    private static ListedDrain listed(ClusterMap map, Drains.Progress progress) {
        Disk disk = progress.disk();
        return new ListedDrain(
                disk.id().toString(),
                disk.node().toString(),
                map.label(disk.node()),
                disk.path(),
                progress.obstacle().isPresent()
                        ? "BLOCKED"
                        : progress.volumes() == 0 && !progress.erasing() ? "EMPTY" : "MOVING",
                progress.volumes(),
                progress.leftBytes(),
                progress.obstacle().orElse(""));
    }

    void drainDisk(AdminRequest request) throws AdminException, RefusedException, RequestException {
        boolean force = request.switchedOn("force");
        ClusterMap map = metadata.clusterMap();
        Disk disk = names.disk(map, request.path("disk"));
        HostErrors.translated(() -> drains.drainDisk(map, disk, force));
    }

    void undrainDisk(AdminRequest request) throws AdminException, RefusedException, RequestException {
        ClusterMap map = metadata.clusterMap();
        Disk disk = names.disk(map, request.path("disk"));
        HostErrors.translated(() -> drains.undrainDisk(map, disk));
    }

    void drainNode(AdminRequest request) throws AdminException, RefusedException, RequestException {
        boolean force = request.switchedOn("force");
        ClusterMap map = metadata.clusterMap();
        Node node = HardwareNames.node(map, request.path("node"));
        HostErrors.translated(() -> drains.drainNode(map, node, force));
    }

    void undrainNode(AdminRequest request) throws AdminException, RefusedException, RequestException {
        drains.undrainNode(HardwareNames.node(metadata.clusterMap(), request.path("node")));
    }

    void removeDisk(AdminRequest request) throws AdminException, RefusedException, RequestException {
        ClusterMap map = metadata.clusterMap();
        Disk disk = names.failedDisk(map, request.path("disk"));
        HostErrors.translated(() -> drains.removeDisk(map, disk));
    }
}
