package io.coffer.common.metadata.cluster;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.NodeId;
import java.util.List;

/**
 * What a process tells the leader of the system group every second.
 *
 * @param disks a dataserver's, as it sees them; empty for the others
 * @param millis its own time of day
 * @param versions of the cluster that its program knows
 */
public record Heartbeat(NodeId node, List<DiskStatus> disks, long millis, KnownVersions versions) {
    public Heartbeat {
        disks = List.copyOf(disks);
    }

    /** Of this program. */
    public Heartbeat(NodeId node, List<DiskStatus> disks, long millis) {
        this(node, disks, millis, KnownVersions.OWN);
    }
}
