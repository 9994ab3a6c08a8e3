package io.coffer.metaserver.background;

import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.time.Ticker;
import io.coffer.common.time.WallClock;
import java.io.Closeable;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * What a cluster of several processes needs on top of {@link Background}: who is there, and which metaserver has which group. On
 * threads of its own, as neither may wait for a slow disk, nor the one for the other.
 */
public final class ClusterBackground implements Closeable {
    private final BackgroundLoop liveness;
    private final BackgroundLoop membership;
    private final ExecutorService movers;

    private ClusterBackground(BackgroundLoop liveness, BackgroundLoop membership, ExecutorService movers) {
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
    public record Settings(int bucketGroups, Duration lostAfter, Duration nodes, Duration membership) {
        private static final Duration BUSY_PAUSE = Duration.ofMillis(100);

        public static final Settings DEFAULT =
                new Settings(3, Duration.ofMinutes(5), Duration.ofMillis(500), Duration.ofSeconds(2));
    }

    /** @param policies the names of the configured protection policies, once they are known */
    public static ClusterBackground start(
            MetadataClient client,
            Groups groups,
            GroupHost.All hosts,
            Heartbeats heartbeats,
            WallClock clock,
            Ticker ticker,
            RandomGenerator random,
            Supplier<List<String>> policies,
            Settings settings) {
        Calls calls = new Calls(client, clock, random);
        Duration busy = Settings.BUSY_PAUSE;
        BackgroundLoop liveness = new BackgroundLoop(
                "node-watch",
                List.of(new BackgroundLoop.Task(
                        "watch of nodes",
                        new NodeWatch(calls, groups, heartbeats, ticker, settings.lostAfter()),
                        busy,
                        settings.nodes())),
                ticker);
        // As many threads as groups and metaservers at most, and platform threads, as opening a group calls RocksDB.
        ExecutorService movers = Executors.newCachedThreadPool(
                Thread.ofPlatform().daemon().name("group-moves-", 0).factory());
        BackgroundLoop membership = new BackgroundLoop(
                "group-membership",
                List.of(new BackgroundLoop.Task(
                        "membership of groups",
                        new GroupMembership(
                                calls,
                                groups,
                                hosts,
                                map -> new GroupPlan(map, settings.bucketGroups(), policies.get()),
                                movers,
                                Limits.MOVES_PATIENCE),
                        busy,
                        settings.membership())),
                ticker);
        liveness.start();
        membership.start();
        return new ClusterBackground(liveness, membership, movers);
    }

    @Override
    public void close() {
        membership.close();
        movers.shutdownNow();
        movers.close();
        liveness.close();
    }
}
