package io.coffer.common.metadata.cluster;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * The report that a process sends to the leader of the system group every second.
 *
 * @param disks the statuses of a dataserver's disks; empty for the other roles
 * @param millis its own time of day
 * @param versions the cluster versions that the node's program knows
 * @param self a dataserver as it registers itself, by which a restore finds it; empty for the others
 * @param awaitsRecovery whether it is a dataserver that has joined a recovery, and refuses the former metaservers
 */
public record Heartbeat(
        NodeId node,
        List<DiskStatus> disks,
        long millis,
        KnownVersions versions,
        Optional<Node> self,
        boolean awaitsRecovery) {
    public Heartbeat {
        disks = List.copyOf(disks);
    }

    public Heartbeat(NodeId node, List<DiskStatus> disks, long millis, KnownVersions versions) {
        this(node, disks, millis, versions, Optional.empty(), false);
    }

    /** A heartbeat with the cluster versions of this program. */
    public Heartbeat(NodeId node, List<DiskStatus> disks, long millis) {
        this(node, disks, millis, KnownVersions.OWN);
    }
}
