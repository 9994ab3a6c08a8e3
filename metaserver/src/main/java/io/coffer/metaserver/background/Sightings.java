package io.coffer.metaserver.background;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.time.Ticker;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Remembers since when a job has seen volumes or disks in a certain state without interruption. Used by one thread. */
final class Sightings<K> {
    private final Ticker ticker;
    private final Function<ClusterMap, Stream<K>> inState;
    private Map<K, Long> sinceNanos = Map.of();

    private Sightings(Ticker ticker, Function<ClusterMap, Stream<K>> inState) {
        this.ticker = ticker;
        this.inState = inState;
    }

    static Sightings<VolumeId> ofClosedVolumes(Ticker ticker) {
        return new Sightings<>(
                ticker,
                map -> map.volumes().values().stream()
                        .filter(volume -> volume.state() == Volume.State.CLOSED)
                        .map(Volume::id));
    }

    static Sightings<DiskId> ofDrainingDisks(Ticker ticker) {
        return new Sightings<>(ticker, map -> map.disks().keySet().stream().filter(map::isDraining));
    }

    void follow(ClusterMap map) {
        long now = ticker.nanos();
        sinceNanos = inState.apply(map).collect(Collectors.toMap(key -> key, key -> sinceNanos.getOrDefault(key, now)));
    }

    boolean hasLasted(K key, Duration time) {
        Long since = sinceNanos.get(key);
        return since != null && ticker.nanos() - since >= time.toNanos();
    }
}
