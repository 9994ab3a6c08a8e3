package io.coffer.gateway.api.admin.hardware;

import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.RemovedNode;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import java.util.Comparator;

/** Nodes in the admin interface. Thread-safe. */
public final class NodeOperations {
    private final MetadataService metadata;

    NodeOperations(MetadataService metadata) {
        this.metadata = metadata;
    }

    Page<ListedNode> listNodes(AdminRequest request) throws RefusedException, RequestException {
        return Page.all(metadata.clusterMap().nodes().values().stream()
                .map(ListedNode::of)
                .sorted(Comparator.comparing(node -> node.role() + " " + node.name()))
                .toList());
    }

    public record ListedRemoval(
            String nodeId,
            String removed,

            @Meaning("DESTROYED; PENDING while a node that has left with its host has not reported that; or else KEPT.")
            String keys) {}

    Page<ListedRemoval> listRemoved(AdminRequest request) throws RefusedException, RequestException {
        return Page.all(metadata.clusterMap().removed().values().stream()
                .sorted(Comparator.comparingLong(RemovedNode::removedMillis))
                .map(node -> new ListedRemoval(
                        node.id().toString(),
                        Times.textOrNever(node.removedMillis()),
                        node.keysDestroyed() ? "DESTROYED" : node.inOrder() ? "PENDING" : "KEPT"))
                .toList());
    }

    /** Ends the wait for a dataserver that is down: its volumes get other members now. It is up again with its next heartbeat. */
    void giveUpNode(AdminRequest request) throws AdminException, RefusedException, RequestException {
        Node node = node(request);
        if (node.role() != Node.Role.DATASERVER) {
            throw AdminException.invalid(node.label() + " is no dataserver");
        }
        if (node.state() == Node.State.UP) {
            throw new AdminException(
                    409,
                    "NodeIsUp",
                    node.label() + " is up: drain it instead, or try again in a few seconds if it has just died");
        }
        metadata.submit(new NodeCommand.SetNodeState(node.id(), Node.State.LOST));
    }

    /** Removes a node that no longer holds any data. */
    void removeNode(AdminRequest request) throws AdminException, RefusedException, RequestException {
        Node node = node(request);
        if (isEndpoint(node)) {
            request.protect(Act.CHANGE_ENDPOINT, "node " + node.label(), node.id());
        }
        metadata.submit(new NodeCommand.RemoveNode(node.id()));
    }

    /** Whether operators may depend on the node to sign in. */
    static boolean isEndpoint(Node node) {
        return node.role() == Node.Role.GATEWAY && node.state() == Node.State.UP;
    }

    private Node node(AdminRequest request) throws AdminException, RefusedException, RequestException {
        return HardwareNames.node(metadata.clusterMap(), request.path("node"));
    }
}
