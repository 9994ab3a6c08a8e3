package io.coffer.deploy.node;

import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.chunk.ChunkStores;
import io.coffer.common.chunk.remote.ChunkClientOptions;
import io.coffer.common.chunk.remote.RemoteChunkStores;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Node;
import io.coffer.common.concurrent.Signal;
import io.coffer.common.config.HostPort;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.CloseStack;
import io.coffer.common.io.FileSystem;
import io.coffer.common.job.Scheduler;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.remote.ClusterMapWatch;
import io.coffer.common.metadata.remote.Connector;
import io.coffer.common.metadata.remote.RemoteMetadataClient;
import io.coffer.common.net.EventLoops;
import io.coffer.common.relay.RelayClient;
import io.coffer.common.renewal.RenewalClient;
import io.coffer.common.rpc.CertificateAuthority;
import io.coffer.common.rpc.CertificateRenewal;
import io.coffer.common.rpc.ClusterKeyClient;
import io.coffer.common.rpc.ClusterTls;
import io.coffer.common.rpc.Invitation;
import io.coffer.common.rpc.JoinClient;
import io.coffer.common.rpc.JoinException;
import io.coffer.common.rpc.NodeIdentity;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.seal.LiveClusterKey;
import io.coffer.common.time.ClusterClock;
import io.coffer.common.time.Ticker;
import io.coffer.common.time.WallClock;
import io.coffer.deploy.config.NodeConfig;
import io.coffer.deploy.config.RootCredentials;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.observe.ServiceStatus;
import io.coffer.deploy.role.GatewayRole;
import io.coffer.deploy.role.RoleContext;
import io.coffer.gateway.store.kms.RootKeys;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** A process's membership in a cluster: its locked directory, its identity, and its certificate, which is renewed periodically. */
public final class JoinedNode implements AutoCloseable {
    public static final String LOCK = "lock";
    static final String KEYS = RootCredentials.KEYS;

    /** How long a start retries metaservers that do not answer, because the whole cluster may be starting. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final NodeConfig config;
    private final List<String> hosts;
    private final FileSystem directory;
    private final FileSystem.Lock lock;
    private final CertificateRenewal renewal;
    private final ClusterClock clock;
    private final ClusterTls tls;
    private final Metaservers metaservers;
    private final StoredMetaservers stored;
    private final Signal mapChanged = new Signal();

    private JoinedNode(
            NodeConfig config,
            List<String> hosts,
            StoredMetaservers stored,
            Metaservers metaservers,
            FileSystem directory,
            FileSystem.Lock lock,
            CertificateRenewal renewal,
            ClusterClock clock) {
        this.config = config;
        this.hosts = hosts;
        this.stored = stored;
        this.metaservers = metaservers;
        this.directory = directory;
        this.lock = lock;
        this.renewal = renewal;
        this.clock = clock;
        this.tls = renewal.tls().refusing(node -> metaservers.isRemoved(node) || stored.wasRemoved(node));
    }

    /** Supplies the identity of the process, and creates one if the process is not a node yet. */
    @FunctionalInterface
    interface Entry {
        NodeIdentity enter(FileSystem keys) throws IOException, StartException, InterruptedException;
    }

    /** Opens the directory; joins the cluster with a token if that wasn't done before. */
    static JoinedNode join(
            NodeConfig config, Node.Role role, List<String> hosts, ProcessEnvironment environment, SecureRandom random)
            throws StartException, InterruptedException {
        WallClock clock = environment.clock();
        return open(config, hosts, environment, random, keys -> {
            // A metaserver may hold the authority that renews its expired certificate, which is known only once its
            // store is open.
            Optional<NodeIdentity> joined = role == Node.Role.METASERVER
                    ? NodeIdentity.load(keys)
                    : new JoinClient(keys, clock, Ticker.SYSTEM, random, PAUSE).joined();
            return joined.isPresent()
                    ? joined.get()
                    : join(
                            config,
                            keys,
                            new JoinClient.Applicant(role, config.name(), hosts),
                            environment.local().invitation(config, role, random),
                            clock,
                            random);
        });
    }

    private static NodeIdentity join(
            NodeConfig config,
            FileSystem keys,
            JoinClient.Applicant applicant,
            Optional<Invitation> invitation,
            WallClock clock,
            SecureRandom random)
            throws StartException, IOException, InterruptedException {

        if (invitation.isEmpty()) {
            Optional<NodeIdentity> former = NodeIdentity.load(keys);
            throw new StartException(former.map(expired ->
                                    "the certificate of " + expired + " has expired, as the clock here shows "
                                            + clock.now().truncatedTo(ChronoUnit.SECONDS)
                                            + ": put the clock right, or give the process another token with")
                            .orElse("this process is in no cluster yet: give it a token with")
                    + " node.token or node.token-file ('coffer admin token create --role "
                    + applicant.role().word() + "' makes one)"
                    + (former.isEmpty() && applicant.role() == Node.Role.METASERVER
                            ? ", or set 'initialize: true' if it is the first metaserver of a new cluster"
                            : ""));
        }
        try (ServiceStatus.Wait _ = ServiceStatus.PROCESS.waitForPeers("can't join yet: no metaserver answers")) {
            return new JoinClient(keys, clock, Ticker.SYSTEM, random, PAUSE)
                    .join(invitation.get(), config.metaservers(), applicant, PATIENCE);
        } catch (JoinException e) {
            throw new StartException(String.valueOf(e.getMessage()), e);
        }
    }

    /**
     * Renews a certificate that other nodes no longer trust, with the authority from the metaserver's own store. If the
     * store has no authority, an expired certificate is replaced by joining with the token.
     */
    void renewBy(Optional<CertificateAuthority> authority, SecureRandom random)
            throws StartException, IOException, InterruptedException {
        if (authority.isPresent()) {
            renewal.renewBy(authority.get(), CertificateAuthority.NODE_LIFE);
        } else if (renewal.isExpired()) {
            renewal.replace(join(
                    config,
                    keys(),
                    new JoinClient.Applicant(identity().role(), config.name(), hosts),
                    ConfiguredToken.read(config),
                    clock,
                    random));
        }
    }

    /** Opens the node's directory, and gets the node's identity from {@code entry}. */
    static JoinedNode open(
            NodeConfig config, List<String> hosts, ProcessEnvironment environment, SecureRandom random, Entry entry)
            throws StartException, InterruptedException {
        FileSystem.Lock lock = null;
        boolean opened = false;
        try {
            FileSystem directory = config.files();
            directory.createDirectories(KEYS);
            lock = directory.lock(LOCK);
            if (RemovedHost.hasLeft(directory)) {
                String why = "the node in " + config.directory()
                        + " was removed from the cluster, and a new node needs an empty directory";
                throw new StartException(why, new RefusedException(Refusal.NODE_REMOVED, why));
            }
            StoredMetaservers stored = new StoredMetaservers(directory);
            returnIfLeftOut(config, stored.after(config.metaservers()), hosts, environment, random);
            NodeIdentity identity = entry.enter(directory.subdirectory(KEYS));
            Metaservers metaservers = new Metaservers(stored.after(config.metaservers()));
            ClusterClock clock = new ClusterClock(environment.clock());
            CertificateRenewal renewal = new CertificateRenewal(
                    identity, directory.subdirectory(KEYS), () -> hosts, metaservers::all, clock, random);
            opened = true;
            return new JoinedNode(config, hosts, stored, metaservers, directory, lock, renewal, clock);
        } catch (IOException e) {
            throw new StartException("can't use " + config.directory() + ": " + e.getMessage(), e);
        } finally {
            if (!opened && lock != null) {
                closeQuietly(lock);
            }
        }
    }

    private static void returnIfLeftOut(
            NodeConfig config,
            List<HostPort> metaservers,
            List<String> hosts,
            ProcessEnvironment environment,
            SecureRandom random)
            throws IOException, StartException, InterruptedException {
        Optional<NodeIdentity> former = NodeIdentity.load(config.keys());
        Optional<Invitation> token =
                former.isPresent() ? environment.local().readmission(config, former.get(), random) : Optional.empty();
        if (token.isPresent()) {
            try {
                var _ = new Readmission(config, environment.clock(), LoggerFactory.getLogger(Readmission.class)::warn)
                        .run(former.orElseThrow(), token.get(), metaservers, hosts);
            } catch (JoinException e) {
                throw new StartException(String.valueOf(e.getMessage()), e);
            }
        }
    }

    private static void closeQuietly(FileSystem.Lock lock) {
        try {
            lock.close();
        } catch (IOException e) {
            // The process is about to end, which releases the lock.
        }
    }

    /** The cluster's time of day, as this process learns it. */
    ClusterClock clock() {
        return clock;
    }

    /**
     * Follows the cluster map: the certificate is also renewed at the map's metaservers, and nodes that it lists as
     * removed are refused. Call it only once.
     */
    void follow(ClusterMapWatch watch) {
        metaservers.follow(watch::current);
        watch.listen(_ -> mapChanged.raise());
        watch.listen(stored::update);
        stored.update(watch.current());
        renewal.start();
    }

    /** The signal that is raised for each new map after {@link #follow}. */
    Signal mapChanged() {
        return mapChanged;
    }

    boolean isRemoved(NodeId node) {
        return metaservers.isRemoved(node);
    }

    NodeIdentity identity() {
        return renewal.get();
    }

    CertificateRenewal certificate() {
        return renewal;
    }

    RenewalClient renewals() {
        return new RenewalClient(tls, metaservers::map);
    }

    ClusterTls tls() {
        return tls;
    }

    /** The process' own directory. */
    FileSystem directory() {
        return directory;
    }

    FileSystem keys() {
        return directory.subdirectory(KEYS);
    }

    /**
     * Reads the cluster key of a metaserver or gateway, and replaces a file that fails the test.
     *
     * @param copies the key directories of the host's other roles
     * @param own the address of this metaserver, which does not listen yet; empty for a gateway
     */
    ClusterKey clusterKey(Predicate<ClusterKey> test, List<FileSystem> copies, String own)
            throws StartException, InterruptedException {
        List<HostPort> others = metaservers.all().stream()
                .filter(other -> !other.toString().equals(own))
                .toList();
        return new ClusterKeyFile(keys()).open(test, copies, isRight -> fetchKey(others, isRight));
    }

    /** Returns empty when all have answered, and none with a key that passes the test. */
    private Optional<ClusterKey> fetchKey(List<HostPort> others, Predicate<ClusterKey> isRight)
            throws StartException, InterruptedException {
        String failure = "keys/" + ClusterKey.FILE
                + " is damaged or missing, and no metaserver answers: start the others, or copy the file from one";
        return StartupRetry.until(failure, () -> {
            boolean allAnswered = true;
            for (HostPort other : others) {
                try {
                    Optional<ClusterKey> key = ClusterKeyClient.ask(other, tls).filter(isRight);
                    if (key.isPresent()) {
                        return Optional.of(key);
                    }
                } catch (IOException e) {
                    allAnswered = false;
                }
            }
            return allAnswered ? Optional.of(Optional.<ClusterKey>empty()) : Optional.<Optional<ClusterKey>>empty();
        });
    }

    /** Connections to metaservers, with this node's certificate. */
    Connector connector() {
        return connector(tls);
    }

    /** A client with the certificate of a node that does not run in this process. */
    static RemoteMetadataClient client(NodeIdentity identity, NodeConfig config) throws IOException {
        return new RemoteMetadataClient(
                connector(new ClusterTls(() -> identity)),
                new StoredMetaservers(config.files())
                        .after(config.metaservers()).stream()
                                .map(HostPort::toString)
                                .toList(),
                RemoteMetadataClient.Settings.DEFAULT,
                Ticker.SYSTEM);
    }

    static Connector connector(ClusterTls tls) {
        return connector(tls, EventLoops.CONTROL);
    }

    static Connector connector(ClusterTls tls, EventLoops loops) {
        return address -> loops.carry(NettyChannelBuilder.forTarget(address, tls.channel(Node.Role.METASERVER)));
    }

    /** Creates the context of this node's roles. */
    RoleContext context(
            MetadataClient metadata,
            WallClock clusterTime,
            SecureRandom random,
            Scheduler scheduler,
            CloseStack resources) {
        return RoleContext.open(
                identity().cluster(), identity().node(), metadata, clusterTime, random, scheduler, resources);
    }

    /** @param local the chunks of this process, if it has any, which are called directly */
    RemoteChunkStores chunkStores(Supplier<ClusterMap> map, @Nullable ChunkStore local, ChunkClientOptions options) {
        return new RemoteChunkStores(
                map,
                new RemoteChunkStores.Caller(identity().cluster(), identity().node(), local, tls.chunkClient()),
                options.trusting(config.trusted()));
    }

    /** The dependencies of a gateway on this node. */
    GatewayRole.Dependencies gatewayParts(
            ChunkStores stores, Supplier<ClusterMap> map, String defaultPolicy, LiveClusterKey key, RootKeys rootKeys) {
        return new GatewayRole.Dependencies(
                stores,
                map,
                defaultPolicy,
                key,
                rootKeys,
                directory,
                new RelayClient(identity().node(), connector(), map, mapChanged),
                () -> Optional.of(identity()),
                renewals());
    }

    /** The addresses of the metaservers to contact first. */
    List<String> contacts() {
        return contactAddresses().stream().map(HostPort::toString).toList();
    }

    List<HostPort> contactAddresses() {
        return stored.after(config.metaservers());
    }

    /** The entry with which this node registers on the cluster map. */
    Node node(String address, String peerAddress) {
        NodeIdentity identity = identity();
        return new Node(
                identity.node(),
                identity.role(),
                config.name(),
                config.location(),
                address,
                peerAddress,
                Node.State.UP,
                false);
    }

    @Override
    public void close() throws IOException {
        renewal.close();
        lock.close();
    }
}
