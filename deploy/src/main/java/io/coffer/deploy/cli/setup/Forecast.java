package io.coffer.deploy.cli.setup;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.GroupSize;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.placement.MemberSizes;
import io.coffer.common.unit.DataSize;
import io.coffer.gateway.feature.durability.Losses;
import io.coffer.gateway.feature.durability.ProtectionPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * The capacity and fault tolerance of a cluster whose hosts all have the disks of the first.
 *
 * @param diskLosses the disks that may fail at once while everything stays readable
 * @param hostLosses the same for hosts
 */
record Forecast(long diskBytes, long usableBytes, int diskLosses, int hostLosses) {
    /** @throws SetupException if the cluster would be too small for the scheme */
    static Forecast of(int hosts, List<Long> diskBytes, ProtectionScheme scheme) throws SetupException {
        List<Node> nodes = new ArrayList<>();
        List<Disk> disks = new ArrayList<>();
        for (int host = 0; host < hosts; host++) {
            String location = "site/rack/host-" + host;
            NodeId dataserver = new NodeId(new UUID(1, host));
            nodes.add(new Node(dataserver, location, ""));
            for (long bytes : diskBytes) {
                disks.add(new Disk(
                        new DiskId(new UUID(2, disks.size())), dataserver, "", Disk.State.HEALTHY, bytes, bytes));
            }
            if (host < GroupSize.FOR_TWO_LOSSES) {
                nodes.add(new Node(
                        new NodeId(new UUID(3, host)),
                        Node.Role.METASERVER,
                        "",
                        location,
                        "",
                        "",
                        Node.State.UP,
                        false));
            }
        }
        MetadataGroup founded = new MetadataGroup(GroupId.SYSTEM, List.of(new NodeId(new UUID(3, 0))));
        ProtectionPlan plan = ProtectionPlan.of(
                ClusterMap.of(1, nodes, disks, List.of(), List.of(founded)),
                MemberSizes.UNKNOWN,
                ProtectionPolicy.of(scheme),
                scheme.toString());
        ProtectionPlan.Outlook outlook = plan.outlook()
                .orElseThrow(() -> new SetupException("the cluster would be too small: "
                        + plan.lacks().getFirst() + ". Change --protection or --hosts"));
        return new Forecast(
                outlook.diskBytes(), outlook.space().total(), reads(outlook, "disk"), reads(outlook, "host"));
    }

    private static int reads(ProtectionPlan.Outlook outlook, String domain) {
        return outlook.losses().stream()
                .filter(level -> level.domain().equals(domain))
                .mapToInt(Losses::reads)
                .min()
                .orElse(0);
    }

    void show(Dialogue dialogue) {
        dialogue.document()
                .put("usableBytes", usableBytes)
                .put("diskLosses", diskLosses)
                .put("hostLosses", hostLosses);
        dialogue.fact(
                "capacity",
                "Usable capacity",
                DataSize.ofBytes(usableBytes).rounded() + " of "
                        + DataSize.ofBytes(diskBytes).rounded());
        dialogue.fact(
                "survives",
                "Survives",
                diskLosses == 0
                        ? "no failure of a host or of a disk with metadata"
                        : "the loss of any " + count(diskLosses, "disk")
                                + (hostLosses == 0 ? ", but not of a host" : " or any " + count(hostLosses, "host")));
    }

    private static String count(int count, String thing) {
        return count == 1 ? "one " + thing : count + " " + thing + "s";
    }
}
