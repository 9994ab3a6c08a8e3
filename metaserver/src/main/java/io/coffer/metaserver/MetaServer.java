package io.coffer.metaserver;

import io.coffer.common.chunk.ChunkStores;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.CloseStack;
import io.coffer.common.io.FileSystem;
import io.coffer.common.job.Scheduler;
import io.coffer.common.metadata.Changes;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.SystemGroupQuery;
import io.coffer.common.metadata.cluster.ClusterMapReply;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.cluster.DocumentReply;
import io.coffer.common.metadata.remote.ClusterMapWatch;
import io.coffer.common.metadata.remote.Connector;
import io.coffer.common.metadata.remote.HeartbeatSender;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.rpc.PeerIdentity;
import io.coffer.common.time.ClusterClock;
import io.coffer.common.time.Ticker;
import io.coffer.common.time.WallClock;
import io.coffer.metaserver.background.Background;
import io.coffer.metaserver.background.lifecycle.LifecyclePace;
import io.coffer.metaserver.background.node.Heartbeats;
import io.coffer.metaserver.background.reclaim.BackupRetention;
import io.coffer.metaserver.background.step.Calls;
import io.coffer.metaserver.background.step.Groups;
import io.coffer.metaserver.command.CommandBatcher;
import io.coffer.metaserver.consensus.ConsensusGroup;
import io.coffer.metaserver.consensus.CopyChoice;
import io.coffer.metaserver.consensus.CopySet;
import io.coffer.metaserver.consensus.GroupSpec;
import io.coffer.metaserver.consensus.MemberStatus;
import io.coffer.metaserver.consensus.MetadataScrubber;
import io.coffer.metaserver.consensus.RaftFigures;
import io.coffer.metaserver.consensus.RaftNode;
import io.coffer.metaserver.consensus.ReplicatedState;
import io.coffer.metaserver.cut.LocalLogs;
import io.coffer.metaserver.cut.LogCuts;
import io.coffer.metaserver.image.ImageSource;
import io.coffer.metaserver.image.LocalImages;
import io.coffer.metaserver.image.MetadataImages;
import io.coffer.metaserver.query.NodeVersions;
import io.coffer.metaserver.rpc.MapFeed;
import io.coffer.metaserver.store.StoreResources;
import io.grpc.BindableService;
import io.grpc.ServerBuilder;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A metaserver: its members of Raft groups in one directory, which it holds under a lock, and what gathers commands for them.
 * Thread-safe.
 */
public final class MetaServer implements Closeable, Measured {
    private static final String LOCK = "lock";

    /** In the directory of the metaserver that founded a cluster: it never does so again. */
    static final String FOUNDED = "founded";

    private final MetricSet metrics = new MetricSet();
    private final MetaServerConfig config;
    private final FileSystem directory;
    private final GroupMembers members;
    private final MetadataSpace space;
    private final QueryThreads queries;
    private final LocalMetadataClient local;
    private final RaftNode raft;
    private final LocalImages images;
    private final Scheduler scheduler;
    private final MetadataScrubber scrubber;

    /** Null for a server that has, or may get, other peers. */
    private final @Nullable CopySet copies;

    private final MapFeed feed;
    private final NodeVersions versions;
    private final ClusterClock clock;
    private final Ticker ticker;
    private volatile @Nullable ClusterMember cluster;

    private final CloseStack opened;

    private MetaServer(
            MetaServerConfig config,
            FileSystem directory,
            @Nullable CopySet copies,
            RaftNode raft,
            StoreResources resources,
            GroupMembers members,
            MetadataSpace space,
            QueryThreads queries,
            MapFeed feed,
            NodeVersions versions,
            Changes changes,
            ClusterClock clock,
            Ticker ticker,
            CloseStack opened) {
        this.config = config;
        this.directory = directory;
        this.copies = copies;
        this.raft = raft;
        this.members = members;
        this.space = space;
        this.queries = queries;
        this.local = new LocalMetadataClient(members, space, new VersionGate(versions), queries, changes);
        this.feed = feed;
        this.versions = versions;
        this.clock = clock;
        this.ticker = ticker;
        this.opened = opened;
        this.images =
                new LocalImages(directory, raft, MachineState.ofCopies(resources), () -> !space.isTight(), ticker);
        opened.add(images);
        this.scheduler = new Scheduler(ticker, clock);
        this.scrubber = new MetadataScrubber(raft);
        metrics.include(scrubber);
        metrics.onScrape(now -> members.all().forEach(member -> GroupMetrics.measure(member, now)));
    }

    /**
     * A group as this server sees it.
     *
     * @param leader the leader's node; empty if this server knows none
     * @param version the cluster version that the group has reached
     * @param failure why the group has stopped on this server; empty while it runs
     * @param damaged whether files of the group were found damaged on this server
     * @param outsider whether this server has not joined the group yet, or has left it
     */
    public record GroupStatus(
            GroupId group,
            boolean leads,
            Optional<String> leader,
            long appliedIndex,
            int version,
            Optional<Throwable> failure,
            boolean damaged,
            boolean outsider,
            RaftFigures raft) {}

    /**
     * Opens the groups in a directory, or creates them there.
     *
     * @param clock may be shared with other parts of this process
     * @throws IOException if another process has the directory, it belongs to another cluster or node, or it is damaged; the
     * message is for an operator
     */
    public static MetaServer open(MetaServerConfig config, FileSystem directory, ClusterClock clock, Ticker ticker)
            throws IOException {
        CloseStack opened = new CloseStack();
        try {
            directory.createDirectories("");
            opened.add(directory.lock(LOCK));
            return open(config, directory, null, clock, ticker, opened);
        } catch (IOException | RuntimeException e) {
            opened.closeAfter(e);
            throw e;
        }
    }

    /**
     * Opens a server without other peers that keeps copies of its metadata in other directories.
     *
     * @param directories that have metadata of it; a new one
     */
    public static MetaServer open(MetaServerConfig config, CopyChoice directories, WallClock own, Ticker ticker)
            throws IOException {
        CloseStack opened = new CloseStack();
        try {
            CopySet copies = CopySet.open(directories, config.raft());
            opened.add(copies);
            return open(config, copies.live(), copies, new ClusterClock(own), ticker, opened);
        } catch (IOException | RuntimeException e) {
            opened.closeAfter(e);
            throw e;
        }
    }

    /** @param opened the directory's lock; gets what else is to be closed */
    private static MetaServer open(
            MetaServerConfig config,
            FileSystem directory,
            @Nullable CopySet copies,
            ClusterClock clock,
            Ticker ticker,
            CloseStack opened)
            throws IOException {
        config.identity().requireKnownVersion(directory);
        config.identity().claim(directory);
        LocalImages.clear(directory);
        StoreResources resources = new StoreResources(config.cacheBytes(), config.writeBufferBytes());
        opened.add(resources);
        MapFeed feed = new MapFeed();
        NodeVersions versions = new NodeVersions(ticker, config.identity().node());
        Changes changes = new Changes(ticker);
        changes.setComplete(true);
        ReplicatedState.Opener opener =
                (group, path) -> MachineState.open(group, path, resources, feed, versions, changes);
        boolean founded = directory.exists(FOUNDED);
        List<GroupSpec> groups = founded ? List.of() : config.groups();
        MetaServerIdentity self = config.identity();
        RaftNode raft = copies == null
                ? RaftNode.start(
                        directory,
                        self.cluster(),
                        self.node(),
                        config.address(),
                        config.tls(),
                        config.raft(),
                        opener,
                        groups)
                : RaftNode.start(copies, self.cluster(), self.node(), config.raft(), opener, groups);
        opened.add(raft);
        GroupMembers members = new GroupMembers(group -> batcher(config, group, clock, ticker));
        raft.groups().forEach(members::add);
        opened.add(members);
        MetadataSpace space = new MetadataSpace(directory::space, ticker, raft::requestCheckpoints);
        raft.reopenStopped(space::hasRoom, members::add);
        QueryThreads queries = new QueryThreads();
        opened.add(queries);
        return new MetaServer(
                config, directory, copies, raft, resources, members, space, queries, feed, versions, changes, clock,
                ticker, opened);
    }

    /**
     * Keeps a copy of the metadata in another directory from now on, unless there is one; what is there otherwise is replaced. For a server that was
     * opened for that.
     *
     * @param directory on the disk that is meant: it must be mounted
     */
    public void keepCopyIn(FileSystem directory) throws IOException {
        // It may have been the one in use while a backup was made.
        LocalImages.clear(directory);
        copySet().keepIn(directory, own -> {
            config.identity().repair(own);
            config.identity().claim(own);
        });
        config.identity().repair(directory);
        config.identity().repair(this.directory);
    }

    /** Gives up the copies that aren't where they were, so that {@link #copies} tells it. */
    public void dropMissingCopies() {
        copySet().dropMissing();
    }

    /** The directories with metadata, the one in use first. */
    public List<CopySet.Status> copies() {
        return copySet().status();
    }

    /** The directories of a server without peers. */
    public CopySet copySet() {
        return Optional.ofNullable(copies).orElseThrow(() -> new IllegalStateException("this server keeps no copies"));
    }

    /** The cluster's time of day, as this server knows it. */
    public ClusterClock clock() {
        return clock;
    }

    /** The free space that metadata need on a disk of this size, and that nothing else of this process should take. */
    public static long reserveBytes(long diskBytes) {
        return MetadataSpace.reserveBytes(diskBytes);
    }

    /**
     * Has the groups give back the space that they hold and don't need: the log behind a checkpoint, and old rows in the checkpoint before.
     * For who lacks room on the same disk. Returns at once; does nothing when it was asked for within the last seconds.
     */
    public void giveBackSpace() {
        space.giveBack();
    }

    private static CommandBatcher batcher(
            MetaServerConfig config, ConsensusGroup group, WallClock clock, Ticker ticker) {
        // In a store of one process, whoever changes a bucket group only waits for the reply, so the applier can wake
        // them itself.
        // Elsewhere a reply is followed by work, such as sending it or signing a certificate, which must not hold up
        // the group.
        boolean onlyWakes = config.address().isEmpty() && !group.id().isSystem();
        Executor aside = Thread::startVirtualThread;
        var completions = new CommandBatcher.Completions(onlyWakes ? Runnable::run : aside, aside);
        return new CommandBatcher(group, clock, ticker, config.batches(), completions);
    }

    /**
     * Makes this server a part of a cluster: serves at a port, registers, and works with the other metaservers from then on. It
     * opens and drops groups as they ask. A server whose configuration has groups founds the cluster at its first start.
     *
     * @param connector makes connections to other metaservers, and to this one
     * @param builder knows at which address to serve, and how connections are secured
     * @param more services at the same port, made from a client of all the cluster's groups
     * @param removed told, once, that this server was removed from the cluster
     */
    public synchronized void joinCluster(
            ClusterConfig joined,
            Connector connector,
            ServerBuilder<?> builder,
            Function<MetadataClient, List<BindableService>> more,
            Consumer<String> removed,
            RandomGenerator random)
            throws IOException {
        boolean founding = !config.groups().isEmpty() && !directory.exists(FOUNDED);
        ClusterMember member = ClusterMember.start(
                new ClusterMember.Dependencies(
                        config.identity(),
                        joined,
                        raft,
                        images,
                        members,
                        space,
                        queries,
                        local,
                        feed,
                        versions,
                        connector,
                        clock,
                        ticker,
                        scheduler,
                        random),
                builder,
                more,
                removed,
                founding,
                this::founded);
        opened.add(member);
        metrics.include(member);
        cluster = member;
    }

    private void founded() {
        try {
            directory.replace(FOUNDED, new byte[0]);
        } catch (IOException e) {
            throw new IllegalStateException("can't note that the cluster is founded", e);
        }
    }

    /** The groups that have a member in this process. */
    public MetadataClient localClient() {
        return local;
    }

    /** The groups of this process alone, or of the whole cluster that it has joined. */
    public MetadataClient client() {
        ClusterMember joined = cluster;
        return joined == null ? local : joined.client();
    }

    /** The groups of the cluster for another role of this process, which has its own rights and connections. */
    public MetadataClient client(PeerIdentity caller, MetadataClient remote) {
        MetadataClient shortcut = new ShortcutMetadataClient(members, local, remote);
        return new NeighbourMetadataClient(
                caller, node -> watch().current().removed().containsKey(node), shortcut, remote);
    }

    /** The cluster map of the cluster that was joined, kept up to date. */
    public ClusterMapWatch watch() {
        return requireCluster().remote().watch();
    }

    /** Sends the heartbeats of another role of this process with those of this server. */
    public void carry(HeartbeatSender other) {
        requireCluster().sender().carry(other);
    }

    private ClusterMember requireCluster() {
        ClusterMember joined = cluster;
        if (joined == null) {
            throw new IllegalStateException("this server is in no cluster");
        }
        return joined;
    }

    /** Waits until every group has a leader, and those led from here have caught up with what was committed. */
    public void awaitLeaders(Duration atMost) throws TimeoutException, InterruptedException, IOException {
        CompletableFuture<?>[] ready =
                members.all().stream().map(member -> member.group().ready()).toArray(CompletableFuture<?>[]::new);
        try {
            CompletableFuture.allOf(ready).get(atMost.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new IOException("a group has stopped", e.getCause());
        }
    }

    /** The cluster map as this server has stored it, which may be behind; empty if it has no member of the system group. */
    public Optional<ClusterMap> storedMap() {
        return stored(new ClusterQuery.GetClusterMap()).map(ClusterMapReply::map);
    }

    /** A named value as this server has stored it: before the system group has a leader, for what never changes. */
    public Optional<DocumentReply> storedDocument(String name) {
        return stored(new ClusterQuery.GetDocument(name));
    }

    private <R extends Reply> Optional<R> stored(SystemGroupQuery<R> query) {
        Optional<ConsensusGroup> member = raft.group(GroupId.SYSTEM);
        try {
            return member.isPresent() ? Optional.of(member.get().answer(query)) : Optional.empty();
        } catch (RefusedException | MetadataUnavailableException e) {
            return Optional.empty();
        }
    }

    /** The groups of this server, in the order of their ids. */
    public List<GroupStatus> status() {
        return members.all().stream()
                .map(member -> new GroupStatus(
                        member.group().id(),
                        member.group().leads(),
                        member.group().leader().map(NodeId::toString),
                        member.group().appliedIndex(),
                        member.group().version(),
                        member.group().failure(),
                        member.group().damage().isPresent(),
                        member.group().isOutsider(),
                        member.group().figures()))
                .toList();
    }

    /** How long each node has been silent, as far as it was heard here: by the leader of the system group alone. */
    public Map<NodeId, Duration> silence() {
        ClusterMember joined = cluster;
        return joined == null ? Map.of() : joined.silence();
    }

    /** The groups of this server, as Raft sees them. */
    public List<MemberStatus> members() {
        return raft.groups().stream().map(ConsensusGroup::status).toList();
    }

    /** Takes a checkpoint of every group and purges its log, which otherwise happens by itself as the log grows. */
    public void checkpoint() throws IOException, InterruptedException {
        raft.checkpointAll();
    }

    /** Runs the jobs of this process. They are reported and obey pauses after {@link #startBackground}. */
    public Scheduler scheduler() {
        return scheduler;
    }

    /** Starts the periodic scrub; it ends with this server. */
    public synchronized void startScrub(Duration period) {
        opened.add(scrubber.start(scheduler, period));
    }

    /** Verifies the files of the groups. */
    public MetadataScrubber scrubber() {
        return scrubber;
    }

    /** Whether files of a group were found damaged in the directory in use. */
    public boolean isDamaged() {
        return raft.groups().stream().anyMatch(group -> group.damage().isPresent());
    }

    /** Whether the directory in use is damaged and another one can take its place. The copies are verified first. */
    public boolean hasBetterCopy() throws InterruptedException {
        return isDamaged() && hasCopy() && scrubber.scrubCopies() && hasCopy();
    }

    /** See {@link RaftNode#abandonHungDisk}. */
    public boolean abandonHungDisk() throws IOException {
        boolean abandoned = raft.abandonHungDisk();
        if (abandoned) {
            StoreResources.replaceBackgroundThreads(raft.groups().size());
        }
        return abandoned;
    }

    /** Whether another directory has all metadata. */
    public boolean hasCopy() {
        return copies().stream().anyMatch(copy -> copy.role() == CopySet.Role.COPY);
    }

    /** Makes images of all groups of the cluster while they go on. The caller closes them. */
    public MetadataImages takeImages() throws IOException {
        ClusterMember joined = cluster;
        if (joined != null) {
            return joined.images().take();
        }
        SortedMap<GroupId, List<ImageSource>> sources = new TreeMap<>();
        config.groups().forEach(spec -> sources.put(spec.group(), List.of(images)));
        return MetadataImages.take(sources, 1, () -> {});
    }

    /** Cuts and reads the logs of all groups of the cluster. */
    public LogCuts cuts() {
        return requireCluster().cuts();
    }

    /** The logs of this server's groups, also after it has closed. */
    public LocalLogs logs() {
        return new LocalLogs(raft);
    }

    /** Starts the background work of the groups that are led from here; it ends with this server. */
    public synchronized void startBackground(
            ChunkStores stores,
            WallClock clock,
            Ticker ticker,
            RandomGenerator random,
            Supplier<List<String>> policies,
            Background.Pace pace,
            LifecyclePace lifecycle,
            BackupRetention retention) {
        Optional<Heartbeats> heartbeats = Optional.ofNullable(cluster).map(ClusterMember::heartbeats);
        Optional.ofNullable(cluster).ifPresent(member -> member.follow(policies));
        opened.add(scheduler.connect(client(), config.identity().node()));
        Background started = Background.start(
                scheduler,
                client(),
                stores,
                groups(),
                clock,
                ticker,
                random,
                policies,
                heartbeats,
                pace,
                lifecycle,
                retention);
        opened.add(started);
        metrics.include(started);
        opened.add(scheduler.start(purge(new Calls(client(), clock, random)).job(pace.buckets())));
    }

    MetadataPurge purge(Calls calls) {
        return new MetadataPurge(calls, raft, config.identity().node());
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }

    /** The groups, as background work sees them. */
    private Groups groups() {
        ClusterMember joined = cluster;
        if (joined != null) {
            return joined.groups();
        }
        List<GroupId> bucketGroups = config.groups().stream()
                .map(spec -> spec.group())
                .filter(group -> !group.isSystem())
                .sorted()
                .toList();
        return Groups.ofSingleNode(bucketGroups, group -> {
            GroupMembers.Member member = members.get(group);
            return member != null && member.group().leads();
        });
    }

    /**
     * Makes everything applied durable and gives the directory back. Callers end their requests before: the outcome of a command
     * in flight is unknown to them.
     */
    @Override
    public synchronized void close() throws IOException {
        opened.closeOrThrow();
    }
}
