package io.coffer.common.cluster;

import io.coffer.common.cluster.MetadataGroup.Move;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Chooses the next member of a metadata group to move: a pure function of the cluster map and the free space of the metaservers. The goals are,
 * in this order: empty draining metaservers, the shares of the sites, wide failure domains, and even loads. No move harms an earlier goal, and a
 * move for the last one lowers the sum of the squared loads, so the moves end.
 */
public final class GroupMoves {
    static final List<FailureDomain> LEVELS = List.of(FailureDomain.SITE, FailureDomain.RACK, FailureDomain.HOST);

    /** Every group counts as this much larger and busier than it is, so that small and idle groups spread by their number. */
    private static final GroupLoad BASE = new GroupLoad(1L << 30, 1000);

    /** After a move, the target must stay below this share of the source's former load, so that small changes do not reverse it. */
    private static final double WORTHWHILE = 0.8;

    /** A member needs room for its rows, and as much again for checkpoints and compactions. */
    private static final int ROOM_FACTOR = 2;

    private final ClusterMap map;
    private final ToLongFunction<NodeId> room;
    private final List<MetadataGroup> groups;
    private final List<Node> targets;

    /** The names of each node's failure domains, in the order of the levels. */
    private final Map<NodeId, List<String>> domains = new HashMap<>();

    /** Each group's share of all bytes plus its share of all requests. */
    private final Map<GroupId, Double> weights = new HashMap<>();

    /** The weights of each metaserver's groups, once the present moves are complete. */
    private final Map<NodeId, Double> loads = new HashMap<>();

    /** @param room the free bytes of a metaserver; 0 if they are unknown */
    public GroupMoves(ClusterMap map, ToLongFunction<NodeId> room) {
        this.map = map;
        this.room = room;
        this.groups = map.groups().values().stream()
                .sorted(Comparator.comparing(MetadataGroup::id))
                .toList();
        this.targets = map.nodes().values().stream()
                .filter(GroupMoves::takesMembers)
                .sorted(Comparator.comparing(node -> node.id().value()))
                .toList();
        addWeights(GroupLoad::bytes);
        addWeights(GroupLoad::requestsPerSecond);
        for (MetadataGroup group : groups) {
            group.afterMove().members().forEach(member -> loads.merge(member, weight(group), Double::sum));
        }
    }

    private void addWeights(ToLongFunction<GroupLoad> figure) {
        double base = (double) figure.applyAsLong(BASE);
        double total = groups.stream()
                .mapToDouble(group -> base + figure.applyAsLong(group.load()))
                .sum();
        groups.forEach(
                group -> weights.merge(group.id(), (base + figure.applyAsLong(group.load())) / total, Double::sum));
    }

    /** Whether a node may get new members of groups. */
    public static boolean takesMembers(Node node) {
        return node.role() == Node.Role.METASERVER
                && node.state() == Node.State.UP
                && !node.draining()
                && !node.peerAddress().isEmpty();
    }

    /** Whether a move may begin or continue. The replacement of an absent member only helps, so it does not wait for the other members. */
    public static boolean isSafe(ClusterMap map, MetadataGroup group, Move move) {
        Node from = map.nodes().get(move.from());
        Node to = map.nodes().get(move.to());
        return from != null
                && to != null
                && takesMembers(to)
                && !to.isInMaintenance()
                && (from.draining() && from.state() != Node.State.UP || othersAreHealthy(map, group, move.from()));
    }

    private static boolean othersAreHealthy(ClusterMap map, MetadataGroup group, NodeId leaving) {
        return group.membersExcept(leaving).stream()
                .map(map.nodes()::get)
                .allMatch(node -> node != null
                        && node.state() == Node.State.UP
                        && !node.isInMaintenance()
                        && !group.behind().contains(node.id()));
    }

    /** Returns a group with its next change. Drains fill several targets at a time; any other move waits until it is the only one. */
    public Optional<MetadataGroup> next() {
        Optional<MetadataGroup> drain = movable()
                .flatMap(group -> nodes(group.members()).stream()
                        .filter(Node::draining)
                        .flatMap(node -> without(group, node).stream()))
                .filter(this::hasIdleTarget)
                .findFirst();
        if (drain.isPresent() || groups.stream().anyMatch(group -> group.move() != null)) {
            return drain;
        }
        return acrossSites().or(this::withinSites);
    }

    private boolean hasIdleTarget(MetadataGroup planned) {
        Move move = planned.move();
        return move == null
                || groups.stream()
                        .map(MetadataGroup::move)
                        .noneMatch(other -> other != null && other.to().equals(move.to()));
    }

    /** Returns the change that takes a member out of a group; empty if every such change would lower the group's tolerance. */
    public Optional<MetadataGroup> without(MetadataGroup group, Node leaving) {
        List<NodeId> staying = group.membersExcept(leaving.id());
        return candidates(group, leaving)
                .min(Comparator.comparing(Candidate::to, FailureDomains.farthestFrom(nodes(staying)))
                        .thenComparingDouble(candidate -> load(candidate.to())))
                .map(Candidate::planned)
                .or(() -> isSurplus(group, leaving)
                        ? Optional.of(new MetadataGroup(group.id(), staying))
                        : Optional.empty());
    }

    /** A group of four or six tolerates as many failures with one member less. */
    private boolean isSurplus(MetadataGroup group, Node leaving) {
        int size = group.members().size();
        return size > GroupSize.FOR_ONE_LOSS && size % 2 == 0 && othersAreHealthy(map, group, leaving.id());
    }

    /** Returns a group with a move to a site that has less than its share. */
    private Optional<MetadataGroup> acrossSites() {
        GroupSites sites = new GroupSites(map);
        return movable()
                .filter(group -> group.behind().isEmpty())
                .flatMap(group -> {
                    List<Node> before = nodes(group.members());
                    return sites.move(before).stream()
                            .flatMap(after -> before.stream()
                                    .filter(node -> !after.contains(node))
                                    .map(from -> new Candidate(group, from, after.getLast())));
                })
                .filter(this::isPossible)
                .findFirst()
                .map(Candidate::planned);
    }

    /** The system group does not move for load, because the configurations of the other nodes name its members. */
    private Optional<MetadataGroup> withinSites() {
        List<Candidate> all = movable()
                .filter(group -> group.behind().isEmpty())
                .flatMap(group -> nodes(group.members()).reversed().stream()
                        .filter(node -> node.state() == Node.State.UP)
                        .flatMap(node -> candidates(group, node)))
                .filter(move ->
                        map.site(move.from().id()).equals(map.site(move.to().id())))
                .toList();
        Comparator<Candidate> byGain = Comparator.comparingDouble(
                move -> weight(move.group()) * (load(move.from()) - load(move.to()) - weight(move.group())));
        return all.stream()
                .filter(move -> LEVELS.stream().anyMatch(level -> crowding(move, level) < 0))
                .max(byGain)
                .or(() -> all.stream()
                        .filter(move -> !move.group().id().isSystem()
                                && load(move.to()) + weight(move.group()) < WORTHWHILE * load(move.from()))
                        .max(byGain))
                .map(Candidate::planned);
    }

    private record Candidate(MetadataGroup group, Node from, Node to) {
        Move move() {
            return new Move(from.id(), to.id());
        }

        MetadataGroup planned() {
            return group.withMove(move());
        }
    }

    /** The possible moves of a member that bring it no closer to the others. */
    private Stream<Candidate> candidates(MetadataGroup group, Node from) {
        return targets.stream()
                .filter(to -> !group.members().contains(to.id()))
                .map(to -> new Candidate(group, from, to))
                .filter(move -> isPossible(move) && LEVELS.stream().allMatch(level -> crowding(move, level) <= 0));
    }

    private boolean isPossible(Candidate candidate) {
        return isSafe(map, candidate.group(), candidate.move())
                && room.applyAsLong(candidate.to().id()) / ROOM_FACTOR
                        > candidate.group().load().bytes();
    }

    /** The change in the number of members that share a failure domain with the moving one. */
    private int crowding(Candidate move, FailureDomain level) {
        String from = domain(level, move.from());
        String to = domain(level, move.to());
        int change = 0;
        for (NodeId member : move.group().members()) {
            Node other = map.nodes().get(member);
            if (other != null && !member.equals(move.from().id())) {
                String theirs = domain(level, other);
                change += (theirs.equals(to) ? 1 : 0) - (theirs.equals(from) ? 1 : 0);
            }
        }
        return change;
    }

    private String domain(FailureDomain level, Node node) {
        return domains.computeIfAbsent(
                        node.id(),
                        _ -> LEVELS.stream()
                                .map(each -> FailureDomains.name(each, node))
                                .toList())
                .get(LEVELS.indexOf(level));
    }

    private Stream<MetadataGroup> movable() {
        return groups.stream()
                .filter(group -> group.move() == null && group.members().size() >= GroupSize.FOR_ONE_LOSS);
    }

    private List<Node> nodes(List<NodeId> ids) {
        return ids.stream().map(map.nodes()::get).filter(Objects::nonNull).toList();
    }

    private double weight(MetadataGroup group) {
        return weights.getOrDefault(group.id(), 0.0);
    }

    private double load(Node node) {
        return loads.getOrDefault(node.id(), 0.0);
    }
}
