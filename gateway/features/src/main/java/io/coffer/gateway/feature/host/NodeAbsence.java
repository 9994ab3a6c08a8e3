package io.coffer.gateway.feature.host;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.RepairStatus;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.NodeId;
import io.coffer.gateway.store.placement.VolumePlacement;
import io.coffer.gateway.store.placement.WriteNeed;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The effects on clients if some nodes of one host are down, together with all nodes that are in maintenance. */
final class NodeAbsence {
    private final List<Node> nodes;
    private final Set<NodeId> ids;
    private final ClusterMap with;
    private final ClusterMap without;

    NodeAbsence(ClusterMap map, List<Node> nodes) {
        this.nodes = nodes;
        this.ids = nodes.stream().map(Node::id).collect(Collectors.toSet());
        ClusterMap more = map;
        ClusterMap less = map;
        for (Node other : map.nodes().values()) {
            if (ids.contains(other.id())) {
                more = more.with(other.withState(Node.State.UP));
            }
            if (ids.contains(other.id()) || other.isInMaintenance()) {
                less = less.with(other.withState(Node.State.DOWN));
            }
        }
        this.with = more;
        this.without = less;
    }

    /** The map as it would be meanwhile. */
    ClusterMap without() {
        return without;
    }

    /**
     * Describes each kind of request that would fail. Failures in which the nodes have no part are left out.
     *
     * @param configured the name of the configured protection policy
     */
    List<String> harms(String configured) {
        List<Volume> own = ownVolumes();
        return Stream.of(unreadable(own), unwritable(own, configured), withoutMajority())
                .flatMap(Function.identity())
                .toList();
    }

    /** The volumes of the nodes that would be {@linkplain RepairStatus#atRisk at risk}. */
    long volumesAtRisk() {
        return ownVolumes().stream()
                .filter(volume -> !RepairStatus.hasQuorum(without, volume) && RepairStatus.isReadable(without, volume))
                .count();
    }

    private List<Volume> ownVolumes() {
        return with.volumes().values().stream()
                .filter(volume -> volume.usedDisks()
                        .map(with.disks()::get)
                        .anyMatch(disk -> disk != null && ids.contains(disk.node())))
                .toList();
    }

    private Stream<String> unreadable(List<Volume> own) {
        List<Volume> unreadable = own.stream()
                .filter(volume -> !RepairStatus.isReadable(without, volume))
                .toList();
        return unreadable.stream()
                .limit(1)
                .map(first ->
                        "%d of %d volumes would be unreadable (volume %d of %s needs %d complete members and would have %d)"
                                .formatted(
                                        unreadable.size(),
                                        with.volumes().size(),
                                        first.id().value(),
                                        first.scheme(),
                                        first.scheme().readQuorum(),
                                        first.scheme().distinct(RepairStatus.readableSlots(without, first))));
    }

    private Stream<String> unwritable(List<Volume> own, String configured) {
        Set<VolumeKind> ownKinds = own.stream().map(VolumeKind::of).collect(Collectors.toSet());
        return WriteNeed.servedBy(ownKinds, with, configured)
                .filter(need -> need.hasVolume(with) && need.fails(without))
                .map(WriteNeed::kind)
                .distinct()
                .map(this::shortage);
    }

    /** Under a scheme for each site, the numbers are those of the nodes' site. */
    private String shortage(VolumeKind kind) {
        List<VolumeKind> parts = kind.parts();
        int own = IntStream.range(0, parts.size())
                .filter(part -> parts.get(part).sites().include(nodes.getFirst()))
                .findFirst()
                .orElse(0);
        VolumeKind part = parts.get(own);
        return "no volume of %s would take writes (they need %d of %d members%s, and at most %d would be left)"
                .formatted(
                        kind,
                        part.scheme().writeQuorum(),
                        part.scheme().width(),
                        parts.size() > 1 ? " in " + part.sites().inWords() : "",
                        mostWritableMembers(kind, own));
    }

    private long mostWritableMembers(VolumeKind kind, int part) {
        return without.volumes().values().stream()
                .filter(volume -> volume.state() == Volume.State.OPEN
                        && VolumeKind.of(volume).equals(kind))
                .mapToLong(volume -> IntStream.range(0, volume.members().size())
                        .filter(slot -> kind.partOf(slot) == part)
                        .filter(volume.slots(member -> VolumePlacement.takesWrites(without, member.location())))
                        .count())
                .max()
                .orElse(0);
    }

    private Stream<String> withoutMajority() {
        List<MetadataGroup> stopped = without.groups().values().stream()
                // During a move, the old or the new members may be the ones that vote.
                .flatMap(moving -> Stream.of(moving, moving.afterMove())
                        .filter(group ->
                                group.members().stream().anyMatch(ids::contains) && voters(group) < majority(group))
                        .limit(1))
                .toList();
        return stopped.stream()
                .limit(1)
                .map(first ->
                        "%d of %d metadata groups would lose their majority (group %d needs %d of %d members and would have %d)"
                                .formatted(
                                        stopped.size(),
                                        without.groups().size(),
                                        first.id().value(),
                                        majority(first),
                                        first.members().size(),
                                        voters(first)));
    }

    static int majority(MetadataGroup group) {
        return group.members().size() / 2 + 1;
    }

    private long voters(MetadataGroup group) {
        return group.members().stream()
                .filter(member -> !group.behind().contains(member))
                .map(without.nodes()::get)
                .filter(member -> member != null && member.state() == Node.State.UP)
                .count();
    }
}
