package io.coffer.common.metadata.cluster;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.GroupLoad;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.DiskClass;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.SystemGroupCommand;
import java.util.Collection;
import java.util.List;

/** Commands that change the nodes, disks and metadata groups on the cluster map. */
public sealed interface NodeCommand<R extends Reply> extends SystemGroupCommand<R> {
    /**
     * Adds a node, or takes over its new addresses at its start: it is UP then, and keeps its drain, maintenance and departure. INVALID_ARGUMENT when
     * another node has the name and does not yield it, or when the node had another role.
     */
    record RegisterNode(Node node) implements NodeCommand<Reply.Done> {
        /** The beginning of the refusal's message when another node already has the name. */
        public static final String NAME_TAKEN = "another node is called ";
    }

    /** Sets a node's state, which the leader derives from its heartbeats. LOST ends its maintenance. NO_SUCH_NODE. */
    record SetNodeState(NodeId node, Node.State state) implements NodeCommand<Reply.Done> {}

    /** Begins or cancels the drain of a node. NO_SUCH_NODE. */
    record SetNodeDraining(NodeId node, boolean draining) implements NodeCommand<Reply.Done> {}

    /**
     * Begins, changes or ends the maintenance of a node. NO_SUCH_NODE; STALE_EPOCH if the maintenance of any node has
     * changed since the sender read the map, so that two operators cannot each take down a node on which the other one
     * relies.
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
    }

    /** Begins or cancels the drain of one disk. The drain outlasts restarts and adoptions of the disk. NO_SUCH_DISK. */
    record SetDiskDraining(DiskId disk, boolean draining) implements NodeCommand<Reply.Done> {}

    /**
     * Removes a node and its disks from the map permanently. All its later calls are refused with NODE_REMOVED.
     * NODE_IN_USE while a volume or a metadata group has a member there.
     *
     * @param inOrder whether the node is to destroy its keys. The logs of all groups must have dropped it too
     */
    record RemoveNode(NodeId node, boolean inOrder) implements NodeCommand<Reply.Done> {
        public RemoveNode(NodeId node) {
            this(node, false);
        }
    }

    /**
     * The only call that a removed node may make. Its success is the cluster's permission to destroy the node's keys, and the node repeats it
     * when they are destroyed. NO_SUCH_NODE unless the node was removed in order.
     */
    record AcknowledgeRemoval(NodeId node, boolean keysDestroyed) implements NodeCommand<Reply.Done> {}

    /**
     * Adds a disk, or updates its path when its node starts. Every volume member on it is behind from then on: since shortly before
     * the last report, or from the start if {@code sequence} is lower than one that was reported, which makes it an old image.
     *
     * @param sequence the number of the disk's last durable commit
     */
    record RegisterDisk(Disk disk, long sequence) implements NodeCommand<Reply.Done> {}

    /** @param sequence the number of the disk's last durable commit */
    record ReportDisk(DiskId disk, Disk.State state, long totalBytes, long freeBytes, long sequence)
            implements NodeCommand<Reply.Done> {}

    /** Changes the class of a disk. Its members of other classes then move away. */
    record SetDiskClass(DiskId disk, DiskClass diskClass) implements NodeCommand<Reply.Done> {}

    /** Marks a disk as much slower than its peers, or removes the mark. */
    record SetDiskSlow(DiskId disk, boolean slow) implements NodeCommand<Reply.Done> {}

    /** Removes a permanently lost disk from the map; NODE_IN_USE while a volume has a member there. */
    record RemoveDisk(DiskId disk) implements NodeCommand<Reply.Done> {}

    /**
     * Assigns the disks that a dataserver has found to that dataserver, which must have none yet. It skips a disk that
     * another node is using, and an outdated copy of a disk; the cluster map shows the outcome.
     *
     * @param emptyPaths the paths that get placeholders if a disk is adopted, because further disks may be missing
     *     there
     */
    record AdoptDisks(NodeId node, List<Found> disks, List<String> emptyPaths) implements NodeCommand<Reply.Done> {
        /**
         * A disk at one of the node's paths.
         *
         * @param formerNode as the disk's identity file names it
         * @param sequence the number of the disk's last durable commit
         */
        public record Found(DiskId disk, NodeId formerNode, String path, long sequence) {}

        public AdoptDisks {
            disks = List.copyOf(disks);
            emptyPaths = List.copyOf(emptyPaths);
        }
    }

    /** Gives a disk to the dataserver that an operator names. NODE_IN_USE while another node is using it. */
    record ReassignDisk(DiskId disk, NodeId node) implements NodeCommand<Reply.Done> {}

    /**
     * Adds or replaces a metadata group's intended members. New ones are behind until {@link SetGroupBehind} says otherwise.
     *
     * @param expected the members that the group must have before the change, or else it is refused; empty for any
     */
    record SetGroup(MetadataGroup group, List<NodeId> expected) implements NodeCommand<Reply.Done> {
        public SetGroup {
            expected = List.copyOf(expected);
        }

        public SetGroup(MetadataGroup group) {
            this(group, List.of());
        }
    }

    /** Records which members of a metadata group are behind. Nodes that aren't members are ignored. */
    record SetGroupBehind(GroupId group, List<NodeId> behind) implements NodeCommand<Reply.Done> {
        public SetGroupBehind {
            behind = List.copyOf(behind);
        }
    }

    /** Records the size and traffic of a metadata group. */
    record SetGroupLoad(GroupId group, GroupLoad load) implements NodeCommand<Reply.Done> {}

    /** Begins or cancels the replacement or removal of a host's nodes. NO_SUCH_NODE; INVALID_ARGUMENT if a superseded node would stay. */
    record SetDeparture(List<NodeId> nodes, Node.Departure departure) implements NodeCommand<Reply.Done> {
        public SetDeparture {
            nodes = List.copyOf(nodes);
        }
    }
}
