package io.coffer.common.cluster;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.codec.Messages;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.proto.metadata.ValueMessages;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A Raft group of metadata and its intended members, with the preferred leader first. The group's own log is authoritative for its membership;
 * this entry tells callers where to find the group, and is the target of membership changes.
 *
 * @param founding whether its only member may still have to create the group; afterwards it is never created again, because a second group
 *     with the same id would start empty
 * @param behind the members that have not joined yet or lack much of the log, and so cannot take over from another member
 * @param move the replacement of a member that is under way; {@code members} changes only when it is complete
 */
public record MetadataGroup(
        GroupId id,
        List<NodeId> members,
        boolean founding,
        List<NodeId> behind,
        @Nullable Move move,
        GroupLoad load) {
    /** The replacement of one member by another metaserver. */
    public record Move(NodeId from, NodeId to) {}

    public MetadataGroup {
        members = List.copyOf(members);
        behind = List.copyOf(behind);
    }

    public MetadataGroup(GroupId id, List<NodeId> members, boolean founding, List<NodeId> behind) {
        this(id, members, founding, behind, null, GroupLoad.NONE);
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
                id, members, founding, members.stream().filter(nodes::contains).toList(), move, load);
    }

    public MetadataGroup withMove(@Nullable Move other) {
        return new MetadataGroup(id, members, founding, behind, other, load);
    }

    public MetadataGroup withLoad(GroupLoad other) {
        return new MetadataGroup(id, members, founding, behind, move, other);
    }

    public List<NodeId> membersExcept(NodeId node) {
        return members.stream().filter(member -> !member.equals(node)).toList();
    }

    /** Returns the group as it will be when its move, if any, is complete. */
    public MetadataGroup afterMove() {
        if (move == null) {
            return this;
        }
        List<NodeId> after = new ArrayList<>(membersExcept(move.from()));
        after.add(move.to());
        return new MetadataGroup(id, after).withBehind(behind).withLoad(load);
    }

    /** Whether a node is a member or the target of the move. */
    public boolean uses(NodeId node) {
        return members.contains(node) || move != null && move.to().equals(node);
    }

    public ValueMessages.MetadataGroup toMessage() {
        ValueMessages.MetadataGroup.Builder m = ValueMessages.MetadataGroup.newBuilder()
                .setId(id.value())
                .addAllMembers(Messages.map(members, IdCodec::encode))
                .setFounding(founding)
                .addAllBehind(Messages.map(behind, IdCodec::encode));
        if (move != null) {
            m.getMoveBuilder().setFrom(IdCodec.encode(move.from())).setTo(IdCodec.encode(move.to()));
        }
        if (!load.equals(GroupLoad.NONE)) {
            m.setLoad(load.toMessage());
        }
        return m.build();
    }

    public static MetadataGroup fromMessage(ValueMessages.MetadataGroup m) {
        return new MetadataGroup(
                new GroupId(m.getId()),
                Messages.map(m.getMembersList(), IdCodec::node),
                m.getFounding(),
                Messages.map(m.getBehindList(), IdCodec::node),
                m.hasMove()
                        ? new Move(
                                IdCodec.node(m.getMove().getFrom()),
                                IdCodec.node(m.getMove().getTo()))
                        : null,
                GroupLoad.fromMessage(m.getLoad()));
    }
}
