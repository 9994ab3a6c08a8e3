package io.coffer.common.metadata.cluster;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.GroupLoad;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.codec.IdCodec;
import io.coffer.common.codec.Messages;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.SystemGroupCommand;
import io.coffer.proto.metadata.AdoptionMessages;
import io.coffer.proto.metadata.ClusterMessages;
import io.coffer.proto.metadata.CommandMessages;
import io.coffer.proto.metadata.FaultMessages;
import java.util.Collection;
import java.util.List;

/** Commands that change the nodes, disks and metadata groups on the cluster map. */
public sealed interface NodeCommand<R extends Reply> extends SystemGroupCommand<R> {
    /**
     * Adds a node, or takes over its new addresses at its start: it is UP then, and keeps its drain and its maintenance. INVALID_ARGUMENT when
     * another node has the name, or when the node had another role.
     */
    record RegisterNode(Node node) implements NodeCommand<Reply.Done> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getRegisterNodeBuilder().setNode(node.toMessage());
        }

        public static RegisterNode fromMessage(ClusterMessages.RegisterNode m) {
            return new RegisterNode(Node.fromMessage(m.getNode()));
        }
    }

    /** What the leader's heartbeats say of a node. LOST ends its maintenance. NO_SUCH_NODE. */
    record SetNodeState(NodeId node, Node.State state) implements NodeCommand<Reply.Done> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getSetNodeStateBuilder().setNode(IdCodec.encode(node)).setState(state.toMessage());
        }

        public static SetNodeState fromMessage(ClusterMessages.SetNodeState m) {
            return new SetNodeState(IdCodec.node(m.getNode()), Node.State.fromMessage(m.getState()));
        }
    }

    /** NO_SUCH_NODE. */
    record SetNodeDraining(NodeId node, boolean draining) implements NodeCommand<Reply.Done> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getSetNodeDrainingBuilder().setNode(IdCodec.encode(node)).setDraining(draining);
        }

        public static SetNodeDraining fromMessage(ClusterMessages.SetNodeDraining m) {
            return new SetNodeDraining(IdCodec.node(m.getNode()), m.getDraining());
        }
    }

    /**
     * Begins, changes or ends the maintenance of a node. NO_SUCH_NODE; STALE_EPOCH if the maintenance of any node has changed since the sender
     * has looked, so that two operators cannot each take down a node on which the other one relies.
     *
     * @param untilMillis 0 ends it
     * @param expectedEnds the result of {@link #ends} for the nodes as the sender knows them
     */
    record SetNodeMaintenance(NodeId node, long untilMillis, List<Long> expectedEnds)
            implements NodeCommand<Reply.Done> {
        public SetNodeMaintenance {
            expectedEnds = List.copyOf(expectedEnds);
        }

        public static SetNodeMaintenance of(ClusterMap known, NodeId node, long untilMillis) {
            return new SetNodeMaintenance(node, untilMillis, ends(known.nodes().values()));
        }

        /** The times at which the maintenance of some nodes ends, in ascending order. */
        public static List<Long> ends(Collection<Node> nodes) {
            return nodes.stream()
                    .filter(Node::isInMaintenance)
                    .map(Node::maintenanceUntilMillis)
                    .sorted()
                    .toList();
        }

        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getSetNodeMaintenanceBuilder()
                    .setNode(IdCodec.encode(node))
                    .setUntilMillis(untilMillis)
                    .addAllExpectedEnds(expectedEnds);
        }

        public static SetNodeMaintenance fromMessage(ClusterMessages.SetNodeMaintenance m) {
            return new SetNodeMaintenance(IdCodec.node(m.getNode()), m.getUntilMillis(), m.getExpectedEndsList());
        }
    }

    /** Begins or cancels the drain of one disk. The drain outlasts restarts and adoptions of the disk. NO_SUCH_DISK. */
    record SetDiskDraining(DiskId disk, boolean draining) implements NodeCommand<Reply.Done> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getSetDiskDrainingBuilder().setDisk(IdCodec.encode(disk)).setDraining(draining);
        }

        public static SetDiskDraining fromMessage(ClusterMessages.SetDiskDraining m) {
            return new SetDiskDraining(IdCodec.disk(m.getDisk()), m.getDraining());
        }
    }

    /**
     * Takes a node and its disks off the map, for good: from then on whatever it asks is refused with NODE_REMOVED. NODE_IN_USE while a
     * volume or a metadata group has a member there.
     */
    record RemoveNode(NodeId node) implements NodeCommand<Reply.Done> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getRemoveNodeBuilder().setNode(IdCodec.encode(node));
        }

        public static RemoveNode fromMessage(ClusterMessages.RemoveNode m) {
            return new RemoveNode(IdCodec.node(m.getNode()));
        }
    }

    /**
     * Adds a disk, or updates its path when its node starts. Every volume member on it is behind from then on: since shortly before
     * the last report, or from the start if {@code sequence} is lower than one that was reported, which makes it an old image.
     *
     * @param sequence of its last durable commit
     */
    record RegisterDisk(Disk disk, long sequence) implements NodeCommand<Reply.Done> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getRegisterDiskBuilder().setDisk(disk.toMessage()).setSequence(sequence);
        }

        public static RegisterDisk fromMessage(ClusterMessages.RegisterDisk m) {
            return new RegisterDisk(Disk.fromMessage(m.getDisk()), m.getSequence());
        }
    }

    /** @param sequence of its last durable commit */
    record ReportDisk(DiskId disk, Disk.State state, long totalBytes, long freeBytes, long sequence)
            implements NodeCommand<Reply.Done> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getReportDiskBuilder()
                    .setDisk(IdCodec.encode(disk))
                    .setState(state.toMessage())
                    .setTotalBytes(totalBytes)
                    .setFreeBytes(freeBytes)
                    .setSequence(sequence);
        }

        public static ReportDisk fromMessage(ClusterMessages.ReportDisk m) {
            return new ReportDisk(
                    IdCodec.disk(m.getDisk()),
                    Disk.State.fromMessage(m.getState()),
                    m.getTotalBytes(),
                    m.getFreeBytes(),
                    m.getSequence());
        }
    }

    /** Marks a disk as much slower than its peers, or removes the mark. */
    record SetDiskSlow(DiskId disk, boolean slow) implements NodeCommand<Reply.Done> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getSetDiskSlowBuilder().setDisk(IdCodec.encode(disk)).setSlow(slow);
        }

        public static SetDiskSlow fromMessage(FaultMessages.SetDiskSlow m) {
            return new SetDiskSlow(IdCodec.disk(m.getDisk()), m.getSlow());
        }
    }

    /** Takes a disk that was lost for good off the map; NODE_IN_USE while a volume has a member there. */
    record RemoveDisk(DiskId disk) implements NodeCommand<Reply.Done> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getRemoveDiskBuilder().setDisk(IdCodec.encode(disk));
        }

        public static RemoveDisk fromMessage(ClusterMessages.RemoveDisk m) {
            return new RemoveDisk(IdCodec.disk(m.getDisk()));
        }
    }

    /**
     * Gives a dataserver that has no disks yet those that it has found. Passes over a disk that its node is using, and over an outdated copy of
     * one; the map tells the outcome.
     *
     * @param emptyPaths get placeholders if a disk is adopted, because further disks may be missing there
     */
    record AdoptDisks(NodeId node, List<Found> disks, List<String> emptyPaths) implements NodeCommand<Reply.Done> {
        /**
         * A disk at one of the node's paths.
         *
         * @param formerNode as the disk's identity file names it
         * @param sequence of its last durable commit
         */
        public record Found(DiskId disk, NodeId formerNode, String path, long sequence) {
            AdoptionMessages.FoundDisk toMessage() {
                return AdoptionMessages.FoundDisk.newBuilder()
                        .setDisk(IdCodec.encode(disk))
                        .setFormerNode(IdCodec.encode(formerNode))
                        .setPath(path)
                        .setSequence(sequence)
                        .build();
            }

            static Found fromMessage(AdoptionMessages.FoundDisk m) {
                return new Found(
                        IdCodec.disk(m.getDisk()), IdCodec.node(m.getFormerNode()), m.getPath(), m.getSequence());
            }
        }

        public AdoptDisks {
            disks = List.copyOf(disks);
            emptyPaths = List.copyOf(emptyPaths);
        }

        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getAdoptDisksBuilder()
                    .setNode(IdCodec.encode(node))
                    .addAllDisks(Messages.map(disks, Found::toMessage))
                    .addAllEmptyPaths(emptyPaths);
        }

        public static AdoptDisks fromMessage(AdoptionMessages.AdoptDisks m) {
            return new AdoptDisks(
                    IdCodec.node(m.getNode()),
                    Messages.map(m.getDisksList(), Found::fromMessage),
                    m.getEmptyPathsList());
        }
    }

    /** Gives a disk to the dataserver that an operator names. NODE_IN_USE while another node is using it. */
    record ReassignDisk(DiskId disk, NodeId node) implements NodeCommand<Reply.Done> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getReassignDiskBuilder().setDisk(IdCodec.encode(disk)).setNode(IdCodec.encode(node));
        }

        public static ReassignDisk fromMessage(AdoptionMessages.ReassignDisk m) {
            return new ReassignDisk(IdCodec.disk(m.getDisk()), IdCodec.node(m.getNode()));
        }
    }

    /**
     * Adds or replaces a metadata group's intended members. New ones are behind until {@link SetGroupBehind} says otherwise.
     *
     * @param expected the members before, without which it is refused; empty for whatever they are
     */
    record SetGroup(MetadataGroup group, List<NodeId> expected) implements NodeCommand<Reply.Done> {
        public SetGroup {
            expected = List.copyOf(expected);
        }

        public SetGroup(MetadataGroup group) {
            this(group, List.of());
        }

        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getSetGroupBuilder()
                    .setGroup(group.toMessage())
                    .addAllExpected(Messages.map(expected, IdCodec::encode));
        }

        public static SetGroup fromMessage(ClusterMessages.SetGroup m) {
            return new SetGroup(
                    MetadataGroup.fromMessage(m.getGroup()), Messages.map(m.getExpectedList(), IdCodec::node));
        }
    }

    /** Says which members of a metadata group are behind; nodes that aren't members count for nothing. */
    record SetGroupBehind(GroupId group, List<NodeId> behind) implements NodeCommand<Reply.Done> {
        public SetGroupBehind {
            behind = List.copyOf(behind);
        }

        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getSetGroupBehindBuilder()
                    .setGroup(group.value())
                    .addAllBehind(Messages.map(behind, IdCodec::encode));
        }

        public static SetGroupBehind fromMessage(ClusterMessages.SetGroupBehind m) {
            return new SetGroupBehind(new GroupId(m.getGroup()), Messages.map(m.getBehindList(), IdCodec::node));
        }
    }

    /** Records the size and traffic of a metadata group. */
    record SetGroupLoad(GroupId group, GroupLoad load) implements NodeCommand<Reply.Done> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getSetGroupLoadBuilder().setGroup(group.value()).setLoad(load.toMessage());
        }

        public static SetGroupLoad fromMessage(ClusterMessages.SetGroupLoad m) {
            return new SetGroupLoad(new GroupId(m.getGroup()), GroupLoad.fromMessage(m.getLoad()));
        }
    }
}
