package io.coffer.gateway.feature.host;

import io.coffer.common.backup.disk.DiskBackupState;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.GroupMoves;
import io.coffer.common.cluster.Host;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.Volume;
import io.coffer.common.placement.DrainForecast;
import io.coffer.gateway.core.error.RequestException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Describes the hosts of one cluster map, with the progress of their drains. Used by one request. */
public final class HostSurvey {
    private final ClusterMap map;
    private final Drains drains;
    private final DiskBackupState backup;
    private final List<Disk> unerased;

    /** Null until a host is drained, because it asks all dataservers. */
    private @Nullable DrainForecast forecast;

    /**
     * The task of a host, and the work that is left.
     *
     * @param task MAINTENANCE, DRAINING, DRAINED, or the name of a departure; empty for none
     * @param maintenanceUntilMillis 0 if it is not in maintenance
     * @param obstacle the reason why it cannot be emptied now; empty for none
     */
    public record Status(
            String task, long maintenanceUntilMillis, int volumes, int groups, long leftBytes, String obstacle) {}

    HostSurvey(ClusterMap map, Drains drains) throws RequestException {
        this.map = map;
        this.drains = drains;
        this.backup = drains.backup(map);
        this.unerased = drains.unerased(map);
    }

    public Status status(Host host) {
        int volumes = volumesOn(map, host).size();
        int groups = groupsOn(map, host).size();
        long maintenance = host.nodes().stream()
                .mapToLong(Node::maintenanceUntilMillis)
                .max()
                .orElse(0);
        boolean hasSecrets =
                host.disks().stream().anyMatch(disk -> backup.holdsBack(map, disk) || unerased.contains(disk));
        String task = task(host, volumes == 0 && groups == 0 && !hasSecrets, maintenance != 0);
        boolean empties = task.equals("DRAINING") || task.equals("LEAVING");
        List<Drains.Progress> left = empties
                ? host.disks().stream()
                        .map(disk -> drains.progress(
                                map, forecast(), backup.holdsBack(map, disk) ? backup : DiskBackupState.NONE, disk))
                        .toList()
                : List.of();
        return new Status(
                task,
                maintenance,
                volumes,
                groups,
                left.stream().mapToLong(Drains.Progress::leftBytes).sum(),
                empties ? obstacle(host, left).orElse("") : "");
    }

    private static String task(Host host, boolean isEmpty, boolean inMaintenance) {
        Optional<Node> departing =
                host.nodes().stream().filter(Node::isDeparting).findFirst();
        if (departing.isPresent()) {
            return departing.get().departure().name();
        }
        if (isDraining(host)) {
            return isEmpty ? "DRAINED" : "DRAINING";
        }
        return inMaintenance ? "MAINTENANCE" : "";
    }

    private static boolean isDraining(Host host) {
        return host.nodes().stream().anyMatch(Node::draining)
                && host.nodes().stream().allMatch(node -> node.draining() || node.role() == Node.Role.GATEWAY);
    }

    private DrainForecast forecast() {
        if (forecast == null) {
            forecast = drains.forecast(map);
        }
        return forecast;
    }

    private Optional<String> obstacle(Host host, List<Drains.Progress> left) {
        return left.stream()
                .flatMap(progress -> progress.obstacle().stream())
                .findFirst()
                .or(() -> metadataObstacle(host))
                .or(() -> Optional.of("no other host runs a gateway")
                        .filter(_ -> host.nodes().stream().anyMatch(Node::isDeparting) && host.hasLastGateway(map)));
    }

    private Optional<String> metadataObstacle(Host host) {
        GroupMoves moves = new GroupMoves(map, _ -> Long.MAX_VALUE);
        boolean stuck = groupsOn(map, host).stream()
                .filter(group -> group.move() == null)
                .anyMatch(group -> host.nodes().stream()
                        .anyMatch(node -> group.members().contains(node.id()) && !moves.canDrain(group, node.id())));
        return Optional.of("no other metaserver can take its place now: start or add a host, or accept smaller or less"
                        + " widely spread metadata groups with 'coffer admin host drain --force " + host.name() + "'")
                .filter(_ -> stuck);
    }

    private static List<Volume> volumesOn(ClusterMap map, Host host) {
        return host.nodes().stream()
                .flatMap(node -> map.volumesOn(node.id()).stream())
                .distinct()
                .toList();
    }

    static List<MetadataGroup> groupsOn(ClusterMap map, Host host) {
        return map.groups().values().stream()
                .filter(group -> host.nodes().stream().anyMatch(node -> group.uses(node.id())))
                .toList();
    }
}
