package io.coffer.metaserver.background;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Exposure;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskClass;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.metadata.cluster.NodeCommand.SetNodeMaintenance;
import io.coffer.common.placement.DrainForecast;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** An operator who drains single disks, cancels their drains, and puts nodes into maintenance, with the promises that these make. */
final class Interventions {
    private final SimulatedCluster cluster;
    private final Tally tally;

    /** Until when each node must not be declared lost. A promise lapses when one of the node's volumes is in danger. */
    private final Map<NodeId, Long> promisedUntilMillis = new HashMap<>();

    Interventions(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.tally = cluster.network.tally;
    }

    private ClusterMap map() {
        return cluster.metadata.map();
    }

    private List<Disk> disksOf(SimulatedNode node) {
        ClusterMap map = map();
        return node.disks.stream()
                .map(disk -> map.disks().get(disk.id))
                .filter(Objects::nonNull)
                .toList();
    }

    /** Drains a node or one of its disks, gives a disk the wrong class, or stops the node for maintenance. Nothing is checked first, as with {@code --force}. */
    void begin(SimulatedNode node) {
        List<Disk> disks = disksOf(node);
        if (cluster.hasFlash() && !disks.isEmpty() && cluster.random.nextBoolean()) {
            Disk disk = disks.get(cluster.random.nextInt(disks.size()));
            setClass(disk, disk.diskClass().isDefault() ? SimulatedCluster.FLASH : DiskClass.DEFAULT);
            return;
        }
        switch (!disks.isEmpty() ? cluster.random.nextInt(3) : 0) {
            case 0 -> cluster.drain(node, true);
            case 1 -> setDraining(disks.get(cluster.random.nextInt(disks.size())), true);
            default -> maintain(node, Duration.ofMinutes(2L << cluster.random.nextInt(7)));
        }
    }

    void maintain(SimulatedNode node, Duration duration) {
        NodeId id = node.self.id();
        // A verdict that is on its way was reached before the promise.
        if (map().nodes().get(id).state() != Node.State.LOST && !cluster.isWatchingNodes()) {
            long until = cluster.network.time.millis() + duration.toMillis();
            cluster.metadata.execute(SetNodeMaintenance.of(map(), id, until));
            promisedUntilMillis.put(id, until);
            node.kill();
        }
    }

    /** Cancels the drains of a node's disks, and ends its maintenance. */
    void end(SimulatedNode node) {
        Node known = map().nodes().get(node.self.id());
        if (known != null && known.isInMaintenance()) {
            cluster.metadata.execute(SetNodeMaintenance.of(map(), known.id(), 0));
        }
        promisedUntilMillis.remove(node.self.id());
        for (Disk disk : disksOf(node)) {
            if (disk.draining()) {
                setDraining(disk, false);
                tally.saw(Tally.Seen.DRAIN_CANCELLED);
            }
        }
    }

    /** Gives the disks of a node their proper classes. */
    void classify(SimulatedNode node) {
        disksOf(node).forEach(disk -> setClass(disk, node.disk(disk.id()).wantedClass()));
    }

    private void setClass(Disk disk, DiskClass wanted) {
        if (!disk.diskClass().equals(wanted)) {
            cluster.metadata.execute(new NodeCommand.SetDiskClass(disk.id(), wanted));
            if (!cluster.network.chaos
                    && map().volumesOn(disk.id()).stream()
                            .anyMatch(volume -> !volume.diskClass().equals(wanted))) {
                tally.saw(Tally.Seen.CLASS_CORRECTED);
            }
        }
    }

    private void setDraining(Disk disk, boolean draining) {
        cluster.metadata.execute(new NodeCommand.SetDiskDraining(disk.id(), draining));
    }

    /** Only the members of a lost node are rebuilt, so a node in maintenance must not be lost unless safety demands it. */
    void check() {
        ClusterMap map = map();
        long now = cluster.network.time.millis();
        promisedUntilMillis
                .entrySet()
                .removeIf(promise -> promise.getValue() <= now || isInDanger(map, promise.getKey()));
        for (NodeId id : promisedUntilMillis.keySet()) {
            if (map.nodes().get(id).state() == Node.State.LOST) {
                throw new AssertionError("node " + id + " is rebuilt during its maintenance");
            }
            if (now - cluster.node(id).silentSinceMillis > SimulatedCluster.LOST_AFTER.toMillis()) {
                tally.saw(Tally.Seen.MAINTENANCE_HELD);
            }
        }
    }

    /** Whether a volume tolerates no further failure without the node, and has another member that is gone or empty. */
    private static boolean isInDanger(ClusterMap map, NodeId id) {
        ClusterMap without = map.with(map.nodes().get(id).withState(Node.State.DOWN));
        return map.volumes().values().stream()
                .filter(volume -> volume.members().stream()
                        .anyMatch(member -> member.node().equals(id)))
                .filter(volume -> Exposure.of(without, volume).spare() <= 0)
                .flatMap(volume -> volume.members().stream())
                .anyMatch(member -> without.isGone(member.location()) || member.isBehindFromTheStart());
    }

    /**
     * Drains a disk of a healthy cluster if the forecast allows it. The drain must then finish, and the disk is destroyed.
     *
     * @param repairUntil repairs until the supplier names no obstacle
     */
    void retireDisk(Consumer<Supplier<@Nullable String>> repairUntil) {
        SimulatedNode node = cluster.anyNode();
        Disk disk = disksOf(node).getFirst();
        if (new DrainForecast(map().with(disk.withDraining(true)), node.statuses())
                .obstacle(other -> other.id().equals(disk.id()))
                .isPresent()) {
            return;
        }
        setDraining(disk, true);
        repairUntil.accept(() ->
                map().volumes().values().stream().flatMap(Volume::usedDisks).anyMatch(disk.id()::equals)
                        ? "the drain of disk " + disk.id() + " does not finish"
                        : null);
        cluster.metadata.execute(new NodeCommand.RemoveDisk(disk.id()));
        node.kill();
        node.disks.replaceAll(
                content -> content.id.equals(disk.id()) ? cluster.newDisk(content.wantedClass()) : content);
        tally.saw(Tally.Seen.DISK_DRAINED);
    }
}
