package io.coffer.common.address;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Host;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.NodeId;
import java.net.Inet4Address;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An IPv4 address that moves among the gateways of its subnet.
 *
 * @param routerId the id of its virtual router in VRRP
 * @param changedMillis the time of the last change of its candidates
 * @param candidates in the order of their arrival, so that a new one takes no preference from the others
 */
public record SharedAddress(String address, int routerId, long changedMillis, List<Candidate> candidates) {
    public static final int MAX_ROUTER_ID = 255;

    /**
     * The most candidates of an address, because the holder sends a packet to each of them every second. Further
     * gateways do not take part.
     */
    public static final int MAX_CANDIDATES = 32;

    private static final Pattern FORM = Pattern.compile("((0|[1-9]\\d{0,2})\\.){3}(0|[1-9]\\d{0,2})");

    /**
     * A gateway that can hold the address.
     *
     * @param source its host's own address in the subnet
     */
    public record Candidate(NodeId node, String source, boolean holds) {}

    public SharedAddress {
        if (routerId < 1 || routerId > MAX_ROUTER_ID) {
            throw new IllegalArgumentException("a router id must be from 1 to " + MAX_ROUTER_ID + ", not " + routerId);
        }
        candidates = List.copyOf(candidates);
    }

    /** @throws IllegalArgumentException unless the text is an IPv4 address in its usual form */
    public static Inet4Address parse(String text) {
        if (!FORM.matcher(text).matches()
                || Stream.of(text.split("\\.")).anyMatch(part -> Integer.parseInt(part) > 255)) {
            throw new IllegalArgumentException(
                    "a shared address must be an IPv4 address without a port or prefix, such as 192.0.2.10, not '"
                            + text + "'");
        }
        return Inet4Address.ofLiteral(text);
    }

    /**
     * Records the state that a gateway reports about itself. It also drops the gateways that have left the cluster, and
     * the claims of those that are down, because they cannot withdraw them themselves.
     *
     * @param own empty if the gateway cannot hold the address
     */
    public SharedAddress reported(NodeId self, Optional<Candidate> own, ClusterMap map, long nowMillis) {
        Stream<Candidate> known = candidates.stream()
                .flatMap(candidate -> candidate.node.equals(self) ? own.stream() : Stream.of(candidate));
        List<Candidate> next = Stream.concat(known, own.stream())
                .distinct()
                .filter(candidate -> map.nodes().containsKey(candidate.node))
                .map(one -> new Candidate(one.node, one.source, one.holds && isUp(one.node, map)))
                .limit(MAX_CANDIDATES)
                .toList();
        return next.equals(candidates) ? this : new SharedAddress(address, routerId, nowMillis, next);
    }

    /** The candidates that are up and say that they hold the address. */
    public List<Candidate> holders(ClusterMap map) {
        return candidates.stream()
                .filter(one -> one.holds && isUp(one.node, map))
                .toList();
    }

    /** The names of the hosts of some candidates, in their order. */
    public static List<String> hostsOf(List<Candidate> some, ClusterMap map) {
        Map<NodeId, String> names = new HashMap<>();
        Host.allOf(map).forEach(host -> host.nodes().forEach(node -> names.put(node.id(), host.name())));
        return some.stream()
                .flatMap(one -> Stream.ofNullable(names.get(one.node)))
                .toList();
    }

    private static boolean isUp(NodeId id, ClusterMap map) {
        Node node = map.nodes().get(id);
        return node != null && node.state() == Node.State.UP;
    }
}
