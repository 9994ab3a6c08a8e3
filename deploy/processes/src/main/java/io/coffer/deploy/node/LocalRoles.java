package io.coffer.deploy.node;

import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.chunk.ChunkStores;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.RequestId;
import io.coffer.common.io.FileSystem;
import io.coffer.common.job.Job;
import io.coffer.common.metadata.Changes;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.remote.HeartbeatSender;
import io.coffer.common.metadata.value.SystemGroup;
import io.coffer.common.metadata.value.TimedCalls;
import io.coffer.common.rpc.Invitation;
import io.coffer.common.rpc.NodeIdentity;
import io.coffer.common.rpc.PeerIdentity;
import io.coffer.deploy.config.NodeConfig;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.observe.Metrics;
import io.coffer.deploy.trust.TrustFile;
import io.coffer.metaserver.MetaServer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Connects the roles of one process. They start and end independently, and a call goes over the network whenever its target does not run here.
 * Thread-safe.
 */
public final class LocalRoles {
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration TOKEN_LIFE = Duration.ofMinutes(10);

    private final List<Node.Role> roles;
    private final CatchUp catchUp;
    private final TrustFile trustFile;
    private final List<FileSystem> gatewayKeys;
    private final CompletableFuture<Sponsor> sponsor = new CompletableFuture<>();
    private final CompletableFuture<MetaServer> metaserver = new CompletableFuture<>();
    private final Map<NodeId, Metrics> metrics = new ConcurrentHashMap<>();
    private volatile Optional<NodeIdentity> firstIdentity = Optional.empty();
    private volatile Optional<Invitation> laterToken = Optional.empty();
    private volatile boolean metaserverClosed;
    private volatile @Nullable Dataserver dataserver;

    private record Sponsor(JoinedNode node, MetadataClient metadata) {}

    private record Dataserver(JoinedNode node, NodeId id, ChunkStore chunks) {}

    /**
     * @param roles the roles of the process, of which the first invites the others; may be empty if there is only one
     * @param gatewayKeys the key directory of the process's gateway, if it has one
     */
    LocalRoles(List<Node.Role> roles, CatchUp catchUp, List<FileSystem> gatewayKeys, TrustFile trustFile) {
        this.trustFile = trustFile;
        this.gatewayKeys = List.copyOf(gatewayKeys);
        this.roles = List.copyOf(roles);
        this.catchUp = catchUp;
    }

    CatchUp catchUp() {
        return catchUp;
    }

    List<FileSystem> gatewayKeys() {
        return gatewayKeys;
    }

    /** The job that keeps the host's file of roots current, if this role is the first of the process. */
    List<Job> trustFileJobs(JoinedNode node, MetadataClient metadata) {
        Node.Role role = node.identity().role();
        return roles.indexOf(role) == 0 ? trustFile.jobs(role, calls(node, metadata)) : List.of();
    }

    void prepareTrustFile(JoinedNode node, MetadataClient metadata) {
        trustFile.prepare(calls(node, metadata));
    }

    private static TimedCalls<MetadataUnavailableException> calls(JoinedNode node, MetadataClient metadata) {
        return TimedCalls.of(metadata, node.clock(), new SecureRandom(), CALL_TIMEOUT);
    }

    boolean hasMetaserver() {
        return roles.contains(Node.Role.METASERVER);
    }

    boolean isShared() {
        return roles.size() > 1;
    }

    /** Records that a role has reached the metadata. If it is the first role, it can now create tokens for the others. */
    void joined(JoinedNode node, MetadataClient metadata) {
        if (roles.indexOf(node.identity().role()) == 0) {
            sponsor.complete(new Sponsor(node, metadata));
        }
    }

    /** Records that a role was removed from the cluster, so that no other role waits for its invitation. */
    void removed(Node.Role role) {
        if (roles.indexOf(role) == 0) {
            sponsor.completeExceptionally(
                    new StartException("a role that was removed cannot invite the others: take it out of 'roles'"));
        }
    }

    /** Finds out, before any role starts, whether the host returns from a renewal that has left it out. */
    void examine(NodeConfig first) throws IOException {
        firstIdentity = NodeIdentity.load(first.keys());
        laterToken =
                firstIdentity.isPresent() ? Readmission.configuredToken(first, firstIdentity.get()) : Optional.empty();
    }

    /** The token with which a role gets a certificate of a later authority; empty if it needs none, or has none. */
    Optional<Invitation> readmission(NodeConfig config, NodeIdentity own, SecureRandom random)
            throws IOException, StartException, InterruptedException {
        if (roles.isEmpty()) {
            return Readmission.configuredToken(config, own);
        }
        if (roles.indexOf(own.role()) == 0) {
            return laterToken;
        }
        boolean isBehind =
                laterToken.filter(token -> !token.isFrom(own.authority())).isPresent()
                        || firstIdentity
                                .filter(first -> own.isSupersededBy(first.authority()))
                                .isPresent();
        // A dataserver that awaits a recovery starts before the role that would invite it.
        return isBehind && !config.files().exists(CombinedProcess.AWAITS_RECOVERY)
                ? invitation(config, own.role(), random)
                : Optional.empty();
    }

    /** The token with which a role joins: the configured one for the first role, and a new one for each other. */
    Optional<Invitation> invitation(NodeConfig config, Node.Role role, SecureRandom random)
            throws IOException, StartException, InterruptedException {
        if (roles.indexOf(role) <= 0) {
            return ConfiguredToken.read(config);
        }
        try {
            Sponsor first = sponsor.get();
            return Optional.of(StartupRetry.until(
                    "can't create a join token: no metaserver answers", () -> invite(first, role, random)));
        } catch (ExecutionException e) {
            throw new StartException(
                    String.valueOf(Objects.requireNonNull(e.getCause()).getMessage()), e);
        }
    }

    private static Optional<Invitation> invite(Sponsor sponsor, Node.Role role, SecureRandom random)
            throws InterruptedException {
        Invitation invitation = Invitation.make(sponsor.node().identity().authority(), random);
        long now = sponsor.metadata().birthMillis(sponsor.node().clock().millis());
        try {
            new SystemGroup(sponsor.metadata(), sponsor.node().clock(), random)
                    .submit(new ClusterCommand.CreateToken(
                            invitation.id(),
                            role,
                            ByteBuffer.wrap(invitation.secretHash()),
                            now + TOKEN_LIFE.toMillis()));
            return Optional.of(invitation);
        } catch (MetadataUnavailableException | RefusedException e) {
            return Optional.empty();
        }
    }

    /** Routes calls directly to this metaserver until the result is closed. */
    AutoCloseable offer(MetaServer meta) {
        metaserver.complete(meta);
        return () -> metaserverClosed = true;
    }

    /** Routes calls directly to this chunk store until the result is closed. */
    AutoCloseable offer(JoinedNode node, ChunkStore chunks) {
        dataserver = new Dataserver(node, node.identity().node(), chunks);
        return () -> dataserver = null;
    }

    /** Lets the gateway of this process read a node's metrics until the result is closed. */
    AutoCloseable offer(NodeId node, Metrics ofNode) {
        metrics.put(node, ofNode);
        return () -> metrics.remove(node);
    }

    Optional<Metrics> metricsOf(NodeId node) {
        return Optional.ofNullable(metrics.get(node));
    }

    /** Has the metaserver of this process, if there is one, send these heartbeats with its own. */
    HeartbeatSender share(HeartbeatSender heartbeats) {
        var _ = metaserver.thenAccept(meta -> meta.carry(heartbeats));
        return heartbeats;
    }

    /** The chunk stores, with the one in this process called directly. A removed caller goes over the network, where it is refused. */
    ChunkStores chunkStores(NodeId caller, ChunkStores remote) {
        return id -> {
            Dataserver own = dataserver;
            return own != null && own.id().equals(id) && !own.node().isRemoved(caller)
                    ? Optional.of(own.chunks())
                    : remote.of(id);
        };
    }

    /** A metadata client that calls this process's metaserver directly. A removed caller gets its remote client, which refuses it. */
    MetadataClient metadata(NodeIdentity caller, RemovedNodeExit removal, MetadataClient remote) {
        if (!hasMetaserver()) {
            return remote;
        }
        CompletableFuture<MetadataClient> direct = metaserver.thenApply(
                meta -> meta.client(new PeerIdentity(caller.cluster(), caller.role(), caller.node()), remote));
        return new Switching(() -> metaserverClosed || removal.isTold() ? remote : direct.getNow(remote));
    }

    private record Switching(Supplier<MetadataClient> current) implements MetadataClient {
        @Override
        public <R extends Reply> CompletableFuture<R> submit(GroupId group, RequestId request, Command<R> command) {
            return current.get().submit(group, request, command);
        }

        @Override
        public <R extends Reply> CompletableFuture<R> query(GroupId group, Query<R> query) {
            return current.get().query(group, query);
        }

        @Override
        public Changes changes() {
            return current.get().changes();
        }

        @Override
        public List<Node> silentMetaservers() {
            return current.get().silentMetaservers();
        }

        @Override
        public Optional<NodeId> lastLeader(GroupId group) {
            return current.get().lastLeader(group);
        }

        @Override
        public long birthMillis(long nowMillis) {
            return current.get().birthMillis(nowMillis);
        }
    }
}
