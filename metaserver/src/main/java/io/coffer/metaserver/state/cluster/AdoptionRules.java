package io.coffer.metaserver.state.cluster;

import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.cluster.NodeCommand.AdoptDisks;
import io.coffer.common.metadata.cluster.NodeCommand.ReassignDisk;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Transaction;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Transfers disks to another node. Invariants: a disk is never taken from a node that is using it; its members keep their slots, and are
 * behind until they have compared themselves; its former path keeps a placeholder.
 */
final class AdoptionRules {
    private AdoptionRules() {}

    static Reply adopt(Transaction tx, CommittedMap map, AdoptDisks c) throws RefusedException {
        requireDataserver(tx, c.node());
        if (tx.all(ClusterRows.DISKS, Keys.letter('d')).stream()
                .anyMatch(disk -> disk.node().equals(c.node()))) {
            return Reply.DONE;
        }
        boolean adopted = false;
        for (AdoptDisks.Found found : c.disks()) {
            Disk disk = tx.get(ClusterRows.DISKS, ClusterRows.disk(found.disk()));
            if (disk != null && isLatestCopy(tx, disk, found) && !disk.isInUse(NodeRules.require(tx, disk.node()))) {
                move(tx, map, disk, c.node(), found.path());
                adopted = true;
            }
        }
        if (adopted) {
            c.emptyPaths().forEach(path -> NodeRules.put(tx, Disk.placeholder(c.node(), path)));
        }
        return Reply.DONE;
    }

    /** A copy that names an earlier node was left behind by an adoption, so its sequence cannot be compared with the reported one. */
    private static boolean isLatestCopy(Transaction tx, Disk disk, AdoptDisks.Found found) {
        DiskReport report = report(tx, disk);
        return disk.node().equals(found.formerNode()) && (report == null || found.sequence() >= report.sequence());
    }

    static Reply reassign(Transaction tx, CommittedMap map, ReassignDisk c) throws RefusedException {
        requireDataserver(tx, c.node());
        Disk disk = NodeRules.requireDisk(tx, c.disk());
        if (disk.node().equals(c.node())) {
            return Reply.DONE;
        }
        Node former = NodeRules.require(tx, disk.node());
        if (disk.isInUse(former)) {
            throw new RefusedException(Refusal.NODE_IN_USE, "node " + former.label());
        }
        move(tx, map, disk, c.node(), disk.path());
        return Reply.DONE;
    }

    private static void requireDataserver(Transaction tx, NodeId id) throws RefusedException {
        Node node = NodeRules.require(tx, id);
        if (node.role() != Node.Role.DATASERVER) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "node " + node.label() + " is not a dataserver");
        }
    }

    private static void move(Transaction tx, CommittedMap map, Disk disk, NodeId node, String path) {
        NodeRules.put(
                tx,
                new Disk(
                        disk.id(),
                        node,
                        path,
                        disk.state(),
                        disk.totalBytes(),
                        disk.freeBytes(),
                        disk.draining(),
                        false,
                        disk.diskClass(),
                        disk.drive()));
        if (!disk.path().isEmpty()) {
            NodeRules.put(tx, Disk.placeholder(disk.node(), disk.path()));
        }
        Member.Location location = new Member.Location(node, disk.id());
        for (Volume volume : map.volumesOn(tx, disk.id())) {
            List<Member> members = volume.members().stream()
                    .map(member -> member.with(location))
                    .toList();
            if (!members.equals(volume.members())) {
                // The new epoch fences writers that still reach a copy of the disk at the former node.
                VolumeRules.put(tx, VolumeRules.with(volume, volume.id(), volume.epoch() + 1, members));
            }
        }
        // An old image is noticed when the node registers the disk.
        VolumeRules.markBehind(tx, map, disk.id(), NodeRules.missingSince(report(tx, disk), Long.MAX_VALUE));
    }

    private static @Nullable DiskReport report(Transaction tx, Disk disk) {
        return tx.get(ClusterRows.DISK_REPORTS, ClusterRows.diskReport(disk.id()));
    }
}
