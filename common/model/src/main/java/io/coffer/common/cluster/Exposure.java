package io.coffer.common.cluster;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The remaining redundancy of a volume, or of a number of volumes for which it is equal.
 *
 * @param spare the further failures that they tolerate; negative if some data are unreadable now
 * @param missing the number of slots whose chunks are not all readable now
 */
public record Exposure(int spare, int missing, int volumes) {
    private static final Comparator<Exposure> MOST_EXPOSED_FIRST =
            Comparator.comparingInt(Exposure::spare).thenComparing(Exposure::missing, Comparator.reverseOrder());

    /** Groups all volumes of a map by their redundancy, the lowest first. */
    public static List<Exposure> of(ClusterMap map) {
        Map<Exposure, Integer> counts = new TreeMap<>(MOST_EXPOSED_FIRST);
        for (Volume volume : map.volumes().values()) {
            counts.merge(of(map, volume), 1, Integer::sum);
        }
        return counts.entrySet().stream()
                .map(entry -> new Exposure(entry.getKey().spare, entry.getKey().missing, entry.getValue()))
                .toList();
    }

    /** Returns the redundancy of one volume. */
    public static Exposure of(ClusterMap map, Volume volume) {
        IntPredicate readable = RepairStatus.readableSlots(map, volume);
        long missing = IntStream.range(0, volume.members().size())
                .filter(readable.negate())
                .count();
        return new Exposure(volume.scheme().spare(readable), (int) missing, 1);
    }
}
