package io.coffer.metaserver.background;

import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.chunk.ChunkStores;
import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.Node;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.time.Ticker;
import io.coffer.common.time.WallClock;
import java.io.Closeable;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A metaserver's background work: what keeps metadata and chunks in step. It runs wherever a metaserver runs, and works for the
 * groups that this one leads. Each task has a thread of its own, so that none waits for another: members are replaced while a disk hangs
 * on which chunks are being deleted.
 */
public final class Background implements Closeable, Measured {
    private static final Logger LOG = LoggerFactory.getLogger(Background.class);

    private final MetricSet metrics = new MetricSet();
    private final List<BackgroundLoop> loops;
    private final ExecutorService deleting;

    private Background(List<BackgroundLoop> loops, ExecutorService deleting, List<Measured> measured) {
        this.loops = loops;
        this.deleting = deleting;
        measured.forEach(metrics::include);
    }

    /**
     * How often.
     *
     * @param reclaim between looks for extents to delete
     * @param release between looks for parts to release; each is a command
     * @param orphans between comparisons of all disks
     * @param orphanPage between the pages of one comparison
     * @param orphanAge of the extents compared: above the age from which on groups refuse to commit one, by more
     *     than clocks differ
     * @param buckets between looks for buckets that gateways left on their way
     * @param disks between looks at the disks
     * @param volumes between looks for volumes to make, members to replace and buckets to purge
     */
    public record Pace(
            Duration reclaim,
            Duration release,
            Duration orphans,
            Duration orphanPage,
            Duration orphanAge,
            Duration buckets,
            Duration disks,
            Duration volumes) {
        /** Between two busy steps of one kind. */
        private static final Duration BUSY_PAUSE = Duration.ofMillis(100);

        /** Between two steps of a purge: what bounds its share of the groups. */
        private static final Duration PURGE_PAUSE = Duration.ofMillis(20);

        public static final Pace DEFAULT = new Pace(
                Duration.ofSeconds(5),
                Duration.ofMinutes(1),
                Duration.ofHours(12),
                Duration.ofSeconds(1),
                Limits.COMMIT_LIMIT.plusHours(1),
                Duration.ofSeconds(30),
                Duration.ofSeconds(2),
                Duration.ofSeconds(2));
    }

    /**
     * Starts it.
     *
     * @param policies the protection policies that need volumes
     * @param heartbeats of a cluster's nodes, which tell of their disks; empty in a cluster of one process
     */
    public static Background start(
            MetadataClient client,
            ChunkStores stores,
            Groups groups,
            WallClock clock,
            Ticker ticker,
            RandomGenerator random,
            Supplier<List<String>> policies,
            Optional<Heartbeats> heartbeats,
            Pace pace,
            LifecyclePace lifecyclePace,
            BackupRetention retention) {
        Calls calls = new Calls(client, clock, random);
        OrphanNotes notes = new OrphanNotes(calls);
        BackupHold hold = new BackupHold(calls, retention);
        LifecycleTally tally = new LifecycleTally();
        ExecutorService deleting = deletingThreads();
        Chunks sideBySide = new Chunks(stores, deleting, Limits.DELETES_WAIT);
        Chunks oneDisk = new Chunks(stores);
        DiskReporter.Statuses disks =
                heartbeats.isPresent() ? node -> heartbeats.get().disks(node.id()) : node -> disks(stores, node);
        RepairWatch repair = new RepairWatch(calls, disks, groups, ticker);
        List<BackgroundLoop> loops = List.of(
                loop(ticker, "watch of repair", repair, Pace.BUSY_PAUSE, pace.disks()),
                loop(
                        ticker,
                        "reclaim",
                        new Reclaimer(calls, sideBySide, groups, clock, hold, policies),
                        Pace.BUSY_PAUSE,
                        pace.reclaim()),
                loop(ticker, "release of parts", new PartReleaser(calls, groups), Pace.BUSY_PAUSE, pace.release()),
                // They delete on the same disks and note what they find there, so they take turns.
                new BackgroundLoop(
                        "orphans",
                        List.of(
                                new BackgroundLoop.Task(
                                        "search for orphans",
                                        OrphanCollector.ofAll(calls, oneDisk, groups, clock, pace.orphanAge(), notes),
                                        pace.orphanPage(),
                                        pace.orphans()),
                                new BackgroundLoop.Task(
                                        "search for orphans on disks that have returned",
                                        OrphanCollector.ofReturned(
                                                calls, oneDisk, groups, clock, pace.orphanAge(), notes),
                                        pace.orphanPage(),
                                        pace.reclaim()),
                                new BackgroundLoop.Task(
                                        "deletion of orphans that an operator allows",
                                        OrphanCollector.ofAllowed(
                                                calls, oneDisk, groups, clock, pace.orphanAge(), notes),
                                        Pace.BUSY_PAUSE,
                                        Limits.ALLOWED_ORPHANS_EVERY)),
                        ticker),
                loop(
                        ticker,
                        "finishing of buckets",
                        new BucketFinisher(calls, groups, clock),
                        Pace.BUSY_PAUSE,
                        pace.buckets()),
                loop(
                        ticker,
                        "purge of buckets",
                        new BucketPurger(calls, groups, clock),
                        Pace.PURGE_PAUSE,
                        pace.volumes()),
                loop(
                        ticker,
                        "making of volumes",
                        new VolumeKeeper(calls, groups, policies, heartbeats.isEmpty()),
                        Pace.BUSY_PAUSE,
                        pace.volumes()),
                loop(
                        ticker,
                        "deletion of volumes",
                        new UnusedVolumes(calls, groups, policies, ticker),
                        Pace.BUSY_PAUSE,
                        pace.volumes()),
                loop(
                        ticker,
                        "replacement of members",
                        new MemberReplacer(calls, groups, ticker),
                        Pace.BUSY_PAUSE,
                        pace.volumes()),
                loop(
                        ticker,
                        "forgetting of replaced disks",
                        new ReplacedDisks(calls, groups),
                        Pace.BUSY_PAUSE,
                        pace.volumes()),
                loop(ticker, "versions of groups", new GroupVersions(calls, groups), Pace.BUSY_PAUSE, pace.volumes()),
                loop(
                        ticker,
                        "report of disks",
                        new DiskReporter(calls, disks, groups, notes, ticker),
                        Pace.BUSY_PAUSE,
                        pace.disks()),
                loop(
                        ticker,
                        "lifecycle of objects",
                        new LifecycleEngine(calls, groups, lifecyclePace, tally),
                        lifecyclePace.busyPause(),
                        lifecyclePace.look()));
        loops.forEach(BackgroundLoop::start);
        return new Background(loops, deleting, List.of(tally, notes, repair, hold));
    }

    private static BackgroundLoop loop(Ticker ticker, String name, Step step, Duration busyPause, Duration idlePause) {
        return new BackgroundLoop(name, List.of(new BackgroundLoop.Task(name, step, busyPause, idlePause)), ticker);
    }

    /** One for each disk that is being deleted on, as long as that takes. Deletes of this process' own disks call native code. */
    private static ExecutorService deletingThreads() {
        ThreadPoolExecutor threads = new ThreadPoolExecutor(
                Limits.DELETING_DISKS,
                Limits.DELETING_DISKS,
                10,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(), // at most one call for each disk
                Thread.ofPlatform().daemon().name("delete-chunks-", 0).factory());
        threads.allowCoreThreadTimeOut(true);
        return threads;
    }

    private static List<DiskStatus> disks(ChunkStores stores, Node node) {
        try {
            Optional<ChunkStore> store = stores.of(node.id());
            return store.isEmpty() ? List.of() : store.get().disks();
        } catch (ChunkException e) {
            LOG.debug("node {} doesn't tell of its disks: {}", node.label(), e.getMessage());
            return List.of();
        }
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }

    @Override
    public void close() {
        loops.forEach(BackgroundLoop::interrupt);
        loops.forEach(BackgroundLoop::close);
        deleting.shutdownNow();
        deleting.close();
    }
}
