package io.coffer.common.cluster;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.codec.Messages;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.proto.metadata.ValueMessages;
import java.util.Collection;
import java.util.List;

/**
 * A Raft group of metadata and its intended members, with the preferred leader first. The group's own log is authoritative for its membership;
 * this entry tells callers where to find the group, and is the target of membership changes.
 *
 * @param founding whether its only member may still have to create the group; afterwards it is never created again, because a second group
 *     with the same id would start empty
 * @param behind the members that have not joined yet or lack much of the log, and so cannot take over from another member
 */
public record MetadataGroup(GroupId id, List<NodeId> members, boolean founding, List<NodeId> behind) {
    public MetadataGroup {
        members = List.copyOf(members);
        behind = List.copyOf(behind);
    }

    public MetadataGroup(GroupId id, List<NodeId> members, boolean founding) {
        this(id, members, founding, List.of());
    }

    /** A group that has already been created. */
    public MetadataGroup(GroupId id, List<NodeId> members) {
        this(id, members, false);
    }

    /** Returns the same group, in which exactly the members among these nodes are behind. */
    public MetadataGroup withBehind(Collection<NodeId> nodes) {
        return new MetadataGroup(
                id, members, founding, members.stream().filter(nodes::contains).toList());
    }

    public ValueMessages.MetadataGroup toMessage() {
        return ValueMessages.MetadataGroup.newBuilder()
                .setId(id.value())
                .addAllMembers(Messages.map(members, IdCodec::encode))
                .setFounding(founding)
                .addAllBehind(Messages.map(behind, IdCodec::encode))
                .build();
    }

    public static MetadataGroup fromMessage(ValueMessages.MetadataGroup m) {
        return new MetadataGroup(
                new GroupId(m.getId()),
                Messages.map(m.getMembersList(), IdCodec::node),
                m.getFounding(),
                Messages.map(m.getBehindList(), IdCodec::node));
    }
}
