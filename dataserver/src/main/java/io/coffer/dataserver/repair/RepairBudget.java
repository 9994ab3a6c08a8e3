package io.coffer.dataserver.repair;

import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.chunk.ChunkStores;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Exposure;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.repair.RepairCapacity;
import io.coffer.common.time.Ticker;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Throttles a node's repair. The bandwidth limit applies while clients use the nodes of a volume. Repair is unthrottled while those nodes are
 * idle, and when one more failure in the volume would make data unreadable. Unless an operator has set the bandwidth, a throttled rebuild also waits while it has overdrawn its share of a disk.
 *
 * <p>A move that restores no protection gets only a share of the time while clients use those nodes or this node repairs. Time, unlike
 * bytes, bounds the clients' loss on slow and on fast hardware. Thread-safe.
 */
final class RepairBudget {
    /** The bytes that one step may start when repair is unthrottled. */
    private static final long UNTHROTTLED_BYTES = 64L << 20;

    /** A node with less client traffic counts as idle, so that health checks and occasional requests do not slow repair down. */
    private static final long IDLE_BYTES_PER_SECOND = 2L << 20;

    /** The same for moves. It is lower, because a move at full speed could otherwise slow clients down until they count as absent. */
    private static final long QUIET_BYTES_PER_SECOND = 256L << 10;

    /** Moves yield for this long after clients were seen, so that they do not start at full speed between two requests. */
    private static final Duration AFTER_CLIENTS = Duration.ofSeconds(3);

    /** How long a sample of a node's client traffic stays valid. */
    private static final Duration SAMPLE_PERIOD = Duration.ofMillis(500);

    private static final Duration CROWDED_PAUSE = Duration.ofMillis(50);

    /** The bytes that a move may start in one turn while it yields. */
    private static final long TURN_BYTES = 8L << 20;

    /** A longer turn has waited for a node that does not answer, which costs clients nothing. */
    private static final Duration MAX_TURN = Duration.ofSeconds(1);

    /** Moves yield for this long after repair has read anything. */
    private static final Duration AFTER_REPAIR = Duration.ofSeconds(1);

    /** A node that has not named its crowded disks is left alone for this long, because each question may wait for a timeout. */
    private static final Duration AFTER_SILENCE = Duration.ofMinutes(1);

    private final Bandwidth bandwidth;

    /** Counts nanoseconds in place of bytes. */
    private final Bandwidth moveTime;

    private final ChunkStores stores;
    private final Ticker ticker;
    private final Map<NodeId, Sample> samples = new ConcurrentHashMap<>();
    private final Map<NodeId, Crowded> crowded = new ConcurrentHashMap<>();
    private final boolean sharesDisks;
    private volatile long repairedNanos;

    private record Crowded(Set<DiskId> disks, long untilNanos) {}

    /**
     * A look at a node's client traffic.
     *
     * @param clientBytes the total at that time, or {@link ChunkStore#UNKNOWN}
     * @param perSecond the rate since the sample before; infinite if it is unknown
     * @param yieldUntil the time until which moves yield to clients that were seen
     */
    private record Sample(long nanos, long clientBytes, double perSecond, long yieldUntil) {
        boolean isIdle() {
            return perSecond < IDLE_BYTES_PER_SECOND;
        }

        boolean isQuiet() {
            return perSecond < QUIET_BYTES_PER_SECOND && nanos - yieldUntil >= 0;
        }
    }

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
    RepairBudget(Bandwidth bandwidth, int movePercent, boolean sharesDisks, ChunkStores stores, Ticker ticker) {
        this.sharesDisks = sharesDisks;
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

    /** May ask the volume's nodes for their crowded disks, and for their client traffic once the bandwidth is used up. */
    Grant grant(ClusterMap map, Volume volume) {
        Exposure exposure = exposure(map, volume);
        if (exposure.missing() > 0 && !RepairCapacity.isThrottled(exposure.spare())) {
            return new Grant(UNTHROTTLED_BYTES, false, false);
        }
        if (isCrowded(map, volume)) {
            return new Grant(0, true, false);
        }
        long available = Math.min(bandwidth.available(), UNTHROTTLED_BYTES);
        return available <= 0 && allNodes(map, volume, Sample::isIdle)
                ? new Grant(UNTHROTTLED_BYTES, false, false)
                : new Grant(available, true, false);
    }

    /** Like {@link #grant}, for a volume whose members {@linkplain #onlyMoves only move}. */
    Grant grantMove(ClusterMap map, Volume volume) {
        if (allNodes(map, volume, Sample::isQuiet) && ticker.nanos() - repairedNanos >= AFTER_REPAIR.toNanos()) {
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
        return Duration.ofNanos(wait == 0 ? CROWDED_PAUSE.toNanos() : Math.min(wait, SAMPLE_PERIOD.toNanos()));
    }

    /** Only the filling of an empty member yields to crowded disks. A member that follows the writes of clients must keep up with them. */
    private boolean isCrowded(ClusterMap map, Volume volume) {
        return sharesDisks
                && volume.members().stream().anyMatch(Member::isBehindFromTheStart)
                && volume.members().stream()
                        .anyMatch(member -> map.answers(member.location())
                                && crowdedOn(member.node()).contains(member.disk()));
    }

    private Set<DiskId> crowdedOn(NodeId node) {
        Crowded known = crowded.get(node);
        if (known == null || ticker.nanos() - known.untilNanos() >= 0) {
            try {
                Optional<ChunkStore> store = stores.of(node);
                known = new Crowded(
                        store.isPresent() ? store.get().crowdedDisks() : Set.of(),
                        ticker.nanos() + SAMPLE_PERIOD.toNanos());
            } catch (ChunkException e) {
                known = new Crowded(Set.of(), ticker.nanos() + AFTER_SILENCE.toNanos());
            }
            crowded.put(node, known);
        }
        return known.disks();
    }

    private boolean allNodes(ClusterMap map, Volume volume, Predicate<Sample> test) {
        boolean all = true;
        for (Member member : volume.members()) {
            // Every node is sampled, so that each has an earlier sample to compare with next time.
            all &= !map.answers(member.location()) || test.test(sample(member.node()));
            Member.Location previous = member.previous();
            all &= previous == null || !map.answers(previous) || test.test(sample(previous.node()));
        }
        return all;
    }

    private Sample sample(NodeId node) {
        long now = ticker.nanos();
        Sample before =
                samples.getOrDefault(node, new Sample(now - SAMPLE_PERIOD.toNanos(), ChunkStore.UNKNOWN, 0, now));
        long elapsed = now - before.nanos();
        if (elapsed < SAMPLE_PERIOD.toNanos()) {
            return before;
        }
        long bytes = clientBytes(node);
        boolean known = before.clientBytes() != ChunkStore.UNKNOWN && bytes >= before.clientBytes();
        double perSecond = known ? (bytes - before.clientBytes()) * 1e9 / elapsed : Double.POSITIVE_INFINITY;
        boolean seen = known && perSecond >= QUIET_BYTES_PER_SECOND && elapsed < AFTER_CLIENTS.toNanos();
        Sample sample = new Sample(now, bytes, perSecond, seen ? now + AFTER_CLIENTS.toNanos() : before.yieldUntil());
        samples.put(node, sample);
        return sample;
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
