package io.coffer.metaserver.consensus;

import io.coffer.common.concurrent.Threads;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.NoSpaceException;
import io.coffer.common.rpc.ClusterTls;
import io.coffer.metaserver.consensus.ratis.CheckpointReceiver;
import io.coffer.metaserver.consensus.ratis.PeerRpcType;
import io.coffer.metaserver.consensus.ratis.RaftLinks;
import io.coffer.metaserver.consensus.ratis.RatisFiles;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.rpc.CallId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.statemachine.StateMachine;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one Ratis server with this node's group members, each in its own directory below {@code raft}. It opens no port if no group
 * has other peers. Thread-safe.
 */
public final class RaftNode implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(RaftNode.class);
    static final String DIRECTORY = "raft";

    private final FileSystem directory;
    private final ClusterId cluster;
    private final ReplicatedState.Opener opener;
    private final RaftSettings settings;
    private final ClientId client = ClientId.randomId();
    private final CheckpointThread checkpoints = new CheckpointThread();
    private final Map<GroupId, ConsensusGroup> groups = new ConcurrentHashMap<>();

    /** The groups that were found on the disk and could not be opened. */
    private final Set<GroupId> unopened = ConcurrentHashMap.newKeySet();

    /** The machines of groups that are being added, where Ratis picks them up. */
    private final Map<RaftGroupId, StateMachine> machines = new ConcurrentHashMap<>();

    private final CheckpointReceiver receiver = new CheckpointReceiver(this::directoryOf, this::committed);
    private final RaftServer server;

    /** Null if no group has other peers. */
    private final @Nullable RaftLinks links;

    private final CountDownLatch closing = new CountDownLatch(1);
    private final Reopener reopener = new Reopener(closing);

    /** Whether no group has other peers. */
    private final boolean alone;

    /** The directories with copies of the groups; null if there can't be any. */
    private final @Nullable CopySet copies;

    private RaftNode(
            FileSystem directory,
            ClusterId cluster,
            NodeId self,
            Optional<String> address,
            Optional<ClusterTls> tls,
            RaftSettings settings,
            ReplicatedState.Opener opener,
            @Nullable CopySet copies)
            throws IOException {
        RatisFiles.requireInUse();
        this.copies = copies;
        this.directory = directory.subdirectory(DIRECTORY);
        this.cluster = cluster;
        this.opener = opener;
        this.settings = settings;
        this.alone = address.isEmpty();
        this.directory.createDirectories("");
        RaftProperties properties = RatisProperties.of(settings, address.isEmpty());
        address.ifPresent(listen -> listen(properties, listen));
        // Ratis opens by itself what it finds in its directory, with no peers if a crash came before it had written
        // them. So it
        // is shown the directory only when groups are added, peers included.
        RaftServerConfigKeys.setStorageDir(properties, List.of());
        this.links = alone ? null : new RaftLinks(tls.orElse(null));
        this.server = RaftServer.newBuilder()
                .setServerId(Peer.idOf(self))
                .setProperties(properties)
                .setParameters(links == null ? new Parameters() : PeerRpcType.parameters(links, receiver))
                .setStateMachineRegistry(machines::get)
                .build();
        String real = this.directory
                .realPath("")
                .orElseThrow(() -> new IOException("a metaserver's directory must be on a real disk"));
        RaftServerConfigKeys.setStorageDir(server.getProperties(), List.of(new File(real)));
    }

    /**
     * Starts the server and its groups: those that are named, and those that it finds on disk.
     *
     * @param directory the metaserver's own
     * @param address {@code host:port} to listen on for other peers; empty if no group has any
     * @param tls for connections to and from them; empty for none
     */
    public static RaftNode start(
            FileSystem directory,
            ClusterId cluster,
            NodeId self,
            Optional<String> address,
            Optional<ClusterTls> tls,
            RaftSettings settings,
            ReplicatedState.Opener opener,
            List<GroupSpec> groups)
            throws IOException {
        return start(new RaftNode(directory, cluster, self, address, tls, settings, opener, null), groups);
    }

    /** Starts a server without other peers in the live directory of a set, and keeps copies of its groups in the others. */
    public static RaftNode start(
            CopySet copies,
            ClusterId cluster,
            NodeId self,
            RaftSettings settings,
            ReplicatedState.Opener opener,
            List<GroupSpec> groups)
            throws IOException {
        RaftNode node = start(
                new RaftNode(
                        copies.live(), cluster, self, Optional.empty(), Optional.empty(), settings, opener, copies),
                groups);
        try {
            copies.begin();
            return node;
        } catch (IOException | RuntimeException e) {
            node.close();
            throw e;
        }
    }

    private static RaftNode start(RaftNode node, List<GroupSpec> groups) throws IOException {
        try {
            node.server.start();
            for (GroupSpec group : groups) {
                node.add(group);
            }
            node.openFound();
            Threads.PLATFORM.unstarted("log-watch", node::watchLogs).start();
            return node;
        } catch (IOException | RuntimeException e) {
            try {
                node.close();
            } catch (IOException suppressed) {
                e.addSuppressed(suppressed);
            }
            throw e;
        }
    }

    private static void listen(RaftProperties properties, String address) {
        int colon = address.lastIndexOf(':');
        GrpcConfigKeys.Server.setHost(properties, address.substring(0, colon));
        GrpcConfigKeys.Server.setPort(properties, Integer.parseInt(address.substring(colon + 1)));
    }

    /** One group that can't be opened is no reason to keep the others from going on. */
    private void openFound() throws IOException {
        for (String name : directory.list("")) {
            if (name.endsWith(FileSystem.TEMPORARY_SUFFIX)) {
                directory.deleteRecursively(name);
                continue;
            }
            Optional<GroupId> found = GroupNames.groupOf(cluster, name);
            if (found.isPresent() && !groups.containsKey(found.get())) {
                try {
                    add(GroupSpec.joining(found.get()));
                } catch (IOException | RuntimeException e) {
                    unopened.add(found.get());
                    LOG.error(
                            "group {} can't be opened; its other members continue without this server",
                            found.get().value(),
                            e);
                }
            }
        }
    }

    /**
     * Opens this node's member of a group unless it is open. One that never heard of other members may be founded again. One that could not be opened
     * at the start begins empty when it is asked to join, because the group has gone on without it by then.
     */
    public synchronized ConsensusGroup host(GroupSpec spec) throws IOException {
        if (spec.peers().isEmpty() && unopened.contains(spec.group())) {
            LOG.warn(
                    "group {}: the files that could not be opened are replaced",
                    spec.group().value());
            remove(spec.group());
        }
        ConsensusGroup open = groups.get(spec.group());
        if (open != null && spec.peers().isEmpty() && open.isClosedByRaft()) {
            // Raft closes a member that has left its group. Its files stay, because a late request may concern a voter.
            closeMember(idOf(spec.group()));
            open = null;
        }
        if (open != null && !spec.peers().isEmpty()) {
            MemberStatus status = open.status();
            if (status.members().isEmpty() && status.applied() < 0) {
                remove(spec.group());
                open = null;
            }
        }
        return open != null ? open : add(spec);
    }

    /**
     * Opens this node's member of a forked group unless it is open.
     *
     * @param leads whether it stands for election at once
     */
    public synchronized ConsensusGroup openFork(GroupId parent, GroupSpec child, boolean leads) throws IOException {
        ConsensusGroup open = groups.get(child.group());
        if (open == null) {
            ForkCopies.install(directory, cluster, parent, child);
            open = add(child);
        }
        if (leads && open.leader().isEmpty()) {
            ForkCopies.stand(server, idOf(child.group()));
        }
        return open;
    }

    /** Opens this node's member of a group, or creates it. */
    public synchronized ConsensusGroup add(GroupSpec spec) throws IOException {
        GroupId group = spec.group();
        RaftGroupId id = idOf(group);
        StoredGroups.forgetFirstPeers(directory, cluster, group);
        GroupCopies copied =
                copies == null ? new GroupCopies() : copies.of(id.getUuid().toString(), server.getId());
        AtomicReference<RaftServer.@Nullable Division> started = new AtomicReference<>();
        GroupStateMachine machine =
                new GroupStateMachine(group, directoryOf(id), opener, settings, copied, new GroupListener() {
                    @Override
                    public void starting(RaftServer.Division division) {
                        started.set(division);
                    }

                    @Override
                    public void checkpointDue() {
                        checkpoints.request(group, () -> checkpoint(group));
                    }

                    @Override
                    public void damaged() {
                        inBackground("hand-over", group, () -> handOverDamaged(group));
                    }

                    @Override
                    public void dismissed(GroupStateMachine dismissed) {
                        inBackground("reopen-group", group, () -> reopenUnlisted(spec, dismissed));
                    }

                    @Override
                    public void failed(GroupStateMachine failed, Throwable why) {
                        inBackground("stop-group", group, () -> stop(spec, failed, why));
                    }
                });
        machines.put(id, machine);
        RatisProperties.segments(
                server.getProperties(),
                settings.segmentBytes(machines.size(), Runtime.getRuntime().maxMemory()));
        RaftGroup raftGroup = RaftGroup.valueOf(
                id, spec.peers().stream().map(Peer::toRaftPeer).toList());
        try {
            receiver.whileClosed(
                    id,
                    () -> require(server.groupManagement(GroupManagementRequest.newAdd(
                            client, server.getId(), CallId.getAndIncrement(), raftGroup, false))));
        } catch (IOException | RuntimeException e) {
            machines.remove(id);
            // Ratis forgets a division that fails to start without closing it: its storage would stay locked.
            Optional.ofNullable(started.get()).ifPresent(RaftServer.Division::close);
            // The division closes the state only if it has begun to apply.
            try {
                machine.close();
            } catch (IOException suppressed) {
                e.addSuppressed(suppressed);
            }
            throw e;
        }
        ConsensusGroup added =
                new ConsensusGroup(group, id, server, machine, alone, alone ? 0 : settings.keptEntries(), copied);
        groups.put(group, added);
        return added;
    }

    private interface Reaction {
        void run() throws InterruptedException;
    }

    private static void inBackground(String name, GroupId group, Reaction reaction) {
        Threads.PLATFORM
                .unstarted(name + "-" + group.value(), () -> {
                    try {
                        reaction.run();
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                })
                .start();
    }

    /** The leader answers the reads, so an intact member should lead. */
    private void handOverDamaged(GroupId group) {
        group(group)
                .filter(ConsensusGroup::leads)
                .ifPresent(member -> member.handOver(ConsensusLimits.DAMAGED_HAND_OVER)
                        .exceptionally(why -> {
                            LOG.info(
                                    "the leadership of group {} was not handed over: {}",
                                    group.value(),
                                    why.getMessage());
                            return null;
                        }));
    }

    /** Ends this node's member of a group and deletes its directory. */
    public synchronized void remove(GroupId group) throws IOException {
        RaftGroupId id = idOf(group);
        groups.remove(group);
        unopened.remove(group);
        closeMember(id);
        deleteWhole(directory, id.getUuid().toString());
    }

    /** A half-deleted directory must not be taken for a whole one, so it is renamed first. */
    static void deleteWhole(FileSystem parent, String name) throws IOException {
        if (parent.exists(name)) {
            String dying = name + FileSystem.TEMPORARY_SUFFIX;
            parent.deleteRecursively(dying);
            parent.rename(name, dying);
            parent.syncDirectory("");
            parent.deleteRecursively(dying);
        }
    }

    /** Ends this node's member of a group and leaves its directory as it is. */
    private void closeMember(RaftGroupId id) throws IOException {
        for (RaftGroupId open : server.getGroupIds()) {
            if (open.equals(id)) {
                require(server.groupManagement(GroupManagementRequest.newRemove(
                        client, server.getId(), CallId.getAndIncrement(), id, false, false)));
            }
        }
        machines.remove(id);
        receiver.forget(id);
    }

    private FileSystem directoryOf(RaftGroupId group) {
        return directory.subdirectory(group.getUuid().toString());
    }

    private long committed(RaftGroupId group) {
        try {
            return server.getDivision(group).getRaftLog().getLastCommittedIndex();
        } catch (IOException e) {
            return LogPosition.NONE.index();
        }
    }

    private static void require(RaftClientReply reply) throws IOException {
        if (!reply.isSuccess()) {
            throw reply.getException();
        }
    }

    /** This node's member of the group; empty if it has none. */
    public Optional<ConsensusGroup> group(GroupId group) {
        return Optional.ofNullable(groups.get(group));
    }

    /**
     * Replaces Ratis' connections to a peer, which may take seconds. Ratis keeps them through an outage, after which TCP and gRPC back off for up to two
     * minutes.
     */
    public void reconnect(NodeId peer) {
        server.getServerRpc().handleException(Peer.idOf(peer), new IOException("the link was broken"), true);
    }

    /** This node's members of groups. */
    public List<ConsensusGroup> groups() {
        return List.copyOf(groups.values());
    }

    private RaftGroupId idOf(GroupId group) {
        return RaftGroupId.valueOf(GroupNames.nameOf(cluster, group));
    }

    /** Checkpoints every group now, for an orderly shutdown and for tests. Otherwise checkpoints are automatic. */
    public void checkpointAll() throws IOException, InterruptedException {
        for (ConsensusGroup group : groups.values()) {
            checkpoints.run(() -> {
                group.checkpoint();
                return null;
            });
        }
    }

    /** Has every group take a checkpoint soon and purge its log, to give space back. */
    public void requestCheckpoints() {
        groups.keySet().forEach(this::requestCheckpoint);
    }

    /** The same for one group. */
    public void requestCheckpoint(GroupId group) {
        checkpoints.request(group, () -> checkpoint(group));
    }

    private void checkpoint(GroupId group) {
        ConsensusGroup member = groups.get(group);
        if (member == null) {
            return;
        }
        try {
            member.checkpoint();
            receiver.clearAbandoned(idOf(group));
        } catch (NoSpaceException e) {
            LOG.warn("group {}: cannot write a checkpoint: {}", group.value(), e.getMessage());
        } catch (IOException e) {
            LOG.warn("group {}: cannot write a checkpoint; the log grows until the next one", group.value(), e);
        }
    }

    /**
     * From now on, reopens a group that stopped on a full disk once there is space, and then syncs its earlier writes. The same holds for a member
     * that Ratis closed because its configuration does not name it. Other disk
     * failures are left to an operator, because a sync may then succeed without the cached data reaching the disk.
     *
     * @param room whether there is enough space for a group to work
     * @param opened receives every reopened group
     */
    public void reopenStopped(BooleanSupplier room, Consumer<ConsensusGroup> opened) {
        reopener.enable(room, opened);
    }

    private void stop(GroupSpec spec, GroupStateMachine failed, Throwable why) throws InterruptedException {
        ConsensusGroup member;
        // A machine may fail before it is known here.
        synchronized (this) {
            member = groups.get(spec.group());
            if (member == null || !member.isOf(failed)) {
                return;
            }
            member.stop();
        }
        if (NoSpaceException.isBehind(why)) {
            reopener.whenThereIsRoom(opened -> reopen(member, spec, opened));
        }
    }

    /**
     * Ratis also closes a joining member whose election timeout passes before it has the configuration that names it. The leader may already need
     * its vote, and could then never finish the change. An unlisted member that is reopened only waits for a leader.
     */
    private void reopenUnlisted(GroupSpec spec, GroupStateMachine dismissed) throws InterruptedException {
        ConsensusGroup member;
        synchronized (this) {
            member = groups.get(spec.group());
        }
        if (member != null && member.isOf(dismissed) && !member.isListed()) {
            reopener.whenThereIsRoom(opened -> reopen(member, spec, opened));
        }
    }

    /** Returns whether nothing is left to do: it is open again, or was removed or replaced meanwhile, or this node closes. */
    private synchronized boolean reopen(ConsensusGroup stopped, GroupSpec spec, Consumer<ConsensusGroup> opened) {
        GroupId group = spec.group();
        if (groups.get(group) != stopped || closing.getCount() == 0) {
            return true;
        }
        try {
            closeMember(idOf(group));
            opened.accept(add(alone ? spec : GroupSpec.joining(group)));
            LOG.info("group {} is open again", group.value());
            return true;
        } catch (IOException | RuntimeException e) {
            LOG.warn("group {} can't be opened again yet", group.value(), e);
            return false;
        }
    }

    private void watchLogs() {
        try {
            while (!closing.await(LogWatch.TICK.toMillis(), TimeUnit.MILLISECONDS)) {
                for (ConsensusGroup group : groups.values()) {
                    try {
                        group.watchLog();
                    } catch (RuntimeException e) {
                        LOG.debug("group {} is being closed", group.id().value(), e);
                    }
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Hands the groups that are led from here to other members, as far as that goes within the time. */
    public void handOver(Duration atMost) throws InterruptedException {
        CompletableFuture<?>[] handed = groups.values().stream()
                .filter(ConsensusGroup::leads)
                .map(group -> group.handOver(atMost).exceptionally(why -> {
                    LOG.info(
                            "the leadership of group {} was not handed over: {}",
                            group.id().value(),
                            why.getMessage());
                    return null;
                }))
                .toArray(CompletableFuture<?>[]::new);
        try {
            CompletableFuture.allOf(handed).get(atMost.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException e) {
            LOG.info("the leadership of some groups was not handed over within {}", atMost);
        }
    }

    /**
     * Gives the live directory up if its disk has hung for long and another directory has everything. This node applies no entry from then on.
     *
     * @return whether another node can be started in the other directories now
     */
    public boolean abandonHungDisk() throws IOException {
        return copies != null && (copies.isAbandoned() || hangsAlone()) && copies.abandon();
    }

    private boolean hangsAlone() {
        return groups().stream().anyMatch(group -> group.stalledSeconds() >= ConsensusLimits.ABANDONED_LOG_SECONDS)
                && groups().stream().allMatch(ConsensusGroup::copiesAnswer);
    }

    /** Ratis stops waiting for the writer of a log after seconds. That thread must not outlive the lock on the directory. */
    private void stopWhenTheDiskAnswers() throws InterruptedIOException {
        try {
            while (groups().stream().anyMatch(group -> group.stalledSeconds() > 0)) {
                Thread.sleep(LogWatch.TICK);
            }
            // A group that has failed meanwhile is stopped under this lock too.
            synchronized (this) {
                for (ConsensusGroup group : groups()) {
                    group.stop();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    /** After {@link #abandonHungDisk}, this returns only when the disk has answered. */
    @Override
    public void close() throws IOException {
        if (copies != null && copies.isAbandoned()) {
            stopWhenTheDiskAnswers();
        }
        closing.countDown();
        checkpoints.close();
        try (RaftLinks _ = links) {
            server.close();
        }
        groups.values().forEach(ConsensusGroup::awaitVote);
    }
}
