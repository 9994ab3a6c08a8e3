package io.coffer.metaserver.background.reclaim;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.id.DiskId;
import java.util.HashSet;
import java.util.Set;

/** Detects the disks that have returned between two polls of the cluster map, after they had failed or their nodes were lost. Used by one thread. */
final class ReturningDisks {
    private Set<DiskId> away = Set.of();

    /** Returns the disks that were away in the previous map and are present in this one. */
    Set<DiskId> look(ClusterMap map) {
        Set<DiskId> returned = new HashSet<>();
        Set<DiskId> stillAway = new HashSet<>();
        for (Disk disk : map.disks().values()) {
            if (map.isGone(new Member.Location(disk.node(), disk.id()))) {
                stillAway.add(disk.id());
            } else if (away.contains(disk.id())) {
                returned.add(disk.id());
            }
        }
        away = stillAway;
        return returned;
    }
}
