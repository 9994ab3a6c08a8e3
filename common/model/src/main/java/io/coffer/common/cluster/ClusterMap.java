package io.coffer.common.cluster;

import io.coffer.common.codec.Messages;
import io.coffer.common.id.DiskClass;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.proto.metadata.ValueMessages;
import java.util.AbstractList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The nodes, disks, volumes, metadata groups and protection policies at one revision of the system group. Immutable.
 *
 * @param removed the nodes that were removed from the cluster; none of them is in {@code nodes}
 * @param policies the policies by name: those that operators have defined, and the built-in ones that a bucket or a default has named
 */
public record ClusterMap(
        long revision,
        Map<NodeId, Node> nodes,
        Map<DiskId, Disk> disks,
        Map<VolumeId, Volume> volumes,
        Map<GroupId, MetadataGroup> groups,
        Map<NodeId, RemovedNode> removed,
        Map<String, ProtectionPolicy> policies) {
    public static final ClusterMap EMPTY = new ClusterMap(0, Map.of(), Map.of(), Map.of(), Map.of(), Map.of());

    public ClusterMap {
        nodes = OrderedMap.of(nodes);
        disks = OrderedMap.of(disks);
        volumes = VolumeTable.of(volumes);
        groups = OrderedMap.of(groups);
        removed = OrderedMap.of(removed);
        policies = OrderedMap.of(policies);
    }

    /** A map without protection policies. */
    public ClusterMap(
            long revision,
            Map<NodeId, Node> nodes,
            Map<DiskId, Disk> disks,
            Map<VolumeId, Volume> volumes,
            Map<GroupId, MetadataGroup> groups,
            Map<NodeId, RemovedNode> removed) {
        this(revision, nodes, disks, volumes, groups, removed, Map.of());
    }

    /** A map without metadata groups. */
    public static ClusterMap of(long revision, List<Node> nodes, List<Disk> disks, List<Volume> volumes) {
        return of(revision, nodes, disks, volumes, List.of());
    }

    /** A map without removed nodes. */
    public static ClusterMap of(
            long revision, List<Node> nodes, List<Disk> disks, List<Volume> volumes, List<MetadataGroup> groups) {
        return of(revision, nodes, disks, volumes, groups, List.of());
    }

    public static ClusterMap of(
            long revision,
            List<Node> nodes,
            List<Disk> disks,
            List<Volume> volumes,
            List<MetadataGroup> groups,
            List<RemovedNode> removed) {
        return new ClusterMap(
                revision,
                nodes.stream().collect(Collectors.toMap(Node::id, Function.identity())),
                disks.stream().collect(Collectors.toMap(Disk::id, Function.identity())),
                volumes.stream().collect(Collectors.toMap(Volume::id, Function.identity())),
                groups.stream().collect(Collectors.toMap(MetadataGroup::id, Function.identity())),
                removed.stream().collect(Collectors.toMap(RemovedNode::id, Function.identity())));
    }

    /** The same map with these policies in place of its own. */
    public ClusterMap withPolicies(List<ProtectionPolicy> all) {
        return new ClusterMap(
                revision,
                nodes,
                disks,
                volumes,
                groups,
                removed,
                all.stream().collect(Collectors.toMap(ProtectionPolicy::name, Function.identity())));
    }

    /** The map as it would be with this node in place of the one with its id. */
    public ClusterMap with(Node node) {
        Map<NodeId, Node> changed = OrderedMap.of(nodes).with(Map.of(node.id(), node), Set.of());
        return new ClusterMap(revision, changed, disks, volumes, groups, removed, policies);
    }

    /** The map as it would be with this disk in place of the one with its id. */
    public ClusterMap with(Disk disk) {
        Map<DiskId, Disk> changed = OrderedMap.of(disks).with(Map.of(disk.id(), disk), Set.of());
        return new ClusterMap(revision, nodes, changed, volumes, groups, removed, policies);
    }

    /** The volumes that have a member on a disk, or one that is moving away from it, in ascending order. */
    public List<Volume> volumesOn(DiskId disk) {
        return resolve(table().byDisk.get(disk));
    }

    /**
     * The volumes that have a member on any disk of a node, or one that is moving away from such a disk, in ascending
     * order.
     */
    public List<Volume> volumesOn(NodeId node) {
        return resolve(table().byNode.get(node));
    }

    /** Counts the members on a disk. */
    public int membersOn(DiskId disk) {
        return (int) volumesOn(disk).stream()
                .filter(volume -> volume.disks().contains(disk))
                .count();
    }

    /** The volumes in which a member on a node is behind, in ascending order. */
    public List<Volume> volumesBehindOn(NodeId node) {
        return resolve(table().behindByNode.get(node));
    }

    /** The volumes in which any member is behind, in ascending order. */
    public List<Volume> volumesBehind() {
        return resolve(table().behindByNode.where(_ -> true).distinct().sorted().toList());
    }

    /** The volumes with a member that is behind, does not answer or {@linkplain #mustLeave must leave}, in ascending order. All others are healthy. */
    public List<Volume> unsettledVolumes() {
        Stream<VolumeId> ofNodes = table().byNode.where(id -> {
            Node node = nodes.get(id);
            return node == null || node.state() != Node.State.UP || node.draining();
        });
        Stream<VolumeId> ofDisks = table().byDisk.where(id -> {
            Disk disk = disks.get(id);
            return disk == null || disk.state() == Disk.State.FAILED || disk.draining();
        });
        return resolve(Stream.of(
                        table().behindByNode.where(_ -> true),
                        ofNodes,
                        ofDisks,
                        table().byClassOnDisk.where(held -> hasOtherClass(held.disk(), held.diskClass())))
                .flatMap(ids -> ids)
                .distinct()
                .sorted()
                .toList());
    }

    /** The open volumes of a {@linkplain Volume#policy kind}, in the order of their first disks. */
    public List<Volume> openVolumes(String kind) {
        return resolve(openVolumeIds(kind));
    }

    /** The ids of the {@link #openVolumes}. */
    public List<VolumeId> openVolumeIds(String kind) {
        return table().openByKind.get(kind);
    }

    /** The changes of volumes since another map. Finding them is cheap if deltas have led from that map to this one. */
    public ClusterMapDelta.Changes<VolumeId, Volume> volumesSince(ClusterMap earlier) {
        return table().byId.since(earlier.table().byId);
    }

    private VolumeTable table() {
        return VolumeTable.of(volumes);
    }

    /** Returns a view, so that callers pay only for the volumes that they read. */
    private List<Volume> resolve(List<VolumeId> ids) {
        return new AbstractList<>() {
            @Override
            public Volume get(int index) {
                return table().require(ids.get(index));
            }

            @Override
            public int size() {
                return ids.size();
            }
        };
    }

    /** The stored policy of this name, or the built-in one if the name is a scheme's text; empty if there is neither. */
    public Optional<ProtectionPolicy> policy(String name) {
        ProtectionPolicy stored = policies.get(name);
        return stored != null ? Optional.of(stored) : ProtectionPolicy.builtIn(name);
    }

    /** Returns the groups that hold objects, in ascending order. A single-node deployment has one, which its map does not list. */
    public List<GroupId> bucketGroups() {
        return groups.isEmpty()
                ? List.of(GroupId.ONLY_BUCKETS)
                : groups.keySet().stream()
                        .filter(group -> !group.isSystem())
                        .sorted()
                        .toList();
    }

    /** The bucket groups that an earlier map lacks. A search of all groups must end with these, because a fork moves rows to its child. */
    public List<GroupId> bucketGroupsSince(ClusterMap earlier) {
        return bucketGroups().stream()
                .filter(group -> group.isForked() && !earlier.groups().containsKey(group))
                .toList();
    }

    /**
     * Whether an operator has declared a disk permanently lost, which clears its path. Draining a lost node is not such a declaration, because
     * the drain may have begun before the node went away.
     */
    public boolean isAbandoned(Member.Location location) {
        Disk disk = disks.get(location.disk());
        return disk != null && disk.state() == Disk.State.FAILED && disk.path().isEmpty();
    }

    /** Encodes the map with its lists sorted by id, so that equal maps have equal bytes. */
    public ValueMessages.ClusterMap toMessage() {
        ValueMessages.ClusterMap.Builder m =
                ValueMessages.ClusterMap.newBuilder().setRevision(revision);
        nodes.values().stream()
                .sorted(Comparator.comparing(node -> node.id().value()))
                .forEach(node -> m.addNodes(node.toMessage()));
        disks.values().stream()
                .sorted(Comparator.comparing(disk -> disk.id().value()))
                .forEach(disk -> m.addDisks(disk.toMessage()));
        volumes.values().stream()
                .sorted(Comparator.comparing(Volume::id))
                .forEach(volume -> m.addVolumes(volume.toMessage()));
        groups.values().stream()
                .sorted(Comparator.comparing(MetadataGroup::id))
                .forEach(group -> m.addGroups(group.toMessage()));
        removed.values().stream()
                .sorted(Comparator.comparing(node -> node.id().value()))
                .forEach(node -> m.addGone(node.toMessage()));
        policies.values().stream()
                .sorted(Comparator.comparing(ProtectionPolicy::name))
                .forEach(policy -> m.addPolicies(policy.toMessage()));
        return m.build();
    }

    public static ClusterMap fromMessage(ValueMessages.ClusterMap m) {
        return ClusterMap.of(
                        m.getRevision(),
                        Messages.map(m.getNodesList(), Node::fromMessage),
                        Messages.map(m.getDisksList(), Disk::fromMessage),
                        Messages.map(m.getVolumesList(), Volume::fromMessage),
                        Messages.map(m.getGroupsList(), MetadataGroup::fromMessage),
                        Messages.map(m.getGoneList(), RemovedNode::fromMessage))
                .withPolicies(Messages.map(m.getPoliciesList(), ProtectionPolicy::fromMessage));
    }

    /** Whether a disk has not failed and its node is up. */
    public boolean answers(Member.Location location) {
        Node node = nodes.get(location.node());
        return node != null && node.state() == Node.State.UP && !isGone(location);
    }

    /** Whether a disk is not expected to return: it has failed, its node is lost, or either is unknown. */
    public boolean isGone(Member.Location location) {
        Node node = nodes.get(location.node());
        Disk disk = disks.get(location.disk());
        return node == null || node.state() == Node.State.LOST || disk == null || disk.state() == Disk.State.FAILED;
    }

    /** Whether a disk or its node is being drained. Such a disk must get no members, and those that it has must leave. */
    public boolean isDraining(DiskId id) {
        Disk disk = disks.get(id);
        Node node = disk == null ? null : nodes.get(disk.node());
        return disk != null && disk.draining() || node != null && node.draining();
    }

    /** Whether a member has to move, because its disk is being drained or has been given another class. */
    public boolean mustLeave(Volume volume, Member member) {
        return isDraining(member.disk()) || hasOtherClass(member.disk(), volume.diskClass());
    }

    /** Whether a disk is known and has another class than the given one. */
    public boolean hasOtherClass(DiskId id, DiskClass diskClass) {
        Disk disk = disks.get(id);
        return disk != null && !disk.diskClass().equals(diskClass);
    }

    /** Whether a disk has members of volumes of a class, whatever its own class is. */
    boolean holds(DiskId disk, DiskClass diskClass) {
        return !table().byClassOnDisk
                .get(new VolumeTable.ClassOnDisk(diskClass, disk))
                .isEmpty();
    }

    /** Counts the distinct chunks of the members of a volume that are current and not gone. */
    public int countCurrent(Volume volume) {
        return volume.scheme().distinct(volume.slots(member -> member.isCurrent() && !isGone(member.location())));
    }

    /** The site of a node; empty for an unknown one. */
    public String site(NodeId id) {
        Node node = nodes.get(id);
        return node == null ? "" : FailureDomains.name(FailureDomain.SITE, node);
    }

    /** The free part of the fullest among a volume's disks that have not failed, from 0 to 1. */
    public double leastFreeFraction(Volume volume) {
        double least = 1;
        for (Member member : volume.members()) {
            Disk disk = disks.get(member.disk());
            if (disk != null && disk.state() != Disk.State.FAILED) {
                least = Math.min(least, disk.freeFraction());
            }
        }
        return least;
    }

    /** The classes that disks have, in ascending order. */
    public List<DiskClass> diskClasses() {
        return disks.values().stream().map(Disk::diskClass).distinct().sorted().toList();
    }

    /** See {@link Disk#slow}; false for an unknown disk. */
    public boolean isSlow(DiskId id) {
        Disk disk = disks.get(id);
        return disk != null && disk.slow();
    }

    /** See {@link Disk#isNearlyFull}; false for an unknown disk. */
    public boolean isNearlyFull(DiskId id) {
        Disk disk = disks.get(id);
        return disk != null && disk.isNearlyFull();
    }

    /** A disk as commands name it, which is {@code HOST:PATH} in a cluster, or its id if it is not on the map. */
    public String label(DiskId id) {
        Disk disk = disks.get(id);
        Node node = disk == null ? null : nodes.get(disk.node());
        if (disk == null || node == null) {
            return id.toString();
        }
        // A single node has no name, and keeps its chunks in a subdirectory of the path that the operator mounts.
        return node.name().isEmpty() ? disk.path().replaceFirst("/disk$", "") : hostName(node.id()) + ":" + disk.path();
    }

    /** The last part of a node's location, or else its label. */
    public String hostName(NodeId id) {
        Node node = nodes.get(id);
        String host =
                node == null ? "" : node.location().substring(node.location().lastIndexOf('/') + 1);
        return host.isEmpty() ? label(id) : host;
    }

    /** The label of a node, or its id if it is not on the map. */
    public String label(NodeId id) {
        Node node = nodes.get(id);
        return node == null ? id.toString() : node.label();
    }
}
