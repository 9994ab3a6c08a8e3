package io.coffer.metaserver.state.cluster;

import io.coffer.common.cluster.Host;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.Node.Departure;
import io.coffer.common.cluster.RemovedNode;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.cluster.NodeCommand.AcknowledgeRemoval;
import io.coffer.common.metadata.cluster.NodeCommand.SetDeparture;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Transaction;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rules for hosts that are replaced or removed (decision 0068). They never give up a disk: a leaving host stays on the map while a volume
 * needs it, and serves again if it returns.
 */
final class DepartureRules {
    private DepartureRules() {}

    static Reply set(Transaction tx, SetDeparture c) throws RefusedException {
        for (NodeId id : c.nodes()) {
            Node node = NodeRules.require(tx, id);
            if (node.isSuperseded() && c.departure() != Departure.LEAVING) {
                throw new RefusedException(
                        Refusal.INVALID_ARGUMENT,
                        "a successor has taken the name or location of " + node.label() + ", so it must leave");
            }
            NodeRules.put(tx, depart(node, c.departure()));
        }
        return Reply.DONE;
    }

    static Reply acknowledge(Transaction tx, AcknowledgeRemoval c) throws RefusedException {
        byte[] row = ClusterRows.removedNode(c.node());
        RemovedNode removed = tx.get(ClusterRows.REMOVED_NODES, row);
        if (removed == null || !removed.inOrder()) {
            throw new RefusedException(Refusal.NO_SUCH_NODE, "node " + c.node() + " has not left with its host");
        }
        if (c.keysDestroyed() && !removed.keysDestroyed()) {
            MapRows.put(
                    tx, ClusterRows.REMOVED_NODES, row, new RemovedNode(c.node(), removed.removedMillis(), true, true));
        }
        return Reply.DONE;
    }

    /** Nobody waits for the absent nodes of a departing host. */
    private static Node depart(Node node, Departure departure) {
        Node marked = node.withDeparture(departure);
        if (departure == Departure.STAYING) {
            return marked.withDraining(false);
        }
        if (node.state() == Node.State.UP) {
            return marked;
        }
        return node.role() == Node.Role.DATASERVER
                ? marked.withState(Node.State.LOST).withMaintenanceUntil(0)
                : marked.withDraining(true).withMaintenanceUntil(0);
    }

    /**
     * A leaving node is drained. A lost dataserver is rebuilt anyway, and its drain would let volumes crowd onto the other hosts before the
     * successor has registered its disks.
     */
    static Node drainedIfLeaving(Node node) {
        boolean isRebuilt = node.role() == Node.Role.DATASERVER && node.state() == Node.State.LOST;
        return node.departure() == Departure.LEAVING && !isRebuilt ? node.withDraining(true) : node;
    }

    /**
     * Lets a new node succeed the departing hosts whose names or location it has. Any other new host succeeds one host that awaits a successor,
     * preferably one that is down, as soon as it has that host's {@link #mainRole}.
     */
    static void succeed(Transaction tx, Node newcomer) {
        List<Node> nodes = tx.all(ClusterRows.NODES, Keys.letter('n'));
        List<Node> departing = nodes.stream().filter(Node::isDeparting).toList();
        String location = Host.locationOf(newcomer);
        List<String> displaced = departing.stream()
                .filter(node -> Host.locationOf(node).equals(location)
                        || node.yieldsName()
                                && !node.name().isEmpty()
                                && node.name().equals(newcomer.name()))
                .map(Host::locationOf)
                .distinct()
                .toList();
        for (String host : displaced) {
            supersede(tx, at(departing, host));
        }
        boolean isFirstOfRole = at(nodes, location).stream().noneMatch(node -> node.role() == newcomer.role());
        if (displaced.isEmpty() && isFirstOfRole && departing.stream().noneMatch(node -> precedes(node, newcomer))) {
            departing.stream()
                    .filter(node -> node.departure() == Departure.AWAITING_SUCCESSOR)
                    .filter(node -> mainRole(at(departing, Host.locationOf(node))) == newcomer.role())
                    .min(Comparator.comparing((Node node) -> node.state() == Node.State.UP)
                            .thenComparing(Host::locationOf))
                    .map(node -> at(departing, Host.locationOf(node)))
                    .orElse(List.of())
                    .forEach(node -> NodeRules.put(tx, depart(node, Departure.LEAVING)));
        }
    }

    /** A running host must not be drained for a gateway, or for a successor whose dataserver never starts. */
    private static Node.Role mainRole(List<Node> host) {
        return Stream.of(Node.Role.DATASERVER, Node.Role.METASERVER)
                .filter(role -> host.stream().anyMatch(node -> node.role() == role))
                .findFirst()
                .orElse(Node.Role.GATEWAY);
    }

    /** Whether an earlier node of the newcomer's host has already succeeded a node. */
    private static boolean precedes(Node node, Node newcomer) {
        return node.location().startsWith(Host.locationOf(newcomer) + Node.SUPERSEDED)
                || node.name().startsWith(newcomer.name() + Node.SUPERSEDED);
    }

    private static void supersede(Transaction tx, List<Node> host) {
        List<Node> nodes = tx.all(ClusterRows.NODES, Keys.letter('n'));
        Set<String> names = nodes.stream().map(Node::name).collect(Collectors.toSet());
        for (int number = 1; ; number++) {
            String suffix = Node.SUPERSEDED + (number == 1 ? "" : Integer.toString(number));
            String location = Host.locationOf(host.getFirst()) + suffix;
            if (at(nodes, location).isEmpty()
                    && host.stream().noneMatch(node -> names.contains(node.name() + suffix))) {
                for (Node node : host) {
                    String name = node.name().isEmpty() ? "" : node.name() + suffix;
                    NodeRules.put(tx, depart(node, Departure.LEAVING).renamed(name, location));
                }
                return;
            }
        }
    }

    private static List<Node> at(List<Node> nodes, String location) {
        return nodes.stream()
                .filter(node -> Host.locationOf(node).equals(location))
                .toList();
    }
}
