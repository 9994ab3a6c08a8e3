package io.coffer.common.cluster;

import io.coffer.common.cluster.MetadataGroup.Move;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the members of metadata groups to move, from the cluster map and the free space of the metaservers. The goals are, in this order:
 * empty draining metaservers, the shares of the sites, wide failure domains, and even loads. No move harms an earlier goal, and a move for the
 * last one lowers the sum of the squared loads, so the moves end. It must also even out the bytes and the requests when each is taken by itself,
 * because a new metaserver would otherwise make up for its few bytes with all the busy groups.
 *
 * <p>A metaserver takes part in one move at a time, unless it is being drained, so the rate of moves grows with the cluster. An instance plans
 * one round, and each of its choices counts in the later ones. Used by one thread.
 */
public final class GroupMoves {
    static final List<FailureDomain> LEVELS = List.of(FailureDomain.SITE, FailureDomain.RACK, FailureDomain.HOST);

    private static final int SITE = 0;
    private static final int RACK = 1;
    private static final int HOST = 2;

    /** Every group counts as this much larger and busier than it is, so that small and idle groups spread by their number. */
    public static final GroupLoad BASE = new GroupLoad(1L << 30, 1000);

    /**
     * The number of groups per metaserver that count with the full request rate of {@link #BASE}. With more groups that
     * rate is scaled down, because thousands of idle groups would otherwise hide a busy one.
     */
    private static final double BASE_GROUPS_PER_METASERVER = 4;

    /** After a move, the target must stay below this share of the source's former load, so that small changes do not reverse it. */
    private static final double WORTHWHILE = 0.8;

    /** A member needs room for its rows, and as much again for checkpoints and compactions. */
    private static final int ROOM_FACTOR = 2;

    private static final Comparator<Server> BY_LOAD = Comparator.comparingDouble(server -> server.load);

    private final ClusterMap map;
    private final double allBytes;
    private final double baseRequests;
    private final double allRequests;

    /** The metaservers, in the order of their ids. */
    private final Map<NodeId, Server> servers = new LinkedHashMap<>();

    /** The groups that may begin a move, in the order of their ids. */
    private final List<Group> movable = new ArrayList<>();

    /** The metaservers that take members and have no move, by site and rack, the emptiest first. */
    private final Map<Integer, Map<Integer, List<Server>>> idle = new HashMap<>();

    private final Map<GroupId, MetadataGroup> planned = new LinkedHashMap<>();

    private static final class Server {
        final Node node;
        final long room;

        /** The numbers of its failure domains, in the order of the levels. */
        final int[] domains;

        /** Its groups that may begin a move. */
        final List<Group> groups = new ArrayList<>();

        /** The weights of all its groups, once the present moves are complete. */
        double load;

        /** The part of the load that is due to requests. */
        double traffic;

        int moves;

        Server(Node node, long room, int[] domains) {
            this.node = node;
            this.room = room;
            this.domains = domains;
        }

        /** @param sign 1 if it gets the group, -1 if it loses it */
        void count(Group group, int sign) {
            load += sign * group.weight();
            traffic += sign * group.traffic();
        }

        boolean hasRoomFor(Group group) {
            return !node.isInMaintenance()
                    && room / ROOM_FACTOR > group.entry().load().bytes();
        }
    }

    /**
     * @param size the group's share of all bytes
     * @param traffic its share of all requests
     */
    private record Group(MetadataGroup entry, List<Server> members, double size, double traffic) {
        double weight() {
            return size + traffic;
        }
    }

    private record Candidate(Group group, Server from, Server to) {
        MetadataGroup planned() {
            return group.entry().withMove(new Move(from.node.id(), to.node.id()));
        }

        /** Half of the fall in the sum of the squared shares of bytes and of requests. */
        double gain() {
            double busier = from.traffic - to.traffic;
            double larger = from.load - to.load - busier;
            return group.size() * (larger - group.size()) + group.traffic() * (busier - group.traffic());
        }

        /** The change in the number of members that share a failure domain with the moving one. */
        int crowding(int level) {
            return sharing(group, from, to, level) - sharing(group, from, from, level);
        }

        /**
         * Whether the member moves to another site without improving the spread over sites. Such a move can shift the
         * group's majority to that site.
         */
        boolean swapsSites() {
            return from.domains[SITE] != to.domains[SITE] && crowding(SITE) == 0;
        }

        /**
         * Whether the target can take the member, and the move brings the member no closer to the group's other
         * members.
         */
        boolean fits() {
            return crowding(RACK) <= 0
                    && crowding(HOST) <= 0
                    && crowding(SITE) <= 0
                    && to.hasRoomFor(group)
                    && !group.members().contains(to);
        }
    }

    /** @param room the free bytes of a metaserver; 0 if they are unknown */
    public GroupMoves(ClusterMap map, ToLongFunction<NodeId> room) {
        this.map = map;
        List<MetadataGroup> groups = map.groups().values().stream()
                .sorted(Comparator.comparing(MetadataGroup::id))
                .toList();
        Map<String, Integer> numbers = new HashMap<>();
        map.nodes().values().stream()
                .filter(node -> node.role() == Node.Role.METASERVER)
                .sorted(Comparator.comparing(node -> node.id().value()))
                .forEach(node -> {
                    int[] domains = LEVELS.stream()
                            .map(level -> FailureDomains.name(level, node))
                            .mapToInt(name -> numbers.computeIfAbsent(name, _ -> numbers.size()))
                            .toArray();
                    servers.put(node.id(), new Server(node, room.applyAsLong(node.id()), domains));
                });
        this.baseRequests = BASE.requestsPerSecond()
                * Math.min(1, BASE_GROUPS_PER_METASERVER * servers.size() / Math.max(1, groups.size()));
        this.allBytes = groups.stream().mapToDouble(GroupMoves::bytes).sum();
        this.allRequests = groups.stream().mapToDouble(this::requests).sum();
        groups.forEach(this::add);
        targets()
                .filter(server -> server.moves == 0)
                .sorted(BY_LOAD)
                .forEach(server -> idleInRackOf(server).add(server));
    }

    private static double bytes(MetadataGroup group) {
        return (double) BASE.bytes() + group.load().bytes();
    }

    private double requests(MetadataGroup group) {
        return baseRequests + group.load().requestsPerSecond();
    }

    private void add(MetadataGroup entry) {
        Group group = resolve(entry);
        Move move = entry.move();
        boolean mayMove = move == null && entry.members().size() >= GroupSize.FOR_ONE_LOSS;
        for (Server member : group.members()) {
            member.count(group, 1);
            if (mayMove) {
                member.groups.add(group);
            }
        }
        if (mayMove) {
            movable.add(group);
        } else if (move != null) {
            occupy(servers.get(move.from()), group, -1);
            occupy(servers.get(move.to()), group, 1);
        }
    }

    private Group resolve(MetadataGroup entry) {
        List<Server> members = new ArrayList<>(entry.members().size());
        for (NodeId id : entry.members()) {
            Server member = servers.get(id);
            if (member != null) {
                members.add(member);
            }
        }
        return new Group(entry, members, bytes(entry) / allBytes, requests(entry) / allRequests);
    }

    /** Whether a node may get new members of groups. */
    public static boolean takesMembers(Node node) {
        return node.role() == Node.Role.METASERVER
                && node.state() == Node.State.UP
                && !node.draining()
                && !node.peerAddress().isEmpty();
    }

    /** Whether a move may begin or continue. */
    public static boolean isSafe(ClusterMap map, MetadataGroup group, Move move) {
        Node from = map.nodes().get(move.from());
        Node to = map.nodes().get(move.to());
        return from != null && to != null && takesMembers(to) && !to.isInMaintenance() && mayLeave(map, group, from);
    }

    /**
     * Whether a member may leave its group now. An absent member that is being drained always may, because replacing it
     * only helps. Any other member waits until the remaining ones are healthy.
     */
    private static boolean mayLeave(ClusterMap map, MetadataGroup group, Node from) {
        return from.draining() && from.state() != Node.State.UP || othersAreHealthy(map, group, from.id());
    }

    private static boolean othersAreHealthy(ClusterMap map, MetadataGroup group, NodeId leaving) {
        return group.membersExcept(leaving).stream()
                .map(map.nodes()::get)
                .allMatch(node -> node != null
                        && node.state() == Node.State.UP
                        && !node.isInMaintenance()
                        && !group.behind().contains(node.id()));
    }

    /** Returns the groups that change in this round, each with its change. */
    public List<MetadataGroup> next() {
        drain();
        acrossSites();
        withinSites(this::widening);
        withinSites(this::balancing);
        return List.copyOf(planned.values());
    }

    /** Chooses the metaserver for a further member of a group, whatever its free space; empty if there is none. */
    public Optional<NodeId> newMember(MetadataGroup entry) {
        Group group = resolve(entry);
        Optional<Server> chosen =
                targets().filter(to -> !group.members().contains(to)).min(bestFirst(group, null));
        chosen.ifPresent(to -> occupy(to, group, 1));
        return chosen.map(to -> to.node.id());
    }

    /** Whether a drain can take a member out of a group without lowering the group's tolerance. */
    public boolean canDrain(MetadataGroup entry, NodeId leaving) {
        Server from = servers.get(leaving);
        return from != null && (replacement(resolve(entry), from).isPresent() || isSurplus(entry, leaving));
    }

    private void drain() {
        for (Server from : servers.values()) {
            for (Group group : from.node.draining() ? from.groups : List.<Group>of()) {
                MetadataGroup entry = group.entry();
                if (planned.containsKey(entry.id())) {
                    continue;
                }
                Optional<Candidate> move = replacement(group, from);
                move.filter(best -> best.to().moves == 0).ifPresent(this::begin);
                if (move.isEmpty() && isSurplus(entry, from.node.id())) {
                    planned.put(entry.id(), new MetadataGroup(entry.id(), entry.membersExcept(from.node.id())));
                }
            }
        }
    }

    private Optional<Candidate> replacement(Group group, Server from) {
        return !mayLeave(map, group.entry(), from.node)
                ? Optional.empty()
                : targets()
                        .map(to -> new Candidate(group, from, to))
                        .filter(Candidate::fits)
                        .min(Comparator.comparing(Candidate::swapsSites)
                                .thenComparing(Candidate::to, bestFirst(group, from)));
    }

    /**
     * Orders the targets for a member, the best first. The number of moves counts before the load, because one empty
     * metaserver would otherwise receive all members of a lost one.
     */
    private static Comparator<Server> bestFirst(Group group, @Nullable Server leaving) {
        return Comparator.<Server>comparingInt(to -> sharing(group, leaving, to, HOST))
                .thenComparingInt(to -> sharing(group, leaving, to, RACK))
                .thenComparingInt(to -> sharing(group, leaving, to, SITE))
                .thenComparingInt(to -> to.moves)
                .thenComparing(BY_LOAD);
    }

    /**
     * Whether a member can leave without a replacement. A group of four or six tolerates as many failures with one
     * member less.
     */
    private boolean isSurplus(MetadataGroup group, NodeId leaving) {
        int size = group.members().size();
        return size > GroupSize.FOR_ONE_LOSS && size % 2 == 0 && othersAreHealthy(map, group, leaving);
    }

    /** Moves members to the sites that have less than their share. */
    private void acrossSites() {
        GroupSites sites = new GroupSites(map);
        for (Group group : sites.areSeveral() ? movable : List.<Group>of()) {
            if (!isSettled(group)) {
                continue;
            }
            List<Node> before =
                    group.members().stream().map(member -> member.node).toList();
            Predicate<Node> free = node -> {
                Server server = server(node);
                return server.moves == 0 && (group.members().contains(server) || server.hasRoomFor(group));
            };
            sites.move(before, free, node -> server(node).load)
                    .ifPresent(after -> before.stream()
                            .filter(from -> !after.contains(from) && mayLeave(map, group.entry(), from))
                            .forEach(from -> begin(new Candidate(group, server(from), server(after.getLast())))));
        }
    }

    /** Begins the best of each metaserver's possible moves, for the fullest metaserver first. */
    private void withinSites(Function<Server, Stream<Candidate>> possible) {
        for (Server from : servers.values().stream().sorted(BY_LOAD.reversed()).toList()) {
            if (from.moves == 0 && from.node.state() == Node.State.UP) {
                possible.apply(from)
                        .sorted(Comparator.comparingDouble(Candidate::gain).reversed())
                        .filter(move -> isSettled(move.group())
                                && mayLeave(map, move.group().entry(), from.node))
                        .findFirst()
                        .ifPresent(this::begin);
            }
        }
    }

    private Stream<Candidate> widening(Server from) {
        return from.groups.stream()
                .filter(group -> sharing(group, from, from, RACK) > 0)
                .flatMap(group -> {
                    boolean sharesHost = sharing(group, from, from, HOST) > 0;
                    return racksNear(from)
                            .filter(rack ->
                                    new Candidate(group, from, rack.getFirst()).crowding(RACK) < (sharesHost ? 1 : 0))
                            .flatMap(rack -> rack.stream()
                                    .map(to -> new Candidate(group, from, to))
                                    .filter(move -> move.fits() && (move.crowding(RACK) < 0 || move.crowding(HOST) < 0))
                                    .findFirst()
                                    .stream());
                });
    }

    /**
     * The moves from a metaserver that would even out the load. They exclude the system group, because the
     * configurations of the other nodes name its members.
     */
    private Stream<Candidate> balancing(Server from) {
        double limit = WORTHWHILE * from.load;
        return racksNear(from)
                .filter(rack -> rack.getFirst().load < limit)
                .flatMap(rack -> from.groups.stream()
                        .filter(group -> !group.entry().id().isSystem()
                                && rack.getFirst().load + group.weight() < limit
                                && new Candidate(group, from, rack.getFirst()).crowding(RACK) <= 0)
                        .flatMap(group -> rack.stream()
                                .takeWhile(to -> to.load + group.weight() < limit)
                                .map(to -> new Candidate(group, from, to))
                                .filter(move -> move.gain() > 0 && move.fits())
                                .max(Comparator.comparingDouble(Candidate::gain))
                                .stream()));
    }

    /** The idle targets of each rack in a metaserver's site. Judging whole racks first keeps a round from trying every member on every target. */
    private Stream<List<Server>> racksNear(Server server) {
        return idle.getOrDefault(server.domains[SITE], Map.of()).values().stream()
                .filter(rack -> !rack.isEmpty());
    }

    private List<Server> idleInRackOf(Server server) {
        return idle.computeIfAbsent(server.domains[SITE], _ -> new LinkedHashMap<>())
                .computeIfAbsent(server.domains[RACK], _ -> new ArrayList<>());
    }

    private boolean isSettled(Group group) {
        return group.entry().behind().isEmpty()
                && !planned.containsKey(group.entry().id());
    }

    private void begin(Candidate move) {
        planned.put(move.group().entry().id(), move.planned());
        occupy(move.from(), move.group(), -1);
        occupy(move.to(), move.group(), 1);
    }

    private void occupy(@Nullable Server server, Group group, int sign) {
        if (server != null) {
            server.count(group, sign);
            server.moves++;
            idleInRackOf(server).remove(server);
        }
    }

    /** Counts the members, except a leaving one, that are in a metaserver's failure domain. */
    @SuppressWarnings("ReferenceEquality") // Each metaserver has one entry.
    private static int sharing(Group group, @Nullable Server leaving, Server server, int level) {
        int count = 0;
        for (Server member : group.members()) {
            count += member != leaving && member.domains[level] == server.domains[level] ? 1 : 0;
        }
        return count;
    }

    private Stream<Server> targets() {
        return servers.values().stream().filter(server -> takesMembers(server.node));
    }

    private Server server(Node node) {
        return Objects.requireNonNull(servers.get(node.id()));
    }
}
