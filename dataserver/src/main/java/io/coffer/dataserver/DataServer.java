package io.coffer.dataserver;

import io.coffer.common.chunk.ChunkStores;
import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.MemberProgress;
import io.coffer.common.cluster.RepairReport;
import io.coffer.common.concurrent.Threads;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.FileSystem;
import io.coffer.common.metadata.value.SystemGroup;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.time.Ticker;
import io.coffer.common.time.WallClock;
import io.coffer.dataserver.background.ObeyedMaps;
import io.coffer.dataserver.chunk.ChunkCounters;
import io.coffer.dataserver.chunk.ChunkDisk;
import io.coffer.dataserver.chunk.CorruptionListener;
import io.coffer.dataserver.chunk.LocalChunkStore;
import io.coffer.dataserver.chunk.OwnChunks;
import io.coffer.dataserver.disk.DiskRefusedException;
import io.coffer.dataserver.repair.RepairEngine;
import io.coffer.dataserver.repair.RepairQueue;
import io.coffer.dataserver.repair.RunningRepair;
import io.coffer.dataserver.repair.StrayChunks;
import io.coffer.dataserver.rpc.ChunkServerOptions;
import io.coffer.dataserver.rpc.InProcessChunkStore;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** The chunks of one node: its disks, opened and kept in order. */
public final class DataServer implements AutoCloseable, Measured {
    private final MetricSet metrics = new MetricSet();

    private final LocalChunkStore store;
    private final InProcessChunkStore inProcess;
    private final DiskSet disks;
    private final WallClock clock;
    private final Ticker ticker;
    private final RandomGenerator random;
    private final Threads threads;

    private DataServer(InitialDisks initial, DataServerOptions options) {
        Surroundings surroundings = initial.opener().surroundings();
        ChunkDisk.Shared shared = initial.shared();
        this.ticker = surroundings.ticker();
        this.store = new LocalChunkStore(initial.disks(), surroundings.corruptions());
        this.inProcess =
                new InProcessChunkStore(store, ChunkServerOptions.DEFAULT.threadsPerDisk(), surroundings.threads());
        this.clock = surroundings.clock();
        this.random = surroundings.random();
        this.threads = surroundings.threads();
        this.disks = new DiskSet(initial, store, options.maintenance());
        store.reportRepair(() -> report(0, surroundings.corruptions(), List.of(), 0));
        metrics.gauge("coffer.index.memory.bytes", "Memory of the disks' indexes", shared.indexMemory()::usedBytes);
        metrics.gauge(
                "coffer.chunk.buffer.bytes", "Memory allocated for chunks in transit", shared.memory()::allocatedBytes);
        metrics.gauge(
                "coffer.disks.unopened",
                "Configured disks that are not mounted, belong to another node or cannot be opened",
                disks::countUnopened);
        metrics.onScrape(this::measureDisks);
    }

    /**
     * The data server's external dependencies.
     *
     * @param files the file system below a configured path
     * @param random thread-safe; disk ids and segment stamps come from it
     * @param corruptions told of chunks that have to be repaired
     * @param threads makes those of the data server
     */
    public record Surroundings(
            Function<String, FileSystem> files,
            WallClock clock,
            Ticker ticker,
            RandomGenerator random,
            CorruptionListener corruptions,
            Threads threads) {

        /** On threads of the platform. */
        public Surroundings(
                Function<String, FileSystem> files,
                WallClock clock,
                Ticker ticker,
                RandomGenerator random,
                CorruptionListener corruptions) {
            this(files, clock, ticker, random, corruptions, Threads.PLATFORM);
        }
    }

    /**
     * A configured disk that couldn't be opened.
     *
     * @param missing whether the disk is only absent: it may be mounted at its path later, or be given to this node
     */
    public record Unavailable(String path, String reason, boolean missing) {}

    /**
     * Opens the disks. One that can't be read or written, or that hangs, is left out ({@link #unavailable}).
     *
     * @throws DiskRefusedException if a directory isn't this node's to use; nothing is open then
     */
    public static DataServer open(
            List<DiskConfig> configs,
            ClusterId cluster,
            NodeId node,
            DataServerOptions options,
            Surroundings surroundings)
            throws DiskRefusedException {
        return new DataServer(InitialDisks.open(configs, cluster, node, options, surroundings, false), options)
                .startUpkeep(false);
    }

    /** The same, but the disks take no change until {@link OwnChunks#refuseChanges} says that they are registered. */
    public static DataServer openUnregistered(
            List<DiskConfig> configs,
            ClusterId cluster,
            NodeId node,
            DataServerOptions options,
            Surroundings surroundings)
            throws DiskRefusedException {
        return new DataServer(InitialDisks.open(configs, cluster, node, options, surroundings, false), options)
                .startUpkeep(true);
    }

    /** Like {@link #openUnregistered}, but a directory that isn't this node's to use is left out too, and so are two copies of one disk. */
    public static DataServer openOwn(
            List<DiskConfig> configs,
            ClusterId cluster,
            NodeId node,
            DataServerOptions options,
            Surroundings surroundings) {
        try {
            return new DataServer(InitialDisks.open(configs, cluster, node, options, surroundings, true), options)
                    .startUpkeep(true);
        } catch (DiskRefusedException e) {
            throw new IllegalStateException("a refused directory is left out", e);
        }
    }

    private DataServer startUpkeep(boolean unregistered) {
        store.refuseChanges(unregistered);
        disks.startUpkeep();
        return this;
    }

    /** The chunks, by calls that block on the disks: for the chunk server, which makes them on each disk's own threads. */
    public LocalChunkStore chunkStore() {
        return store;
    }

    /** The chunks for callers in this process, whom a hanging disk holds up only until a deadline. */
    public OwnChunks chunks() {
        return inProcess;
    }

    /** The state and space of the disks that are open, or were closed after a failure. */
    public List<DiskStatus> disks() {
        return store.disks();
    }

    /** The disks for a heartbeat: none before the registration, because an earlier report would hide how long a disk was away. */
    public List<DiskStatus> registeredDisks() {
        return store.refusesChanges() ? List.of() : store.disks();
    }

    /** The configured disks that are not open. */
    public List<Unavailable> unavailable() {
        return disks.unavailable();
    }

    /** Looks for a disk at a path that was left out at the start, as for one that was missing. */
    public void lookFor(String path) {
        disks.lookFor(path);
    }

    /** Notes the configured paths that the process keeps from this server, each with the cause, so that they raise an alarm. */
    public void noteRefused(Map<String, String> paths) {
        disks.noteRefused(paths);
    }

    /**
     * Gives up a path that has left the configuration, and closes its disk in the background.
     *
     * @param unneeded tells whether the cluster can do without a disk that still works
     * @return false if the disk is kept
     */
    public boolean release(String path, Predicate<DiskId> unneeded) {
        return disks.release(path, unneeded);
    }

    /** Whether the disk at a path has failed, and can no longer be read. */
    public boolean hasLost(String path) {
        return disks.hasLost(path);
    }

    /** Whether the disk at a path has failed too often to be taken back. */
    public boolean keepsOut(String path) {
        return disks.keepsOut(path);
    }

    public DiskReturns returns() {
        return disks.returns();
    }

    /** Keeps out the disks that an earlier server of this process has kept out, and goes on counting the failures of the others. */
    public void continueFrom(DiskReturns earlier) {
        disks.continueFrom(earlier);
    }

    DiskSet diskSet() {
        return disks;
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }

    /** In the order of {@link #disks}. */
    public List<ChunkCounters> counters() {
        return disks.all().stream().map(ChunkDisk::counters).toList();
    }

    private void measureDisks(MetricSet now) {
        for (ChunkDisk open : disks.all()) {
            DiskStatus status = open.status();
            MetricSet disk = now.labelled("disk", status.disk().toString(), "path", status.path());
            disk.include(open.counters());
            disk.gauge("coffer.disk.total.bytes", "Size of the disk", status::totalBytes);
            disk.gauge("coffer.disk.free.bytes", "Free space for chunks", status::freeBytes);
            disk.gauge("coffer.disk.live.bytes", "Bytes of chunks that can be read", status::liveBytes);
            disk.gauge(
                    "coffer.disk.access.seconds",
                    "Time for one access in the last ten seconds, without queueing; 0 while the disk is idle",
                    () -> status.accessMicros() / 1e6);
            disk.gauge(
                    "coffer.disk.healthy",
                    "1 while the disk reads and writes, else 0",
                    () -> status.state() == Disk.State.HEALTHY ? 1 : 0);
        }
    }

    /**
     * Starts to get from other nodes what this one should have and lacks. Close it before this.
     *
     * @param maps the newest cluster map that is known
     * @param queue the queue of single chunks to repair, to which this server's disks and its callers add
     */
    public RunningRepair startRepair(
            NodeId node,
            ChunkStores stores,
            Supplier<ClusterMap> maps,
            SystemGroup group,
            RepairEngine.Pace pace,
            RepairQueue queue) {
        ExecutorService copyThreads = RunningRepair.copyThreads(threads, pace);
        ObeyedMaps obeyed = obeying(maps);
        RepairEngine engine = new RepairEngine(
                new RepairEngine.Environment(
                        node, inProcess, stores, obeyed, group, copyThreads, clock, ticker, random),
                pace,
                queue);
        RepairRate rate = new RepairRate(ticker);
        DiskChecks checks = new DiskChecks(disks.all(), disks.scrubPeriod(), pace.crossCheckPeriod(), clock);
        engine.metrics().onScrape(checks::measure);
        store.reportRepair(() -> report(
                        rate.perSecond(engine.done().copiedBytes.sum()),
                        queue,
                        engine.progress(),
                        pace.bytesPerSecond())
                .withChecks(checks.report()));
        return RunningRepair.start(engine, new StrayChunks(node, inProcess, stores, obeyed), copyThreads, threads);
    }

    /** Chunks move from the disks to the queue, so they are counted in that order. A disk that has failed is rebuilt as a whole. */
    private RepairReport report(
            long bytesPerSecond, CorruptionListener queue, List<MemberProgress> members, long bandwidth) {
        List<ChunkDisk> inUse = disks.all().stream()
                .filter(disk -> disk.status().state() != Disk.State.FAILED)
                .toList();
        boolean counting = inUse.stream().anyMatch(ChunkDisk::hasUncountedDamage);
        int unreported = inUse.stream().mapToInt(ChunkDisk::unreportedChunks).sum();
        return new RepairReport(bytesPerSecond, unreported + queue.backlog(), members, counting, bandwidth);
    }

    /** Starts to look for the disks that are missing or fail later, and takes them in once they work. Close it before the repair. */
    public AutoCloseable awaitMissingDisks(NodeId node, SystemGroup group) {
        MissingDisks missing = new MissingDisks(this, node, group, threads);
        disks.startSearch(missing);
        return missing;
    }

    /** The same maps, of which the disks remember the highest revision. */
    ObeyedMaps obeying(Supplier<ClusterMap> maps) {
        return new ObeyedMaps(maps, disks.all());
    }

    /** Commits what waits, makes the indexes durable and gives the disks back, except those that hang. */
    @Override
    public void close() {
        inProcess.close();
        disks.close();
        // A disk that hangs keeps this server in memory, and must not keep the buffers of the repair's callers too.
        store.reportRepair(() -> RepairReport.IDLE);
    }

    /** After {@link #close}: waits until the disk at a path is given back, however long it hangs. */
    public void awaitClosed(String path) throws InterruptedException {
        disks.awaitClosed(path);
    }
}
