package io.coffer.gateway.feature.health;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.Disk;
import io.coffer.common.id.DiskId;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The space of the disks that have not failed, and its forecast.
 *
 * @param dataBytes the chunks of objects, including their redundancy
 * @param unknownBytes the used space of the disks whose nodes do not answer
 * @param usableBytes the size of the large objects that clients can still write while a host can be rebuilt
 * @param keptBytes the size of the versions that recovery windows keep, without their redundancy
 * @param growthPerDay the daily growth of the used bytes; empty while the history is too short
 * @param fullMillis when the disks will be full at that rate; 0 if not within ten years
 */
public record Capacity(
        long totalBytes,
        long freeBytes,
        long dataBytes,
        long unknownBytes,
        long usableBytes,
        long keptBytes,
        Optional<Disk> fullest,
        OptionalLong growthPerDay,
        long fullMillis) {
    private static final double HORIZON_DAYS = 3650;

    static Capacity of(
            List<Disk> all,
            List<DiskStatus> reports,
            long usableBytes,
            long keptBytes,
            OptionalLong growthPerDay,
            long nowMillis) {
        List<Disk> disks =
                all.stream().filter(disk -> disk.state() != Disk.State.FAILED).toList();
        long free = disks.stream().mapToLong(Disk::freeBytes).sum();
        Map<DiskId, Long> live = new HashMap<>();
        reports.forEach(report -> live.put(report.disk(), report.liveBytes()));
        long data = 0;
        long unknown = 0;
        for (Disk disk : disks) {
            // The map learns of changes in the free space only now and then.
            long used = disk.totalBytes() - disk.freeBytes();
            data += Math.min(used, live.getOrDefault(disk.id(), 0L));
            unknown += live.containsKey(disk.id()) ? 0 : used;
        }
        double days = growthPerDay.orElse(0) > 0 ? (double) free / growthPerDay.getAsLong() : HORIZON_DAYS;
        return new Capacity(
                disks.stream().mapToLong(Disk::totalBytes).sum(),
                free,
                data,
                unknown,
                usableBytes,
                keptBytes,
                disks.stream().max(Comparator.comparingDouble(Capacity::fill)),
                growthPerDay,
                days < HORIZON_DAYS
                        ? nowMillis + Math.round(days * Duration.ofDays(1).toMillis())
                        : 0);
    }

    /** The used space that holds no chunks: other files, metadata, reserves, and deleted data that await compaction. */
    public long otherBytes() {
        return totalBytes - freeBytes - dataBytes - unknownBytes;
    }

    /** The used share of a disk, from 0 to 1. */
    public static double fill(Disk disk) {
        return disk.totalBytes() == 0 ? 0 : 1 - (double) disk.freeBytes() / disk.totalBytes();
    }
}
