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
 * Throttles a node's repair. The bandwidth limit applies while clients use the nodes of a volume. Repair is unthrottled while those nodes are
 * idle, and when one more failure in the volume would make data unreadable. Thread-safe.
 */
final class RepairBudget {
    /** The bytes that one step may start when repair is unthrottled. */
    private static final long UNTHROTTLED_BYTES = 64L << 20;

    /** A node with less client traffic counts as idle, so that health checks and occasional requests do not slow repair down. */
    private static final long IDLE_BYTES_PER_SECOND = 2L << 20;

    /** How long a sample of a node's client traffic stays valid. */
    private static final Duration SAMPLE_PERIOD = Duration.ofMillis(500);

    private final Bandwidth bandwidth;
    private final ChunkStores stores;
    private final Ticker ticker;
    private final Map<NodeId, Sample> samples = new ConcurrentHashMap<>();

    /** @param clientBytes the node's total client traffic at that time, or {@link ChunkStore#UNKNOWN} */
    private record Sample(long nanos, long clientBytes, boolean idle) {}

    /**
     * Permission to read.
     *
     * @param bytes zero or less while repair has to wait
     * @param limited whether the bytes count against the bandwidth limit
     */
    record Grant(long bytes, boolean limited) {}

    RepairBudget(Bandwidth bandwidth, ChunkStores stores, Ticker ticker) {
        this.bandwidth = bandwidth;
        this.stores = stores;
        this.ticker = ticker;
    }

    /** May ask the volume's nodes for their client traffic, but only once the bandwidth is used up. */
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

    /** Returns the delay after an empty grant. It is capped, because the nodes may become idle before the bandwidth allows more. */
    Duration pause() {
        Duration wait = bandwidth.untilAvailable();
        return wait.compareTo(SAMPLE_PERIOD) < 0 ? wait : SAMPLE_PERIOD;
    }

    private boolean isIdle(ClusterMap map, Volume volume) {
        boolean idle = true;
        for (Member member : volume.members()) {
            // Every node is sampled, so that each has an earlier sample to compare with next time.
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
