package io.coffer.gateway.feature.host;

import io.coffer.common.backup.disk.DiskBackupState;
import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Host;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.RepairStatus;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.metadata.value.KeyCustody;
import io.coffer.common.placement.DrainForecast;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.health.RepairSurvey;
import io.coffer.gateway.feature.host.HostException.Reason;
import io.coffer.gateway.store.metadata.MetadataService;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;

/** Begins and ends the drains of disks and nodes, and forecasts their progress. Thread-safe; blocks. */
public final class Drains {
    private final MetadataService metadata;
    private final Function<NodeId, Optional<List<DiskStatus>>> statuses;
    private final BooleanSupplier copied;

    /**
     * The work that is left on a disk.
     *
     * @param volumes the volumes that still need the disk
     * @param obstacle the reason why the drain is blocked
     * @param erasing whether only the destruction of its keys and metadata is left
     */
    public record Progress(Disk disk, int volumes, long leftBytes, Optional<String> obstacle, boolean erasing) {}

    /**
     * @param statuses asks a node for the status of its disks; empty if it does not answer
     * @param copied whether every directory of a single-node deployment has a copy of the metadata
     */
    public Drains(
            MetadataService metadata, Function<NodeId, Optional<List<DiskStatus>>> statuses, BooleanSupplier copied) {
        this.metadata = metadata;
        this.statuses = statuses;
        this.copied = copied;
    }

    /** The progress of the disks that are being drained, or that hold members of another class. */
    public List<Progress> all(ClusterMap map) throws RequestException {
        DrainForecast forecast = forecast(map);
        DiskBackupState backup = backup(map);
        List<Progress> all = new ArrayList<>();
        for (Disk disk : map.disks().values()) {
            if (map.isDraining(disk.id()) || !leaving(map, disk).isEmpty()) {
                Progress moved = progress(map, forecast, backup, disk);
                all.add(moved.volumes() == 0 && !moved.erasing() ? erasure(disk) : moved);
            }
        }
        return all;
    }

    /** The progress of a disk without volumes. A single node still has to destroy the keys and the metadata beside it, unless it has failed. */
    private Progress erasure(Disk disk) throws RequestException {
        KeyCustody custody = KeyCustody.in(metadata).read().value();
        if (custody.of(disk.id()).erased()) {
            return new Progress(disk, 0, 0, Optional.empty(), false);
        }
        boolean erasing = !custody.equals(KeyCustody.NONE) && disk.state() != Disk.State.FAILED;
        Optional<String> obstacle = erasing && disk.state() == Disk.State.READ_ONLY && !disk.isFull()
                ? Optional.of("the keys and metadata on this disk cannot be destroyed, because it is read-only:"
                        + " make it writable, or unmount it and treat it as a failed drive")
                : metadataObstacle(disk);
        return new Progress(disk, 0, 0, obstacle, erasing);
    }

    /** The drained disks of a single node whose keys and metadata are not destroyed yet. */
    List<Disk> unerased(ClusterMap map) throws RequestException {
        List<Disk> unerased = new ArrayList<>();
        for (Disk disk : map.disks().values()) {
            if (map.isDraining(disk.id())
                    && map.volumesOn(disk.id()).isEmpty()
                    && erasure(disk).erasing()) {
                unerased.add(disk);
            }
        }
        return unerased;
    }

    DrainForecast forecast(ClusterMap map) {
        return RepairSurvey.ask(map, statuses).drains(map);
    }

    /** The state of the backup on the data disks, as far as a drain waits for it. */
    DiskBackupState backup(ClusterMap map) throws RequestException {
        return map.disks().keySet().stream().anyMatch(map::isDraining) && metadata.hasReached(KnownVersions.RELEASE_0_6)
                ? DiskBackupState.in(metadata).read().value()
                : DiskBackupState.NONE;
    }

    Progress progress(ClusterMap map, DrainForecast forecast, DiskBackupState backup, Disk disk) {
        List<Volume> left = leaving(map, disk);
        Optional<String> obstacle = left.isEmpty()
                ? metadataObstacle(disk).or(() -> backupObstacle(map, backup, disk))
                : forecast.obstacle(disk::equals).or(() -> absences(map, left));
        return new Progress(
                disk,
                left.size(),
                left.stream().mapToLong(forecast::memberBytes).sum(),
                obstacle,
                left.isEmpty() && backup.mayBeOn(disk.id()));
    }

    private static Optional<String> backupObstacle(ClusterMap map, DiskBackupState backup, Disk disk) {
        if (backup.holdsBack(map, disk)) {
            return Optional.of(backup.problem())
                    .filter(problem -> !problem.isEmpty())
                    .map(problem -> "the backup on the data disks has to leave first, but " + problem);
        }
        return Optional.of(
                        "the disk cannot be written, so its part of the metadata backup is not destroyed: bring it back, or remove and erase it")
                .filter(_ -> backup.mayBeOn(disk.id()));
    }

    /** All volumes of a disk that is being drained, or else those of another class. */
    private static List<Volume> leaving(ClusterMap map, Disk disk) {
        return map.volumesOn(disk.id()).stream()
                .filter(volume -> map.isDraining(disk.id())
                        || !VolumeKind.of(volume).diskClass().equals(disk.diskClass()))
                .toList();
    }

    /** The other volumes go on moving, so absences block a drain only when they concern all that are left. */
    private static Optional<String> absences(ClusterMap map, List<Volume> left) {
        Predicate<Member> isAway = member -> !map.answers(member.location()) && !map.isGone(member.location());
        boolean allWait = left.stream()
                .allMatch(volume -> !RepairStatus.isReadable(map, volume)
                        || volume.members().stream().anyMatch(isAway));
        return allWait
                ? Optional.of(
                        "the remaining volumes wait for nodes or disks that are away: 'coffer admin repair status' names them")
                : Optional.empty();
    }

    private Optional<String> metadataObstacle(Disk disk) {
        return disk.state() == Disk.State.FAILED || copied.getAsBoolean()
                ? Optional.empty()
                : Optional.of(
                        "a directory lacks a current copy of the metadata, so the copy on this disk may be needed: see the server's log");
    }

    public void drainDisk(ClusterMap map, Disk disk, boolean force)
            throws HostException, RefusedException, RequestException {
        if (!force && !map.isDraining(disk.id()) && disk.isInUse(map.nodes().get(disk.node()))) {
            requireFinishable(
                    map.with(disk.withDraining(true)), other -> other.id().equals(disk.id()), "disk " + disk.id());
        }
        metadata.submit(new NodeCommand.SetDiskDraining(disk.id(), true));
    }

    public void undrainDisk(ClusterMap map, Disk disk) throws HostException, RefusedException, RequestException {
        if (disk.draining()) {
            metadata.submit(new NodeCommand.SetDiskDraining(disk.id(), false));
        } else if (map.isDraining(disk.id())) {
            throw new HostException(
                    Reason.NODE_IS_DRAINING,
                    "the whole node " + map.label(disk.node()) + " is being drained: undrain the node");
        }
    }

    /** The drain of a node that is away belongs to its repair, and is never refused. */
    public void drainNode(ClusterMap map, Node node, boolean force)
            throws HostException, RefusedException, RequestException {
        if (!force && !node.draining() && node.state() == Node.State.UP) {
            requireFinishable(
                    map.with(node.withDraining(true)), disk -> disk.node().equals(node.id()), node.label());
        }
        metadata.submit(new NodeCommand.SetNodeDraining(node.id(), true));
    }

    public void undrainNode(Node node) throws RefusedException, RequestException {
        metadata.submit(new NodeCommand.SetNodeDraining(node.id(), false));
    }

    /** A lost host counts as present, because the check would otherwise accept a narrower spread. */
    void requireFinishable(ClusterMap map, Host host) throws HostException {
        ClusterMap after = map;
        for (Node node : host.nodes()) {
            after = after.with(node.withDraining(true).withState(Node.State.UP));
        }
        if (host.nodes().stream().anyMatch(node -> node.role() == Node.Role.DATASERVER && !node.draining())) {
            requireFinishable(after, host.disks()::contains, host.name());
        }
    }

    private void requireFinishable(ClusterMap after, Predicate<Disk> drained, String name) throws HostException {
        Optional<String> obstacle = forecast(after).obstacle(drained);
        if (obstacle.isPresent()) {
            throw new HostException(
                    Reason.DRAIN_CANNOT_FINISH,
                    "the drain of " + name + " cannot finish, because " + obstacle.get()
                            + ". Add hardware first, or force the drain");
        }
    }

    private static Optional<String> unfinished(Progress erasure) {
        return erasure.obstacle()
                .or(() -> Optional.of(
                                "the drain of this disk has not finished; its keys and metadata are being destroyed")
                        .filter(_ -> erasure.erasing()));
    }

    /** The rule of the command proves that no volume uses the disk. It cannot know about the copies of the metadata. */
    public void removeDisk(ClusterMap map, Disk disk) throws HostException, RefusedException, RequestException {
        if (disk.draining()) {
            int left = leaving(map, disk).size();
            Optional<String> need = left > 0
                    ? Optional.of("the drain of this disk has not finished; volumes left: " + left)
                    : unfinished(erasure(disk));
            if (need.isPresent()) {
                throw new HostException(Reason.IN_USE, need.get());
            }
            if (backup(map).holdsBack(map, disk)) {
                throw new HostException(
                        Reason.IN_USE,
                        "the drain of this disk has not finished, because its part of the metadata backup is not destroyed yet: wait until 'coffer admin disk drains' shows it as EMPTY");
            }
        }
        metadata.submit(new NodeCommand.RemoveDisk(disk.id()));
    }
}
