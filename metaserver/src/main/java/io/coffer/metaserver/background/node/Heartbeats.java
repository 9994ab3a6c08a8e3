package io.coffer.metaserver.background.node;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.cluster.Heartbeat;
import io.coffer.common.time.ClusterClock;
import io.coffer.common.time.Ticker;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Holds the last heartbeat of each node, in the memory of the system group's leader. It also computes the cluster time as the median of the
 * nodes' clocks, so that no single clock can move it. Thread-safe.
 */
public final class Heartbeats {
    /** The reply while the cluster time is unknown. */
    static final long UNKNOWN = 0;

    /** The median is recomputed after one heartbeat per this many live nodes. Sorting all clocks for every heartbeat would cost quadratic time. */
    private static final int NODES_PER_HEARTBEAT = 32;

    private static final long JITTER_MILLIS = 500;

    /** No heartbeat is on its way for longer. A greater drop is a step of a clock, perhaps of this host's. */
    private static final long MAX_DELAY_MILLIS = 10_000;

    private static final Duration DOUBT = Duration.ofSeconds(3);

    private final Ticker ticker;
    private final ClusterClock clock;
    private final Map<NodeId, Heard> heard = new ConcurrentHashMap<>();

    /** The nodes that are up in the map; null until this server has read the map as leader. */
    private volatile @Nullable Set<NodeId> voters;

    /** The median offset of the clocks from this host's; null if it has to be recomputed. */
    private @Nullable OptionalLong median;

    /** The number of heartbeats since the median was computed. */
    private int heartbeats;

    /**
     * @param offsetMillis the offset of the node's clock from this host's
     * @param behindSinceNanos the time of the first of the latest heartbeats that all seemed to be behind that offset; null if the last one was not
     */
    private record Heard(
            long atNanos,
            List<DiskStatus> disks,
            long offsetMillis,
            @Nullable Long behindSinceNanos) {
        /** A delayed heartbeat looks like a clock that is behind, so a lower offset counts only when it lasts. */
        Heard after(Heard last) {
            long since = last.behindSinceNanos == null ? atNanos : last.behindSinceNanos;
            long drop = last.offsetMillis - offsetMillis;
            return drop > JITTER_MILLIS && drop <= MAX_DELAY_MILLIS && atNanos - since < DOUBT.toNanos()
                    ? new Heard(atNanos, disks, last.offsetMillis, since)
                    : this;
        }
    }

    public Heartbeats(Ticker ticker, ClusterClock clock) {
        this.ticker = ticker;
        this.clock = clock;
    }

    /** Returns the cluster's time of day, or {@link #UNKNOWN}. */
    public long received(Heartbeat heartbeat) {
        long own = clock.ownMillis();
        // A node that is not in the map is dropped at the next poll. Until then, this limit bounds the memory.
        if (heard.size() < NodeLimits.NODES || heard.containsKey(heartbeat.node())) {
            heard.merge(
                    heartbeat.node(),
                    new Heard(ticker.nanos(), heartbeat.disks(), heartbeat.millis() - own, null),
                    (last, now) -> now.after(last));
        }
        OptionalLong offset = offsetMillis();
        return offset.isPresent() ? own + offset.getAsLong() : UNKNOWN;
    }

    private synchronized OptionalLong offsetMillis() {
        Set<NodeId> all = voters;
        OptionalLong last = median;
        heartbeats++;
        if (last == null || last.isEmpty() || all == null || heartbeats * NODES_PER_HEARTBEAT >= all.size()) {
            last = medianOffsetMillis();
            median = last;
            heartbeats = 0;
        }
        return last;
    }

    private synchronized void vote(@Nullable Set<NodeId> nodes) {
        voters = nodes;
        median = null;
    }

    /**
     * A node without a recent heartbeat counts with the offset that this host already knows; otherwise a new leader would follow the first
     * node that reports. If this host knows no offset, the time is unknown until a majority of the nodes has reported.
     */
    private OptionalLong medianOffsetMillis() {
        Set<NodeId> all = voters;
        long known = clock.offsetMillis();
        if (all == null) {
            return clock.isKnown() ? OptionalLong.of(known) : OptionalLong.empty();
        }
        long now = ticker.nanos();
        long[] offsets = all.stream()
                .map(heard::get)
                .filter(node -> node != null && now - node.atNanos() < NodeLimits.DOWN_AFTER.toNanos())
                .mapToLong(Heard::offsetMillis)
                .toArray();
        if (!clock.isKnown() && 2 * offsets.length <= all.size() && !all.isEmpty()) {
            return OptionalLong.empty();
        }
        long silent = clock.isKnown() ? all.size() - offsets.length : 0;
        return OptionalLong.of(median(
                LongStream.concat(
                                LongStream.of(offsets),
                                LongStream.generate(() -> known).limit(silent))
                        .sorted()
                        .toArray(),
                known));
    }

    /** For an even count, returns the middle value that is nearer to the known offset. Without values, returns the known offset. */
    private static long median(long[] sorted, long known) {
        if (sorted.length == 0) {
            return known;
        }
        long lower = sorted[(sorted.length - 1) / 2];
        long upper = sorted[sorted.length / 2];
        return Math.abs(upper - known) < Math.abs(lower - known) ? upper : lower;
    }

    /** Returns the ticker time of the node's last heartbeat; empty if none has arrived since this server became the leader. */
    Optional<Long> lastHeardNanos(NodeId node) {
        return Optional.ofNullable(heard.get(node)).map(Heard::atNanos);
    }

    /** How long ago each node was heard. */
    public Map<NodeId, Duration> silence() {
        long now = ticker.nanos();
        Map<NodeId, Duration> silence = new HashMap<>();
        heard.forEach((node, last) -> silence.put(node, Duration.ofNanos(now - last.atNanos())));
        return silence;
    }

    /** Returns the disk statuses in a dataserver's last heartbeat; empty if there is none, or if it is old enough for the node to be down. */
    public List<DiskStatus> disks(NodeId node) {
        Heard last = heard.get(node);
        return last == null || ticker.nanos() - last.atNanos() >= NodeLimits.DOWN_AFTER.toNanos()
                ? List.of()
                : last.disks();
    }

    /** Updates the set of nodes from the map. */
    void follow(ClusterMap map) {
        heard.keySet().retainAll(map.nodes().keySet());
        vote(map.nodes().values().stream()
                .filter(node -> node.state() == Node.State.UP)
                .map(Node::id)
                .collect(Collectors.toUnmodifiableSet()));
    }

    void forgetAll() {
        vote(null);
        heard.clear();
    }
}
