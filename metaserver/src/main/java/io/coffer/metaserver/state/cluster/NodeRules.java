package io.coffer.metaserver.state.cluster;

import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.RemovedNode;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.metadata.cluster.NodeCommand.RegisterDisk;
import io.coffer.common.metadata.cluster.NodeCommand.RegisterNode;
import io.coffer.common.metadata.cluster.NodeCommand.RemoveDisk;
import io.coffer.common.metadata.cluster.NodeCommand.RemoveNode;
import io.coffer.common.metadata.cluster.NodeCommand.ReportDisk;
import io.coffer.common.metadata.cluster.NodeCommand.SetDiskDraining;
import io.coffer.common.metadata.cluster.NodeCommand.SetGroup;
import io.coffer.common.metadata.cluster.NodeCommand.SetGroupBehind;
import io.coffer.common.metadata.cluster.NodeCommand.SetNodeDraining;
import io.coffer.common.metadata.cluster.NodeCommand.SetNodeMaintenance;
import io.coffer.common.metadata.cluster.NodeCommand.SetNodeState;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.StateLimits;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Transaction;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Applies the commands for nodes, disks and metadata groups. Invariants: a disk's node is in the map; node names are unique; a node or disk
 * that a volume or group uses cannot be removed; a removed node never returns.
 *
 * <p>A removed node keeps a row of about forty bytes for ever, because no clock can be trusted to say when its certificate has expired. The
 * growth is harmless: each row takes a token and an operator's command, and a hundred thousand rows are four megabytes.
 */
public final class NodeRules {
    private NodeRules() {}

    public static Reply apply(Transaction tx, CommittedMap map, Stamp stamp, NodeCommand<?> command)
            throws RefusedException {
        return switch (command) {
            case NodeCommand.RegisterNode c -> registerNode(tx, c);
            case NodeCommand.SetNodeState c -> setState(tx, c);
            case NodeCommand.SetNodeDraining c -> setDraining(tx, c);
            case NodeCommand.SetNodeMaintenance c -> setMaintenance(tx, c);
            case NodeCommand.SetDeparture c -> DepartureRules.set(tx, c);
            case NodeCommand.SetDiskDraining c -> setDraining(tx, c);
            case NodeCommand.RemoveNode c -> removeNode(tx, stamp, c);
            case NodeCommand.AcknowledgeRemoval c -> DepartureRules.acknowledge(tx, c);
            case NodeCommand.RegisterDisk c -> registerDisk(tx, map, stamp, c);
            case NodeCommand.ReportDisk c -> reportDisk(tx, stamp, c);
            case NodeCommand.SetDiskSlow c -> setSlow(tx, c);
            case NodeCommand.SetDiskClass c -> setClass(tx, c);
            case NodeCommand.RemoveDisk c -> removeDisk(tx, c);
            case NodeCommand.AdoptDisks c -> AdoptionRules.adopt(tx, map, c);
            case NodeCommand.ReassignDisk c -> AdoptionRules.reassign(tx, map, c);
            case NodeCommand.SetGroup c -> setGroup(tx, c);
            case NodeCommand.SetGroupBehind c -> setGroupBehind(tx, c);
            case NodeCommand.SetGroupLoad c -> setGroupLoad(tx, c);
        };
    }

    static Reply registerNode(Transaction tx, RegisterNode c) throws RefusedException {
        Node wanted = c.node();
        refuseRemoved(tx, wanted.id());
        Node existing = tx.get(ClusterRows.NODES, ClusterRows.node(wanted.id()));
        if (existing != null && existing.role() != wanted.role()) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "the node was a " + existing.role());
        }
        if (existing == null) {
            DepartureRules.succeed(tx, wanted);
        } else if (existing.isSuperseded()) {
            wanted = wanted.renamed(existing.name(), existing.location());
        }
        if (!wanted.name().isEmpty() && isNameTaken(tx, wanted)) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, RegisterNode.NAME_TAKEN + wanted.name());
        }
        boolean draining = existing != null && existing.draining();
        long maintenance = existing == null ? 0 : existing.maintenanceUntilMillis();
        Node.Departure departure = existing == null ? Node.Departure.STAYING : existing.departure();
        put(
                tx,
                wanted.withState(Node.State.UP)
                        .withDraining(draining)
                        .withMaintenanceUntil(maintenance)
                        .withDeparture(departure));
        return Reply.DONE;
    }

    /** A removed node that tries to join again is also refused here, because its new certificate would be useless. */
    static void refuseRemoved(Transaction tx, NodeId node) throws RefusedException {
        if (tx.get(ClusterRows.REMOVED_NODES, ClusterRows.removedNode(node)) != null) {
            throw new RefusedException(Refusal.NODE_REMOVED, "node " + node + " was removed from the cluster");
        }
    }

    private static boolean isNameTaken(Transaction tx, Node wanted) {
        return tx.all(ClusterRows.NODES, Keys.letter('n')).stream()
                .anyMatch(
                        node -> node.name().equals(wanted.name()) && !node.id().equals(wanted.id()));
    }

    static Reply setState(Transaction tx, SetNodeState c) throws RefusedException {
        Node node = require(tx, c.node()).withState(c.state());
        put(tx, c.state() == Node.State.LOST ? node.withMaintenanceUntil(0) : node);
        return Reply.DONE;
    }

    static Reply setDraining(Transaction tx, SetNodeDraining c) throws RefusedException {
        Node node = require(tx, c.node());
        if (!c.draining() && node.departure() == Node.Departure.LEAVING) {
            throw new RefusedException(
                    Refusal.INVALID_ARGUMENT,
                    node.label() + " is leaving with its host"
                            + (node.isSuperseded()
                                    ? ", whose successor has joined"
                                    : "; 'coffer admin host undrain' cancels that"));
        }
        put(tx, node.withDraining(c.draining()));
        return Reply.DONE;
    }

    private static Reply setMaintenance(Transaction tx, SetNodeMaintenance c) throws RefusedException {
        Node node = require(tx, c.node());
        if (!SetNodeMaintenance.ends(tx.all(ClusterRows.NODES, Keys.letter('n')))
                .equals(c.expectedEnds())) {
            throw new RefusedException(Refusal.STALE_EPOCH, "the maintenance of a node has changed");
        }
        if (node.state() == Node.State.LOST && c.untilMillis() != 0) {
            throw new RefusedException(
                    Refusal.INVALID_ARGUMENT, node.label() + " counts as lost already: start it first");
        }
        put(tx, node.withMaintenanceUntil(c.untilMillis()));
        return Reply.DONE;
    }

    private static Reply setDraining(Transaction tx, SetDiskDraining c) throws RefusedException {
        put(tx, requireDisk(tx, c.disk()).withDraining(c.draining()));
        return Reply.DONE;
    }

    static Reply removeNode(Transaction tx, Stamp stamp, RemoveNode c) throws RefusedException {
        require(tx, c.node());
        requireUnused(tx, location -> location.node().equals(c.node()));
        for (MetadataGroup group : tx.all(ClusterRows.GROUPS, Keys.letter('g'))) {
            if (group.uses(c.node())) {
                throw new RefusedException(
                        Refusal.NODE_IN_USE, "metadata group " + group.id().value());
            }
        }
        for (Disk disk : tx.all(ClusterRows.DISKS, Keys.letter('d'))) {
            if (disk.node().equals(c.node())) {
                removeDisk(tx, disk.id());
            }
        }
        MapRows.delete(tx, ClusterRows.NODES, ClusterRows.node(c.node()));
        MapRows.put(
                tx,
                ClusterRows.REMOVED_NODES,
                ClusterRows.removedNode(c.node()),
                new RemovedNode(c.node(), stamp.nowMillis(), c.inOrder(), false));
        return Reply.DONE;
    }

    static Reply registerDisk(Transaction tx, CommittedMap map, Stamp stamp, RegisterDisk c) throws RefusedException {
        Disk disk = c.disk();
        if (tx.get(ClusterRows.NODES, ClusterRows.node(disk.node())) == null) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "the disk's node is not registered");
        }
        Disk existing = tx.get(ClusterRows.DISKS, ClusterRows.disk(disk.id()));
        if (existing != null && !existing.node().equals(disk.node())) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "the disk belongs to another node");
        }
        put(
                tx,
                disk.withDraining(existing != null && existing.draining())
                        .withSlow(existing != null && existing.slow())
                        .withClass(existing == null ? disk.diskClass() : existing.diskClass())
                        .withDrive(driveOf(disk, existing)));
        if (existing != null) {
            DiskReport report = tx.get(ClusterRows.DISK_REPORTS, ClusterRows.diskReport(disk.id()));
            VolumeRules.markBehind(tx, map, disk.id(), missingSince(report, c.sequence()));
        }
        // The reported sequence is reset, so that an old image is detected only once.
        tx.put(
                ClusterRows.DISK_REPORTS,
                ClusterRows.diskReport(disk.id()),
                new DiskReport(c.sequence(), stamp.nowMillis()));
        return Reply.DONE;
    }

    /** A disk that was first registered without a drive stays so, because an upgrade must not move data. */
    private static String driveOf(Disk reported, @Nullable Disk existing) {
        return existing != null
                        && (existing.drive().isEmpty() || reported.drive().isEmpty())
                ? existing.drive()
                : reported.drive();
    }

    /** Returns the time since which a starting disk may lack chunks that it had acknowledged. */
    static long missingSince(@Nullable DiskReport report, long sequence) {
        return report == null || sequence < report.sequence()
                ? Member.BEHIND_FROM_THE_START
                : Math.max(
                        Member.BEHIND_FROM_THE_START,
                        report.reportedMillis() - StateLimits.DISK_REPORT_MARGIN.toMillis());
    }

    static Reply reportDisk(Transaction tx, Stamp stamp, ReportDisk c) throws RefusedException {
        Disk disk = requireDisk(tx, c.disk());
        put(tx, disk.withReport(c.state(), c.totalBytes(), c.freeBytes()));
        remember(tx, stamp, disk.id(), c.sequence());
        return Reply.DONE;
    }

    private static Reply setClass(Transaction tx, NodeCommand.SetDiskClass c) throws RefusedException {
        Disk disk = requireDisk(tx, c.disk());
        // A disk is slow only in comparison with its class.
        put(
                tx,
                disk.withSlow(disk.slow() && disk.diskClass().equals(c.diskClass()))
                        .withClass(c.diskClass()));
        return Reply.DONE;
    }

    static Reply setSlow(Transaction tx, NodeCommand.SetDiskSlow c) throws RefusedException {
        put(tx, requireDisk(tx, c.disk()).withSlow(c.slow()));
        return Reply.DONE;
    }

    /** Records a disk's highest sequence. A disk that later registers with a lower one is an old image. */
    static void remember(Transaction tx, Stamp stamp, DiskId disk, long sequence) {
        DiskReport before = tx.get(ClusterRows.DISK_REPORTS, ClusterRows.diskReport(disk));
        long highest = before == null ? sequence : Math.max(before.sequence(), sequence);
        tx.put(ClusterRows.DISK_REPORTS, ClusterRows.diskReport(disk), new DiskReport(highest, stamp.nowMillis()));
    }

    static Reply removeDisk(Transaction tx, RemoveDisk c) throws RefusedException {
        requireDisk(tx, c.disk());
        requireUnused(tx, location -> location.disk().equals(c.disk()));
        removeDisk(tx, c.disk());
        return Reply.DONE;
    }

    private static void removeDisk(Transaction tx, DiskId disk) {
        MapRows.delete(tx, ClusterRows.DISKS, ClusterRows.disk(disk));
        tx.delete(ClusterRows.DISK_REPORTS, ClusterRows.diskReport(disk));
    }

    /** A previous disk counts as used until the member that replaces it is current. */
    private static void requireUnused(Transaction tx, Predicate<Member.Location> removed) throws RefusedException {
        for (Volume volume : tx.all(ClusterRows.VOLUMES, Keys.letter('v'))) {
            for (Member member : volume.members()) {
                if (removed.test(member.location()) || member.previous() != null && removed.test(member.previous())) {
                    throw new RefusedException(
                            Refusal.NODE_IN_USE, "volume " + volume.id().value());
                }
            }
        }
    }

    static Reply setGroup(Transaction tx, SetGroup c) throws RefusedException {
        MetadataGroup group = c.group();
        for (NodeId member : group.members()) {
            if (require(tx, member).role() != Node.Role.METASERVER) {
                throw new RefusedException(Refusal.INVALID_ARGUMENT, "node " + member + " is no metaserver");
            }
        }
        if (group.members().isEmpty()
                || group.members().stream().distinct().count()
                        != group.members().size()) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "a group needs different members");
        }
        MetadataGroup.Move move = group.move();
        if (move != null
                && (!group.members().contains(move.from())
                        || group.members().contains(move.to())
                        || require(tx, move.to()).role() != Node.Role.METASERVER)) {
            throw new RefusedException(
                    Refusal.INVALID_ARGUMENT, "a move must lead from a member to another metaserver");
        }
        MetadataGroup before = tx.get(ClusterRows.GROUPS, ClusterRows.group(group.id()));
        if (!c.expected().isEmpty() && (before == null || !before.members().equals(c.expected()))) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "the group's members have changed meanwhile");
        }
        put(tx, before == null ? group : group.withBehind(behind(before, group)).withLoad(before.load()));
        return Reply.DONE;
    }

    /** New members are behind, except for the target of a completed move. */
    private static List<NodeId> behind(MetadataGroup before, MetadataGroup after) {
        List<NodeId> joined = after.members().equals(before.afterMove().members()) ? after.members() : before.members();
        return after.members().stream()
                .filter(member -> !joined.contains(member) || before.behind().contains(member))
                .toList();
    }

    static Reply setGroupBehind(Transaction tx, SetGroupBehind c) throws RefusedException {
        put(tx, requireGroup(tx, c.group()).withBehind(c.behind()));
        return Reply.DONE;
    }

    private static Reply setGroupLoad(Transaction tx, NodeCommand.SetGroupLoad c) throws RefusedException {
        if (c.load().bytes() < 0 || c.load().requestsPerSecond() < 0) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "the load of a group cannot be negative");
        }
        put(tx, requireGroup(tx, c.group()).withLoad(c.load()));
        return Reply.DONE;
    }

    private static MetadataGroup requireGroup(Transaction tx, GroupId id) throws RefusedException {
        MetadataGroup group = tx.get(ClusterRows.GROUPS, ClusterRows.group(id));
        if (group == null) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "there is no group " + id.value());
        }
        return group;
    }

    static Disk requireDisk(Transaction tx, DiskId id) throws RefusedException {
        Disk disk = tx.get(ClusterRows.DISKS, ClusterRows.disk(id));
        if (disk == null) {
            throw new RefusedException(Refusal.NO_SUCH_DISK, id.toString());
        }
        return disk;
    }

    static Node require(Transaction tx, NodeId id) throws RefusedException {
        Node node = tx.get(ClusterRows.NODES, ClusterRows.node(id));
        if (node == null) {
            throw new RefusedException(Refusal.NO_SUCH_NODE, id.toString());
        }
        return node;
    }

    public static void put(Transaction tx, MetadataGroup group) {
        MapRows.put(tx, ClusterRows.GROUPS, ClusterRows.group(group.id()), group);
    }

    static void put(Transaction tx, Node node) {
        MapRows.put(tx, ClusterRows.NODES, ClusterRows.node(node.id()), DepartureRules.drainedIfLeaving(node));
    }

    static void put(Transaction tx, Disk disk) {
        MapRows.put(tx, ClusterRows.DISKS, ClusterRows.disk(disk.id()), disk);
    }
}
