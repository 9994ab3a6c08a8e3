package io.coffer.gateway.api.admin.hardware;

import io.coffer.common.cluster.Node;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Times;

/** A node in the admin API. */
public record ListedNode(
        String nodeId,
        String name,
        String role,
        @Meaning("UP, DOWN or LOST.") String state,

        @Meaning("Whether it is being drained.") boolean draining,

        @Meaning("The end of its maintenance; empty if it is not in maintenance.")
        String maintenanceUntil,

        String location,
        String address) {
    static ListedNode of(Node node) {
        return new ListedNode(
                node.id().toString(),
                node.name(),
                node.role().word(),
                node.state().name(),
                node.draining(),
                Times.textOrNever(node.maintenanceUntilMillis()),
                node.location(),
                node.address());
    }
}
