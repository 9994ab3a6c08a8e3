package io.coffer.dataserver.sim;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.metadata.cluster.NodeCommand.RegisterDisk;
import io.coffer.common.metadata.cluster.VolumeCommand;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Does to the cluster map what the metaservers' background work and an operator do. The rules of the map are the real ones. */
final class SimulatedPlacement {
    final MemoryMetadata metadata;

    /** Slots that were given to another disk before the last one had everything. */
    private final Set<Slot> movedTwice = new HashSet<>();

    private record Slot(VolumeId volume, int index) {}

    SimulatedPlacement(MemoryMetadata metadata) {
        this.metadata = metadata;
    }

    ClusterMap map() {
        return metadata.map();
    }

    /** Sets a node's state, as heartbeats or their absence would. */
    void see(NodeId node, Node.State state) {
        Node known = map().nodes().get(node);
        if (known != null && known.state() != state) {
            metadata.execute(new NodeCommand.SetNodeState(node, state));
        }
    }

    /** Gives a member of each volume that is gone another disk, if one is left and enough other members have everything. */
    void replaceLostMembers() {
        for (Volume volume : map().volumes().values()) {
            for (int index = 0; index < volume.members().size(); index++) {
                if (isGone(volume.members().get(index).disk())) {
                    replace(volume, index);
                    break;
                }
            }
        }
    }

    private boolean isGone(DiskId disk) {
        Disk known = map().disks().get(disk);
        return known.state() == Disk.State.FAILED
                || map().nodes().get(known.node()).state() == Node.State.LOST;
    }

    private void replace(Volume volume, int index) {
        boolean hasSource = volume.members().stream()
                        .filter(member -> member.isCurrent() && !isGone(member.disk()))
                        .count()
                >= volume.scheme().readQuorum();
        Optional<Disk> successor = map().disks().values().stream()
                .filter(disk -> disk.state() == Disk.State.HEALTHY
                        && map().nodes().get(disk.node()).state() == Node.State.UP
                        && !isTaken(volume, index, disk.id()))
                .findFirst();
        if (hasSource && successor.isPresent()) {
            Disk disk = successor.get();
            List<Member> members = new ArrayList<>(volume.members());
            if (members.get(index).previous() == null) {
                movedTwice.remove(new Slot(volume.id(), index));
            } else {
                movedTwice.add(new Slot(volume.id(), index));
            }
            members.set(index, new Member(disk.node(), disk.id()));
            metadata.execute(new VolumeCommand.UpdateVolume(
                    new Volume(volume.id(), volume.epoch(), volume.policy(), volume.scheme(), volume.state(), members),
                    volume.epoch()));
        }
    }

    /** Whether a slot has had three disks since it was last current. The map names only two of them. */
    boolean hasMovedTwice(Volume volume, Member member) {
        return member.previous() != null
                && movedTwice.contains(new Slot(volume.id(), volume.members().indexOf(member)));
    }

    /** Whether a disk has or had a slot of a volume; that which had the one to be replaced may have it again. */
    private static boolean isTaken(Volume volume, int replaced, DiskId disk) {
        for (int index = 0; index < volume.members().size(); index++) {
            Member member = volume.members().get(index);
            boolean isPrevious =
                    member.previous() != null && member.previous().disk().equals(disk);
            if (member.disk().equals(disk) || isPrevious && index != replaced) {
                return true;
            }
        }
        return false;
    }

    /** An operator's word that the disks which a node had are lost for good: what is at their path may become a new one. */
    void giveUpDisks(NodeId node) {
        for (Disk disk : map().disks().values()) {
            if (disk.node().equals(node) && !disk.path().isEmpty()) {
                metadata.execute(new RegisterDisk(new Disk(disk.id(), node, "", Disk.State.FAILED, 0, 0), 0));
            }
        }
    }
}
