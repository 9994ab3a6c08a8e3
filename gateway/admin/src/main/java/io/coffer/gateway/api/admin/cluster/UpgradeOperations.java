package io.coffer.gateway.api.admin.cluster;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.VersionObstacles;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.ClusterIdReply;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.rewrite.EncryptionProgress;
import io.coffer.common.metadata.rewrite.PlaintextQuery;
import io.coffer.gateway.access.identity.NamedPrincipals;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.health.ClusterHealth;
import io.coffer.gateway.feature.upgrade.UpgradeReadiness;
import io.coffer.gateway.store.metadata.MetadataService;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** Upgrades in the admin interface: what would stand in the way of one, how far it is, and its end. Thread-safe. */
public final class UpgradeOperations {

    private final MetadataService metadata;
    private final NamedPrincipals principals;
    private final BooleanSupplier copied;
    private final ClusterHealth health;

    /** @param copied whether every directory of a store of one process has a copy of the metadata */
    UpgradeOperations(
            MetadataService metadata, NamedPrincipals principals, BooleanSupplier copied, ClusterHealth health) {
        this.metadata = metadata;
        this.principals = principals;
        this.copied = copied;
        this.health = health;
    }

    public record UpgradeStatus(
            @Meaning("The cluster version.") int version,

            @Meaning("The newest version that any node knows.")
            int newest,

            @Meaning("Whether the cluster has the newest version.")
            boolean finished,

            @Meaning("The obstacles to reaching the newest version.")
            List<String> waitsFor,

            List<UpgradedNode> nodes) {}

    public record UpgradedNode(
            String node,
            String role,
            String state,

            @Meaning("The versions, such as 1 to 2; empty from one that wasn't heard.")
            String knows) {}

    /** Obstacles and warnings are a sentence each. Warnings leave the cluster ready. */
    public record UpgradeCheck(
            boolean ready,

            @Meaning("A sentence for each obstacle.") List<String> obstacles,

            @Meaning("Remarks that do not block the upgrade.")
            List<String> warnings) {}

    UpgradeStatus status(AdminRequest request) throws RefusedException, RequestException {
        return status();
    }

    private UpgradeStatus status() throws RefusedException, RequestException {
        return status(metadata.clusterMap(), metadata.query(new ClusterQuery.GetClusterId()));
    }

    private static UpgradeStatus status(ClusterMap map, ClusterIdReply cluster) {
        int newest = cluster.nodes().entrySet().stream()
                .filter(node -> map.nodes().containsKey(node.getKey()))
                .mapToInt(node -> node.getValue().newest())
                .reduce(cluster.version(), Math::max);
        boolean finished = newest == cluster.version();
        return new UpgradeStatus(
                cluster.version(),
                newest,
                finished,
                finished ? List.of() : VersionObstacles.of(map, cluster.nodes(), newest),
                map.nodes().values().stream()
                        .sorted(Comparator.comparing(Node::role).thenComparing(Node::label))
                        .map(node -> new UpgradedNode(
                                node.label(), node.role().word(), node.state().name(), knows(cluster.nodes(), node)))
                        .toList());
    }

    private static String knows(Map<NodeId, KnownVersions> nodes, Node node) {
        KnownVersions known = nodes.get(node.id());
        return known == null ? "" : known.toString();
    }

    /** Takes the cluster to the newest version that its nodes know, for good. */
    UpgradeStatus finish(AdminRequest request) throws AdminException, RefusedException, RequestException {
        boolean ignoreAway = request.flag("ignoreAway");
        ClusterMap map = metadata.clusterMap();
        ClusterIdReply cluster = metadata.query(new ClusterQuery.GetClusterId());
        UpgradeStatus before = status(map, cluster);
        if (before.finished()) {
            return before;
        }
        List<String> firm = VersionObstacles.ignoringAwayDataservers(map, cluster.nodes(), before.newest());
        List<String> obstacles = ignoreAway ? firm : before.waitsFor();
        if (!obstacles.isEmpty()) {
            String remedy = obstacles.equals(firm)
                    ? ""
                    : ". To go on without dataservers that are away, and keep their disks, run "
                            + VersionObstacles.FINISH_WITHOUT_AWAY;
            throw new AdminException(
                    409,
                    "UpgradeUnfinished",
                    "the cluster stays at version " + before.version() + ": " + String.join(", ", obstacles) + remedy);
        }
        if (before.version() < KnownVersions.RELEASE_0_6) {
            // No gateway of an earlier release is left to add such grants, and a failure leaves the call to be
            // repeated.
            principals.endUnheldGrants();
            requireGroupsAt(before.version());
        }
        // The leader looks once more: only it knows who was heard until now.
        metadata.submit(new ClusterCommand.RaiseClusterVersion(before.newest()));
        return status();
    }

    /**
     * A new bucket group learns the cluster's version within seconds. If it skipped the present one, it would count as a group that has always
     * encrypted, and its plaintext would stay. A fork has the version of its parent.
     */
    private void requireGroupsAt(int version) throws AdminException, RefusedException, RequestException {
        for (GroupId group : metadata.clusterMap().bucketGroups()) {
            if (!group.isForked()
                    && metadata.query(group, new PlaintextQuery.GetEncryptionProgress())
                            .equals(EncryptionProgress.NOT_NEEDED)) {
                throw new AdminException(
                        409,
                        "UpgradeUnfinished",
                        "the cluster stays at version " + version + ": metadata group " + group.value()
                                + " is still starting. Try again in a few seconds");
            }
        }
    }

    UpgradeCheck check(AdminRequest request) throws RefusedException, RequestException {
        UpgradeReadiness readiness = UpgradeReadiness.of(metadata.clusterMap(), metadata, health, copied);
        List<String> warnings = new ArrayList<>(readiness.warnings());
        // The command cannot find these, because only a bucket's owner may read its policy.
        List<String> buckets =
                metadata.hasReached(KnownVersions.RELEASE_0_6) ? List.of() : principals.bucketsWithUnheldNames();
        if (!buckets.isEmpty()) {
            warnings.add(
                    "the policies of the buckets " + String.join(", ", buckets)
                            + " name a user or role that was deleted. A new one of that name no longer gets those grants, so the owner must then store the policy again");
        }
        return new UpgradeCheck(readiness.obstacles().isEmpty(), readiness.obstacles(), warnings);
    }
}
