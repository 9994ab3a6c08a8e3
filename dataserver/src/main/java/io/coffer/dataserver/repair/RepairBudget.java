package io.coffer.dataserver.repair;

import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.chunk.ChunkStores;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Exposure;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.NodeId;
import io.coffer.common.time.Ticker;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * How fast a node repairs. While clients use the nodes of a volume, its repair keeps to the bandwidth. It runs flat out when they don't, and
 * when the next loss in the volume would make data unreadable. Thread-safe.
 */
final class RepairBudget {
    /** What one step may begin when there is no limit. */
    private static final long UNTHROTTLED_BYTES = 64L << 20;

    /** A node that moves less than this for clients in a second is idle: health checks and a stray request don't slow repair down. */
    private static final long IDLE_BYTES_PER_SECOND = 2L << 20;

    /** How long it is believed that a node is idle or busy. */
    private static final Duration SAMPLE_PERIOD = Duration.ofMillis(500);

    private final Bandwidth bandwidth;
    private final ChunkStores stores;
    private final Ticker ticker;
    private final Map<NodeId, Sample> samples = new ConcurrentHashMap<>();

    /** @param clientBytes what the node had moved for clients by then, or {@link ChunkStore#UNKNOWN} */
    private record Sample(long nanos, long clientBytes, boolean idle) {}

    /**
     * What may be read now.
     *
     * @param bytes not positive while repair has to wait
     * @param limited whether what is read counts against the bandwidth
     */
    record Grant(long bytes, boolean limited) {}

    RepairBudget(Bandwidth bandwidth, ChunkStores stores, Ticker ticker) {
        this.bandwidth = bandwidth;
        this.stores = stores;
        this.ticker = ticker;
    }

    /** May ask the volume's nodes how busy they are, but only once the bandwidth is used up. */
    Grant grant(ClusterMap map, Volume volume) {
        Exposure exposure = Exposure.of(map, map.volumes().getOrDefault(volume.id(), volume));
        if (exposure.missing() > 0 && exposure.spare() <= 0) {
            return new Grant(UNTHROTTLED_BYTES, false);
        }
        long available = bandwidth.available();
        return available <= 0 && isIdle(map, volume) ? new Grant(UNTHROTTLED_BYTES, false) : new Grant(available, true);
    }

    void use(Grant grant, long bytes) {
        if (grant.limited()) {
            bandwidth.use(bytes);
        }
    }

    /** How long to wait after a grant of nothing. Clients may be gone before the bandwidth allows more. */
    Duration pause() {
        Duration wait = bandwidth.untilAvailable();
        return wait.compareTo(SAMPLE_PERIOD) < 0 ? wait : SAMPLE_PERIOD;
    }

    private boolean isIdle(ClusterMap map, Volume volume) {
        boolean idle = true;
        for (Member member : volume.members()) {
            // Every node is looked at, so that each has an earlier look to compare with next time.
            idle &= !map.answers(member.location()) || isIdle(member.node());
        }
        return idle;
    }

    private boolean isIdle(NodeId node) {
        long now = ticker.nanos();
        Sample before = samples.get(node);
        if (before != null && now - before.nanos() < SAMPLE_PERIOD.toNanos()) {
            return before.idle();
        }
        long bytes = clientBytes(node);
        boolean idle = before != null
                && before.clientBytes() != ChunkStore.UNKNOWN
                && bytes >= before.clientBytes()
                && bytes - before.clientBytes() < IDLE_BYTES_PER_SECOND * ((now - before.nanos()) / 1e9);
        samples.put(node, new Sample(now, bytes, idle));
        return idle;
    }

    private long clientBytes(NodeId node) {
        try {
            Optional<ChunkStore> store = stores.of(node);
            return store.isPresent() ? store.get().clientBytes() : ChunkStore.UNKNOWN;
        } catch (ChunkException e) {
            return ChunkStore.UNKNOWN;
        }
    }
}
