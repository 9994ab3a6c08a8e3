package io.coffer.gateway.api.admin.monitoring;

import io.coffer.common.cluster.Disk;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.feature.health.Capacity;
import io.coffer.gateway.feature.health.Findings;
import io.coffer.gateway.feature.health.Wording;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The space of the disks and its forecast, in the admin API. */
public record CapacityReport(
        @Meaning("The size of the disks that have not failed.")
        long totalBytes,

        long freeBytes,

        @Meaning("The chunks of objects, including their redundancy.")
        long dataBytes,

        @Meaning("Other files, metadata, reserves, and deleted data that await compaction.")
        long otherBytes,

        @Meaning("The used space of the disks whose nodes do not answer.")
        long unknownBytes,

        @Meaning("The size of the large objects that still fit under the configured protection.")
        long usableBytes,

        @Meaning(
                "The size of the versions that recovery windows keep, without their redundancy. Their chunks are among the data.")
        long keptBytes,

        @Meaning("Its path and host; empty without disks.") String fullestDisk,

        String fullestDiskId,
        long fullestDiskPercent,

        @Meaning("The growth of the used space; null during the first day.") @Nullable
        Long dailyGrowthBytes,

        @Meaning("When the disks will be full at that rate; empty if not within ten years.")
        String expectedFull) {
    public static CapacityReport of(Findings found) {
        Capacity capacity = found.capacity();
        Optional<Disk> fullest = capacity.fullest();
        return new CapacityReport(
                capacity.totalBytes(),
                capacity.freeBytes(),
                capacity.dataBytes(),
                capacity.otherBytes(),
                capacity.unknownBytes(),
                capacity.usableBytes(),
                capacity.keptBytes(),
                fullest.map(disk -> Wording.of(found.map(), disk)).orElse(""),
                fullest.map(disk -> disk.id().toString()).orElse(""),
                Math.round(100 * fullest.map(Capacity::fill).orElse(0.0)),
                capacity.growthPerDay().isPresent() ? capacity.growthPerDay().getAsLong() : null,
                Times.textOrNever(capacity.fullMillis()));
    }
}
