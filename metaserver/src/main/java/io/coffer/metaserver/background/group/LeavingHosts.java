package io.coffer.metaserver.background.group;

import io.coffer.common.backup.disk.DiskBackupState;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Host;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.metaserver.background.step.Calls;
import java.util.List;
import java.util.function.BiPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Removes the nodes of leaving hosts that nothing needs any more. The nodes of a host go together, so that one that returns is never half accepted. */
final class LeavingHosts {
    private static final Logger LOG = LoggerFactory.getLogger(LeavingHosts.class);

    private LeavingHosts() {}

    static void remove(HostedGroups look, Calls calls)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        List<Node> unused = removable(look);
        if (unused.isEmpty()) {
            return;
        }
        boolean destroysKeys =
                calls.ask(GroupId.SYSTEM, new ClusterQuery.GetClusterId()).version() >= KnownVersions.RELEASE_0_6;
        DiskBackupState backup =
                destroysKeys ? DiskBackupState.in(calls.systemGroup()).read().value() : DiskBackupState.NONE;
        for (Node node : withoutBackup(look.map(), backup, unused)) {
            calls.submit(GroupId.SYSTEM, new NodeCommand.RemoveNode(node.id(), destroysKeys));
            LOG.info("{} has left the cluster with its host", node.label());
        }
    }

    /** A host stays until the backup on its working disks has moved and is destroyed there. */
    static List<Node> withoutBackup(ClusterMap map, DiskBackupState backup, List<Node> unused) {
        return Host.allOf(map).stream()
                .filter(host -> host.disks().stream()
                        .noneMatch(disk -> map.isDraining(disk.id()) && backup.holdsBack(map, disk)))
                .flatMap(host -> host.nodes().stream())
                .filter(unused::contains)
                .toList();
    }

    private static List<Node> removable(HostedGroups look) {
        return removable(
                look.map(),
                (group, node) -> look.leader(group.id())
                        .filter(leader -> leader.stable()
                                && look.isConfirmed(leader)
                                && !leader.nodes().contains(node))
                        .isPresent());
    }

    /** @param hasLeft whether a group's own log has ended a node's vote, which happens later than in the map */
    static List<Node> removable(ClusterMap map, BiPredicate<MetadataGroup, NodeId> hasLeft) {
        if (map.nodes().values().stream().noneMatch(Node::isDeparting)) {
            return List.of();
        }
        return Host.allOf(map).stream()
                .filter(host -> !host.hasLastGateway(map))
                .map(host -> host.nodes().stream()
                        .filter(node -> node.departure() == Node.Departure.LEAVING)
                        .toList())
                .filter(nodes -> nodes.stream().allMatch(node -> isUnused(map, node, hasLeft)))
                .flatMap(List::stream)
                .toList();
    }

    private static boolean isUnused(ClusterMap map, Node node, BiPredicate<MetadataGroup, NodeId> hasLeft) {
        return map.volumesOn(node.id()).isEmpty()
                && (node.role() != Node.Role.METASERVER
                        || map.groups().values().stream()
                                .allMatch(group -> !group.uses(node.id()) && hasLeft.test(group, node.id())));
    }
}
