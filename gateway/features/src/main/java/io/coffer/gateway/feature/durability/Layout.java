package io.coffer.gateway.feature.durability;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.FailureDomain;
import io.coffer.common.cluster.FailureDomains;
import io.coffer.common.cluster.GroupSites;
import io.coffer.common.cluster.GroupSize;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.placement.VolumePlan;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * Where the volumes and the metadata of a policy are, or would be once it is in use: those that exist, and those that the planner of the
 * metaservers would add. Nodes that are only down count as up. Used by one thread.
 */
final class Layout {
    /** Enough volumes to show how a large cluster would be used, and few enough to be planned while a request waits. */
    private static final int PLANNED_VOLUMES = 128;

    private final ClusterMap map;
    private final FailureDomains domains;

    /** The domains that really fail together, which placement may not know. */
    private final FailureDomains failing;

    private final List<Disk> disks;
    private final Map<VolumeKind, List<Volume>> volumes = new HashMap<>();
    private final List<List<Node>> groups;

    Layout(ClusterMap now, Collection<DiskStatus> reports, ProtectionPolicy policy, String configured) {
        Map<String, ProtectionPolicy> policies = new HashMap<>(now.policies());
        policies.put(policy.name(), policy);
        this.map = ClusterMap.of(
                        now.revision(),
                        now.nodes().values().stream()
                                .map(node -> node.state() == Node.State.DOWN ? node.withState(Node.State.UP) : node)
                                .toList(),
                        List.copyOf(now.disks().values()),
                        List.copyOf(now.volumes().values()),
                        List.copyOf(now.groups().values()))
                .withPolicies(List.copyOf(policies.values()));
        this.domains = new FailureDomains(map);
        this.failing = new FailureDomains(SharedDevices.asDrives(map, reports));
        this.disks = policy.kinds().stream()
                .map(VolumeKind::filter)
                .distinct()
                .flatMap(filter -> domains.within(filter).serving().stream())
                .toList();
        int size = GroupSize.wanted(map, List.of(configured));
        GroupSites sites = new GroupSites(map);
        this.groups = map.groups().values().stream()
                .map(group -> sites.spread(grown(group, size)))
                .toList();
    }

    private List<Node> grown(MetadataGroup group, int size) {
        List<Node> members = new ArrayList<>(group.members().stream()
                .map(map.nodes()::get)
                .filter(Objects::nonNull)
                .toList());
        while (members.size() < size) {
            Optional<Node> next = metaservers()
                    .filter(node -> !members.contains(node) && !node.draining())
                    .min(FailureDomains.farthestFrom(members));
            if (next.isEmpty()) {
                break;
            }
            members.add(next.get());
        }
        return members;
    }

    private Stream<Node> metaservers() {
        return map.nodes().values().stream()
                .filter(node -> node.role() == Node.Role.METASERVER && node.state() != Node.State.LOST);
    }

    ClusterMap map() {
        return map;
    }

    FailureDomains domains() {
        return domains;
    }

    boolean hasSharedDevices() {
        return disks.stream().map(Disk::node).anyMatch(failing::hasSharedDrive);
    }

    FailureDomains failing() {
        return failing;
    }

    /** The serving disks in the sites and classes of the policy. */
    List<Disk> disks() {
        return disks;
    }

    /** The number of domains of a level whose loss leaves all volumes of a kind readable. */
    int tolerated(VolumeKind kind, FailureDomain level) {
        return Quorum.borneByAll(reading(kind, level));
    }

    /** Whether it is a store of one process, in which every directory has a copy of the metadata. */
    boolean isOneProcess() {
        return map.nodes().values().stream().noneMatch(node -> node.role() == Node.Role.METASERVER);
    }

    /** The members of the smallest metadata group, or the copies of the metadata in a store of one process. */
    int metadataMembers() {
        return isOneProcess()
                ? domains.serving().size()
                : groups.stream().mapToInt(List::size).min().orElse(0);
    }

    /** The metaservers that are members of any group. */
    int metadataHolders() {
        return (int) groups.stream().flatMap(List::stream).distinct().count();
    }

    /** The metaservers that the largest group does not need. */
    int spareMetaservers() {
        return Math.max(
                0,
                (int) metaservers().count()
                        - groups.stream().mapToInt(List::size).max().orElse(0));
    }

    List<Volume> volumes(VolumeKind kind) {
        return volumes.computeIfAbsent(
                kind,
                _ -> Stream.concat(
                                map.volumes().values().stream()
                                        .filter(volume -> VolumeKind.of(volume).equals(kind)),
                                VolumePlan.missing(map, kind, PLANNED_VOLUMES).stream())
                        .toList());
    }

    /** The volumes of a kind with the members that a read needs. */
    List<Quorum> reading(VolumeKind kind, FailureDomain level) {
        return quorums(kind, level, false);
    }

    /** The volumes of a kind with the members that a write needs. */
    List<Quorum> writing(VolumeKind kind, FailureDomain level) {
        return quorums(kind, level, true);
    }

    /** A volume that has lost a member is judged by where its members were, as the plan is about the healthy cluster. */
    private List<Quorum> quorums(VolumeKind kind, FailureDomain level, boolean writes) {
        List<VolumeKind> kinds = kind.parts();
        List<Quorum> quorums = new ArrayList<>();
        for (Volume volume : volumes(kind)) {
            List<Quorum.Part> parts = new ArrayList<>();
            for (List<Integer> slots : Quorum.slots(volume)) {
                ProtectionScheme scheme =
                        kinds.get(kind.partOf(slots.getFirst())).scheme();
                if (!writes || !kind.scheme().isAsync(slots.getFirst())) {
                    parts.add(Quorum.Part.of(
                            slots.stream()
                                    .map(slot -> failing.domain(
                                            level, volume.members().get(slot).disk()))
                                    .toList(),
                            scheme.width() - (writes ? scheme.writeQuorum() : scheme.readQuorum())));
                }
            }
            quorums.add(new Quorum(parts, writes));
        }
        return quorums;
    }

    /** The sites that have metaservers or dataservers, in ascending order. */
    List<String> sites() {
        return map.nodes().values().stream()
                .filter(node -> node.role() != Node.Role.GATEWAY)
                .map(node -> map.site(node.id()))
                .distinct()
                .sorted()
                .toList();
    }

    /** The slots of a volume that are outside a site. */
    IntPredicate outside(String site, Volume volume) {
        return volume.slots(member -> !map.site(member.node()).equals(site));
    }

    /** The metadata groups, each of which needs a majority. A metaserver counts as one disk. */
    List<Quorum> metadata(FailureDomain level) {
        if (isOneProcess()) {
            return List.of(Quorum.ofCopies(domains.serving(), disk -> failing.domain(level, disk), 0));
        }
        return groups.stream()
                .map(group -> Quorum.of(
                        group.stream()
                                .map(node -> FailureDomains.name(level, node))
                                .toList(),
                        group.size() / 2 + 1))
                .toList();
    }
}
