package io.coffer.gateway.api.admin.hardware;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Host;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.gateway.api.admin.route.Access;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.host.RestartCheck;
import java.util.List;
import java.util.Set;

/** Tells which hosts may be restarted now. A host consists of all nodes that have the same location. Thread-safe. */
public final class RestartOperations {
    private final AdminDependencies dependencies;

    public RestartOperations(AdminDependencies dependencies) {
        this.dependencies = dependencies;
    }

    public record ListedRestart(
            @Meaning("The location of the nodes.") String host,
            @Meaning("The nodes that stop together.") List<String> nodes,

            @Meaning(
                    "NOW if the cluster can spare them, WAIT until other nodes have returned or caught up, or NEVER if it has too few other nodes.")
            String restart,

            @Meaning("A sentence for each reason.") List<String> reasons) {}

    public List<Route> routes() {
        return List.of(Route.route(
                        "ListRestarts",
                        "GET upgrade/restarts",
                        Access.READ_ONLY,
                        "Tells for each host whether the cluster can spare it now. Each answer assumes that no other host is stopped.")
                .query(
                        Field.name("host", "Only this host: its location, the last part of that, or one of its nodes."),
                        Field.name("node", "Only this node, without the other nodes of its host."))
                .lists(ListedRestart.class, this::list));
    }

    private Page<ListedRestart> list(AdminRequest request) throws AdminException, RefusedException, RequestException {
        ClusterMap map = dependencies.metadata().clusterMap();
        List<List<Node>> chosen = choose(map, request.parameter("host"), request.parameter("node"));
        Set<GroupId> silent = dependencies.metadata().silent(map.groups().keySet());
        String configured = dependencies.protections().configured();
        return Page.all(chosen.stream()
                .map(nodes -> {
                    RestartCheck.Result result = RestartCheck.of(map, nodes, silent, configured);
                    return new ListedRestart(
                            Host.locationOf(nodes.getFirst()),
                            nodes.stream().map(Node::label).sorted().toList(),
                            result.verdict().name(),
                            result.reasons());
                })
                .toList());
    }

    private static List<List<Node>> choose(ClusterMap map, String host, String node) throws AdminException {
        if (!node.isEmpty()) {
            if (!host.isEmpty()) {
                throw AdminException.invalid("give 'host' or 'node', not both");
            }
            return List.of(List.of(HardwareNames.node(map, node)));
        }
        return host.isEmpty()
                ? Host.allOf(map).stream().map(Host::nodes).toList()
                : List.of(HardwareNames.host(map, host).nodes());
    }
}
