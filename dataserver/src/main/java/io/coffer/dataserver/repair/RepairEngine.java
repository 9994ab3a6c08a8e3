package io.coffer.dataserver.repair;

import io.coffer.common.chunk.ChunkStores;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.MemberProgress;
import io.coffer.common.concurrent.Signal;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.BufferPool;
import io.coffer.common.metadata.value.SystemGroup;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.repair.RepairCapacity;
import io.coffer.common.time.Ticker;
import io.coffer.common.time.WallClock;
import io.coffer.common.unit.MemoryBudget;
import io.coffer.dataserver.chunk.OwnChunks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * The repair of one node: it catches up members that are behind, repairs single damaged or missing chunks, and cross-checks current members.
 * It starts no threads: the caller runs each of the {@link #steps} on its own thread, or runs them in turn. Any thread may read the
 * statistics.
 */
public final class RepairEngine implements Measured {
    private static final int PIECE_BYTES = 256 << 10;

    /** Each worker adds these to the buffers that all rebuilds share: at most enough for 8 chunks of {@code ec-4+2} at a time, or 2 of the widest code. */
    private static final int REBUILD_PIECES = (int) MemoryBudget.PROCESS.atMost(48);

    /** The buffers of all workers may take the process's memory divided by this number. */
    private static final int MEMORY_FRACTION = 3;

    private final MetricSet metrics = new MetricSet();
    private final RepairContext context;
    private final RepairQueue queue;
    private final BehindMembers behind;
    private final RepairTally tally = new RepairTally();
    private final List<CatchUp> catchUps = new ArrayList<>();
    private final List<RepairStep> steps;

    /**
     * The engine's dependencies.
     *
     * @param own this node's chunks
     * @param stores the chunk stores of all nodes
     * @param maps supplies the newest known cluster map
     * @param copyThreads runs the copies, which block on disks and other nodes
     */
    public record Environment(
            NodeId node,
            OwnChunks own,
            ChunkStores stores,
            Supplier<ClusterMap> maps,
            SystemGroup group,
            Executor copyThreads,
            WallClock clock,
            Ticker ticker,
            RandomGenerator random) {}

    /**
     * The limits of repair.
     *
     * @param bytesPerSecond the bytes that this node may read while repair is throttled; a coded chunk costs the length of its extent
     * @param crossCheckPeriod the interval between two cross-checks of a member
     * @param movePercent the share of the time that moves get while they yield to clients or repair
     * @param workers the number of members that catch up concurrently
     * @param pieceBytes the unit in which a chunk is copied
     * @param sharesDisks whether throttled rebuilds leave most of a busy disk to its clients
     */
    public record Pace(
            long bytesPerSecond,
            Duration crossCheckPeriod,
            int movePercent,
            int workers,
            int pieceBytes,
            boolean sharesDisks) {
        public static final int DEFAULT_MOVE_PERCENT = 5;

        /**
         * The limits for a node with this many disks, as far as the memory of the process allows.
         *
         * @param bytesPerSecond 0 for the default
         */
        public static Pace forDisks(int disks, long bytesPerSecond, Duration crossCheckPeriod, int movePercent) {
            long affordable = Runtime.getRuntime().maxMemory()
                    / MEMORY_FRACTION
                    / PIECE_BYTES
                    / (REBUILD_PIECES + Comparison.COPIES_AT_A_TIME);
            return new Pace(
                    bytesPerSecond == 0 ? RepairCapacity.defaultBandwidth(disks) : bytesPerSecond,
                    crossCheckPeriod,
                    movePercent,
                    RepairCapacity.workers((int) Math.min(disks, affordable)),
                    PIECE_BYTES,
                    bytesPerSecond == 0);
        }

        /** The maximum number of concurrent copies. With a thread for each, copies from a hung node block no others. */
        int maxCopies() {
            return workers * Comparison.COPIES_AT_A_TIME + QueuedRepairs.AT_A_TIME;
        }

        public Pace {
            if (!crossCheckPeriod.isPositive()) {
                throw new IllegalArgumentException("cross-check-period must be positive");
            }
        }
    }

    /** @param queue the single chunks to repair; any thread may add to it */
    public RepairEngine(Environment environment, Pace pace, RepairQueue queue) {
        ChunkCopier copier = new ChunkCopier(
                environment.own(), environment.stores(), BufferPool.ofCount(pace.pieceBytes(), pace.maxCopies()));
        this.context = new RepairContext(
                environment.node(),
                environment.own(),
                environment.stores(),
                copier,
                new ChunkRebuilder(copier, BufferPool.ofCount(pace.pieceBytes(), pace.workers() * REBUILD_PIECES)),
                environment.maps(),
                environment.group(),
                new RepairBudget(
                        new Bandwidth(pace.bytesPerSecond(), environment.ticker()),
                        pace.movePercent(),
                        pace.sharesDisks(),
                        environment.stores(),
                        environment.ticker()),
                environment.copyThreads(),
                environment.ticker());
        this.queue = queue;
        this.behind = new BehindMembers(environment.node(), environment.ticker(), pace.workers());
        LossReports losses = new LossReports(context);
        for (int i = 0; i < pace.workers(); i++) {
            catchUps.add(new CatchUp(context, behind, losses, tally));
        }
        CrossCheck crossCheck = new CrossCheck(context, tally, pace.crossCheckPeriod(), environment.clock());
        this.steps = Stream.concat(
                        catchUps.stream(), Stream.of(losses, new QueuedRepairs(context, queue, tally), crossCheck))
                .toList();
        metrics.include(tally);
        metrics.gauge(
                "coffer.repair.waiting", "Damaged and missing chunks that wait to be rebuilt", this::waitingChunks);
        metrics.gauge(
                "coffer.catchup.members.behind",
                "Volume members on this node that lack chunks",
                () -> behind.count(context.maps().get()));
        metrics.gauge(
                "coffer.catchup.left.bytes",
                "Bytes that resynchronising members still lack; NaN until they are counted",
                this::leftBytes);
    }

    /** Returns the steps. Each must be run by one thread at a time. */
    public List<RepairStep> steps() {
        return steps;
    }

    /** Is raised when a single chunk begins to wait for repair. */
    public Signal queued() {
        return queue.filled();
    }

    /** Returns the progress of the members that are catching up now. */
    public List<MemberProgress> progress() {
        return catchUps.stream().map(CatchUp::progress).filter(Objects::nonNull).toList();
    }

    private double leftBytes() {
        return progress().stream()
                .mapToDouble(member -> member.leftBytes() == MemberProgress.UNKNOWN ? Double.NaN : member.leftBytes())
                .sum();
    }

    /** Counts the single chunks that wait for repair. */
    public int waitingChunks() {
        return queue.backlog();
    }

    public RepairTally done() {
        return tally;
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }
}
