package io.coffer.gateway.store.placement;

import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Orders volumes for new extents so that writers share few volumes at a time, which lets one fsync serve many writes, and every disk
 * gets its turn. Volumes are grouped by their first disk, the groups rotate with each extent, and the volume within a group changes
 * over time. Immutable.
 */
final class VolumeRotation {
    /** How long the writers of a group stay with one volume. */
    static final long TURN_MILLIS = 16_000;

    private final List<List<Volume>> groups;

    VolumeRotation(List<Volume> volumes) {
        Map<DiskId, List<Volume>> byDisk = new TreeMap<>(Comparator.comparing(DiskId::value));
        for (Volume volume : volumes) {
            byDisk.computeIfAbsent(volume.members().getFirst().disk(), disk -> new ArrayList<>())
                    .add(volume);
        }
        byDisk.values().forEach(group -> group.sort(Comparator.comparing(Volume::id)));
        groups = List.copyOf(byDisk.values());
    }

    /** The volume whose turn it is, or the first one after it that fits. No volume behind that one is looked at. */
    Optional<Volume> next(long turn, long nowMillis, Predicate<Volume> fits) {
        for (int g = 0; g < groups.size(); g++) {
            List<Volume> group = groups.get(Math.floorMod(turn + g, groups.size()));
            for (int v = 0; v < group.size(); v++) {
                Volume volume = group.get(Math.floorMod(nowMillis / TURN_MILLIS + v, group.size()));
                if (fits.test(volume)) {
                    return Optional.of(volume);
                }
            }
        }
        return Optional.empty();
    }
}
