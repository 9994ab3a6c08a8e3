package io.coffer.gateway.feature.durability;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.FailureDomain;
import io.coffer.common.cluster.FailureDomains;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.RepairStatus;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.GroupId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * How many more failure domains of one kind may fail now, whichever they are, while everything stays readable. Unlike {@link Losses}, it
 * counts only the copies that are complete and reachable at present.
 *
 * @param ofSystemDisks whether the domains are the disks of a cluster's metaservers. The level is then that of disks, whose other row counts only data drives
 * @param present the domains that work
 * @param limitedByMetadata whether the volumes alone would tolerate more
 * @param reason a sentence that says why fewer may fail than the schemes of the volumes suggest; otherwise empty
 */
public record Tolerance(
        FailureDomain level,
        boolean ofSystemDisks,
        int present,
        int failures,
        boolean limitedByMetadata,
        String reason) {
    public static final String SYSTEM_DISK = "system disk";

    private static final List<FailureDomain> LEVELS =
            List.of(FailureDomain.DISK, FailureDomain.HOST, FailureDomain.RACK, FailureDomain.SITE);

    /** The name of its domains in reports. */
    public String domain() {
        return ofSystemDisks ? SYSTEM_DISK : level.toString();
    }

    /**
     * Covers disks and hosts, and racks and sites if the cluster has several.
     *
     * @param silent the metadata groups that do not answer, whatever the map says of their members
     * @param copied whether every directory of a single-node deployment has a copy of the metadata
     * @param damaged whether single chunks await repair; their volumes are unknown, so every volume counts with one member less
     */
    public static List<Tolerance> of(ClusterMap map, Set<GroupId> silent, boolean copied, boolean damaged) {
        FailureDomains domains = new FailureDomains(map);
        List<Disk> working = map.disks().values().stream()
                .filter(disk -> disk.isInUse(map.nodes().get(disk.node())))
                .toList();
        List<Tolerance> all = new ArrayList<>();
        for (FailureDomain level : LEVELS) {
            Function<DiskId, Integer> domain = disk -> domains.domain(level, disk);
            if (level.compareTo(FailureDomain.HOST) < 0
                    && map.disks().keySet().stream().map(domain).distinct().count() < 2) {
                continue;
            }
            List<Quorum> groups = map.groups().isEmpty()
                    ? List.of(ofCopies(map, working, domain, copied))
                    : map.groups().values().stream()
                            .map(group -> ofGroup(map, group, level))
                            .toList();
            int metadata = silent.isEmpty() ? Quorum.borneByAll(groups) : 0;
            int present =
                    (int) working.stream().map(Disk::id).map(domain).distinct().count();
            Tolerance data = ofData(map, level, present, domain, damaged);
            boolean isLimited = metadata < data.failures;
            String reason = isLimited ? reasonOfMetadata(map, silent) : "";
            if (level == FailureDomain.DISK && !map.groups().isEmpty()) {
                all.add(data);
                all.add(new Tolerance(level, true, workingMetaservers(map), metadata, isLimited, reason));
            } else {
                all.add(isLimited ? new Tolerance(level, false, present, metadata, true, reason) : data);
            }
        }
        return all;
    }

    private static Tolerance ofData(
            ClusterMap map, FailureDomain level, int present, Function<DiskId, Integer> domain, boolean damaged) {
        Collection<Volume> volumes = map.volumes().values();
        int now = Quorum.borneByAll(volumes.stream()
                .map(volume -> ofVolume(map, volume, domain, damaged ? 1 : 0))
                .toList());
        int whole = Quorum.borneByAll(
                volumes.stream().map(volume -> ofWhole(volume, domain)).toList());
        int ofSchemes = volumes.stream()
                .mapToInt(volume -> volume.scheme().losses())
                .min()
                .orElse(0);
        String reason = "";
        if (now < whole) {
            reason = "Some copies are unreachable, missing or not checked yet.";
        } else if (now < ofSchemes) {
            reason = "One %s has several members of a volume.".formatted(level);
        }
        return new Tolerance(level, false, present, now, false, reason);
    }

    private static String reasonOfMetadata(ClusterMap map, Set<GroupId> silent) {
        if (map.groups().isEmpty()) {
            return "The metadata need half of their copies.";
        }
        boolean isWhole = silent.isEmpty()
                && map.groups().values().stream()
                        .allMatch(group ->
                                voters(map, group).count() == group.members().size());
        int members = map.groups().values().stream()
                .mapToInt(group -> group.members().size())
                .min()
                .orElse(0);
        return isWhole
                ? "The metadata need %d of their %d copies.".formatted(members / 2 + 1, members)
                : "A metaserver is down or still catching up.";
    }

    private static int workingMetaservers(ClusterMap map) {
        return (int) map.groups().values().stream()
                .flatMap(group -> voters(map, group))
                .distinct()
                .count();
    }

    /** A moving member needs both of its disks, so it counts in the domains of both. */
    private static Quorum ofVolume(ClusterMap map, Volume volume, Function<DiskId, Integer> domain, int damaged) {
        ProtectionScheme scheme = volume.scheme();
        List<Quorum.Part> parts = new ArrayList<>();
        for (List<Integer> slots : Quorum.slots(volume)) {
            List<Member> readable = slots.stream()
                    .map(volume.members()::get)
                    .filter(member -> RepairStatus.isFullyReadable(map, member))
                    .toList();
            List<Integer> domains = readable.stream()
                    .flatMap(member -> Stream.concat(Stream.of(member.location()), Stream.ofNullable(member.previous()))
                            .map(location -> domain.apply(location.disk()))
                            .distinct())
                    .toList();
            parts.add(Quorum.Part.of(domains, readable.size() - scheme.readQuorum() - damaged));
        }
        return new Quorum(parts, false);
    }

    /** The volume as it is when all its members are complete and reachable. */
    private static Quorum ofWhole(Volume volume, Function<DiskId, Integer> domain) {
        return new Quorum(
                Quorum.slots(volume).stream()
                        .map(slots -> Quorum.Part.of(
                                slots.stream()
                                        .map(slot -> domain.apply(
                                                volume.members().get(slot).disk()))
                                        .toList(),
                                slots.size() - volume.scheme().readQuorum()))
                        .toList(),
                false);
    }

    private static Stream<Node> voters(ClusterMap map, MetadataGroup group) {
        return group.members().stream()
                .filter(id -> !group.behind().contains(id))
                .flatMap(id -> Stream.ofNullable(map.nodes().get(id)))
                .filter(node -> node.state() == Node.State.UP);
    }

    private static Quorum ofGroup(ClusterMap map, MetadataGroup group, FailureDomain level) {
        List<String> voters =
                voters(map, group).map(node -> FailureDomains.name(level, node)).toList();
        return Quorum.of(voters, group.members().size() / 2 + 1);
    }

    /** Missing copies of the metadata are attributed to the disks that are not healthy, or to any one disk if all are healthy. */
    private static Quorum ofCopies(
            ClusterMap map, List<Disk> working, Function<DiskId, Integer> domain, boolean copied) {
        List<Disk> copies = working.stream()
                .filter(disk -> copied || disk.state() == Disk.State.HEALTHY)
                .toList();
        return Quorum.ofCopies(
                copies, domain, !copied && copies.size() == map.disks().size() ? 1 : 0);
    }
}
