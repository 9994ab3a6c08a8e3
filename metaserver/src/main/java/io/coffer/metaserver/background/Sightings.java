package io.coffer.metaserver.background;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.time.Ticker;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** Remembers since when a job has seen volumes or disks in a certain state without interruption. Used by one thread. */
final class Sightings<K> {
    private final Ticker ticker;
    private final BiFunction<ClusterMap, ClusterMap, Stream<K>> changed;
    private final BiPredicate<ClusterMap, K> isInState;
    private final Map<K, Long> sinceNanos = new HashMap<>();
    private ClusterMap seen = ClusterMap.EMPTY;

    /** @param changed returns the keys whose state may differ between an earlier and a later map */
    private Sightings(
            Ticker ticker,
            BiFunction<ClusterMap, ClusterMap, Stream<K>> changed,
            BiPredicate<ClusterMap, K> isInState) {
        this.ticker = ticker;
        this.changed = changed;
        this.isInState = isInState;
    }

    static Sightings<VolumeId> ofClosedVolumes(Ticker ticker) {
        return new Sightings<>(
                ticker, (earlier, later) -> later.volumesSince(earlier).keys(), (map, id) -> {
                    Volume volume = map.volumes().get(id);
                    return volume != null && volume.state() == Volume.State.CLOSED;
                });
    }

    static Sightings<DiskId> ofDrainingDisks(Ticker ticker) {
        return new Sightings<>(
                ticker,
                (earlier, later) -> Stream.concat(earlier.disks().keySet().stream(), later.disks().keySet().stream()),
                ClusterMap::isDraining);
    }

    void follow(ClusterMap map) {
        long now = ticker.nanos();
        changed.apply(seen, map).forEach(key -> {
            if (isInState.test(map, key)) {
                sinceNanos.putIfAbsent(key, now);
            } else {
                sinceNanos.remove(key);
            }
        });
        seen = map;
    }

    boolean hasLasted(K key, Duration time) {
        Long since = sinceNanos.get(key);
        return since != null && ticker.nanos() - since >= time.toNanos();
    }
}
