package io.coffer.common.cluster;

import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Spreads the members of metadata groups over the sites as evenly as the hosts of the metaservers allow. All groups get the same share in each
 * site, so that with two sites only the loss of one of them takes majorities. A pure function of the cluster map. Used by one thread.
 */
public final class GroupSites {
    private final ClusterMap map;
    private final List<Node> metaservers;
    private final Map<NodeId, String> sites = new HashMap<>();

    /** The hosts with metaservers in each site. Absent ones count, so that a failure moves no members. */
    private final Map<String, Long> hosts;

    /** The sites in the order in which they get further members: those with more hosts first, then as the system group has them. */
    private final List<String> order;

    public GroupSites(ClusterMap map) {
        this.map = map;
        this.metaservers = map.nodes().values().stream()
                .filter(node -> node.role() == Node.Role.METASERVER && !node.draining())
                .toList();
        this.hosts = metaservers.stream()
                .collect(Collectors.groupingBy(
                        this::site,
                        Collectors.collectingAndThen(Collectors.mapping(GroupSites::host, Collectors.toSet()), names ->
                                (long) names.size())));
        MetadataGroup system = map.groups().get(GroupId.SYSTEM);
        List<String> ofSystem = system == null
                ? List.of()
                : system.members().stream().map(map::site).toList();
        this.order = hosts.keySet().stream()
                .sorted(Comparator.<String>comparingLong(site -> -hosts.getOrDefault(site, 0L))
                        .thenComparingInt(site -> -Collections.frequency(ofSystem, site))
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
    }

    /** Returns the members that a group has after all its moves. */
    public List<Node> spread(List<Node> members) {
        return move(members, _ -> true, _ -> 0).map(this::spread).orElse(members);
    }

    boolean areSeveral() {
        return order.size() > 1;
    }

    /**
     * Returns the members after one of them has moved to a site with less than its share; empty if none can, or one is not up.
     *
     * @param free whether a metaserver can take part in a move now
     */
    Optional<List<Node>> move(List<Node> members, Predicate<Node> free, ToDoubleFunction<Node> load) {
        if (!areSeveral() || members.stream().anyMatch(node -> node.state() != Node.State.UP)) {
            return Optional.empty();
        }
        Map<String, Integer> lack = shares(members.size());
        members.forEach(node -> lack.merge(site(node), -1, Integer::sum));
        // The first member is the preferred leader, and moves last.
        List<Node> leaving = members.reversed().stream()
                .filter(node -> lack.getOrDefault(site(node), 0) < 0 && free.test(node))
                .toList();
        if (leaving.isEmpty()) {
            return Optional.empty();
        }
        List<Node> joining = metaservers.stream()
                .filter(node -> node.state() == Node.State.UP
                        && !node.peerAddress().isEmpty()
                        && lack.getOrDefault(site(node), 0) > 0
                        && free.test(node))
                .filter(node ->
                        members.stream().noneMatch(member -> host(member).equals(host(node))))
                .sorted(FailureDomains.farthestFrom(members)
                        .thenComparingDouble(load)
                        .thenComparing(node -> node.id().value()))
                .toList();
        return leaving.stream()
                .flatMap(old -> joining.stream()
                        .map(next -> Stream.concat(members.stream().filter(node -> !node.equals(old)), Stream.of(next))
                                .toList()))
                .filter(after -> keepsTolerance(members, after))
                .findFirst();
    }

    /**
     * Whether a move is acceptable for the group's fault tolerance. It may lower the tolerated losses of racks or hosts
     * only if it raises the tolerated losses of sites.
     */
    private static boolean keepsTolerance(List<Node> before, List<Node> after) {
        return tolerance(after, FailureDomain.SITE) > tolerance(before, FailureDomain.SITE)
                || GroupMoves.LEVELS.stream().allMatch(level -> tolerance(after, level) >= tolerance(before, level));
    }

    /** The number of failure domains that may fail, whichever they are, while the members keep a majority. */
    private static int tolerance(List<Node> members, FailureDomain level) {
        Map<String, Long> counts = members.stream()
                .collect(Collectors.groupingBy(node -> FailureDomains.name(level, node), Collectors.counting()));
        long spare = (members.size() - 1L) / 2;
        int domains = 0;
        for (long count : counts.values().stream().sorted().toList().reversed()) {
            spare -= count;
            domains += spare >= 0 ? 1 : 0;
        }
        return domains;
    }

    private Map<String, Integer> shares(int members) {
        Map<String, Integer> shares = new HashMap<>();
        IntStream.range(0, members)
                .boxed()
                .flatMap(round -> order.stream().filter(site -> hosts.getOrDefault(site, 0L) > round))
                .limit(members)
                .forEach(site -> shares.merge(site, 1, Integer::sum));
        return shares;
    }

    private String site(Node node) {
        return sites.computeIfAbsent(node.id(), map::site);
    }

    private static String host(Node node) {
        return FailureDomains.name(FailureDomain.HOST, node);
    }
}
