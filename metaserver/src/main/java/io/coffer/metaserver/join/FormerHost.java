package io.coffer.metaserver.join;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.cluster.HostConfigurations;
import io.coffer.common.rpc.HostCheck;
import io.coffer.common.rpc.Invitation;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The absent host whose place a reinstalled one takes.
 *
 * @param dataserver present if all disks are still that node's, so that it simply returns and nothing is rebuilt
 */
record FormerHost(String name, String location, List<Node> nodes, Optional<NodeId> dataserver) {
    private static final String OF_DATASERVER = "-dataserver";

    /** Finds the host with the applicant's name, or else the one from which it has more than half of the disks. */
    static Optional<FormerHost> find(ClusterMap map, HostAdmission.Host host, Predicate<Node> isAbsent) {
        List<Node> owners = host.past().formerNodes().stream()
                .flatMap(id -> Stream.ofNullable(map.nodes().get(id)))
                .toList();
        String name = !nodesOf(map, host.name()).isEmpty()
                ? host.name()
                : owners.stream()
                        .filter(node -> node.name().endsWith(OF_DATASERVER))
                        .filter(node -> 2L * Collections.frequency(owners, node)
                                > map.disks().values().stream()
                                        .filter(disk ->
                                                disk.node().equals(node.id()) && disk.state() != Disk.State.FAILED)
                                        .count())
                        .max(Comparator.comparingInt(node -> Collections.frequency(owners, node)))
                        .map(node -> node.name().substring(0, node.name().length() - OF_DATASERVER.length()))
                        .orElse(host.name());
        List<Node> nodes = nodesOf(map, name);
        if (nodes.isEmpty() || !nodes.stream().allMatch(isAbsent)) {
            return Optional.empty();
        }
        return Optional.of(new FormerHost(
                name,
                nodes.getFirst().location(),
                nodes,
                nodes.stream()
                        .filter(node -> name.equals(host.name()) && !node.isDeparting())
                        .filter(node -> !owners.isEmpty() && owners.stream().allMatch(node::equals))
                        .map(Node::id)
                        .findFirst()));
    }

    static List<Node> nodesOf(ClusterMap map, String host) {
        return map.nodes().values().stream().filter(node -> isOf(node, host)).toList();
    }

    static boolean isOf(Node node, String host) {
        return node.name().equals(host + "-" + node.role().word());
    }

    /** The nodes that need a successor. */
    List<NodeId> succeeded() {
        return nodes.stream()
                .filter(node -> !node.isDeparting() && !dataserver.equals(Optional.of(node.id())))
                .map(Node::id)
                .toList();
    }

    /** The line of a recovery gives settings to every host, because the recovered map has no gateway by which to know one without disks. */
    static HostCheck.Return answer(
            HostAdmission.Host host,
            Optional<FormerHost> former,
            ClusterId cluster,
            boolean recovering,
            HostConfigurations settings,
            boolean forgotten,
            List<NodeId> refused) {
        String location = former.map(FormerHost::location).orElse("");
        return new HostCheck.Return(
                cluster,
                recovering,
                former.map(FormerHost::name).orElse(""),
                location,
                former.flatMap(FormerHost::dataserver),
                former.isPresent() || host.tokenId().equals(Invitation.RECOVERY_ID)
                        ? settings.forHost(former.isPresent() ? location : settings.locationOf(host.name()))
                        : HostConfigurations.NONE,
                forgotten,
                refused);
    }
}
