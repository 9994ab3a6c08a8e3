package io.coffer.gateway.api.admin.monitoring;

import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.feature.health.Capacity;
import io.coffer.gateway.feature.health.ClassUse;
import io.coffer.gateway.feature.health.Findings;
import io.coffer.gateway.feature.health.Wording;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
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

        @Meaning(
                "The size of the large objects that still fit under the configured protection while a host, or else a disk, can be rebuilt.")
        long usableBytes,

        @Meaning(
                "The size of the versions that recovery windows keep, without their redundancy. Their chunks are among the data.")
        long keptBytes,

        @Meaning("Its path and host; empty without disks.") String fullestDisk,

        String fullestDiskId,
        long fullestDiskPercent,

        @Meaning("The growth of the used space; null during the first day.") @Nullable
        Long dailyGrowthBytes,

        @Meaning("When the disks, or a class that writes need, will be full; empty if not within ten years.")
        String expectedFull,

        @Meaning("Empty in a store with one disk class.") List<ClassCapacity> classes) {
    /** The same figures for one disk class. */
    public record ClassCapacity(
            String diskClass,
            @Meaning("The protection policies that use it.") List<String> policies,
            long totalBytes,
            long freeBytes,
            long dataBytes,

            @Meaning("The size of the objects that still fit under the first of the policies.")
            long usableBytes,

            @Nullable Long dailyGrowthBytes,
            String expectedFull) {
        static ClassCapacity of(ClassUse use) {
            Capacity space = use.capacity();
            return new ClassCapacity(
                    use.diskClass().name(),
                    use.policies().stream().map(ProtectionPolicy::name).toList(),
                    space.totalBytes(),
                    space.freeBytes(),
                    space.dataBytes(),
                    space.usableBytes(),
                    space.growthPerDay().isPresent() ? space.growthPerDay().getAsLong() : null,
                    Times.textOrNever(space.fullMillis()));
        }
    }

    public static CapacityReport of(Findings found) {
        Capacity capacity = found.capacity();
        Optional<Disk> fullest = capacity.fullest();
        long fullMillis = Stream.concat(
                        Stream.of(capacity),
                        found.classes().stream().filter(ClassUse::isEssential).map(ClassUse::capacity))
                .mapToLong(Capacity::fullMillis)
                .filter(millis -> millis != 0)
                .min()
                .orElse(0);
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
                Times.textOrNever(fullMillis),
                found.classes().stream().map(ClassCapacity::of).toList());
    }
}
