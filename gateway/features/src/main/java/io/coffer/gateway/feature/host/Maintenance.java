package io.coffer.gateway.feature.host;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Host;
import io.coffer.common.cluster.Node;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.NodeCommand.SetNodeMaintenance;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.host.HostException.Reason;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Protections;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/** Lets nodes be down for a time without a rebuild, if no request fails without them. Thread-safe; blocks. */
public record Maintenance(MetadataService metadata, Protections protections, InstantSource clock) {

    /** Begins the maintenance of one node, and returns its end. */
    public long begin(ClusterMap map, Node node, Duration duration, boolean force)
            throws HostException, RefusedException, RequestException {
        return begin(map, List.of(node), node.label(), List.of(), duration, force);
    }

    /** Begins the maintenance of all nodes of a host, and returns its end. */
    public long begin(ClusterMap map, Host host, Duration duration, boolean force)
            throws HostException, RefusedException, RequestException {
        boolean stopsClients = !map.groups().isEmpty() && host.hasLastGateway(map);
        return begin(
                map,
                host.nodes(),
                host.name(),
                stopsClients ? List.of(RestartCheck.NO_GATEWAY) : List.of(),
                duration,
                force);
    }

    private long begin(
            ClusterMap map, List<Node> nodes, String name, List<String> knownHarms, Duration duration, boolean force)
            throws HostException, RefusedException, RequestException {
        if (map.groups().isEmpty() && map.nodes().size() == 1) {
            throw new HostException(
                    Reason.ONE_PROCESS,
                    "a single-node deployment needs no maintenance mode, because nothing is rebuilt while it is down: just stop it");
        }
        if (nodes.stream().anyMatch(node -> node.state() == Node.State.LOST)) {
            throw new HostException(Reason.NODE_IS_LOST, name + " counts as lost already: start it first");
        }
        List<String> harms = new ArrayList<>(new NodeAbsence(map, nodes).harms(protections.configured()));
        harms.addAll(knownHarms);
        if (!force && !harms.isEmpty()) {
            throw new HostException(
                    Reason.MAINTENANCE_UNSAFE,
                    "without " + name + ", " + String.join("; ", harms)
                            + ". Bring other nodes back or add some first, or force the maintenance");
        }
        long until = clock.millis() + duration.toMillis();
        setEnd(map, nodes, until);
        return until;
    }

    /** The volumes that are at risk while a host is down. They do not forbid its maintenance, as long as other volumes take the writes. */
    public static long volumesAtRisk(ClusterMap map, Host host) {
        return new NodeAbsence(map, host.nodes()).volumesAtRisk();
    }

    public void end(ClusterMap map, List<Node> nodes) throws RefusedException, RequestException {
        setEnd(map, nodes.stream().filter(Node::isInMaintenance).toList(), 0);
    }

    private void setEnd(ClusterMap checked, List<Node> nodes, long until) throws RefusedException, RequestException {
        ClusterMap map = checked;
        for (Node node : nodes) {
            metadata.submit(SetNodeMaintenance.of(map, node.id(), until));
            map = map.with(node.withMaintenanceUntil(until));
        }
    }
}
