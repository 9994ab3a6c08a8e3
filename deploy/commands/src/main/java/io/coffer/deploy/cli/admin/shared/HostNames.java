package io.coffer.deploy.cli.admin.shared;

import io.coffer.common.cluster.Host;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.gateway.api.admin.hardware.DiskOperations.ListedDisk;
import io.coffer.gateway.api.admin.hardware.ListedNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the names that operators use for nodes, hosts and disks. It asks the store for its nodes when the first name is needed.
 * Used by one command.
 */
public final class HostNames {
    /** The node of a single-node deployment has no name. */
    private static final String UNNAMED_NODE = "server";

    private static final Set<String> DOWN = Set.of("DOWN", "LOST");

    private record Names(String node, String host) {}

    private final AdminClient client;

    /** The names of each node, under both its id and its name. */
    private final Map<String, Names> known = new HashMap<>();

    private boolean hasAsked;
    private List<ListedNode> nodes = List.of();

    private HostNames(AdminClient client) {
        this.client = client;
    }

    public static HostNames of(AdminClient client) {
        return new HostNames(client);
    }

    /** The {@linkplain #state(ListedDisk, List) state of a disk} for operators. */
    public String state(ListedDisk disk) {
        readNodes();
        return state(disk, nodes);
    }

    /** The state of a disk, or UNREACHABLE while its node is down. The API keeps the last state that the disk has reported, which may be stale then. */
    public static String state(ListedDisk disk, List<ListedNode> nodes) {
        boolean isDown =
                nodes.stream().anyMatch(node -> node.nodeId().equals(disk.nodeId()) && DOWN.contains(node.state()));
        return isDown && !disk.state().equals("FAILED") ? "UNREACHABLE" : disk.state();
    }

    /** The name of a node that the API shows by its id. */
    public String node(String idOrName) {
        readNodes();
        return known.getOrDefault(idOrName, new Names(idOrName, "")).node;
    }

    /** The name of a node's host. */
    public String host(String node) {
        readNodes();
        return known.getOrDefault(node, new Names(node, node)).host;
    }

    /** A disk as {@code HOST:PATH}, or its id if the path is unknown. */
    public String disk(String node, String path, String diskId) {
        return !path.isEmpty() ? host(node) + ":" + path : diskId.isEmpty() ? host(node) : diskId;
    }

    private void readNodes() {
        if (hasAsked) {
            return;
        }
        hasAsked = true;
        try {
            nodes = client.list(ListedNode.class, Map.of(), "nodes");
        } catch (AdminFailure e) {
            // A table must also be printed while the cluster is in trouble. It then shows nodes in place of hosts.
            return;
        }
        Map<String, String> hosts =
                Host.names(nodes.stream().map(HostNames::location).collect(Collectors.toSet()));
        for (ListedNode node : nodes) {
            String label = !node.name().isEmpty() ? node.name() : nodes.size() == 1 ? UNNAMED_NODE : node.nodeId();
            Names names =
                    new Names(label, location(node).isEmpty() ? label : hosts.getOrDefault(location(node), label));
            known.put(node.nodeId(), names);
            known.put(label, names);
        }
    }

    /** The node's location, or the empty text if that does not name a host. */
    private static String location(ListedNode node) {
        return node.location().matches("[^/]*/[^/]*/[^/]+") ? node.location() : "";
    }
}
