package io.coffer.gateway.feature.host;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Host;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.Node.Departure;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;

/**
 * Drains, replaces and removes all nodes and disks of a host. Each change follows its check and only marks the nodes, so it can be repeated, and the
 * cluster does the rest without its caller (decision 0068). Thread-safe; blocks.
 */
public record HostChanges(MetadataService metadata, Drains drains, Metaservers metaservers) {

    public HostSurvey survey(ClusterMap map) throws RequestException {
        return new HostSurvey(map, drains);
    }

    /** Refuses a {@link #drain} if the cluster needs the host. */
    public void checkDrain(ClusterMap map, Host host, boolean leaves, boolean force)
            throws HostException, RequestException {
        HostGuard guard = new HostGuard(map, host);
        guard.requireCluster();
        if (leaves && !force) {
            guard.requireNoPredecessor();
        }
        guard.requireMajorities();
        if (leaves) {
            guard.requireAnotherGateway();
        }
        if (!force) {
            guard.requireNoLastCopies();
            guard.requireEnoughMetaservers();
            drains.requireFinishable(map, host);
        }
    }

    /** With {@code leaves}, the cluster removes the host afterwards. */
    public void drain(Host host, boolean leaves) throws RefusedException, RequestException {
        for (Node node : host.nodes()) {
            if (!node.draining()) {
                metadata.submit(new NodeCommand.SetNodeDraining(node.id(), true));
            }
        }
        for (Node node : host.nodes()) {
            if (node.role() == Node.Role.METASERVER) {
                metaservers.leaveGroups(node);
            }
        }
        if (leaves) {
            depart(host, Departure.LEAVING);
        }
    }

    /** Cancels a drain, replacement or removal. */
    public void undrain(Host host) throws RefusedException, RequestException {
        if (host.nodes().stream().anyMatch(Node::isDeparting)) {
            depart(host, Departure.STAYING);
        } else {
            for (Node node : host.nodes()) {
                metadata.submit(new NodeCommand.SetNodeDraining(node.id(), false));
            }
        }
    }

    /** Refuses {@link #awaitSuccessor} if the host cannot be replaced. */
    public void checkReplacement(ClusterMap map, Host host, boolean force) throws HostException, RequestException {
        HostGuard guard = new HostGuard(map, host);
        guard.requireCluster();
        if (!force) {
            guard.requireNoPredecessor();
            guard.requireNoLastCopies();
        }
    }

    /** The cluster empties and removes the host when its successor has joined. */
    public void awaitSuccessor(Host host) throws RefusedException, RequestException {
        if (host.nodes().stream().noneMatch(node -> node.departure() == Departure.LEAVING)) {
            depart(host, Departure.AWAITING_SUCCESSOR);
        }
    }

    private void depart(Host host, Departure departure) throws RefusedException, RequestException {
        metadata.submit(
                new NodeCommand.SetDeparture(host.nodes().stream().map(Node::id).toList(), departure));
    }
}
