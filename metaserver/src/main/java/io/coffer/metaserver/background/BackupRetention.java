package io.coffer.metaserver.background;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Volume;
import io.coffer.common.placement.DiskChoice;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * The bounds within which deleted and replaced data are kept for a restore of the newest backup.
 *
 * @param keepDeleted the age of the backup at which the keeping ends; zero keeps nothing
 * @param minFreePercent of each disk: the data are given up when new objects would have to go to a disk with less
 */
public record BackupRetention(Duration keepDeleted, int minFreePercent) {
    public BackupRetention() {
        this(Duration.ofDays(7), 10);
    }

    public BackupRetention {
        if (keepDeleted.isNegative()) {
            throw new IllegalArgumentException("keep-deleted must not be negative");
        }
        if (minFreePercent < 1 || minFreePercent > 99) {
            throw new IllegalArgumentException("min-free-percent must be 1 to 99");
        }
    }

    /** Whether some kind of volume has a nearly full member in each of its open volumes. One full disk is no shortage while writes can avoid it. */
    boolean isShortOfSpace(ClusterMap map) {
        Map<String, Boolean> hasRoom = new HashMap<>();
        for (Volume volume : map.volumes().values()) {
            if (volume.state() == Volume.State.OPEN) {
                hasRoom.merge(
                        volume.policy(),
                        volume.members().stream().noneMatch(member -> isNearlyFull(map, member)),
                        Boolean::logicalOr);
            }
        }
        return hasRoom.containsValue(false);
    }

    /** A disk that can't make another segment turns read-only, although its open segments still count as free. */
    private boolean isNearlyFull(ClusterMap map, Member member) {
        Disk disk = map.disks().get(member.disk());
        return disk != null
                && !DiskChoice.isGone(map, member)
                && (disk.state() == Disk.State.READ_ONLY
                        || disk.freeBytes() < disk.totalBytes() / 100.0 * minFreePercent);
    }
}
