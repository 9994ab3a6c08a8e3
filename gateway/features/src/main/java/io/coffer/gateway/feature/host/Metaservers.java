package io.coffer.gateway.feature.host;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.GroupMoves;
import io.coffer.common.cluster.GroupSize;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.host.HostException.Reason;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Protections;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Puts metaservers into the metadata groups, and takes them out. Thread-safe; blocks. */
public record Metaservers(MetadataService metadata, Protections protections) {

    /**
     * Ends the drain of a metaserver. Up to five metaservers then have every group, so that five tolerate two failures under any policy. That
     * includes those whose members have just moved to the new one. Further metaservers get their share by moves.
     */
    public void add(Node added) throws RefusedException, RequestException {
        if (added.draining()) {
            metadata.submit(new NodeCommand.SetNodeDraining(added.id(), false));
        }
        ClusterMap map = metadata.clusterMap();
        List<NodeId> all = Stream.concat(Stream.of(added), available(map))
                .map(Node::id)
                .distinct()
                .toList();
        if (all.size() > GroupSize.FOR_TWO_LOSSES) {
            return;
        }
        for (MetadataGroup group : map.groups().values()) {
            if (!group.members().containsAll(all)) {
                setMembers(
                        group,
                        Stream.concat(group.members().stream(), all.stream())
                                .distinct()
                                .toList());
            }
        }
    }

    /** Drains a metaserver, and also takes it out of the groups that a drain leaves alone because their tolerance would fall. */
    public void remove(ClusterMap map, Node node) throws HostException, RefusedException, RequestException {
        for (MetadataGroup group : groupsOf(map, node)) {
            requireDispensable(map, group, node);
        }
        metadata.submit(new NodeCommand.SetNodeDraining(node.id(), true));
        leaveGroups(node);
    }

    /** Takes a draining metaserver out of the groups that its drain would not leave. */
    void leaveGroups(Node node) throws RefusedException, RequestException {
        boolean drains = node.state() == Node.State.UP;
        ClusterMap map = metadata.clusterMap();
        GroupMoves moves = new GroupMoves(map, _ -> Long.MAX_VALUE);
        for (MetadataGroup group : groupsOf(map, node)) {
            List<NodeId> members = new ArrayList<>(group.membersExcept(node.id()));
            // An even group needs no replacement to keep its tolerance.
            if (group.members().size() % 2 == 1) {
                if (drains && moves.canDrain(group, node.id())) {
                    continue;
                }
                moves.newMember(new MetadataGroup(group.id(), members).withLoad(group.load()))
                        .ifPresent(members::add);
            }
            setMembers(group, members);
        }
    }

    private void requireDispensable(ClusterMap map, MetadataGroup group, Node node)
            throws HostException, RequestException {
        int members = group.members().size();
        if (members == 1) {
            throw new HostException(
                    Reason.IN_USE,
                    "it is the only member of group " + group.id().value());
        }
        if (node.state() == Node.State.UP
                && !node.draining()
                && available(map).allMatch(other -> group.members().contains(other.id()))
                && members <= GroupSize.wanted(map, List.of(protections.configured()))) {
            throw new HostException(
                    Reason.IN_USE,
                    "group %d has only %d members and no replacement for it: add another metaserver first, or drain this one"
                            .formatted(group.id().value(), members));
        }
    }

    private static List<MetadataGroup> groupsOf(ClusterMap map, Node node) {
        return map.groups().values().stream()
                .filter(group -> group.members().contains(node.id()))
                .toList();
    }

    private static Stream<Node> available(ClusterMap map) {
        return map.nodes().values().stream().filter(GroupMoves::takesMembers);
    }

    private void setMembers(MetadataGroup group, List<NodeId> members) throws RefusedException, RequestException {
        metadata.submit(new NodeCommand.SetGroup(new MetadataGroup(group.id(), members)));
    }
}
