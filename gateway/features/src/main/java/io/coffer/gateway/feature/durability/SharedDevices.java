package io.coffer.gateway.feature.durability;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.id.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the disks that fail together although placement counts them as separate, such as the directories of one file system. */
public final class SharedDevices {
    private SharedDevices() {}

    /** Returns a map in which the disks that report one device are parts of one drive. It is meant for reports, and never for placement. */
    public static ClusterMap asDrives(ClusterMap map, Collection<DiskStatus> reports) {
        Map<Map.Entry<NodeId, String>, List<Disk>> devices = new HashMap<>();
        for (DiskStatus report : reports) {
            Disk disk = map.disks().get(report.disk());
            String device = report.backing().device();
            if (disk != null && !device.isEmpty()) {
                devices.computeIfAbsent(Map.entry(disk.node(), device), _ -> new ArrayList<>())
                        .add(disk.withDrive(device));
            }
        }
        ClusterMap actual = map;
        for (List<Disk> together : devices.values()) {
            for (Disk disk : together.size() > 1 ? together : List.<Disk>of()) {
                actual = actual.with(disk);
            }
        }
        return actual;
    }
}
