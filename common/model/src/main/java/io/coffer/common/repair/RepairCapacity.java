package io.coffer.common.repair;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.id.NodeId;
import io.coffer.common.placement.MemberSizes;
import java.util.HashMap;
import java.util.Map;

/** The limits of repair, which dataservers obey, placement plans with, and the protection plan computes with. Immutable. */
public final class RepairCapacity {
    /**
     * The most empty members that one disk fills at a time. More would only share its bandwidth, and each would lack
     * redundancy for longer.
     */
    public static final int FILLING_PER_DISK = 2;

    /** The rate that the plan assumes for a disk. Repair fills the model of a hard disk with large chunks at this rate, unless clients saturate the disks. */
    public static final int DISK_MIB_PER_SECOND = 60;

    private static final long BANDWIDTH_PER_DISK = 64L << 20;
    private static final long MIN_BANDWIDTH = 100L << 20;
    private static final int MIN_WORKERS = 4;

    /**
     * The most disks of a node that count towards its repair capacity, because its network and its processors do not
     * grow with further disks.
     */
    private static final int MAX_COUNTED_DISKS = 32;

    private final Map<NodeId, Integer> disks = new HashMap<>();
    private final Map<NodeId, Long> reported = new HashMap<>();

    public RepairCapacity(ClusterMap map, MemberSizes reports) {
        for (Disk disk : map.disks().values()) {
            disks.merge(disk.node(), disk.state() == Disk.State.FAILED ? 0 : 1, Integer::sum);
        }
        reports.repairBandwidths().forEach((id, bandwidth) -> {
            Disk disk = map.disks().get(id);
            if (disk != null) {
                reported.put(disk.node(), bandwidth);
            }
        });
    }

    /** The bytes per second that a node's throttled repair may read. A node that does not report them counts with the default. */
    public long bandwidth(NodeId node) {
        return reported.getOrDefault(node, defaultBandwidth(disks.getOrDefault(node, 0)));
    }

    public static long defaultBandwidth(int disks) {
        return Math.max(MIN_BANDWIDTH, BANDWIDTH_PER_DISK * Math.min(disks, MAX_COUNTED_DISKS));
    }

    /** The members that a node repairs side by side. */
    public static int workers(int disks) {
        return Math.clamp(disks, MIN_WORKERS, MAX_COUNTED_DISKS);
    }

    /** Whether the bandwidth limits the repair of a volume that tolerates this many further failures. */
    public static boolean isThrottled(int spare) {
        return spare > 0;
    }
}
