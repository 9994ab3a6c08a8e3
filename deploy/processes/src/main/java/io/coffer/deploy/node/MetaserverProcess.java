package io.coffer.deploy.node;

import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.disk.DiskBackups;
import io.coffer.common.chunk.ChunkStores;
import io.coffer.common.chunk.remote.ChunkClientOptions;
import io.coffer.common.chunk.remote.RemoteChunkStores;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Node;
import io.coffer.common.config.HostPort;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.DiskClass;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.CloseStack;
import io.coffer.common.io.FileSystem;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.cluster.DocumentReply;
import io.coffer.common.metadata.remote.MetaserverProbe;
import io.coffer.common.rpc.CertificateAuthority;
import io.coffer.common.rpc.NodeIdentity;
import io.coffer.common.rpc.Removal;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.seal.LiveClusterKey;
import io.coffer.common.time.Ticker;
import io.coffer.common.time.WallClock;
import io.coffer.deploy.config.MetaserverConfig;
import io.coffer.deploy.config.NodeConfig;
import io.coffer.deploy.config.RootCredentials;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.hardware.OwnDrives;
import io.coffer.deploy.observe.TraceSender;
import io.coffer.deploy.role.DefaultPolicy;
import io.coffer.deploy.role.Endpoints;
import io.coffer.deploy.role.GatewayRole;
import io.coffer.deploy.role.MetaserverRole;
import io.coffer.deploy.role.RoleContext;
import io.coffer.gateway.Gateway;
import io.coffer.gateway.core.http.server.HttpServer;
import io.coffer.gateway.store.kms.RootKeys;
import io.coffer.metaserver.ClusterConfig;
import io.coffer.metaserver.MetaServer;
import io.coffer.metaserver.MetaServerConfig;
import io.coffer.metaserver.MetaServerIdentity;
import io.coffer.metaserver.background.ClusterBackground;
import io.coffer.metaserver.backup.BackupSource;
import io.coffer.metaserver.command.BatchLimits;
import io.coffer.metaserver.consensus.GroupSpec;
import io.coffer.metaserver.consensus.Peer;
import io.coffer.metaserver.consensus.StoredGroups;
import io.coffer.metaserver.join.AuthorityDocument;
import io.coffer.metaserver.join.ClientCertificateIssuer;
import io.coffer.metaserver.join.FirstMetaserver;
import io.coffer.metaserver.join.NodeAdmission;
import io.coffer.metaserver.rpc.CallerRights;
import io.coffer.metaserver.rpc.CertificatesService;
import io.coffer.metaserver.rpc.JoinService;
import io.coffer.metaserver.rpc.RenewalsService;
import io.grpc.BindableService;
import io.grpc.ServerBuilder;
import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The process {@code coffer metaserver}, which founds or joins a cluster, runs the metaserver role, serves the admin API and admits new nodes. */
public final class MetaserverProcess implements RoleProcess {
    private static final Logger LOG = LoggerFactory.getLogger(MetaserverProcess.class);
    public static final String META = "meta";

    /** A recovery moves the metadata to a directory whose name begins with this. */
    public static final String FORMER = "former-";

    private final CloseStack resources = new CloseStack();
    private final MetaserverConfig config;
    private final String reachedAt;

    private final HttpServer admin;
    private final Optional<RootCredentials> made;

    private MetaserverProcess(MetaserverConfig config, ProcessEnvironment environment)
            throws StartException, IOException, InterruptedException {
        this.config = config;
        SecureRandom random = new SecureRandom();
        this.reachedAt = config.rpc().reachedAt().toString();
        String raft = config.raft().reachedAt().toString();
        boolean started = false;
        try {
            resources.add(TraceSender.start(
                    config.tracing(), "coffer-metaserver", config.node().name()));
            JoinedNode node = resources.add(enter(config.hosts(), environment, random));
            CloseStack afterGroups = resources.add(new CloseStack());
            MetaServer meta = resources.add(open(node, raft, random));
            ConfiguredToken.checkCluster(
                    config.node(), node.identity(), meta.storedMap().orElse(ClusterMap.EMPTY));
            checkRaftAddress(meta, node.identity().node(), raft);
            LiveClusterKey key = new LiveClusterKey(node.clusterKey(
                    candidate -> opensAuthority(meta, candidate, random),
                    environment.local().gatewayKeys(),
                    reachedAt));
            node.renewBy(storedAuthority(meta, key.get(), random), random);
            requireStillMember(node, meta, node.contactAddresses());
            RenewalsService renewals = new RenewalsService();
            meta.joinCluster(
                    new ClusterConfig(node.node(reachedAt, raft), node.contacts(), background()),
                    node.connector(),
                    server(node),
                    client -> admission(
                            new NodeAdmission(client, key, CertificateAuthority.NODE_LIFE, meta.clock(), random),
                            renewals),
                    environment.removal()::stop,
                    random);
            node.follow(meta.watch());

            Supplier<ClusterMap> map = meta.watch()::current;
            resources.add(environment.local().offer(meta));
            RemoteChunkStores remote = afterGroups.add(node.chunkStores(map, null, ChunkClientOptions.DEFAULT));
            ChunkStores stores = environment.local().chunkStores(node.identity().node(), remote);
            MetadataClient metadata = meta.client();
            ClusterVersion.await(metadata, config.node().directory());
            DefaultPolicy policies = new DefaultPolicy(metadata);
            if (config.initialize()) {
                found(node, key.get(), policies, metadata, random);
            }
            String policy = StartupRetry.until("the metadata groups have no leader", policies::read);

            RoleContext context = node.context(metadata, meta.clock(), random, meta.scheduler(), resources);
            context.metrics().observe(meta, map);
            context.metrics().observeMap(map);
            GatewayRole gateway = new GatewayRole(
                    context,
                    config.gateway(),
                    node.gatewayParts(stores, map, policy, key, RootKeys.NONE),
                    new GatewayRole.Health(() -> MetaserverRole.notReady(meta), () -> true));
            this.made = rootKey(node, key.get(), gateway.gateway(), metadata, environment.variables(), random);
            HostKey hostKey = new HostKey(
                    node.node(reachedAt, raft),
                    node.keys(),
                    gateway.gateway().accounts(),
                    new RootKeyFile(node.keys(), gateway.gateway().rootPairs(), metadata, key),
                    random);
            resources.add(context.scheduler().start(hostKey.begin()));
            resources.add(context.scheduler().start(new ClusterKeyFile(node.keys()).job(key)));
            OwnDrives.serve(gateway.gateway().peers(), config.node(), Map::of);
            MetaserverRole role = new MetaserverRole(context, meta, map);
            role.startJobs(
                    stores,
                    new MetaserverRole.Settings(policy, config.lifecycle(), config.backup(), config.scrubPeriod()));
            BooleanSupplier leads = () -> meta.status().stream()
                    .anyMatch(group -> group.leads() && group.group().equals(GroupId.SYSTEM));
            ClientCertificateIssuer forClients = new ClientCertificateIssuer(metadata, map, key, meta.clock(), random);
            resources.add(context.scheduler().start(forClients.job(leads)));
            renewals.serve(new DriverWork(
                            new DriverWork.Dependencies(
                                    node, reachedAt, key, gateway.gateway(), forClients, remote, map),
                            context)
                    .start(leads));
            // The authority is in the system group and a restored metaserver gets a new identity, so the key suffices.
            BackupSource source = role.startBackups(
                    gateway,
                    List.of(config.node().directory()),
                    TreeMap::new,
                    (backup, states) -> ClusterRestore.Secrets.of(backup, states, context.random()));
            afterGroups.add(role.startDiskBackup(gateway, source, remote, key));
            this.admin = gateway.serveAdminOnly();
            resources.add(environment.local().offer(context.node(), context.metrics()));
            environment.local().joined(node, metadata);
            resources.add(context.scheduler().start(environment.local().trustFileJobs(node, metadata)));
            started = true;
        } finally {
            if (!started) {
                close();
            }
        }
    }

    public static MetaserverProcess start(MetaserverConfig config, ProcessEnvironment environment)
            throws StartException, IOException, InterruptedException {
        return new MetaserverProcess(config, environment);
    }

    /**
     * Refuses a start after an interrupted recovery. A metaserver whose metadata were set aside has no certificate, and
     * must not found another cluster.
     */
    static void refuseAmidRecovery(NodeConfig node) throws IOException, StartException {
        FileSystem directory = node.files();
        if (directory.exists("")
                && directory.list("").stream().anyMatch(name -> name.startsWith(FORMER))
                && NodeIdentity.load(node.keys()).isEmpty()) {
            throw new StartException(
                    "a recovery was interrupted on this host: run 'coffer recover' or 'coffer join' again");
        }
    }

    private JoinedNode enter(List<String> hosts, ProcessEnvironment environment, SecureRandom random)
            throws StartException, IOException, InterruptedException {
        if (!config.initialize()) {
            return JoinedNode.join(config.node(), Node.Role.METASERVER, hosts, environment, random);
        }
        refuseAmidRecovery(config.node());
        WallClock clock = environment.clock();
        return JoinedNode.open(config.node(), hosts, environment, random, keys -> {
            Optional<NodeIdentity> founded = NodeIdentity.load(keys);
            if (founded.isEmpty()) {
                ConfiguredToken.refuseFounding(config.node());
            } else if (founded.get().role() == Node.Role.METASERVER) {
                // Its cluster key may be damaged or missing, and is replaced when the store is open.
                return founded.get();
            }
            return foundation(keys, clock, random).found(hosts).identity();
        });
    }

    /**
     * Asks the other metaservers whether this one is still a member, before it serves. Former metaservers that come
     * back after a restore could elect a leader among themselves and serve the former metadata, and their heartbeats
     * would never reach a server of the restored cluster.
     */
    private void requireStillMember(JoinedNode node, MetaServer meta, List<HostPort> contacts) throws StartException {
        NodeId self = node.identity().node();
        ClusterMap stored = meta.storedMap().orElse(ClusterMap.EMPTY);
        boolean isOnMap = stored.nodes().containsKey(self);
        if (!isOnMap && meta.members().isEmpty()) {
            return;
        }
        // A server outside the system group has no map to compare, so only a refusal counts.
        long revision = isOnMap ? stored.revision() : Long.MAX_VALUE;
        Metaservers known = new Metaservers(contacts);
        known.follow(() -> stored);
        List<CompletableFuture<Boolean>> answers = known.all().stream()
                .map(HostPort::toString)
                .filter(other -> !other.equals(reachedAt))
                .map(other -> CompletableFuture.supplyAsync(
                        () -> MetaserverProbe.excludes(node.connector(), other, self, revision),
                        Thread::startVirtualThread))
                .toList();
        if (answers.stream().anyMatch(CompletableFuture::join)) {
            throw new StartException(
                    Removal.text(self), new RefusedException(Refusal.NODE_REMOVED, Removal.text(self)));
        }
    }

    /** The services through which nodes get their certificates. Every metaserver offers them. */
    private static List<BindableService> admission(NodeAdmission admission, RenewalsService renewals) {
        return List.of(new JoinService(admission, Ticker.SYSTEM), new CertificatesService(admission), renewals);
    }

    private static FirstMetaserver foundation(FileSystem keys, WallClock clock, SecureRandom random) {
        return new FirstMetaserver(keys, CertificateAuthority.NODE_LIFE, clock, random);
    }

    /**
     * Refuses a changed Raft address. Raft keeps a member's address for as long as it is a member, so the others would
     * still call the old one.
     */
    private static void checkRaftAddress(MetaServer meta, NodeId self, String raft) throws StartException {
        Optional<String> known = meta.storedMap()
                .map(map -> map.nodes().get(self))
                .map(Node::peerAddress)
                .or(() -> meta.members().stream()
                        .flatMap(member -> member.members().stream())
                        .filter(peer -> peer.node().equals(self))
                        .map(Peer::address)
                        .findFirst())
                .filter(address -> !address.equals(raft));
        if (known.isPresent()
                && meta.members().stream().anyMatch(member -> member.members().size() > 1)) {
            throw new StartException("the other metaservers look for the Raft groups of this one at " + known.get()
                    + ", not at " + raft
                    + ": let raft.advertise name what now means another address, and keep the port, "
                    + "or replace this metaserver by another one (docs/start/local-cluster.md)");
        }
    }

    /** Whether the key opens the stored certificate authority. A server that has not stored the authority accepts any key. */
    private static boolean opensAuthority(MetaServer meta, ClusterKey key, SecureRandom random) {
        try {
            var _ = storedAuthority(meta, key, random);
            return true;
        } catch (StartException e) {
            return false;
        }
    }

    /** Reads the certificate authority from this server's own state, because no other server may be running yet. */
    private static Optional<CertificateAuthority> storedAuthority(MetaServer meta, ClusterKey key, SecureRandom random)
            throws StartException {
        try {
            Optional<DocumentReply> document = meta.storedDocument(ValueNames.AUTHORITY);
            return document.isPresent()
                    ? Optional.of(AuthorityDocument.open(document.get().value(), key, random))
                    : Optional.empty();
        } catch (IllegalStateException e) {
            throw new StartException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Hands the certificate authority to the system group and decides the default policy, unless that was done. */
    private void found(
            JoinedNode node, ClusterKey key, DefaultPolicy policies, MetadataClient metadata, SecureRandom random)
            throws StartException, InterruptedException {
        FirstMetaserver foundation = foundation(node.keys(), node.clock(), random);
        StartupRetry.until("the system group has no leader", () -> {
            try {
                foundation.handOver(metadata, key);
                if (!policies.isDecided(node.clock().millis(), random)) {
                    new DiskBackups(metadata, key.sealer(random), node.clock()::now).switchOn();
                }
                return policies.decide(
                                config.founding().protection(),
                                new DiskClass(config.founding().smallClass()),
                                node.clock().millis(),
                                random)
                        ? Optional.of(true)
                        : Optional.empty();
            } catch (MetadataUnavailableException | BackupException e) {
                return Optional.empty();
            } catch (IOException | RefusedException e) {
                throw new StartException("can't found the cluster: " + e.getMessage(), e);
            }
        });
    }

    private Optional<RootCredentials> rootKey(
            JoinedNode node,
            ClusterKey key,
            Gateway gateway,
            MetadataClient metadata,
            Map<String, String> environment,
            SecureRandom random)
            throws StartException, InterruptedException {
        if (!config.initialize()) {
            RootAccountKey.ensure(gateway, metadata, environment);
            return Optional.empty();
        }
        if (RootCredentials.given(environment).isEmpty() && RootAccountKey.exists(metadata, key)) {
            return Optional.empty();
        }
        RootCredentials root = RootCredentials.find(environment, node.keys(), random);
        RootAccountKey.ensure(gateway, metadata, root);
        return root.made() ? Optional.of(root) : Optional.empty();
    }

    /**
     * Whether a start with {@code initialize: true} may found the cluster or finish an interrupted founding. Once the cluster exists, a server
     * without entries of the system group must wait for the others: it has lost them, or it has joined and has not received any yet.
     */
    static boolean mayFound(FirstMetaserver foundation, FileSystem metadata, ClusterId cluster) throws IOException {
        if (!foundation.isFinished()) {
            return true;
        }
        try {
            if (StoredGroups.lastEntries(metadata, cluster).getOrDefault(GroupId.SYSTEM, -1L) >= 0) {
                return true;
            }
            LOG.warn(
                    "this server has no copy of the system group, which was moved or lost; it waits for the other metaservers");
        } catch (IOException e) {
            LOG.warn("can't read the logs of this server's groups: {}", e.getMessage());
        }
        return false;
    }

    private MetaServer open(JoinedNode node, String raft, SecureRandom random) throws IOException {
        FileSystem metadata = node.directory().subdirectory(META);
        MetaServerIdentity identity = new MetaServerIdentity(
                node.identity().cluster(), node.identity().node());
        Peer self = new Peer(identity.node(), raft);
        return MetaServer.open(
                new MetaServerConfig(
                        identity,
                        Optional.of(config.raft().address().toString()),
                        Optional.of(node.tls()),
                        config.initialize()
                                        && mayFound(
                                                foundation(node.keys(), node.clock(), random),
                                                metadata,
                                                identity.cluster())
                                ? List.of(new GroupSpec(GroupId.SYSTEM, List.of(self)))
                                : List.of(),
                        config.recovery().raft(),
                        BatchLimits.DEFAULTS,
                        config.memory().cacheBytes(),
                        config.memory().writeBufferBytes()),
                metadata,
                node.clock(),
                Ticker.SYSTEM);
    }

    private ClusterBackground.Settings background() {
        ClusterBackground.Settings defaults = ClusterBackground.Settings.DEFAULT;
        return new ClusterBackground.Settings(
                config.founding().bucketGroups(),
                config.liveness().lostAfter(),
                defaults.nodes(),
                defaults.membership(),
                config.split());
    }

    /** Callers without a certificate can reach only the join service. */
    private ServerBuilder<?> server(JoinedNode node) {
        ServerBuilder<?> builder = NettyServerBuilder.forAddress(
                new InetSocketAddress(
                        config.rpc().address().host(), config.rpc().address().port()),
                node.tls().joinableServer());
        CallerRights.guard(builder, node::isRemoved);
        return builder;
    }

    /** The root account's key pair if this start has generated it, so that it is shown once. */
    public Optional<RootCredentials> madeCredentials() {
        return made;
    }

    @Override
    public String endpoints() {
        return "metadata on " + reachedAt + " admin on " + Endpoints.uri(admin);
    }

    @Override
    public void close() {
        resources.close();
    }
}
