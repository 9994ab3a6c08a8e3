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
 * idle, and when one more failure in the volume would make data unreadable.
 *
 * <p>A move that restores no protection gets only a share of the time while clients use those nodes or this node repairs. Time, unlike
 * bytes, bounds the clients' loss on slow and on fast hardware. Thread-safe.
 */
final class RepairBudget {
    /** The bytes that one step may start when repair is unthrottled. */
    private static final long UNTHROTTLED_BYTES = 64L << 20;

    /** A node with less client traffic counts as idle, so that health checks and occasional requests do not slow repair down. */
    private static final long IDLE_BYTES_PER_SECOND = 2L << 20;

    /** How long a sample of a node's client traffic stays valid. */
    private static final Duration SAMPLE_PERIOD = Duration.ofMillis(500);

    /** The bytes that a move may start in one turn while it yields. */
    private static final long TURN_BYTES = 8L << 20;

    /** A longer turn has waited for a node that does not answer, which costs clients nothing. */
    private static final Duration MAX_TURN = Duration.ofSeconds(1);

    /** Moves yield for this long after repair has read anything. */
    private static final Duration AFTER_REPAIR = Duration.ofSeconds(1);

    private final Bandwidth bandwidth;

    /** Counts nanoseconds in place of bytes. */
    private final Bandwidth moveTime;

    private final ChunkStores stores;
    private final Ticker ticker;
    private final Map<NodeId, Sample> samples = new ConcurrentHashMap<>();
    private volatile long repairedNanos;

    /** @param clientBytes the node's total client traffic at that time, or {@link ChunkStore#UNKNOWN} */
    private record Sample(long nanos, long clientBytes, boolean idle) {}

    /**
     * Permission to read.
     *
     * @param bytes zero or less while repair has to wait
     * @param limited whether the bytes count against the bandwidth limit
     * @param move whether the bytes restore no protection
     */
    record Grant(long bytes, boolean limited, boolean move) {
        /** Whether the caller must wait for its copies, and then call {@link RepairBudget#useTime}. */
        boolean isTimed() {
            return limited && move;
        }
    }

    /** @param movePercent the share of the time that moves get while they yield */
    RepairBudget(Bandwidth bandwidth, int movePercent, ChunkStores stores, Ticker ticker) {
        this.bandwidth = bandwidth;
        this.moveTime = new Bandwidth(Duration.ofSeconds(1).toNanos() * movePercent / 100, ticker);
        this.stores = stores;
        this.ticker = ticker;
        this.repairedNanos = ticker.nanos() - AFTER_REPAIR.toNanos();
    }

    /** Whether the members of a volume that are behind only move: every slot has all its chunks on disks that answer. */
    static boolean onlyMoves(ClusterMap map, Volume volume) {
        return exposure(map, volume).missing() == 0;
    }

    private static Exposure exposure(ClusterMap map, Volume volume) {
        return Exposure.of(map, map.volumes().getOrDefault(volume.id(), volume));
    }

    /** May ask the volume's nodes for their client traffic, but only once the bandwidth is used up. */
    Grant grant(ClusterMap map, Volume volume) {
        Exposure exposure = exposure(map, volume);
        if (exposure.missing() > 0 && exposure.spare() <= 0) {
            return new Grant(UNTHROTTLED_BYTES, false, false);
        }
        long available = bandwidth.available();
        return available <= 0 && isIdle(map, volume)
                ? new Grant(UNTHROTTLED_BYTES, false, false)
                : new Grant(available, true, false);
    }

    /** Like {@link #grant}, for a volume whose members {@linkplain #onlyMoves only move}. */
    Grant grantMove(ClusterMap map, Volume volume) {
        if (isIdle(map, volume) && ticker.nanos() - repairedNanos >= AFTER_REPAIR.toNanos()) {
            return new Grant(UNTHROTTLED_BYTES, false, true);
        }
        long bytes = Math.min(TURN_BYTES, bandwidth.available());
        return new Grant(moveTime.available() > 0 ? bytes : 0, true, true);
    }

    void use(Grant grant, long bytes) {
        if (grant.limited()) {
            bandwidth.use(bytes);
        }
        if (!grant.move() && bytes > 0) {
            repairedNanos = ticker.nanos();
        }
    }

    /** Counts the time that the turn of a move has taken. */
    void useTime(long nanos) {
        moveTime.use(Math.min(nanos, MAX_TURN.toNanos()));
    }

    /** Returns the delay after an empty grant. It is capped, because the nodes may become idle before the budget allows more. */
    Duration pause(Grant empty) {
        long forTime = empty.move() ? moveTime.untilAvailable().toNanos() : 0;
        long wait = Math.max(bandwidth.untilAvailable().toNanos(), forTime);
        return Duration.ofNanos(Math.min(wait, SAMPLE_PERIOD.toNanos()));
    }

    private boolean isIdle(ClusterMap map, Volume volume) {
        boolean idle = true;
        for (Member member : volume.members()) {
            // Every node is sampled, so that each has an earlier sample to compare with next time.
            idle &= !map.answers(member.location()) || isIdle(member.node());
            Member.Location previous = member.previous();
            idle &= previous == null || !map.answers(previous) || isIdle(previous.node());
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
