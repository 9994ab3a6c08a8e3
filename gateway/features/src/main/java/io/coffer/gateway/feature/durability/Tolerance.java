package io.coffer.gateway.feature.durability;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.FailureDomain;
import io.coffer.common.cluster.FailureDomains;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.RepairStatus;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.GroupId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * How many more failure domains of one level may fail now, whichever they are, while everything stays readable. Unlike {@link Losses}, it
 * counts only the copies that are complete and reachable at present.
 *
 * @param present the domains that have working disks
 * @param limitedByMetadata whether the volumes alone would tolerate more
 */
public record Tolerance(FailureDomain level, int present, int failures, boolean limitedByMetadata) {
    private static final List<FailureDomain> LEVELS =
            List.of(FailureDomain.DISK, FailureDomain.HOST, FailureDomain.RACK, FailureDomain.SITE);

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
            List<Quorum> volumes = map.volumes().values().stream()
                    .map(volume -> ofVolume(map, volume, domain, damaged ? 1 : 0))
                    .toList();
            List<Quorum> groups = map.groups().isEmpty()
                    ? List.of(ofCopies(map, working, domain, copied))
                    : map.groups().values().stream()
                            .map(group -> ofGroup(map, group, level))
                            .toList();
            int data = Quorum.borneByAll(volumes);
            int metadata = silent.isEmpty() ? Quorum.borneByAll(groups) : 0;
            int present =
                    (int) working.stream().map(Disk::id).map(domain).distinct().count();
            all.add(new Tolerance(level, present, Math.min(data, metadata), metadata < data));
        }
        return all;
    }

    /** A moving member needs both of its disks, so it counts in the domains of both. */
    private static Quorum ofVolume(ClusterMap map, Volume volume, Function<DiskId, Integer> domain, int damaged) {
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
            parts.add(Quorum.Part.of(domains, readable.size() - volume.scheme().readQuorum() - damaged));
        }
        return new Quorum(parts, false);
    }

    private static Quorum ofGroup(ClusterMap map, MetadataGroup group, FailureDomain level) {
        List<String> voters = group.members().stream()
                .filter(id -> !group.behind().contains(id))
                .flatMap(id -> Stream.ofNullable(map.nodes().get(id)))
                .filter(node -> node.state() == Node.State.UP)
                .map(node -> FailureDomains.name(level, node))
                .toList();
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
