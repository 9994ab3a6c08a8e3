package io.coffer.gateway.feature.health;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.DiskId;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The alarms about drives that have several members of a volume. They follow the dataservers' reports, because the map lacks the drives of older disks. */
final class SharedDriveAlarms {
    private SharedDriveAlarms() {}

    static List<Alarm> of(Findings found) {
        List<Alarm> alarms = new ArrayList<>();
        for (Node node : found.map().nodes().values()) {
            found.dataservers().of(node.id()).orElse(List.of()).stream()
                    .filter(disk -> !disk.drive().isEmpty())
                    .collect(Collectors.groupingBy(DiskStatus::drive, TreeMap::new, Collectors.toList()))
                    .values()
                    .stream()
                    .filter(parts -> parts.size() > 1 && shareVolume(found.map(), parts))
                    .forEach(parts -> alarms.add(alarm(found.map(), node, parts)));
        }
        return alarms;
    }

    private static boolean shareVolume(ClusterMap map, List<DiskStatus> parts) {
        List<DiskId> disks = parts.stream().map(DiskStatus::disk).toList();
        return disks.stream()
                .flatMap(disk -> map.volumesOn(disk).stream())
                .anyMatch(volume ->
                        volume.disks().stream().filter(disks::contains).count() > 1);
    }

    private static Alarm alarm(ClusterMap map, Node node, List<DiskStatus> parts) {
        boolean isRecorded = parts.stream()
                .map(part -> map.disks().get(part.disk()))
                .allMatch(disk -> disk != null && !disk.drive().isEmpty());
        String paths = parts.stream().map(DiskStatus::path).sorted().collect(Collectors.joining(", "));
        return AlarmKind.DISKS_SHARE_DRIVE
                .of(
                        "drive " + parts.getFirst().drive() + " on " + Wording.of(node),
                        "The disks " + paths
                                + " are parts of one drive, whose failure takes several chunks of an object.",
                        isRecorded
                                ? "Add drives until each member of a volume can have its own."
                                : "Placement counts them as separate drives. Drain all but one of them.")
                .at(node);
    }
}
