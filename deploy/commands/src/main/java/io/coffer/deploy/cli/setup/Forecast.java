package io.coffer.deploy.cli.setup;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.FailureDomains;
import io.coffer.common.cluster.GroupSize;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.placement.MemberSizes;
import io.coffer.common.unit.DataSize;
import io.coffer.dataserver.disk.DiskOptions;
import io.coffer.deploy.role.DefaultPolicy;
import io.coffer.gateway.feature.durability.Losses;
import io.coffer.gateway.feature.durability.ProtectionPlan;
import io.coffer.gateway.feature.durability.SmallClassNotes;
import io.coffer.gateway.feature.durability.Tolerance;
import io.coffer.gateway.store.placement.Overflow;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The capacity and fault tolerance of a cluster whose hosts all have the disks of the first.
 *
 * @param usableBytes the figure that the status of the new cluster will show
 * @param diskLosses the data drives that may fail at once while everything stays readable
 * @param systemDiskLosses the same for the disks of the metadata
 * @param hostLosses the same for hosts
 * @param policy the default policy, which keeps small objects on flash if there is enough
 * @param smallBytes the capacity of its class for small objects
 */
record Forecast(
        long diskBytes,
        long usableBytes,
        int diskLosses,
        int systemDiskLosses,
        int hostLosses,
        ProtectionPolicy policy,
        long smallBytes,
        List<String> warnings) {
    private static final long JOURNAL_BYTES = 80L << 20;

    /** @throws SetupException if the cluster would be too small for the scheme */
    static Forecast of(int hosts, List<DiskSurvey.Verdict> taken, ProtectionScheme scheme) throws SetupException {
        List<Node> nodes = new ArrayList<>();
        List<Disk> disks = new ArrayList<>();
        for (int host = 0; host < hosts; host++) {
            String location = "site/rack/host-" + host;
            NodeId dataserver = new NodeId(new UUID(1, host));
            nodes.add(new Node(dataserver, location, ""));
            for (DiskSurvey.Verdict disk : taken) {
                disks.add(new Disk(
                                new DiskId(new UUID(2, disks.size())),
                                dataserver,
                                "",
                                Disk.State.HEALTHY,
                                disk.bytes(),
                                freeBytes(disk))
                        .withClass(disk.classOrDefault())
                        .withDrive(driveOf(disk)));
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
        ClusterMap map = ClusterMap.of(1, nodes, disks, List.of(), List.of(founded));
        FailureDomains domains = new FailureDomains(map);
        ProtectionPolicy mixed = DefaultPolicy.mixed(scheme, ClassChoice.FLASH);
        Optional<String> lack = domains.lacks(mixed.kindFor(0));
        ProtectionPolicy policy = lack.isEmpty() ? mixed : ProtectionPolicy.of(scheme);
        List<String> unused = map.diskClasses().stream()
                .filter(one -> !one.isDefault() && !one.equals(policy.smallClass()))
                .map(one -> "the class " + one + " stays empty until a protection policy names it"
                        + (one.equals(ClassChoice.FLASH) ? ": " + lack.orElseThrow() : ""))
                .toList();
        ProtectionPlan plan = ProtectionPlan.of(map, MemberSizes.UNKNOWN, policy, scheme.toString());
        ProtectionPlan.Outlook outlook = plan.outlook()
                .orElseThrow(() -> new SetupException("the cluster would be too small: "
                        + plan.lacks().getFirst() + ". Change --protection or --hosts"));
        return new Forecast(
                outlook.diskBytes(),
                outlook.space().free(),
                reads(outlook, "disk"),
                reads(outlook, Tolerance.SYSTEM_DISK),
                reads(outlook, "host"),
                policy,
                Overflow.room(domains, policy).total(),
                Stream.concat(unused.stream(), SmallClassNotes.warnings(map, policy, scheme.toString()).stream())
                        .toList());
    }

    /** The space that a disk will report. A new file system takes about 2 % of its drive and a journal, and Coffer keeps a reserve. */
    private static long freeBytes(DiskSurvey.Verdict disk) {
        long free = disk.directory()
                .filter(_ -> disk.device().isEmpty())
                .map(directory -> directory.toFile().getUsableSpace())
                .orElse(disk.bytes() / 50 * 49 - JOURNAL_BYTES);
        return Math.max(0, free - DiskOptions.DEFAULT.reserveBytes(disk.bytes()));
    }

    /** Directories that share a file system fail together. */
    private static String driveOf(DiskSurvey.Verdict disk) {
        return disk.directory()
                .filter(_ -> disk.device().isEmpty())
                .flatMap(directory -> RealFileSystem.at(directory).device())
                .map(device -> "file system " + device)
                .orElse(disk.drive());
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
                .put("systemDiskLosses", systemDiskLosses)
                .put("hostLosses", hostLosses);
        dialogue.fact(
                "capacity",
                "Usable capacity",
                DataSize.ofBytes(usableBytes).rounded() + " of "
                        + DataSize.ofBytes(diskBytes).rounded());
        if (!policy.smallClass().isDefault()) {
            dialogue.document().put("smallUsableBytes", smallBytes);
            dialogue.fact(
                    "smallObjects",
                    "Small objects",
                    "up to %s of new ones on %s, as %s below %s (default policy '%s')"
                            .formatted(
                                    DataSize.ofBytes(smallBytes).rounded(),
                                    policy.smallClass(),
                                    policy.small(),
                                    DataSize.ofBytes(policy.smallBelow()),
                                    policy.name()));
        }
        dialogue.fact(
                "survives",
                "Survives",
                Math.min(diskLosses, systemDiskLosses) == 0
                        ? "no failure of a host or of a disk with metadata"
                        : "the loss of any " + disks()
                                + (hostLosses == 0 ? ", but not of a host" : " or any " + count(hostLosses, "host")));
        warnings.forEach(warning -> dialogue.warn("classes", warning));
    }

    private String disks() {
        return diskLosses == systemDiskLosses
                ? count(diskLosses, "disk")
                : count(diskLosses, "data drive") + " or any " + count(systemDiskLosses, "system disk");
    }

    private static String count(int count, String thing) {
        return count == 1 ? "one " + thing : count + " " + thing + "s";
    }
}
