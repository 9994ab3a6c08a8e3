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
import io.coffer.common.id.VolumeId;
import io.coffer.common.io.FileSystem;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.time.Ticker;
import io.coffer.common.time.WallClock;
import io.coffer.dataserver.background.Maintenance;
import io.coffer.dataserver.background.ObeyedMaps;
import io.coffer.dataserver.background.SystemGroup;
import io.coffer.dataserver.chunk.ChunkCounters;
import io.coffer.dataserver.chunk.ChunkDisk;
import io.coffer.dataserver.chunk.ChunkMemory;
import io.coffer.dataserver.chunk.CorruptionListener;
import io.coffer.dataserver.chunk.LocalChunkStore;
import io.coffer.dataserver.chunk.OwnChunks;
import io.coffer.dataserver.disk.DiskDirectory;
import io.coffer.dataserver.disk.DiskRefusedException;
import io.coffer.dataserver.disk.DriveWatch;
import io.coffer.dataserver.index.IndexMemory;
import io.coffer.dataserver.index.IndexPlaces;
import io.coffer.dataserver.repair.RepairEngine;
import io.coffer.dataserver.repair.RepairQueue;
import io.coffer.dataserver.repair.RunningRepair;
import io.coffer.dataserver.repair.StrayChunks;
import io.coffer.dataserver.rpc.ChunkServerOptions;
import io.coffer.dataserver.rpc.InProcessChunkStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The chunks of one node: its disks, opened and kept in order. */
public final class DataServer implements AutoCloseable, Measured {
    private static final Logger LOG = LoggerFactory.getLogger(DataServer.class);

    private final MetricSet metrics = new MetricSet();

    /** Changes when a disk is mounted later, or is released. A failed disk stays, closed, to report its failure until it has a successor. */
    private final List<ChunkDisk> disks;

    private final UnopenedPaths unopened;
    private final DiskReturns returns;

    /** The configured paths that never came this far, with their causes. */
    private volatile Map<String, String> refused = Map.of();

    private final DirectoryOpener opener;
    private final ChunkDisk.Shared shared;

    private final LocalChunkStore store;
    private final InProcessChunkStore inProcess;
    private final Maintenance maintenance;
    private final WallClock clock;
    private final Ticker ticker;
    private final RandomGenerator random;
    private final Threads threads;
    private volatile @Nullable MissingDisks search;

    private DataServer(
            List<ChunkDisk> disks,
            UnopenedPaths unopened,
            ChunkDisk.Shared shared,
            DataServerOptions options,
            DirectoryOpener opener) {
        Surroundings surroundings = opener.surroundings();
        this.disks = new CopyOnWriteArrayList<>(disks);
        this.unopened = unopened;
        this.returns = new DiskReturns(surroundings.ticker());
        this.opener = opener;
        this.shared = shared;
        this.ticker = surroundings.ticker();
        this.store = new LocalChunkStore(disks, surroundings.corruptions());
        this.inProcess =
                new InProcessChunkStore(store, ChunkServerOptions.DEFAULT.threadsPerDisk(), surroundings.threads());
        this.clock = surroundings.clock();
        this.random = surroundings.random();
        this.threads = surroundings.threads();
        this.maintenance = new Maintenance(options.maintenance(), ticker, clock, threads, this::letGo);
        store.reportRepair(() -> report(0, surroundings.corruptions(), List.of(), 0));
        store.reportUnusable(this::unusable);
        metrics.gauge("coffer.index.memory.bytes", "Memory of the disks' indexes", shared.indexMemory()::usedBytes);
        metrics.gauge(
                "coffer.chunk.buffer.bytes", "Memory allocated for chunks in transit", shared.memory()::allocatedBytes);
        metrics.gauge(
                "coffer.disks.unopened",
                "Configured disks that are not mounted, belong to another node or cannot be opened",
                () -> unopened.all().stream()
                        .filter(one -> !isOfFailedDisk(one))
                        .count());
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
        return open(configs, cluster, node, options, surroundings, false).startUpkeep(false);
    }

    /** The same, but the disks take no change until {@link OwnChunks#refuseChanges} says that they are registered. */
    public static DataServer openUnregistered(
            List<DiskConfig> configs,
            ClusterId cluster,
            NodeId node,
            DataServerOptions options,
            Surroundings surroundings)
            throws DiskRefusedException {
        return open(configs, cluster, node, options, surroundings, false).startUpkeep(true);
    }

    /** Like {@link #openUnregistered}, but a directory that isn't this node's to use is left out too, and so are two copies of one disk. */
    public static DataServer openOwn(
            List<DiskConfig> configs,
            ClusterId cluster,
            NodeId node,
            DataServerOptions options,
            Surroundings surroundings) {
        try {
            return open(configs, cluster, node, options, surroundings, true).startUpkeep(true);
        } catch (DiskRefusedException e) {
            throw new IllegalStateException("a refused directory is left out", e);
        }
    }

    private static DataServer open(
            List<DiskConfig> configs,
            ClusterId cluster,
            NodeId node,
            DataServerOptions options,
            Surroundings surroundings,
            boolean leavesOut)
            throws DiskRefusedException {
        UnopenedPaths unopened = new UnopenedPaths();
        List<DiskDirectory> directories = new ArrayList<>();
        DiskOpenings openings = new DiskOpenings(surroundings.threads());
        DirectoryOpener opener = new DirectoryOpener(cluster, node, surroundings, openings);
        boolean refused = true;
        try {
            for (DiskConfig config : configs) {
                try {
                    directories.add(opener.open(config));
                } catch (IOException e) {
                    unopened.add(config.path(), e);
                } catch (DiskRefusedException e) {
                    if (!leavesOut) {
                        throw e;
                    }
                    unopened.add(config.path(), e);
                }
            }
            for (Map.Entry<DiskDirectory, DiskRefusedException> copy :
                    copies(directories).entrySet()) {
                if (!leavesOut) {
                    throw copy.getValue();
                }
                directories.remove(copy.getKey());
                DirectoryOpener.closeQuietly(copy.getKey());
                unopened.add(copy.getKey().path(), copy.getValue());
                unopened.giveUp(copy.getKey().path());
            }
            refused = false;
        } finally {
            if (refused) {
                directories.forEach(DirectoryOpener::closeQuietly);
            }
        }
        IndexMemory indexMemory = new IndexMemory(options.indexMemoryBytes());
        ChunkMemory memory = ChunkMemory.of(options.bufferBytes());
        ChunkDisk.Shared shared = new ChunkDisk.Shared(
                options.disk(),
                indexMemory,
                new IndexPlaces(options.indexDirectory(), surroundings.files()),
                memory,
                surroundings.random(),
                surroundings.corruptions(),
                surroundings.threads());
        List<ChunkDisk> disks = new ArrayList<>();
        for (DiskOpenings.Opening<ChunkDisk> opening : openings.disks(directories, shared)) {
            try {
                disks.add(opening.get());
            } catch (IOException e) {
                unopened.add(opening.path(), e);
            }
        }
        return new DataServer(disks, unopened, shared, options, opener);
    }

    private DataServer startUpkeep(boolean unregistered) {
        store.refuseChanges(unregistered);
        disks.forEach(maintenance::start);
        return this;
    }

    /** The directories that have the identity of another one, each with its refusal. */
    private static Map<DiskDirectory, DiskRefusedException> copies(List<DiskDirectory> directories) {
        Map<DiskId, DiskDirectory> seen = new HashMap<>();
        Map<DiskDirectory, DiskRefusedException> copies = new LinkedHashMap<>();
        for (DiskDirectory directory : directories) {
            DiskDirectory other = seen.put(directory.identity().disk(), directory);
            if (other != null) {
                copies.put(directory, sameDisk(directory, other));
                copies.put(other, sameDisk(other, directory));
            }
        }
        return copies;
    }

    private static DiskRefusedException sameDisk(DiskDirectory one, DiskDirectory other) {
        return new DiskRefusedException(one.path(), "is the same disk as " + other.path() + ": one of them is a copy");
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
        return unopened.all();
    }

    /** Looks for a disk at a path that was left out at the start, as for one that was missing. */
    public void lookFor(String path) {
        unopened.await(path);
        MissingDisks begun = search;
        if (begun != null) {
            begun.start();
        }
    }

    /** Notes the configured paths that the process keeps from this server, each with the cause, so that they raise an alarm. */
    public void noteRefused(Map<String, String> paths) {
        refused = Map.copyOf(paths);
    }

    private Map<String, String> unusable() {
        Map<String, String> causes = new HashMap<>(refused);
        causes.putAll(unopened.causes());
        unopened.all().stream().filter(this::isOfFailedDisk).forEach(one -> causes.remove(one.path()));
        return causes;
    }

    /** A failed disk has its own alarm, which ends when it is declared lost. Its path raises another only for a successor that cannot be used. */
    private boolean isOfFailedDisk(Unavailable one) {
        return hasLost(one.path()) && unopened.hasNoWorkingDrive(one.path());
    }

    /**
     * Gives up a path that has left the configuration, and closes its disk in the background.
     *
     * @param unneeded tells whether the cluster can do without a disk that still works
     * @return false if the disk is kept
     */
    public synchronized boolean release(String path, Predicate<DiskId> unneeded) {
        for (ChunkDisk disk : List.copyOf(disks)) {
            if (disk.path().equals(path)) {
                if (disk.status().state() != Disk.State.FAILED && !unneeded.test(disk.id())) {
                    return false;
                }
                store.remove(disk.id());
                disks.remove(disk);
                maintenance.release(disk);
            }
        }
        unopened.forget(path);
        return true;
    }

    /** Closes a failed disk when {@link DriveWatch} finds that due, and looks for it from then on. */
    private synchronized void letGo(ChunkDisk disk) {
        boolean readable = disk.health().isReadable();
        if (search == null || readable && !disk.drive().writesAgain() || !disks.contains(disk)) {
            return;
        }
        if (!returns.countFailure(disk.id(), disk.path())) {
            disk.health().keepOut();
            if (readable) {
                return;
            }
        }
        LOG.warn("disk {} is closed, so that its drive can be mounted and checked again", disk.path());
        disk.health().retire();
        maintenance.release(disk);
        lookFor(disk.path());
    }

    /** Whether the disk at a path has failed, and can no longer be read. */
    public boolean hasLost(String path) {
        return disks.stream()
                .anyMatch(disk -> disk.path().equals(path) && !disk.health().isReadable());
    }

    /** Whether the disk at a path has failed too often to be taken back. */
    public boolean keepsOut(String path) {
        return disks.stream().anyMatch(disk -> disk.path().equals(path) && returns.keepsOut(disk.id()));
    }

    public DiskReturns returns() {
        return returns;
    }

    /** Keeps out the disks that an earlier server of this process has kept out, and goes on counting the failures of the others. */
    public void continueFrom(DiskReturns earlier) {
        returns.addAll(earlier);
        disks.stream().filter(disk -> returns.keepsOut(disk.id())).forEach(disk -> {
            disk.health().unwritable("see its failures in the log");
            disk.health().keepOut();
        });
    }

    /** Whether a path may still get its disk. */
    boolean awaitsDisks() {
        return !unopened.awaited().isEmpty();
    }

    /** The paths that can be tried now. */
    List<String> missing() {
        return unopened.awaited().stream()
                .filter(path -> !opener.openings().hangs(path))
                .toList();
    }

    /** Opens the directory of a disk that was missing or had failed; empty if it cannot be used yet. */
    Optional<DiskDirectory> openDirectory(DiskConfig config) {
        try {
            if (maintenance.isReleasing(config.path())) {
                if (hasLost(config.path())) {
                    return Optional.empty();
                }
                throw new IOException("the former disk at this path hangs; use another path, or restart the server");
            }
            return Optional.of(opener.openProbed(config, returns));
        } catch (DiskRefusedException | IOException e) {
            unopened.note(config.path(), e);
            return Optional.empty();
        }
    }

    /** Opens the disks in some directories side by side, as after the reset of an enclosure. None is served before {@link #join}. */
    List<ChunkDisk> openDisks(List<DiskDirectory> directories) {
        Map<String, DiskId> ids = new HashMap<>();
        List<DiskDirectory> distinct = new ArrayList<>();
        for (DiskDirectory directory : directories) {
            DiskId id = directory.identity().disk();
            if (ids.containsValue(id) || isOpen(id)) {
                DirectoryOpener.closeQuietly(directory);
                unopened.note(directory.path(), new IOException("it is a copy of disk " + id));
                // After a failure the mounts may have shifted. Any other copy grows old, and must never take the place
                // of its original.
                if (!hasLost(directory.path())) {
                    unopened.giveUp(directory.path());
                }
            } else {
                ids.put(directory.path(), id);
                distinct.add(directory);
            }
        }
        List<ChunkDisk> opened = new ArrayList<>();
        for (DiskOpenings.Opening<ChunkDisk> opening : opener.openings().disks(distinct, shared)) {
            try {
                ChunkDisk disk = opening.get();
                returns.noteOpened(disk.id(), disk.health());
                opened.add(disk);
                unopened.forget(opening.path());
            } catch (IOException e) {
                unopened.note(opening.path(), e);
                DiskId id = Objects.requireNonNull(ids.get(opening.path()));
                returns.countFailedOpening(id, opening.path(), e);
                if (returns.keepsOut(id)) {
                    disks.stream()
                            .filter(disk -> disk.id().equals(id))
                            .forEach(disk -> disk.health().keepOut());
                }
            }
        }
        return opened;
    }

    private boolean isOpen(DiskId id) {
        return disks.stream().anyMatch(disk -> disk.id().equals(id) && maintenance.isOpen(disk));
    }

    /** Serves a disk that was missing, in the place of the closed one with its id or its path. */
    synchronized void join(ChunkDisk disk, Map<VolumeId, Long> epochs) {
        store.add(disk, epochs);
        for (ChunkDisk closed : List.copyOf(disks)) {
            if (closed.id().equals(disk.id())) {
                disks.remove(closed);
            } else if (closed.path().equals(disk.path())) {
                disks.remove(closed);
                store.remove(closed.id());
            }
        }
        disks.add(disk);
        maintenance.start(disk);
    }

    /** Closes a disk that was opened but not registered. Serving it would hide the writes that it has lost. */
    void discard(ChunkDisk disk) {
        maintenance.start(disk);
        maintenance.release(disk);
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }

    /** In the order of {@link #disks}. */
    public List<ChunkCounters> counters() {
        return disks.stream().map(ChunkDisk::counters).toList();
    }

    private void measureDisks(MetricSet now) {
        for (ChunkDisk open : disks) {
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
        DiskChecks checks = new DiskChecks(disks, maintenance.scrubPeriod(), pace.crossCheckPeriod(), clock);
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
        List<ChunkDisk> inUse = disks.stream()
                .filter(disk -> disk.status().state() != Disk.State.FAILED)
                .toList();
        boolean counting = inUse.stream().anyMatch(ChunkDisk::hasUncountedDamage);
        int unreported = inUse.stream().mapToInt(ChunkDisk::unreportedChunks).sum();
        return new RepairReport(bytesPerSecond, unreported + queue.backlog(), members, counting, bandwidth);
    }

    /** Starts to look for the disks that are missing or fail later, and takes them in once they work. Close it before the repair. */
    public AutoCloseable awaitMissingDisks(NodeId node, SystemGroup group) {
        MissingDisks missing = new MissingDisks(this, node, group, threads);
        search = missing;
        missing.start();
        return missing;
    }

    /** The same maps, of which the disks remember the highest revision. */
    ObeyedMaps obeying(Supplier<ClusterMap> maps) {
        return new ObeyedMaps(maps, disks);
    }

    /** Commits what waits, makes the indexes durable and gives the disks back, except those that hang. */
    @Override
    public void close() {
        inProcess.close();
        maintenance.close();
        if (!opener.openings().anyHangs()) { // it would open its index with memory that was freed
            shared.indexMemory().close();
        }
        // A disk that hangs keeps this server in memory, and must not keep the buffers of the repair's callers too.
        store.reportRepair(() -> RepairReport.IDLE);
    }

    /** After {@link #close}: waits until the disk at a path is given back, however long it hangs. */
    public void awaitClosed(String path) throws InterruptedException {
        maintenance.awaitClosed(path);
        opener.openings().awaitEnd(path);
    }
}
