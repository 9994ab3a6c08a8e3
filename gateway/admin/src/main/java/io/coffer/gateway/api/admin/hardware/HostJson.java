package io.coffer.gateway.api.admin.hardware;

import io.coffer.gateway.api.admin.route.Meaning;
import java.util.List;

/** The answers of the routes for hosts. */
public final class HostJson {
    private HostJson() {}

    public record ListedHost(
            String name,
            String location,
            @Meaning("UP, PARTLY_DOWN or DOWN.") String state,
            List<String> roles,
            List<String> nodeIds,
            int disks,
            int failedDisks,

            @Meaning("The classes of its disks, in alphabetical order.")
            List<String> diskClasses,

            @Meaning("The size of its disks that have not failed.")
            long totalBytes,

            long freeBytes,

            @Meaning("MAINTENANCE, DRAINING, DRAINED, AWAITING_SUCCESSOR or LEAVING; empty in ordinary service.")
            String task,

            @Meaning("The end of its maintenance; empty if it is not in maintenance.")
            String maintenanceUntil,

            @Meaning("The volumes that need its disks.") int volumes,

            @Meaning("The metadata groups that have a member on it.")
            int groups,

            @Meaning("The bytes that still have to move while it is drained or leaves.")
            long leftBytes,

            @Meaning("The reason why its task cannot finish; empty if there is none.")
            String obstacle) {}

    public record ShownHost(
            ListedHost host,
            List<ListedNode> nodes,
            List<DiskOperations.ListedDisk> disks,

            @Meaning("The volumes that are at risk while it is down, together with the nodes in maintenance.")
            long volumesAtRiskWithout) {}

    public record Replacement(
            ListedHost host,

            @Meaning("The command for the successor. It is secret, and never shown again.")
            String joinLine,

            @Meaning("The end of the line's validity.") String expires) {}
}
