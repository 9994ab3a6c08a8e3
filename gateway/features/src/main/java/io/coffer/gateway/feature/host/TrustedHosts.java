package io.coffer.gateway.feature.host;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Host;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.config.HostPort;
import io.coffer.common.id.NodeId;
import io.coffer.common.renewal.Renewal;
import io.coffer.gateway.feature.host.HostException.Reason;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The hosts that an operator names for a renewal of the secrets, and the check that the cluster can do without the others. */
public record TrustedHosts(ClusterMap map, List<Named> hosts) {

    /** @param address the name or address from which all nodes of the host call */
    public record Named(Host host, String address) {}

    /**
     * The names or addresses of a host on the map. That of a gateway counts only if there is no other, because it is meant for clients.
     * An intruder can add a node to a host, so an operator must choose if there are several.
     */
    public static List<String> addressesOf(Host host) {
        List<Node> reached =
                host.nodes().stream().filter(node -> !node.address().isEmpty()).toList();
        boolean onlyGateways = reached.stream().allMatch(node -> node.role() == Node.Role.GATEWAY);
        return reached.stream()
                .filter(node -> onlyGateways || node.role() != Node.Role.GATEWAY)
                .map(node -> HostPort.parse(node.address()).host())
                .distinct()
                .toList();
    }

    public List<Host> leftOut() {
        return Host.allOf(map).stream()
                .filter(host -> hosts.stream().noneMatch(named -> named.host.equals(host)))
                .toList();
    }

    /** The trusted nodes, with the metaservers first, and those on the host of the given node first among them. */
    public List<Renewal.Member> members(NodeId near) {
        List<Named> nearestFirst = hosts.stream()
                .sorted(Comparator.comparing((Named named) ->
                        named.host.nodes().stream().noneMatch(node -> node.id().equals(near))))
                .toList();
        return Stream.of(Node.Role.METASERVER, Node.Role.GATEWAY, Node.Role.DATASERVER)
                .flatMap(role -> nearestFirst.stream()
                        .flatMap(named -> named.host.nodes().stream()
                                .filter(node -> node.role() == role)
                                .map(node -> Renewal.Member.trusted(node.id(), named.address))))
                .toList();
    }

    /** @param configured the name of the configured protection policy */
    public void requireEnough(String configured) throws HostException {
        requireRunning();
        requireMajorities();
        if (nodes().noneMatch(node -> node.role() == Node.Role.GATEWAY)) {
            throw new HostException(
                    Reason.IN_USE, "no trusted host runs a gateway: trust one that does, or add such a host first");
        }
        // Leaving out a node that is down takes nothing from the clients, and a dead host must not block a renewal.
        List<Node> stopping = leftOut().stream()
                .flatMap(host -> host.nodes().stream())
                .filter(node -> node.state() == Node.State.UP)
                .toList();
        List<String> harms = stopping.isEmpty() ? List.of() : new NodeAbsence(map, stopping).harms(configured);
        if (!harms.isEmpty()) {
            throw new HostException(
                    Reason.IN_USE,
                    "without %s, %s. Trust more hosts, or first replace the others with 'coffer admin host replace'"
                            .formatted(
                                    leftOut().stream().map(Host::name).collect(Collectors.joining(", ")),
                                    String.join(", and ", harms)));
        }
    }

    private void requireRunning() throws HostException {
        for (Named named : hosts) {
            String down = named.host.nodes().stream()
                    .filter(node -> node.state() != Node.State.UP)
                    .map(Node::label)
                    .collect(Collectors.joining(", "));
            if (!down.isEmpty()) {
                throw new HostException(
                        Reason.IN_USE,
                        "the host %s cannot take part, because of nodes that are down (%s): start them, or leave the host out"
                                .formatted(named.host.name(), down));
            }
        }
    }

    private void requireMajorities() throws HostException {
        for (MetadataGroup moving : map.groups().values()) {
            // During a move, the old or the new members may be the ones that vote.
            for (MetadataGroup group : List.of(moving, moving.afterMove())) {
                long trusted = nodes().filter(node -> group.members().contains(node.id()))
                        .count();
                if (trusted < NodeAbsence.majority(group)) {
                    throw new HostException(
                            Reason.IN_USE,
                            ("metadata group %d needs %d of its metaservers (%s), and the trusted hosts run %d."
                                            + " Trust more of them, or first replace the others with 'coffer admin host replace'")
                                    .formatted(
                                            group.id().value(),
                                            NodeAbsence.majority(group),
                                            group.members().stream()
                                                    .map(map::label)
                                                    .sorted()
                                                    .collect(Collectors.joining(", ")),
                                            trusted));
                }
            }
        }
    }

    private Stream<Node> nodes() {
        return hosts.stream().flatMap(named -> named.host.nodes().stream());
    }
}
