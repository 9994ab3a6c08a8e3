package io.coffer.metaserver.background;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.VolumeId;
import io.coffer.common.time.Ticker;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Remembers since when a job has seen each volume closed. Used by one thread. */
final class ClosedVolumes {
    private final Ticker ticker;
    private final Map<VolumeId, Long> sinceNanos = new HashMap<>();

    ClosedVolumes(Ticker ticker) {
        this.ticker = ticker;
    }

    void follow(ClusterMap map) {
        long now = ticker.nanos();
        sinceNanos.keySet().retainAll(map.volumes().keySet());
        for (Volume volume : map.volumes().values()) {
            if (volume.state() == Volume.State.CLOSED) {
                sinceNanos.putIfAbsent(volume.id(), now);
            } else {
                sinceNanos.remove(volume.id());
            }
        }
    }

    boolean isClosedFor(Volume volume, Duration time) {
        Long since = sinceNanos.get(volume.id());
        return since != null && ticker.nanos() - since >= time.toNanos();
    }
}
