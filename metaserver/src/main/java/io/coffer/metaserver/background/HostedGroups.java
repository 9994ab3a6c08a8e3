package io.coffer.metaserver.background;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.metaserver.consensus.MemberStatus;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** What the metaservers host that answer. */
record HostedGroups(ClusterMap map, Map<NodeId, GroupHost.Status> hosted) {
    Optional<MemberStatus> leader(GroupId group) {
        return hosted.values().stream()
                .flatMap(status -> status.members().stream())
                .filter(status -> status.group().equals(group) && status.leads())
                .findFirst();
    }

    /** Whether a majority of intact members has the leader's configuration, so that no election can bring an earlier one back. */
    boolean isConfirmed(MemberStatus leader) {
        Set<NodeId> members = Set.copyOf(leader.nodes());
        long agreeing = members.stream()
                .map(hosted::get)
                .filter(Objects::nonNull)
                .flatMap(server -> server.members().stream())
                .filter(status -> status.group().equals(leader.group())
                        && status.stable()
                        && !status.damaged()
                        && Set.copyOf(status.nodes()).equals(members))
                .count();
        return agreeing > members.size() / 2;
    }

    /** The free bytes of a metaserver; 0 if it does not answer. */
    long room(NodeId node) {
        GroupHost.Status there = hosted.get(node);
        return there == null ? 0 : there.roomBytes();
    }

    boolean isThere(NodeId node) {
        return hosted.containsKey(node);
    }

    boolean isTight(NodeId node) {
        GroupHost.Status there = hosted.get(node);
        return there != null && there.tight();
    }

    /** Whether a metaserver has found damage in its member of a group. */
    boolean isDamaged(NodeId node, GroupId group) {
        GroupHost.Status there = hosted.get(node);
        return there != null
                && there.members().stream().anyMatch(status -> status.group().equals(group) && status.damaged());
    }

    /** Whether a metaserver answers, and has nothing of a group. */
    boolean lacks(NodeId node, GroupId group) {
        GroupHost.Status there = hosted.get(node);
        return there != null
                && there.members().stream().noneMatch(status -> status.group().equals(group));
    }
}
