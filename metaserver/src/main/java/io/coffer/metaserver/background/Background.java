package io.coffer.metaserver.background;

import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.chunk.ChunkStores;
import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.Node;
import io.coffer.common.concurrent.ElasticPool;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.job.Scheduler;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.Changes;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.time.Ticker;
import io.coffer.common.time.WallClock;
import io.coffer.metaserver.background.bucket.BucketFinisher;
import io.coffer.metaserver.background.bucket.BucketPurger;
import io.coffer.metaserver.background.bucket.WindowKeeper;
import io.coffer.metaserver.background.group.GroupVersions;
import io.coffer.metaserver.background.lifecycle.LifecycleEngine;
import io.coffer.metaserver.background.lifecycle.LifecyclePace;
import io.coffer.metaserver.background.lifecycle.LifecycleTally;
import io.coffer.metaserver.background.node.DiskReporter;
import io.coffer.metaserver.background.node.Heartbeats;
import io.coffer.metaserver.background.reclaim.BackupHold;
import io.coffer.metaserver.background.reclaim.BackupRetention;
import io.coffer.metaserver.background.reclaim.Chunks;
import io.coffer.metaserver.background.reclaim.OrphanCollector;
import io.coffer.metaserver.background.reclaim.OrphanNotes;
import io.coffer.metaserver.background.reclaim.PartReleaser;
import io.coffer.metaserver.background.reclaim.PlaintextWatch;
import io.coffer.metaserver.background.reclaim.ReclaimLimits;
import io.coffer.metaserver.background.reclaim.Reclaimer;
import io.coffer.metaserver.background.step.Calls;
import io.coffer.metaserver.background.step.Groups;
import io.coffer.metaserver.background.volume.DiskStatuses;
import io.coffer.metaserver.background.volume.MemberReplacer;
import io.coffer.metaserver.background.volume.Rebalancer;
import io.coffer.metaserver.background.volume.RepairWatch;
import io.coffer.metaserver.background.volume.ReplacedDisks;
import io.coffer.metaserver.background.volume.UnusedVolumes;
import io.coffer.metaserver.background.volume.VolumeJobLimits;
import io.coffer.metaserver.background.volume.VolumeKeeper;
import java.io.Closeable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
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
    private final Scheduler.Running jobs;
    private final List<ExecutorService> pools;

    private Background(Scheduler.Running jobs, List<ExecutorService> pools, List<Measured> measured) {
        this.jobs = jobs;
        this.pools = pools;
        measured.forEach(metrics::include);
    }

    /**
     * How often.
     *
     * @param reclaim between looks for extents to delete
     * @param release between looks for parts to release; each is a command
     * @param orphans between comparisons of all disks
     * @param orphanPage between the pages of each disk in one comparison
     * @param orphanAge the least age of the compared extents. It exceeds the age at which groups refuse to commit one
     *     by more than clocks differ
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

        /** The reports in heartbeats change without a command, so the jobs that read them sleep no longer. */
        private static final Duration LONGEST_WITHOUT_REPORTS = Duration.ofSeconds(10);

        public static final Pace DEFAULT = new Pace(
                Duration.ofSeconds(5),
                Duration.ofMinutes(1),
                Duration.ofHours(12),
                Duration.ofSeconds(1),
                ReclaimLimits.COMMIT_LIMIT.plusHours(1),
                Duration.ofSeconds(30),
                Duration.ofSeconds(2),
                Duration.ofSeconds(2));
    }

    /**
     * Starts it.
     *
     * @param policies the protection policies that need volumes
     * @param heartbeats the heartbeats of a cluster's nodes, which report their disks; empty in a single-node
     *     deployment
     */
    public static Background start(
            Scheduler scheduler,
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
        ExecutorService deleting = threads("delete-chunks-", ReclaimLimits.DELETING_DISKS);
        ExecutorService listing = threads("scan-chunks-", ReclaimLimits.DELETING_DISKS);
        Chunks sideBySide = new Chunks(stores, deleting, ReclaimLimits.DELETES_WAIT);
        Chunks scanned = new Chunks(stores, listing, ReclaimLimits.DELETES_WAIT);
        DiskStatuses disks =
                heartbeats.isPresent() ? node -> heartbeats.get().disks(node.id()) : node -> disks(stores, node);
        RepairWatch repair = new RepairWatch(calls, disks, groups, ticker);
        Duration busy = Pace.BUSY_PAUSE;
        Duration age = pace.orphanAge();
        Lock orphans = new ReentrantLock(true);
        OrphanCollector all =
                OrphanCollector.ofAll(calls, scanned, groups, clock, age, notes).paced(pace.reclaim(), pace.orphans());
        OrphanCollector returned = OrphanCollector.ofReturned(calls, scanned, groups, clock, age, notes);
        OrphanCollector allowed = OrphanCollector.ofAllowed(calls, scanned, groups, clock, age, notes);
        BucketPurger purger = new BucketPurger(calls, groups, clock);
        VolumeKeeper keeper = new VolumeKeeper(calls, groups, disks, ticker, policies, heartbeats.isEmpty());
        MemberReplacer replacer = new MemberReplacer(calls, groups, disks, ticker);
        Rebalancer rebalancer = new Rebalancer(calls, groups, disks, ticker, policies);
        PlaintextWatch plaintext = new PlaintextWatch(calls, scanned, groups);
        List<Job> ofSystemGroup = List.of(
                Job.of(JobKind.REPAIR_WATCH, repair, busy, pace.disks())
                        .watching(Changes.Kind.DATA)
                        .awakeWhile(() -> true, Pace.LONGEST_WITHOUT_REPORTS),
                Job.of(JobKind.ORPHAN_SCAN, holding(orphans, all), () -> all.pause(pace.orphanPage()), all::rest)
                        .late(all::lateness)
                        .reporting(all::progress)
                        .resuming(all),
                Job.of(JobKind.RETURNED_DISK_SCAN, holding(orphans, returned), pace.orphanPage(), pace.reclaim())
                        .watching(Changes.Kind.DATA)
                        .awakeWhile(returned::isStalled)
                        .reporting(returned::progress),
                Job.of(JobKind.ORPHAN_DELETION, holding(orphans, allowed), busy, ReclaimLimits.ALLOWED_ORPHANS_EVERY)
                        .watching(Changes.Kind.SETTINGS)
                        .awakeWhile(allowed::isStalled)
                        .reporting(allowed::progress),
                Job.of(JobKind.PLAINTEXT_WATCH, plaintext, busy, pace.buckets())
                        .watching(Changes.Kind.DATA)
                        .awakeWhile(plaintext::isWaiting),
                Job.of(JobKind.BUCKET_RECOVERY, new BucketFinisher(calls, groups, clock), busy, pace.buckets()),
                Job.of(JobKind.WINDOW_EXPIRY, new WindowKeeper(calls, groups), busy, pace.buckets()),
                Job.of(JobKind.BUCKET_PURGE, purger, Pace.PURGE_PAUSE, pace.volumes())
                        .watching(Changes.Kind.SETTINGS)
                        .reporting(purger::progress),
                Job.of(JobKind.VOLUME_CREATION, keeper, () -> busy, () -> keeper.isAwaited() ? busy : pace.volumes())
                        .watching(Changes.Kind.DATA)
                        .awakeWhile(keeper::isAwaited),
                Job.of(
                                JobKind.VOLUME_DELETION,
                                new UnusedVolumes(calls, groups, policies, ticker),
                                busy,
                                pace.volumes())
                        .watching(Changes.Kind.DATA),
                Job.of(JobKind.MEMBER_REPLACEMENT, replacer, busy, pace.volumes())
                        .watching(Changes.Kind.DATA)
                        .awakeWhile(replacer::isWaiting),
                Job.of(JobKind.REBALANCE, rebalancer, pace.volumes().dividedBy(2), pace.volumes())
                        .watching(Changes.Kind.DATA)
                        .resting(VolumeJobLimits.REBALANCE_REST)
                        .reporting(rebalancer::progress),
                Job.of(JobKind.DISK_REMOVAL, new ReplacedDisks(calls, groups), busy, pace.volumes())
                        .watching(Changes.Kind.DATA),
                Job.of(
                        JobKind.DISK_REPORTS,
                        new DiskReporter(calls, disks, groups, notes, ticker),
                        busy,
                        pace.disks()));
        Reclaimer reclaimer = new Reclaimer(calls, sideBySide, groups, clock, hold, policies);
        PartReleaser releaser = new PartReleaser(calls, groups);
        ExecutorService expiring =
                threads("lifecycle-", Math.max(1, Runtime.getRuntime().availableProcessors() / 2));
        LifecycleEngine lifecycle = new LifecycleEngine(calls, groups, lifecyclePace, tally, expiring);
        List<Job> ofBucketGroups = List.of(
                Job.of(JobKind.RECLAIM, reclaimer, busy, pace.reclaim()).late(reclaimer::lateness),
                Job.of(JobKind.PART_RELEASE, releaser, busy, pace.release()).late(releaser::lateness),
                Job.of(JobKind.GROUP_VERSIONS, new GroupVersions(calls, groups), busy, pace.volumes())
                        .watching(Changes.Kind.SETTINGS),
                Job.of(JobKind.LIFECYCLE, lifecycle, lifecycle::pause, lifecyclePace::look)
                        .firstAfter(busy)
                        .resting(lifecycle::restFactor)
                        .late(lifecycle::lateness)
                        .reporting(lifecycle::progress)
                        .resuming(lifecycle));
        List<Job> jobs = new ArrayList<>();
        ofSystemGroup.forEach(job -> jobs.add(job.forLeaderOf(groups::ledSystemGroup)));
        ofBucketGroups.forEach(job -> jobs.add(job.forLeaderOf(groups::ledBucketGroups)));
        return new Background(
                scheduler.start(jobs),
                List.of(deleting, listing, expiring),
                List.of(rebalancer, tally, notes, repair, hold, reclaimer));
    }

    /** The scans for orphans delete on the same disks and record their findings in one value, so their steps take turns. */
    private static Step holding(Lock lock, Step step) {
        return () -> {
            lock.lockInterruptibly();
            try {
                return step.run();
            } finally {
                lock.unlock();
            }
        };
    }

    /** Threads that exist only while they have work. They are platform threads, because calls within this process reach native code. */
    private static ExecutorService threads(String prefix, int count) {
        // At most one call for each disk or group waits.
        return new ElasticPool(
                Thread.ofPlatform().daemon().name(prefix, 0).factory(),
                count,
                ElasticPool.UNBOUNDED,
                Duration.ofSeconds(10));
    }

    private static List<DiskStatus> disks(ChunkStores stores, Node node) {
        try {
            Optional<ChunkStore> store = stores.of(node.id());
            return store.isEmpty() ? List.of() : store.get().disks();
        } catch (ChunkException e) {
            LOG.debug("node {} did not report its disks: {}", node.label(), e.getMessage());
            return List.of();
        }
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }

    @Override
    public void close() {
        jobs.close();
        pools.forEach(ExecutorService::shutdownNow);
        pools.forEach(ExecutorService::close);
    }
}
