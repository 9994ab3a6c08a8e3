package io.coffer.metaserver;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.Node;
import io.coffer.common.concurrent.ControlThreads;
import io.coffer.common.concurrent.ElasticPool;
import io.coffer.common.concurrent.NamedThreads;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.RequestId;
import io.coffer.common.io.CloseStack;
import io.coffer.common.job.Scheduler;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.Heartbeat;
import io.coffer.common.metadata.cluster.NodeCommand.RegisterNode;
import io.coffer.common.metadata.cluster.TimeReply;
import io.coffer.common.metadata.remote.Connector;
import io.coffer.common.metadata.remote.HeartbeatSender;
import io.coffer.common.metadata.remote.RemoteMetadataClient;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.time.ClusterClock;
import io.coffer.common.time.Ticker;
import io.coffer.metaserver.background.ClusterBackground;
import io.coffer.metaserver.background.ClusterFoundation;
import io.coffer.metaserver.background.group.GroupHost;
import io.coffer.metaserver.background.group.Neighbours;
import io.coffer.metaserver.background.group.ReachWatch;
import io.coffer.metaserver.background.node.Heartbeats;
import io.coffer.metaserver.background.step.Groups;
import io.coffer.metaserver.consensus.ConsensusGroup;
import io.coffer.metaserver.consensus.Peer;
import io.coffer.metaserver.consensus.RaftNode;
import io.coffer.metaserver.cut.LocalLogs;
import io.coffer.metaserver.cut.LogCuts;
import io.coffer.metaserver.cut.LogSource;
import io.coffer.metaserver.image.ImageSource;
import io.coffer.metaserver.query.NodeVersions;
import io.coffer.metaserver.rpc.GroupsRpc;
import io.coffer.metaserver.rpc.ImagesRpc;
import io.coffer.metaserver.rpc.LogsRpc;
import io.coffer.metaserver.rpc.MapFeed;
import io.coffer.metaserver.rpc.MetadataEndpoint;
import io.coffer.metaserver.rpc.MetadataRpc;
import io.coffer.metaserver.rpc.RelayRpc;
import io.coffer.metaserver.rpc.RemoteGroupHost;
import io.coffer.metaserver.rpc.RemoteLogs;
import io.coffer.metaserver.rpc.RemoteNeighbours;
import io.grpc.BindableService;
import io.grpc.ServerBuilder;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The parts that make a metaserver a member of a cluster: the port at which it serves, its connections to the others,
 * its heartbeats, its place on the map, and its share of the cluster's work.
 */
final class ClusterMember implements Closeable, Measured {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterMember.class);

    /** How long leaders wait for one to take over from them at an orderly end. */
    private static final Duration HAND_OVER = Duration.ofSeconds(3);

    /** A restarted server gets no group for so long. While it starts and compiles it would lose the group again, and clients would wait for the elections. */
    private static final Duration SETTLING = Duration.ofMinutes(1);

    private static final Duration REGISTRATION_PAUSE = Duration.ofMillis(500);

    private final MetricSet metrics = new MetricSet();
    private final MetaServerIdentity identity;
    private final ClusterConfig config;
    private final RaftNode raft;
    private final ClusterClock clock;
    private final RandomGenerator random;
    private final RemoteMetadataClient remote;
    private final MetadataClient client;
    private final Heartbeats heartbeats;
    private final LogCuts cuts;
    private final ClusterImages images;
    private final CloseStack opened = new CloseStack();

    /** The dependencies of a member. */
    record Dependencies(
            MetaServerIdentity identity,
            ClusterConfig config,
            RaftNode raft,
            ImageSource images,
            GroupMembers members,
            MetadataSpace space,
            Executor queries,
            MetadataClient local,
            MapFeed feed,
            NodeVersions versions,
            Connector connector,
            ClusterClock clock,
            Ticker ticker,
            Scheduler scheduler,
            RandomGenerator random) {}

    /** The configured protection policies. They are read from the system group, so they are not known at the start. */
    private volatile Supplier<List<String>> policies = List::of;

    private volatile @Nullable HeartbeatSender sender;

    private ClusterMember(Dependencies dependencies) {
        this.identity = dependencies.identity();
        this.config = dependencies.config();
        this.raft = dependencies.raft();
        this.clock = dependencies.clock();
        this.random = dependencies.random();
        List<String> contacts = new ArrayList<>(config.contacts());
        if (!contacts.contains(config.self().address())) {
            contacts.add(config.self().address());
        }
        this.remote = new RemoteMetadataClient(
                dependencies.connector(), contacts, RemoteMetadataClient.Settings.DEFAULT, dependencies.ticker());
        this.client = new ShortcutMetadataClient(dependencies.members(), dependencies.local(), remote);
        this.heartbeats = new Heartbeats(dependencies.ticker(), clock);
        // Platform threads, because a cut reads this server's logs.
        Executor cutting =
                new ElasticPool(new NamedThreads("log-cut"), ElasticPool.UNBOUNDED, 0, Duration.ofSeconds(30));
        this.cuts = new LogCuts(this::logSources, cutting, Ticker.SYSTEM, clock);
        this.images =
                new ClusterImages(identity.node(), dependencies.images(), cuts, remote, clock, dependencies.random());
        opened.add(remote);
    }

    /**
     * Opens the port and goes on from there by itself.
     *
     * @param removed told that this server was removed from the cluster
     * @param founding whether this is the first metaserver of a new cluster
     * @param founded called when the cluster is founded, for good
     */
    static ClusterMember start(
            Dependencies dependencies,
            ServerBuilder<?> builder,
            Function<MetadataClient, List<BindableService>> more,
            Consumer<String> removed,
            boolean founding,
            Runnable founded)
            throws IOException {
        ClusterMember member = new ClusterMember(dependencies);
        try {
            member.open(dependencies, builder, more.apply(member.client), removed, founding);
            Thread registration =
                    Thread.ofVirtual().name("registration").start(() -> member.register(founding ? founded : null));
            member.opened.add(registration::interrupt);
            return member;
        } catch (IOException | RuntimeException e) {
            member.close();
            throw e;
        }
    }

    private void open(
            Dependencies dependencies,
            ServerBuilder<?> builder,
            List<BindableService> more,
            Consumer<String> removed,
            boolean founding)
            throws IOException {
        Node self = config.self();
        Neighbours neighbours = new Neighbours(self.id(), dependencies.ticker());
        boolean isRestart = !founding && !raft.groups().isEmpty();
        long settledNanos = dependencies.ticker().nanos() + (isRestart ? SETTLING.toNanos() : 0);
        // A group that is short of room needs a leader without room at once.
        BooleanSupplier isShunned = () -> neighbours.isShunned()
                || dependencies.ticker().nanos() - settledNanos < 0
                        && !dependencies.space().isTight();
        GroupHost here = new LocalGroupHost(
                raft, dependencies.members(), dependencies.space(), new Peer(self.id(), self.peerAddress()), isShunned);
        List<BindableService> services = new ArrayList<>(more);
        MetadataRpc metadata = new MetadataRpc(
                dependencies.local(),
                raft::group,
                dependencies.queries(),
                dependencies.feed(),
                remote.watch()::current,
                (heartbeat, carried) -> heard(dependencies, heartbeat, carried));
        services.add(metadata);
        services.add(new GroupsRpc(here, neighbours));
        services.add(new ImagesRpc(dependencies.images()));
        services.add(new LogsRpc(new LocalLogs(raft)));
        RelayRpc relay = new RelayRpc();
        services.add(relay);
        opened.add(MetadataEndpoint.open(builder, services));
        opened.add(relay);
        opened.add(metadata);
        opened.add(dependencies.feed());
        opened.add(this::handOver);
        HeartbeatSender own = HeartbeatSender.start(
                remote, millis -> new Heartbeat(self.id(), List.of(), millis, config.versions()), clock, removed);
        opened.add(own);
        sender = own;
        GroupHost.All hosts = node ->
                node.id().equals(self.id()) ? here : new RemoteGroupHost(() -> remote.channel(node.id()), node.label());
        ClusterBackground background = ClusterBackground.start(
                dependencies.scheduler(),
                client,
                groups(),
                hosts,
                here,
                heartbeats,
                clock,
                dependencies.ticker(),
                random,
                () -> policies.get(),
                config.background());
        opened.add(background);
        metrics.include(background);
        ReachWatch reach = new ReachWatch(
                neighbours,
                new RemoteNeighbours(remote, removed),
                raft::reconnect,
                remote.watch()::current,
                here,
                hosts,
                ControlThreads.POOL,
                dependencies.ticker());
        opened.add(dependencies.scheduler().start(reach.job()));
    }

    /**
     * Hears a node while this server leads the system group. One whose program doesn't know the cluster's version is told the same as one that was
     * removed: that ends it, also if its release has never heard of versions.
     */
    private CompletableFuture<TimeReply> heard(
            Dependencies dependencies, Heartbeat heartbeat, List<Heartbeat> carried) {
        int version = raft.group(GroupId.SYSTEM).map(ConsensusGroup::version).orElse(KnownVersions.FIRST);
        if (!knows(heartbeat, version)) {
            return CompletableFuture.failedFuture(new RefusedException(
                    Refusal.NODE_REMOVED,
                    "the cluster is at version " + version + ", and the program of node " + heartbeat.node() + " knows "
                            + heartbeat.versions() + ": run a release that knows it"));
        }
        // A carried node that has to end is left out. It then calls by itself, and is told why.
        ClusterMap map = remote.watch().current();
        List<Heartbeat> accepted = carried.stream()
                .filter(other -> knows(other, version) && !map.removed().containsKey(other.node()))
                .toList();
        for (Heartbeat other : accepted) {
            dependencies.versions().heard(other.node(), other.versions());
            heartbeats.received(other);
        }
        dependencies.versions().heard(heartbeat.node(), heartbeat.versions());
        return CompletableFuture.completedFuture(new TimeReply(
                heartbeats.received(heartbeat), dependencies.feed().revision(), accepted.size() == carried.size()));
    }

    private static boolean knows(Heartbeat heartbeat, int version) {
        return version <= KnownVersions.FIRST || heartbeat.versions().include(version);
    }

    /** Puts itself on the map, however long that takes. */
    private void register(@Nullable Runnable founded) {
        try {
            while (true) {
                try {
                    if (founded != null) {
                        new ClusterFoundation(client, clock, random)
                                .run(identity.cluster(), config.self(), config.versions());
                        founded.run();
                    } else {
                        client.submit(
                                        GroupId.SYSTEM,
                                        RequestId.create(client.birthMillis(clock.millis()), random),
                                        new RegisterNode(config.self()))
                                .get();
                    }
                    LOG.info(
                            "registered as {} at {}",
                            config.self().label(),
                            config.self().address());
                    return;
                } catch (ExecutionException | RefusedException e) {
                    Throwable why = e.getCause() == null ? e : e.getCause();
                    if (why instanceof RefusedException refused) {
                        if (refused.refusal() == Refusal.NODE_REMOVED) {
                            // Heartbeats are told the same, and end the process.
                            return;
                        }
                        LOG.error("the cluster refuses this metaserver: {}", why.getMessage());
                    } else {
                        LOG.info("not registered yet: {}", why.getMessage());
                    }
                } catch (MetadataUnavailableException | RuntimeException e) {
                    LOG.info("not registered yet: {}", e.getMessage());
                }
                Thread.sleep(REGISTRATION_PAUSE.toMillis());
            }
        } catch (InterruptedException e) {
            // closed
        }
    }

    private void handOver() {
        try {
            raft.handOver(HAND_OVER);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** All groups of the cluster, and the map. */
    RemoteMetadataClient remote() {
        return remote;
    }

    /** Sends the heartbeats of this server. */
    HeartbeatSender sender() {
        return Objects.requireNonNull(sender);
    }

    /** Tells the protection policies that the size of the metadata groups follows. */
    void follow(Supplier<List<String>> configured) {
        policies = configured;
    }

    /** The heartbeats received while this server led the system group. */
    Heartbeats heartbeats() {
        return heartbeats;
    }

    /** How long each node has been silent, as far as it was heard while this server led the system group. */
    Map<NodeId, Duration> silence() {
        return raft.group(GroupId.SYSTEM).filter(ConsensusGroup::leads).isPresent() ? heartbeats.silence() : Map.of();
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }

    private SequencedMap<NodeId, LogSource> logSources() {
        SequencedMap<NodeId, LogSource> sources = new LinkedHashMap<>();
        sources.put(identity.node(), new LocalLogs(raft));
        for (Node node : remote.watch().current().nodes().values()) {
            if (node.role() == Node.Role.METASERVER) {
                sources.putIfAbsent(node.id(), new RemoteLogs(() -> remote.channel(node.id()), node.label()));
            }
        }
        return sources;
    }

    LogCuts cuts() {
        return cuts;
    }

    ClusterImages images() {
        return images;
    }

    MetadataClient client() {
        return client;
    }

    Groups groups() {
        return new Groups() {
            @Override
            public boolean leads(GroupId group) {
                return raft.group(group).filter(ConsensusGroup::leads).isPresent();
            }

            @Override
            public long applied(GroupId group) {
                return raft.group(group).map(ConsensusGroup::appliedIndex).orElse(-1L);
            }

            @Override
            public List<GroupId> local() {
                return bucketGroups(raft.groups().stream()
                        .map(ConsensusGroup::id)
                        // A fork gets no work before its split is finished.
                        .filter(group -> !group.isForked()
                                || remote.watch().current().groups().containsKey(group))
                        .toList());
            }

            @Override
            public List<GroupId> all() {
                return bucketGroups(remote.watch().current().groups().keySet());
            }
        };
    }

    private static List<GroupId> bucketGroups(Collection<GroupId> groups) {
        return groups.stream().filter(group -> !group.isSystem()).sorted().toList();
    }

    @Override
    public void close() throws IOException {
        opened.closeOrThrow();
    }
}
