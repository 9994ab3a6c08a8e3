package io.coffer.metaserver.background;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.FailureDomains;
import io.coffer.common.cluster.GroupMoves;
import io.coffer.common.cluster.GroupSize;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Plans the placement of metadata groups on metaservers: a pure function of the cluster map. As metaservers are added, every group grows to
 * its {@link GroupSize} over as many failure domains as possible, members move ({@link GroupMoves}), and leadership is balanced among the members. Absent members stay, because
 * only an operator decides to replace one.
 */
final class GroupPlan {
    private final ClusterMap map;
    private final int bucketGroups;
    private final int size;

    /** @param configured the names of the protection policies that the cluster is configured with */
    GroupPlan(ClusterMap map, int bucketGroups, List<String> configured) {
        this.size = GroupSize.wanted(map, configured);
        this.map = map;
        this.bucketGroups = bucketGroups;
    }

    /**
     * Returns the next change of a group; empty if none is needed or no metaserver is available for it.
     *
     * @param room the free bytes of a metaserver
     */
    Optional<MetadataGroup> next(ToLongFunction<NodeId> room) {
        for (MetadataGroup group : groups()) {
            Optional<NodeId> more = newMember(group);
            if (more.isPresent()) {
                List<NodeId> members = new ArrayList<>(group.members());
                members.add(more.get());
                return Optional.of(new MetadataGroup(group.id(), members));
            }
        }
        for (int i = 1; i <= bucketGroups; i++) {
            GroupId group = new GroupId(i);
            if (!map.groups().containsKey(group)) {
                return least(node -> true, this::firsts).map(node -> new MetadataGroup(group, List.of(node), true));
            }
        }
        return new GroupMoves(map, room).next().or(this::spread);
    }

    private List<Node> nodes(MetadataGroup group) {
        return group.members().stream()
                .map(map.nodes()::get)
                .filter(Objects::nonNull)
                .toList();
    }

    /** A group of three gets a fourth member only if a fifth is available too, because four tolerate no more failures than three. */
    private Optional<NodeId> newMember(MetadataGroup group) {
        List<Node> others =
                available().filter(node -> !group.members().contains(node.id())).toList();
        int members = group.members().size();
        if (group.founding()
                || group.move() != null
                || members >= size
                || members >= GroupSize.FOR_ONE_LOSS && members + others.size() < size) {
            return Optional.empty();
        }
        return others.stream()
                .min(FailureDomains.farthestFrom(nodes(group))
                        .thenComparingLong(node -> memberships(node.id()))
                        .thenComparing(node -> node.id().value()))
                .map(Node::id);
    }

    /**
     * Once all groups exist, moves a preferred leadership to a member that has at least two fewer than the present leader. The system group's
     * leader moves last, because it runs this plan and holds the heartbeats of all nodes.
     */
    private Optional<MetadataGroup> spread() {
        if (groups().stream().anyMatch(group -> group.founding() || group.move() != null)) {
            return Optional.empty();
        }
        for (MetadataGroup group : groups().reversed()) {
            long most = firsts(group.members().getFirst());
            Optional<NodeId> leader = least(node -> group.members().contains(node.id()), this::firsts)
                    .filter(node -> firsts(node) + 1 < most);
            if (leader.isPresent()) {
                List<NodeId> members = new ArrayList<>(group.members());
                members.remove(leader.get());
                members.addFirst(leader.get());
                return Optional.of(new MetadataGroup(group.id(), members));
            }
        }
        return Optional.empty();
    }

    private List<MetadataGroup> groups() {
        return map.groups().values().stream()
                .sorted(Comparator.comparing(MetadataGroup::id))
                .toList();
    }

    private Stream<Node> available() {
        return map.nodes().values().stream().filter(GroupMoves::takesMembers);
    }

    private Optional<NodeId> least(Predicate<Node> eligible, ToLongFunction<NodeId> load) {
        return available()
                .filter(eligible)
                .map(Node::id)
                .min(Comparator.comparingLong(load).thenComparing(NodeId::value));
    }

    private long memberships(NodeId node) {
        return map.groups().values().stream()
                .filter(group -> group.members().contains(node))
                .count();
    }

    private long firsts(NodeId node) {
        return map.groups().values().stream()
                .filter(group ->
                        !group.members().isEmpty() && group.members().getFirst().equals(node))
                .count();
    }
}
