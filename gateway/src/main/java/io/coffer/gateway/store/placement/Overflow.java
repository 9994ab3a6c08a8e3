package io.coffer.gateway.store.placement;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.FailureDomains;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import java.util.Optional;

/**
 * The state of a policy whose small extents go to the class of its large ones. It is a pure function of the cluster map.
 *
 * @param isFull whether the small class lacks room, as opposed to working disks
 * @param reason a clause for operators that names the class
 */
public record Overflow(boolean isFull, String reason) {
    /** The part of each disk of the small class that new extents leave free, so that the members of a lost disk can be rebuilt. */
    public static final int RESERVED_PERCENT = 20;

    /** Says why a policy overflows now. Empty if it does not, or if it has only one class. */
    public static Optional<Overflow> of(ClusterMap map, ProtectionPolicy policy) {
        VolumeKind small = policy.kindFor(0);
        if (policy.overflowFor(small).isEmpty()) {
            return Optional.empty();
        }
        VolumePlacement.Request request =
                new VolumePlacement.Request(small.toString(), volume -> passesOver(map, volume), _ -> false, false);
        if (new VolumePlacement(map).choose(request, 0, 0).isPresent()) {
            return Optional.empty();
        }
        Optional<String> lack = new FailureDomains(map).lacks(small);
        if (lack.isEmpty() && map.openVolumes(small.toString()).stream().anyMatch(volume -> lacksRoom(map, volume))) {
            return Optional.of(new Overflow(
                    true,
                    "class %s is full, apart from up to %d %% that are kept for repairs"
                            .formatted(small.diskClass(), RESERVED_PERCENT)));
        }
        return Optional.of(
                new Overflow(false, lack.orElse("too few disks of class " + small.diskClass() + " take writes")));
    }

    /** Whether the large class is a better place for a new extent than this volume of the small class. */
    public static boolean passesOver(ClusterMap map, Volume volume) {
        return lacksRoom(map, volume)
                || VolumePlacement.hasLastingAbsence(map, volume)
                || VolumePlacement.hasLeavingMember(map, volume);
    }

    private static boolean lacksRoom(ClusterMap map, Volume volume) {
        return volume.disks().stream()
                .map(map.disks()::get)
                .anyMatch(disk -> disk != null
                        && disk.state() != Disk.State.FAILED
                        && disk.freeBytes() < disk.totalBytes() / 100 * RESERVED_PERCENT);
    }
}
