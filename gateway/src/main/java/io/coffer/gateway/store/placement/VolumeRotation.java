package io.coffer.gateway.store.placement;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.VolumeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Orders volumes for new extents so that writers share few volumes at a time, which lets one fsync serve many writes, and every disk
 * gets its turn. Volumes are grouped by their first disk, the groups rotate with each extent, and the volume within a group changes
 * over time. A volume with a fuller disk than the others skips some rounds. Immutable.
 */
final class VolumeRotation {
    /** How long the writers of a group stay with one volume. */
    static final long TURN_MILLIS = 16_000;

    /**
     * The rounds of a rotation. The volumes with the most room take part in all of them, and every volume in at least
     * one.
     */
    private static final int ROUNDS = 8;

    private final List<List<Volume>> groups;

    /** The volumes that skip rounds, with the number of those that they take part in. */
    private final Map<VolumeId, Integer> rounds = new HashMap<>();

    VolumeRotation(ClusterMap map, List<Volume> volumes) {
        double most = volumes.stream().mapToDouble(map::leastFreeFraction).max().orElse(0);
        for (Volume volume : volumes) {
            long share = most == 0 ? ROUNDS : Math.round(ROUNDS * map.leastFreeFraction(volume) / most);
            if (share < ROUNDS) {
                rounds.put(volume.id(), Math.clamp(share, 1, ROUNDS));
            }
        }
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
        if (rounds.isEmpty()) {
            return first(turn, nowMillis, fits);
        }
        int round = Math.floorMod(turn / groups.size(), ROUNDS);
        Predicate<Volume> takesPart = volume -> round < rounds.getOrDefault(volume.id(), ROUNDS);
        return first(turn, nowMillis, takesPart.and(fits)).or(() -> first(turn, nowMillis, fits));
    }

    private Optional<Volume> first(long turn, long nowMillis, Predicate<Volume> fits) {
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
