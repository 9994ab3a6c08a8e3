package io.coffer.metaserver.background;

import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.job.Scheduler;
import io.coffer.common.metadata.Changes;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.time.Ticker;
import io.coffer.common.time.WallClock;
import io.coffer.metaserver.background.group.GroupHost;
import io.coffer.metaserver.background.group.GroupMembership;
import io.coffer.metaserver.background.group.GroupMigration;
import io.coffer.metaserver.background.group.GroupPlan;
import io.coffer.metaserver.background.group.GroupSplit;
import io.coffer.metaserver.background.group.GroupSplitter;
import io.coffer.metaserver.background.group.SplitCounts;
import io.coffer.metaserver.background.group.SplitLimits;
import io.coffer.metaserver.background.node.Heartbeats;
import io.coffer.metaserver.background.node.NodeWatch;
import io.coffer.metaserver.background.step.Calls;
import io.coffer.metaserver.background.step.Groups;
import java.io.Closeable;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** The jobs that only a cluster needs: watching the nodes, and placing and splitting the metadata groups. */
public final class ClusterBackground implements Closeable, Measured {
    /**
     * How long to wait for changes of metadata groups before the groups are checked again. Most end within it, and
     * others follow at once.
     */
    private static final Duration MOVES_PATIENCE = Duration.ofSeconds(1);

    private final Scheduler.Running liveness;
    private final Scheduler.Running membership;
    private final ExecutorService movers;
    private final SplitCounts splits;

    private ClusterBackground(
            Scheduler.Running liveness, Scheduler.Running membership, ExecutorService movers, SplitCounts splits) {
        this.splits = splits;
        this.liveness = liveness;
        this.membership = membership;
        this.movers = movers;
    }

    /**
     * How it is to be.
     *
     * @param bucketGroups that there should be
     * @param lostAfter for how long a node is silent before its volumes get other members
     * @param nodes between looks at the heartbeats
     * @param membership between looks at the groups
     */
    public record Settings(
            int bucketGroups, Duration lostAfter, Duration nodes, Duration membership, SplitLimits splits) {
        private static final Duration SPLIT_PAUSE = Duration.ofMillis(2);
        private static final Duration BETWEEN_SPLIT_CHECKS = Duration.ofMillis(500);
        private static final Duration BUSY_PAUSE = Duration.ofMillis(100);

        public static final Settings DEFAULT = new Settings(
                3, Duration.ofMinutes(5), Duration.ofMillis(500), Duration.ofSeconds(2), new SplitLimits());
    }

    /** @param policies the names of the configured protection policies, once they are known */
    public static ClusterBackground start(
            Scheduler scheduler,
            MetadataClient client,
            Groups groups,
            GroupHost.All hosts,
            GroupHost here,
            Heartbeats heartbeats,
            WallClock clock,
            Ticker ticker,
            RandomGenerator random,
            Supplier<List<String>> policies,
            Settings settings) {
        Calls calls = new Calls(client, clock, random);
        Duration busy = Settings.BUSY_PAUSE;
        NodeWatch nodes = new NodeWatch(calls, groups, heartbeats, ticker, settings.lostAfter());
        // As many threads as groups and metaservers at most, and platform threads, as opening a group calls RocksDB.
        ExecutorService movers = Executors.newCachedThreadPool(
                Thread.ofPlatform().daemon().name("group-moves-", 0).factory());
        GroupMembership members = new GroupMembership(
                calls,
                groups,
                hosts,
                map -> new GroupPlan(map, settings.bucketGroups(), policies.get()),
                movers,
                MOVES_PATIENCE);
        Job liveness = Job.of(JobKind.NODE_WATCH, nodes, busy, settings.nodes());
        Job membership = Job.of(
                        JobKind.GROUP_MEMBERSHIP, GroupMigration.after(calls, members), busy, settings.membership())
                .late(members::lateness);
        SplitCounts counts = new SplitCounts();
        GroupSplitter splitter = new GroupSplitter(
                new GroupSplit.Dependencies(calls, here, hosts, movers, ticker, settings.splits(), counts), groups);
        Job splits = Job.of(
                        JobKind.GROUP_SPLITS,
                        GroupMigration.after(calls, splitter),
                        Settings.SPLIT_PAUSE,
                        Settings.BETWEEN_SPLIT_CHECKS)
                .watching(Changes.Kind.DATA)
                .awakeWhile(() -> !splitter.rests());
        return new ClusterBackground(
                scheduler.start(liveness.forLeaderOf(groups::ledSystemGroup)),
                scheduler.start(List.of(
                        membership.forLeaderOf(groups::ledSystemGroup), splits.forLeaderOf(groups::ledBucketGroups))),
                movers,
                counts);
    }

    @Override
    public MetricSet metrics() {
        return splits.metrics();
    }

    @Override
    public void close() {
        membership.close();
        movers.shutdownNow();
        movers.close();
        liveness.close();
    }
}
