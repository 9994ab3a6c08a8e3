package io.coffer.gateway.api.admin.hardware;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Host;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.RepairStatus;
import io.coffer.common.cluster.Volume;
import io.coffer.common.hardware.Condition;
import io.coffer.common.hardware.Drive;
import io.coffer.common.hardware.DriveHealth;
import io.coffer.common.hardware.HardwareReport;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.health.DiskStates;
import io.coffer.gateway.feature.health.HardwareInventory;
import io.coffer.gateway.feature.health.RepairSurvey;
import io.coffer.gateway.store.metadata.MetadataService;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Disks in the admin interface: which there are, why one isn't healthy, and what an operator says of them. Thread-safe. */
public final class DiskOperations {
    private final MetadataService metadata;
    private final Function<NodeId, Optional<List<DiskStatus>>> statuses;
    private final HardwareInventory hardware;
    private final HardwareNames names;

    /** @param statuses asks a node for the status of its disks; empty if it does not answer */
    public DiskOperations(
            MetadataService metadata,
            Function<NodeId, Optional<List<DiskStatus>>> statuses,
            HardwareInventory hardware) {
        this.hardware = hardware;
        this.names = new HardwareNames(hardware);
        this.metadata = metadata;
        this.statuses = statuses;
    }

    public record ListedDisk(
            String diskId,
            String nodeId,
            String node,
            String path,
            String state,
            String diskClass,

            @Meaning("Whether it is being drained, alone or with its node.")
            boolean draining,

            @Meaning("Why it isn't healthy; empty when it is.")
            String reason,

            @Meaning("Whether it is much slower than its peers, so that reads and writes avoid it.")
            boolean slow,

            long totalBytes,
            long freeBytes,

            @Meaning(
                    "The part of the used space that holds chunks; null without data=true, or if its node does not answer.")
            @Nullable
            Long dataBytes,

            @Meaning("Whether it only keeps an empty path from becoming a disk after an adoption.")
            boolean placeholder,

            @Meaning("The volumes that have a member on it, or are moving one away from it.")
            int volumes,

            @Meaning("Those of its volumes that cannot be read completely now.")
            int unreadableVolumes,

            @Meaning(
                    "The model of its drive. Like the next two, it is empty if unknown, and is kept after the disk has failed.")
            String model,

            String serial,
            String slot,

            @Meaning("The health of its drive according to SMART, which never changes its state.")
            Condition smart) {}

    Page<ListedDisk> list(AdminRequest request) throws AdminException, RefusedException, RequestException {
        ClusterMap map = metadata.clusterMap();
        Map<DiskId, Long> data = new HashMap<>();
        if (request.switchedOn("data")) {
            RepairSurvey.ask(map, statuses).disks().forEach(status -> data.put(status.disk(), status.liveBytes()));
        }
        return Page.all(listed(map, data, _ -> true));
    }

    /** Those that aren't healthy. */
    public List<ListedDisk> troubled(ClusterMap map) throws RequestException {
        return listed(map, Map.of(), disk -> disk.state() != Disk.State.HEALTHY);
    }

    List<ListedDisk> of(ClusterMap map, Host host) throws RequestException {
        return listed(map, Map.of(), disk -> host.nodes().contains(map.nodes().get(disk.node())));
    }

    private List<ListedDisk> listed(ClusterMap map, Map<DiskId, Long> data, Predicate<Disk> wanted)
            throws RequestException {
        Map<NodeId, Optional<List<DiskStatus>>> told = new HashMap<>();
        Map<DiskId, Integer> volumes = countByDisk(map.volumes().values().stream());
        Map<DiskId, Integer> unreadable = unreadableByDisk(map);
        List<Disk> disks = DiskStates.now(map, node -> ask(map, node)).stream()
                .filter(wanted)
                .sorted(Comparator.comparing((Disk disk) -> map.label(disk.node()))
                        .thenComparing(Disk::path)
                        .thenComparing(disk -> disk.id().value()))
                .toList();
        Map<NodeId, HardwareReport> hosts = disks.isEmpty()
                ? Map.of()
                : hardware.survey(
                        map, node -> disks.stream().anyMatch(disk -> disk.node().equals(node)));
        return disks.stream()
                .map(disk -> {
                    HardwareReport host = hosts.getOrDefault(disk.node(), HardwareReport.NONE);
                    Drive drive = host.disks().getOrDefault(disk.id(), Drive.UNKNOWN);
                    return new ListedDisk(
                            disk.id().toString(),
                            disk.node().toString(),
                            map.label(disk.node()),
                            disk.path(),
                            disk.state().name(),
                            disk.diskClass().name(),
                            map.isDraining(disk.id()),
                            disk.state() == Disk.State.HEALTHY
                                    ? ""
                                    : DiskStates.reason(
                                            disk, told.computeIfAbsent(disk.node(), node -> ask(map, node))),
                            disk.slow() && disk.isInUse(map.nodes().get(disk.node())),
                            disk.totalBytes(),
                            disk.freeBytes(),
                            data.get(disk.id()),
                            disk.isPlaceholder(),
                            volumes.getOrDefault(disk.id(), 0),
                            unreadable.getOrDefault(disk.id(), 0),
                            drive.model(),
                            drive.serial(),
                            drive.slot(),
                            host.healthOf(drive).map(DriveHealth::condition).orElse(Condition.UNKNOWN));
                })
                .toList();
    }

    private static Map<DiskId, Integer> unreadableByDisk(ClusterMap map) {
        return countByDisk(map.volumes().values().stream().filter(volume -> !RepairStatus.isReadable(map, volume)));
    }

    private static Map<DiskId, Integer> countByDisk(Stream<Volume> volumes) {
        return volumes.flatMap(Volume::usedDisks).collect(Collectors.toMap(disk -> disk, disk -> 1, Integer::sum));
    }

    private Optional<List<DiskStatus>> ask(ClusterMap map, NodeId id) {
        Node node = map.nodes().get(id);
        return node == null || node.state() != Node.State.UP ? Optional.empty() : statuses.apply(id);
    }

    /**
     * An operator's word that a disk is lost for good: what is at its path now may become a new one. The disk loses its path on the map, by
     * which its node knows that. The failed disks that were at the same path are given up with it.
     */
    void replace(AdminRequest request) throws AdminException, RefusedException, RequestException {
        ClusterMap map = metadata.clusterMap();
        Disk lost = names.failedDisk(map, request.path("disk"));
        if (!mayBeLost(map, lost)) {
            throw new AdminException(
                    409,
                    "DiskInUse",
                    "disk " + lost.id() + " is " + lost.state()
                            + ": only one that has FAILED, or whose node is down, can be called lost");
        }
        List<Disk> givenUp = map.disks().values().stream()
                .filter(disk -> disk.node().equals(lost.node()) && disk.path().equals(lost.path()))
                .filter(disk -> disk.equals(lost) || disk.state() == Disk.State.FAILED)
                .toList();
        Map<DiskId, Integer> unreadable = unreadableByDisk(map);
        List<String> needed = givenUp.stream()
                .filter(disk -> !disk.path().isEmpty() && unreadable.containsKey(disk.id()))
                .map(disk -> "disk " + disk.id())
                .sorted()
                .toList();
        if (!needed.isEmpty()) {
            request.protect(Act.GIVE_UP_DATA, String.join(" and ", needed));
        }
        for (Disk disk : givenUp) {
            Disk given = new Disk(disk.id(), disk.node(), "", Disk.State.FAILED, disk.totalBytes(), disk.freeBytes());
            // At sequence 0 it has nothing that anybody relies on, should it come back.
            metadata.submit(new NodeCommand.RegisterDisk(given, 0));
        }
    }

    /** Not of a disk that its node has now. If the node is down, nobody may have said that this one failed. */
    private static boolean mayBeLost(ClusterMap map, Disk disk) {
        return !disk.isInUse(map.nodes().get(disk.node()));
    }

    /** Gives a disk to the dataserver at which it is mounted now. */
    void adopt(AdminRequest request) throws AdminException, RefusedException, RequestException {
        ClusterMap map = metadata.clusterMap();
        DiskId disk = names.failedDisk(map, request.path("disk")).id();
        String named = request.required("node");
        NodeId node = HardwareNames.node(map, named).id();
        metadata.submit(new NodeCommand.ReassignDisk(disk, node));
    }
}
