package io.coffer.metaserver.background;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.metaserver.consensus.MemberStatus;
import java.util.Map;
import java.util.Optional;

/** What the metaservers host that answer. */
record HostedGroups(ClusterMap map, Map<NodeId, GroupHost.Status> hosted) {
    Optional<MemberStatus> leader(GroupId group) {
        return hosted.values().stream()
                .flatMap(status -> status.members().stream())
                .filter(status -> status.group().equals(group) && status.leads())
                .findFirst();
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
