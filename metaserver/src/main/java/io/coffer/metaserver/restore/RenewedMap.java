package io.coffer.metaserver.restore;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.RemovedNode;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.DiskClass;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.metaserver.state.account.AccessKeyRules;
import io.coffer.metaserver.state.cluster.ClusterRows;
import io.coffer.metaserver.state.cluster.DiskReport;
import io.coffer.metaserver.store.Transaction;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes the cluster map of a restored system group say what there is now, instead of what there was at the time of the backup. */
final class RenewedMap {
    private final Transaction tx;
    private final ClusterMap before;
    private final long nowMillis;

    RenewedMap(Transaction tx, ClusterMap before, long nowMillis) {
        this.tx = tx;
        this.before = before;
        this.nowMillis = nowMillis;
    }

    /**
     * Leaves one metaserver, with all groups. The former ones count as removed, so that every node refuses one that comes back. Gateways register
     * again when they start.
     */
    void replaceMetaservers(Node founder) {
        for (Node node : before.nodes().values()) {
            if (node.role() != Node.Role.DATASERVER) {
                tx.delete(ClusterRows.NODES, ClusterRows.node(node.id()));
            }
            if (node.role() == Node.Role.METASERVER) {
                AccessKeyRules.deleteOfHost(tx, node.id());
                tx.put(
                        ClusterRows.REMOVED_NODES,
                        ClusterRows.removedNode(node.id()),
                        new RemovedNode(node.id(), nowMillis));
            }
        }
        put(founder);
        for (GroupId group : before.groups().keySet()) {
            tx.put(ClusterRows.GROUPS, ClusterRows.group(group), new MetadataGroup(group, List.of(founder.id())));
        }
    }

    /**
     * An operator may have cancelled a replacement or removal since the backup. Besides, the gateway of such a host registers as a new node, and
     * would succeed its own host. Drains continue, because they can be undone.
     */
    void cancelDepartures() {
        for (NodeId id : before.nodes().keySet()) {
            Node node = tx.get(ClusterRows.NODES, ClusterRows.node(id));
            if (node != null && node.isDeparting() && !node.isSuperseded()) {
                tx.put(ClusterRows.NODES, ClusterRows.node(id), node.withDeparture(Node.Departure.STAYING));
            }
        }
    }

    /**
     * Takes in the nodes and disks that were found, and puts each volume where its chunks are.
     *
     * @param needed coded volumes that are added unless the backup has them; their disks decide their class
     * @return all volumes, with their new members
     */
    Map<VolumeId, Volume> adopt(DiskSurvey survey, Map<VolumeId, VolumeKind> needed) {
        survey.nodes().forEach(this::put);
        survey.disks().forEach((location, disk) -> {
            Disk known = before.disks().get(disk.disk());
            tx.put(
                    ClusterRows.DISKS,
                    ClusterRows.disk(disk.disk()),
                    new Disk(
                            disk.disk(),
                            location.node(),
                            disk.path(),
                            disk.state(),
                            disk.totalBytes(),
                            disk.freeBytes(),
                            known != null && known.draining(),
                            false,
                            classOf(disk, known),
                            driveOf(disk, known)));
            if (known == null) {
                tx.put(
                        ClusterRows.DISK_REPORTS,
                        ClusterRows.diskReport(disk.disk()),
                        new DiskReport(disk.sequence(), nowMillis));
            }
        });
        Map<VolumeId, Volume> volumes = survey.relocate(before.volumes().values());
        needed.forEach(
                (id, kind) -> volumes.computeIfAbsent(id, later -> inClassOfItsDisks(survey.discover(id, kind))));
        volumes.values().forEach(this::put);
        return volumes;
    }

    /** The disk's own memory counts unless the backup is newer. */
    private DiskClass classOf(DiskStatus disk, @Nullable Disk known) {
        if (known != null && disk.obeyedRevision() < before.revision()) {
            return known.diskClass();
        }
        return disk.diskClass();
    }

    private static String driveOf(DiskStatus disk, @Nullable Disk known) {
        return known == null ? disk.drive() : known.drive();
    }

    /** Chunks name no class. The majority decides, because a member may still have to leave a disk whose class was changed. */
    private Volume inClassOfItsDisks(Volume volume) {
        List<DiskClass> classes = volume.disks().stream()
                .flatMap(id -> Stream.ofNullable(tx.get(ClusterRows.DISKS, ClusterRows.disk(id))))
                .filter(disk -> !disk.path().isEmpty())
                .map(Disk::diskClass)
                .toList();
        VolumeKind assumed = VolumeKind.of(volume);
        VolumeKind kind = classes.stream()
                .max(Comparator.comparingInt(one -> Collections.frequency(classes, one)))
                .map(assumed::on)
                .orElse(assumed);
        return new Volume(
                volume.id(), volume.epoch(), kind.toString(), volume.scheme(), volume.state(), volume.members());
    }

    private void put(Volume volume) {
        // Disks refuse an epoch that is lower than one that they have seen.
        long epoch = RestoredMetadata.after(volume.epoch(), nowMillis);
        tx.put(
                ClusterRows.VOLUMES,
                ClusterRows.volume(volume.id()),
                new Volume(volume.id(), epoch, volume.policy(), volume.scheme(), volume.state(), volume.members()));
        for (Member member : volume.members()) {
            byte[] row = ClusterRows.disk(member.disk());
            if (tx.get(ClusterRows.DISKS, row) == null) {
                // A made-up disk is like one that an operator has called lost: it is replaced, and then forgotten.
                tx.put(
                        ClusterRows.DISKS,
                        row,
                        new Disk(member.disk(), member.node(), "", Disk.State.FAILED, 0, 0)
                                .withClass(VolumeKind.of(volume).diskClass()));
            }
        }
    }

    /** Names are unique. A node whose name has gone to another one since the backup is called by its id. */
    private void put(Node node) {
        for (NodeId id : before.nodes().keySet()) {
            Node other = tx.get(ClusterRows.NODES, ClusterRows.node(id));
            if (other != null && other.name().equals(node.name())) {
                tx.put(
                        ClusterRows.NODES,
                        ClusterRows.node(id),
                        new Node(
                                id,
                                other.role(),
                                "",
                                other.location(),
                                other.address(),
                                other.peerAddress(),
                                other.state(),
                                other.draining()));
            }
        }
        Node known = before.nodes().get(node.id());
        tx.put(ClusterRows.NODES, ClusterRows.node(node.id()), node.withDraining(known != null && known.draining()));
    }
}
