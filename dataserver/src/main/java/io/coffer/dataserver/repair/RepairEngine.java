package io.coffer.dataserver.repair;

import io.coffer.common.chunk.ChunkStores;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.MemberProgress;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.BufferPool;
import io.coffer.common.time.Ticker;
import io.coffer.common.time.WallClock;
import io.coffer.dataserver.background.SystemGroup;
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
 * Gives the disks of one node what they should have and lack: members that are behind, single chunks that are damaged or missing, and what
 * a cross-check with other members finds. Afterwards it tidies away what belongs elsewhere. It has no threads: whoever uses it gives each of
 * the {@link #steps} one, or takes them in turn. The figures are for any thread.
 */
public final class RepairEngine {
    /** Members that are brought up at a time. */
    private static final int MEMBERS_AT_A_TIME = 4;

    /** Of a chunk, while it is copied. */
    private static final int PIECE_BYTES = 256 << 10;

    /** Pieces of all rebuilds together, 48 MiB: 32 chunks of {@code ec-4+2} at a time, or 8 of the widest code. */
    private static final int REBUILD_PIECES = 192;

    /** Copies under way at a time. With so many threads, copies from a node that hangs hold up no others. */
    static final int MAX_COPIES = MEMBERS_AT_A_TIME * Comparison.COPIES_AT_A_TIME + QueuedRepairs.AT_A_TIME;

    private final RepairContext context;
    private final RepairQueue queue;
    private final BehindMembers behind;
    private final RepairTally tally = new RepairTally();
    private final List<CatchUp> catchUps = new ArrayList<>();
    private final List<RepairStep> steps;

    /**
     * What it works with.
     *
     * @param own this node's chunks
     * @param stores those of all nodes
     * @param maps the newest cluster map that is known
     * @param copyThreads that wait for disks and other nodes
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
     * How much it may do.
     *
     * @param bytesPerSecond that are read for this node while repair yields to clients; a coded chunk costs as many bytes as its extent has
     * @param crossCheckPeriod in which each member is compared with the others once
     */
    public record Pace(long bytesPerSecond, Duration crossCheckPeriod) {
        public Pace {
            if (!crossCheckPeriod.isPositive()) {
                throw new IllegalArgumentException("cross-check-period must be positive");
            }
        }
    }

    /** @param queue of single chunks, to which anybody may add */
    public RepairEngine(Environment environment, Pace pace, RepairQueue queue) {
        ChunkCopier copier =
                new ChunkCopier(environment.own(), environment.stores(), BufferPool.ofCount(PIECE_BYTES, MAX_COPIES));
        this.context = new RepairContext(
                environment.node(),
                environment.own(),
                environment.stores(),
                copier,
                new ChunkRebuilder(copier, BufferPool.ofCount(PIECE_BYTES, REBUILD_PIECES)),
                environment.maps(),
                environment.group(),
                new RepairBudget(
                        new Bandwidth(pace.bytesPerSecond(), environment.ticker()),
                        environment.stores(),
                        environment.ticker()),
                environment.copyThreads(),
                environment.ticker());
        this.queue = queue;
        this.behind = new BehindMembers(environment.node(), environment.ticker(), MEMBERS_AT_A_TIME);
        LossReports losses = new LossReports(context);
        for (int i = 0; i < MEMBERS_AT_A_TIME; i++) {
            catchUps.add(new CatchUp(context, behind, losses, tally));
        }
        CrossCheck crossCheck = new CrossCheck(
                context, queue, tally, pace.crossCheckPeriod(), environment.clock(), environment.random());
        this.steps = Stream.concat(
                        catchUps.stream(), Stream.of(losses, new QueuedRepairs(context, queue, tally), crossCheck))
                .toList();
    }

    /** The work, each for one thread at a time. */
    public List<RepairStep> steps() {
        return steps;
    }

    /** The members that are being brought up now. */
    public List<MemberProgress> progress() {
        return catchUps.stream().map(CatchUp::progress).filter(Objects::nonNull).toList();
    }

    /** Members of this node that are behind, by the map. */
    public int waitingMembers() {
        return behind.count(context.maps().get());
    }

    /** Single chunks that have to be repaired. */
    public int waitingChunks() {
        return queue.backlog();
    }

    public RepairTally.Done done() {
        return tally.done();
    }
}
