package io.coffer.common.repair;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.MemberProgress;
import io.coffer.common.cluster.UnsettledMember;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.placement.MemberSizes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/**
 * Estimates the bytes that the unsettled members lack, and the time to repair them at the dataservers' present rates.
 *
 * <p>A dataserver counts a member's missing bytes when it starts that member's comparison. Until then, a member that starts empty is as large
 * as the other members of its volume. If their dataservers do not report that size, the average member on their disks is taken instead.
 * The writes that a member has missed while it was away cannot be estimated.
 */
final class Workload {
    private record Slot(VolumeId volume, int index) {}

    private final Map<Slot, Long> counted = new HashMap<>();
    private final Map<DiskId, Long> liveBytes = new HashMap<>();
    private final Map<DiskId, Integer> membersOnDisk = new HashMap<>();
    private final Map<NodeId, Long> rates = new HashMap<>();

    /** The missing bytes of each node's members. Members that wait for a disk belong to no node yet. */
    private final Map<NodeId, Long> leftOnNode = new HashMap<>();

    private final ClusterMap map;
    private final MemberSizes sizes;
    private long leftBytes;
    private int uncounted;

    Workload(ClusterMap map, List<DiskStatus> disks, List<UnsettledMember> unsettled) {
        sizes = new MemberSizes(disks);
        disks.forEach(status -> note(map, status));
        this.map = map;
        for (UnsettledMember member : unsettled) {
            OptionalLong left = left(Objects.requireNonNull(map.volumes().get(member.volume())), member);
            uncounted += left.isEmpty() ? 1 : 0;
            leftBytes += left.orElse(0);
            if (member.state() != UnsettledMember.State.GONE) {
                leftOnNode.merge(member.member().node(), left.orElse(0), Long::sum);
            }
        }
    }

    private void note(ClusterMap map, DiskStatus status) {
        Disk disk = map.disks().get(status.disk());
        if (disk == null) {
            return;
        }
        if (status.state() != Disk.State.FAILED) {
            liveBytes.put(disk.id(), status.liveBytes());
        }
        rates.merge(disk.node(), status.repair().bytesPerSecond(), Long::sum);
        for (MemberProgress progress : status.repair().members()) {
            if (progress.leftBytes() != MemberProgress.UNKNOWN) {
                counted.put(new Slot(progress.volume(), progress.index()), progress.leftBytes());
            }
        }
    }

    private OptionalLong left(Volume volume, UnsettledMember member) {
        Long known = counted.get(new Slot(member.volume(), member.index()));
        return switch (member.state()) {
            case AWAY -> OptionalLong.empty();
            case GONE -> estimate(volume);
            case REBUILDING -> known == null ? estimate(volume) : OptionalLong.of(known);
            case CATCHING_UP -> known == null ? OptionalLong.empty() : OptionalLong.of(known);
        };
    }

    private OptionalLong estimate(Volume volume) {
        OptionalLong reported = sizes.of(volume);
        if (reported.isPresent()) {
            return reported;
        }
        OptionalDouble average = volume.members().stream()
                .filter(member -> member.isCurrent() && liveBytes.containsKey(member.disk()))
                .mapToLong(member -> liveBytes.getOrDefault(member.disk(), 0L)
                        / membersOnDisk.computeIfAbsent(member.disk(), map::membersOn))
                .average();
        return average.isPresent() ? OptionalLong.of((long) average.getAsDouble()) : OptionalLong.empty();
    }

    long leftBytes() {
        return leftBytes;
    }

    int uncounted() {
        return uncounted;
    }

    long bytesPerSecond() {
        return rates.values().stream().mapToLong(Long::longValue).sum();
    }

    /**
     * The expected time until repair ends. Nodes repair in parallel, so the slowest one decides, unless the total takes
     * longer because of members that still wait for a disk.
     */
    OptionalLong secondsLeft() {
        if (uncounted > 0 || (leftBytes > 0 && bytesPerSecond() == 0)) {
            return OptionalLong.empty();
        }
        long seconds = leftBytes == 0 ? 0 : Math.ceilDiv(leftBytes, bytesPerSecond());
        for (Map.Entry<NodeId, Long> node : leftOnNode.entrySet()) {
            long rate = rates.getOrDefault(node.getKey(), 0L);
            if (node.getValue() > 0 && rate == 0) {
                return OptionalLong.empty();
            }
            seconds = Math.max(seconds, Math.ceilDiv(node.getValue(), Math.max(1, rate)));
        }
        return OptionalLong.of(seconds);
    }
}
