package io.coffer.common.placement;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.MemberBytes;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.VolumeId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.SequencedSet;
import java.util.TreeSet;

/**
 * The used part of each disk once the moves under way and the planned ones have ended. Other files on a disk count as used. The chunks that
 * a member has left behind count as free already, or the delay until their space returns would make too many members move.
 */
final class DiskFill {
    private final Map<DiskId, Long> total = new HashMap<>();
    private final Map<DiskId, Long> used = new HashMap<>();

    /** The disks in the order of their fill. A disk must be removed from the set while its fill changes. */
    private final NavigableSet<DiskId> order =
            new TreeSet<>(Comparator.comparingDouble(this::of).thenComparing(DiskId::value));

    /** Tracks only those of the given disks whose dataservers report the sizes of members. */
    DiskFill(ClusterMap map, MemberSizes sizes, List<Disk> disks) {
        for (Disk disk : disks) {
            sizes.status(disk.id()).filter(status -> status.totalBytes() > 0).ifPresent(status -> {
                total.put(disk.id(), status.totalBytes());
                used.put(disk.id(), status.totalBytes() - status.freeBytes() - leftBehind(map, status));
                order.add(disk.id());
            });
        }
        for (Volume volume : map.volumesBehind()) {
            for (Member member : volume.members()) {
                add(member.disk(), sizes.lacking(volume, member));
            }
        }
    }

    private static long leftBehind(ClusterMap map, DiskStatus status) {
        long bytes = 0;
        for (Map.Entry<VolumeId, MemberBytes> held : status.members().entrySet()) {
            Volume volume = map.volumes().get(held.getKey());
            if (volume != null && !volume.disks().contains(status.disk())) {
                bytes += held.getValue().occupied();
            }
        }
        return bytes;
    }

    boolean knows(DiskId disk) {
        return total.containsKey(disk);
    }

    /** The disks from the emptiest to the fullest, as a live view that {@link #add} changes. */
    SequencedSet<DiskId> emptiestFirst() {
        return order;
    }

    long totalBytes(DiskId disk) {
        return total.getOrDefault(disk, 1L);
    }

    /** The used part of a disk, from 0 to 1. */
    double of(DiskId disk) {
        return after(disk, 0);
    }

    double after(DiskId disk, long addedBytes) {
        return (double) (used.getOrDefault(disk, 0L) + addedBytes) / totalBytes(disk);
    }

    /** The used part of all disks together. */
    double mean() {
        return (double) sum(used) / Math.max(1, sum(total));
    }

    private static long sum(Map<DiskId, Long> bytes) {
        return bytes.values().stream().mapToLong(Long::longValue).sum();
    }

    void add(DiskId disk, long bytes) {
        if (bytes != 0 && knows(disk)) {
            order.remove(disk);
            used.merge(disk, bytes, Long::sum);
            order.add(disk);
        }
    }
}
