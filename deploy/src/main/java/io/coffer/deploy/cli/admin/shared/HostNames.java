package io.coffer.deploy.cli.admin.shared;

import io.coffer.common.cluster.Host;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Gives the rows of a table the names that operators use: {@code node}, {@code host}, and {@code disk} as {@code HOST:PATH}.
 * Used by one command.
 */
public final class HostNames {
    /** The node of a single-node deployment has no name. */
    private static final String UNNAMED_NODE = "server";

    private record Names(String node, String host) {}

    private final AdminClient client;
    private final boolean isWanted;

    /** By the ids and the names of the nodes. */
    private final Map<String, Names> known = new HashMap<>();

    private boolean hasAsked;
    private JsonNode nodes = MissingNode.getInstance();

    private HostNames(AdminClient client, boolean isWanted) {
        this.client = client;
        this.isWanted = isWanted;
    }

    public static HostNames of(AdminClient client) {
        return new HostNames(client, true);
    }

    /** With {@code --json}, it leaves the items as the API has sent them. */
    public static HostNames forTables(Invocation admin, AdminClient client) {
        return new HostNames(client, !admin.printsJson());
    }

    /** Changes the items, and returns them. */
    public JsonNode addTo(JsonNode items) {
        if (!isWanted || items.isEmpty()) {
            return items;
        }
        readNodes();
        for (JsonNode item : items) {
            String node = item.path("node").asString(item.path("nodeId").asString(""));
            Names names = known.getOrDefault(node, new Names(node, node));
            String path = item.path("path").asString("");
            ((ObjectNode) item)
                    .put("node", names.node)
                    .put("host", names.host)
                    .put("disk", path.isEmpty() ? item.path("diskId").asString(names.host) : names.host + ":" + path);
        }
        return items;
    }

    /** Like {@link #addTo}, and {@linkplain #markUnreachable marks} the disks of nodes that are down. */
    public JsonNode addToDisks(JsonNode disks) {
        addTo(disks);
        markUnreachable(disks, nodes);
        return disks;
    }

    /** The API keeps the last state that a disk has reported, which says nothing while its node is down. */
    public static void markUnreachable(JsonNode disks, JsonNode nodes) {
        Set<JsonNode> down = nodes.valueStream()
                .filter(node -> node.path("state").asString("").matches("DOWN|LOST"))
                .map(node -> node.path("nodeId"))
                .collect(Collectors.toSet());
        for (JsonNode disk : disks) {
            if (down.contains(disk.path("nodeId"))
                    && !disk.path("state").asString("").equals("FAILED")) {
                ((ObjectNode) disk).put("state", "UNREACHABLE");
            }
        }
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
            nodes = client.list(Map.of(), "nodes");
        } catch (AdminFailure e) {
            // A table is needed most while the cluster is in trouble, and NODE:PATH names a disk too.
            return;
        }
        Map<String, String> hosts =
                Host.names(nodes.valueStream().map(HostNames::location).collect(Collectors.toSet()));
        for (JsonNode node : nodes) {
            String name = node.path("name").asString("");
            String id = node.path("nodeId").asString(name);
            String label = !name.isEmpty() ? name : nodes.size() == 1 ? UNNAMED_NODE : id;
            Names names =
                    new Names(label, location(node).isEmpty() ? label : hosts.getOrDefault(location(node), label));
            known.put(id, names);
            known.put(label, names);
        }
    }

    /** Empty unless it names a host. */
    private static String location(JsonNode node) {
        String location = node.path("location").asString("");
        return location.matches("[^/]*/[^/]*/[^/]+") ? location : "";
    }
}
