package io.coffer.gateway.api.admin.cluster;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.cluster.JoinToken;
import io.coffer.gateway.api.admin.monitoring.CapacityReport;
import io.coffer.gateway.api.admin.monitoring.DiskBackupReport;
import io.coffer.gateway.api.admin.monitoring.ListedAlarm;
import io.coffer.gateway.api.admin.monitoring.ListedCause;
import io.coffer.gateway.api.admin.monitoring.ToleratedFailures;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Times;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The documents of the admin interface about nodes, disks and volumes, as {@code docs/reference/admin-api.md} describes them. */
final class ClusterJson {
    private ClusterJson() {}

    record ListedNode(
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
                    roleName(node.role()),
                    node.state().name(),
                    node.draining(),
                    Times.textOrNever(node.maintenanceUntilMillis()),
                    node.location(),
                    node.address());
        }
    }

    /** The role under which the API lists a host token. */
    static final String HOST_ROLE = "host";

    record CreatedToken(
            @Meaning("It is never shown again.") String token,
            String id,
            String role,
            String expires,

            @Meaning("For the role host, the command that joins a host; otherwise empty.")
            String joinLine) {
        @Override
        public String toString() {
            return "CreatedToken[" + id + "]";
        }
    }

    record ListedToken(
            String id,
            String role,
            @Meaning("OPEN, USED or EXPIRED.") String state,

            @Meaning("The node that used it; empty while it is unused.")
            String nodeId,

            String expires) {
        static ListedToken of(JoinToken token, long nowMillis) {
            NodeId user = token.node();
            String state = user != null ? "USED" : token.expiresMillis() <= nowMillis ? "EXPIRED" : "OPEN";
            return new ListedToken(
                    token.id(),
                    token.forHosts() ? HOST_ROLE : roleName(token.role()),
                    state,
                    user == null ? "" : user.toString(),
                    Times.text(token.expiresMillis()));
        }
    }

    record ListedGroup(
            String groupId,
            String kind,
            @Meaning("The preferred one.") String leader,
            List<String> members,

            @Meaning("Members that are still joining or lag far behind.")
            List<String> behind,

            @Meaning("The approximate size of one member; 0 before cluster version 6.")
            long sizeBytes,

            @Meaning("Commands and queries, averaged over about a day.")
            long requestsPerSecond,

            @Meaning("The member that is being replaced; empty if none is.")
            String movingFrom,

            @Meaning("The metaserver that replaces it.") String movingTo,

            @Meaning(
                    "Members on draining metaservers. Each stays until it can leave without lowering the group's tolerance.")
            List<String> draining,

            @Meaning("The number of its partitions; null without splits=true, or if the group does not tell.") @Nullable
            Integer partitions,

            @Meaning(
                    "NONE, COUNTING the keys of a cut, WAITING to fork, PAUSED for the fork, CLEANING up after it, or UNKNOWN.")
            String split,

            @Meaning("The reason why the split does not advance; empty if none is known.")
            String splitObstacle,

            @Meaning("The member that leads it now; empty without splits=true, or if the group does not answer.")
            String currentLeader,

            @Meaning(
                    "The requests to its partitions since the previous measurement, over at least five seconds; null like partitions.")
            @Nullable
            Long currentRequestsPerSecond) {
        static ListedGroup of(
                ClusterMap map,
                MetadataGroup group,
                SplitSurvey.Split split,
                @Nullable NodeId leader,
                SplitSurvey.@Nullable Load load) {
            MetadataGroup.Move move = group.move();
            List<String> members = names(map, group.members());
            return new ListedGroup(
                    Integer.toString(group.id().value()),
                    group.id().isSystem() ? "system" : "buckets",
                    members.getFirst(),
                    members,
                    names(map, group.behind()),
                    group.load().bytes(),
                    group.load().requestsPerSecond(),
                    move == null ? "" : name(map, move.from()),
                    move == null ? "" : name(map, move.to()),
                    group.members().stream()
                            .map(map.nodes()::get)
                            .filter(node -> node != null && node.draining())
                            .map(Node::label)
                            .toList(),
                    load == null ? null : load.partitions(),
                    split.stage().name(),
                    split.obstacle(),
                    leader == null ? "" : name(map, leader),
                    load == null ? null : load.requestsPerSecond());
        }

        private static List<String> names(ClusterMap map, List<NodeId> nodes) {
            return nodes.stream().map(id -> name(map, id)).toList();
        }
    }

    record ListedVolume(
            String volumeId,
            long epoch,
            String policy,
            String scheme,
            String state,
            @Meaning("Members that may lack chunks.") int behind,
            List<VolumeMember> members) {
        record VolumeMember(
                String nodeId,
                String node,
                String diskId,

                @Meaning("The time since which it may lack chunks; empty if it is complete.")
                String behindSince) {}

        static ListedVolume of(ClusterMap map, Volume volume) {
            return new ListedVolume(
                    Long.toString(volume.id().value()),
                    volume.epoch(),
                    volume.policy(),
                    volume.scheme().toString(),
                    volume.state().name(),
                    (int) volume.members().stream()
                            .filter(member -> !member.isCurrent())
                            .count(),
                    volume.members().stream().map(member -> of(map, member)).toList());
        }

        private static VolumeMember of(ClusterMap map, Member member) {
            return new VolumeMember(
                    member.node().toString(),
                    name(map, member.node()),
                    member.disk().toString(),
                    member.isCurrent()
                            ? ""
                            : Instant.ofEpochMilli(member.behindSinceMillis()).toString());
        }
    }

    /** The state of the cluster. */
    record Status(
            @Meaning("The release of the process that answers.")
            String version,

            String clusterId,
            boolean ready,

            @Meaning("Why it can't serve; empty when it can.")
            String notReady,

            @Meaning(
                    "Redundancy of volumes and metadata groups; not WHOLE (healthy) while temporarily replicated extents or damaged chunks wait.")
            String redundancy,

            long uptimeSeconds,
            int nodes,
            int nodesDown,
            int nodesInMaintenance,
            int healthyDisks,
            int readOnlyDisks,
            int failedDisks,
            int drainingDisks,
            int volumes,
            int openVolumes,
            int degradedVolumes,

            @Meaning("Those with more members in one failure domain than their rule allows.")
            int crowdedVolumes,

            @Meaning("Extents that are kept as copies until they can be coded.")
            long standIns,

            @Meaning("The backlog of each site that writes do not wait for.")
            List<BacklogJson> siteBacklogs,

            @Meaning("The size of the disks that have not failed.")
            long totalBytes,

            long freeBytes,

            @Meaning("The size of the orphan chunks that await an operator's decision.")
            long heldOrphanBytes,

            @Meaning("When the last good backup was made.") String lastBackup,
            @Meaning("Whether a scheduled backup is late.") boolean backupOverdue,
            String backupProblem,

            @Meaning("Says that an upgrade waits to be finished; empty if none does.")
            String unfinishedUpgrade,

            List<SharedAddressRoutes.ListedAddress> sharedAddresses,
            @Meaning("Those that aren't healthy, and why.") List<DiskOperations.ListedDisk> troubledDisks,
            @Meaning("The most urgent come first.") List<ListedAlarm> alarms,

            @Meaning("The state of the store in a few sentences.")
            String summary,

            @Meaning("One entry for each fault, with its consequences. The most urgent come first.")
            List<ListedCause> causes,

            @Meaning("Conditions that are worth knowing but raise no alarm.")
            List<ListedCause> notices,

            List<ToleratedFailures> tolerance,
            CapacityReport capacity,
            int hosts,
            @Meaning("The hosts on which no node is up.") int hostsDown,
            DiskBackupReport diskBackup) {}

    static String roleName(Node.Role role) {
        return role.name().toLowerCase(Locale.ROOT);
    }

    /** A node's label, or its id if it is not on the map. */
    static String name(ClusterMap map, NodeId id) {
        Node node = map.nodes().get(id);
        return node == null ? id.toString() : node.label();
    }

    /** A single-node deployment has no name on the map, and commands call it {@code server}. */
    static String nameOrServer(ClusterMap map, NodeId id) {
        Node node = map.nodes().get(id);
        return node != null && node.name().isEmpty() && map.nodes().size() == 1 ? "server" : name(map, id);
    }
}
