package io.coffer.deploy.node;

import io.coffer.common.chunk.remote.ChunkClientOptions;
import io.coffer.common.chunk.remote.RemoteChunkStores;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Node;
import io.coffer.common.config.HostPort;
import io.coffer.common.io.CloseStack;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.job.Scheduler;
import io.coffer.common.metadata.remote.HeartbeatSender;
import io.coffer.common.metadata.remote.RemoteMetadataClient;
import io.coffer.common.metadata.value.SystemGroup;
import io.coffer.common.net.EventLoops;
import io.coffer.common.renewal.RenewalStep;
import io.coffer.common.rpc.NodeIdentity;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.seal.LiveClusterKey;
import io.coffer.common.time.ClusterClock;
import io.coffer.common.time.Ticker;
import io.coffer.deploy.config.GatewayConfig;
import io.coffer.deploy.config.Listen;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.hardware.OwnDrives;
import io.coffer.deploy.observe.ServiceStatus;
import io.coffer.deploy.observe.TraceSender;
import io.coffer.deploy.role.DeclaredStart;
import io.coffer.deploy.role.DefaultPolicy;
import io.coffer.deploy.role.EncryptionRoots;
import io.coffer.deploy.role.GatewayEndpoints;
import io.coffer.deploy.role.GatewayRole;
import io.coffer.deploy.role.KeyChecks;
import io.coffer.deploy.role.RenewalWork;
import io.coffer.deploy.role.RoleContext;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.feature.address.AddressSignal;
import io.coffer.gateway.feature.address.IssuedCertificates;
import io.coffer.gateway.feature.address.LocalNetwork;
import io.coffer.gateway.store.kms.RootKeys;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The process {@code coffer gateway}, which joins a cluster and runs the gateway role. */
public final class GatewayProcess implements RoleProcess {
    private static final Logger LOG = LoggerFactory.getLogger(GatewayProcess.class);

    /** The pauses between attempts to apply the declared state. */
    private static final long FIRST_PAUSE_SECONDS = 4;

    private static final long LONGEST_PAUSE_SECONDS = 120;

    /**
     * The time without contact to the metaservers after which the gateway reports the loss. It is longer than an election,
     * during which requests only wait.
     */
    private static final Duration LOST_CONTACT = Duration.ofSeconds(8);

    /** The last part of a {@code RuntimeDirectory} in the units. */
    private static final String RUNTIME_DIRECTORY = "/coffer-gateway";

    private final CloseStack resources = new CloseStack();
    private final GatewayEndpoints endpoints;
    private final Duration drain;
    private final Optional<AddressSignal> addresses;
    private volatile boolean stopping;

    private GatewayProcess(GatewayConfig config, ProcessEnvironment environment)
            throws StartException, IOException, InterruptedException {
        this.drain = config.shutdown().drain();
        SecureRandom random = new SecureRandom();
        DeclaredStart declared = DeclaredStart.read(config.declaredState(), environment.variables());
        boolean started = false;
        try {
            resources.add(TraceSender.start(
                    config.tracing(), "coffer-gateway", config.node().name()));
            HostPort reachedAt = new Listen(config.s3().address(), config.advertise()).reachedAt();
            JoinedNode node = resources.add(
                    JoinedNode.join(config.node(), Node.Role.GATEWAY, List.of(reachedAt.host()), environment, random));
            Scheduler scheduler = new Scheduler(Ticker.SYSTEM, node.clock());
            this.addresses = addressSignal(node, environment.variables());
            addresses.ifPresent(signal ->
                    resources.add(scheduler.start(resources.add(signal).job())));
            // Thread wake-ups dominate a small read, so the same threads serve the client and the metaserver
            // connection.
            RemoteMetadataClient metadata = resources.add(new RemoteMetadataClient(
                    JoinedNode.connector(node.tls(), EventLoops.CLIENTS),
                    node.contacts(),
                    RemoteMetadataClient.Settings.DEFAULT,
                    Ticker.SYSTEM));
            node.follow(metadata.watch());
            ClusterVersion.await(node, metadata, environment.removal());
            ClusterClock clock = node.clock();
            Consumer<String> end = why -> {
                metadata.dismiss(why);
                environment.removal().stop(why);
            };
            LocalRoles local = environment.local();
            HeartbeatSender heartbeats = resources.add(
                    local.share(HeartbeatSender.start(metadata, node.identity().node(), List::of, clock, end)));
            heartbeats.awaitAnswer();
            local.joined(node, metadata);
            Supplier<ClusterMap> map = metadata.watch()::current;
            RemoteChunkStores stores = resources.add(node.chunkStores(
                    map,
                    null,
                    config.readFiles() ? ChunkClientOptions.DEFAULT.readingFiles() : ChunkClientOptions.DEFAULT));
            String policy = StartupRetry.until("no metaserver answers", new DefaultPolicy(metadata)::read);
            // Without the map, this gateway would count as the only one, and rewrap the master keys with a key that the
            // others lack.
            StartupRetry.until(
                    "no metaserver answers", () -> Optional.of(map.get()).filter(now -> now.revision() > 0));
            LiveClusterKey key = new LiveClusterKey(intactKey(node, metadata));
            resources.add(scheduler.start(new ClusterKeyFile(node.keys()).job(key)));
            RoleContext context = node.context(
                    local.metadata(node.identity(), environment.removal(), metadata),
                    clock,
                    random,
                    scheduler,
                    resources);
            context.metrics().observe(stores);
            context.metrics().observeMap(map);
            context.metrics().findNeighboursBy(local::metricsOf);
            GatewayRole role = new GatewayRole(
                    context,
                    config.gateway(),
                    node.gatewayParts(
                            local.chunkStores(context.node(), stores),
                            map,
                            policy,
                            key,
                            EncryptionRoots.of(config.encryption(), key, RootKeys.Origin.CLUSTER, random)),
                    new GatewayRole.Health(
                            () -> stopping
                                    ? Optional.of("it is about to end")
                                    : notReady(map.get())
                                            .or(declared::notReady)
                                            .or(() -> local.catchUp().pending(metadata)),
                            () -> true));
            role.gateway().health().watchContact(() -> lostContact(heartbeats.silence()));
            OwnDrives.serve(role.gateway().peers(), config.node(), Map::of);
            new RenewalDuties(node, Optional.of(key), (step, _) -> {
                        if (step == RenewalStep.USE_KEY) {
                            role.gateway().rootPairs().noteOwn();
                        } else if (step == RenewalStep.MASTER_KEYS) {
                            new RenewalWork(role.gateway()).rotateMasterKeys();
                        }
                    })
                    .start(context, role.gateway().peers());
            RegionCheck.check(Switches.of(config.switches()).get(Switch.REGION), metadata);
            RootAccountKey.ensure(role.gateway(), metadata, environment.variables());
            resources.add(context.scheduler().connect(metadata, context.node()));
            addresses.ifPresent(signal -> signal.standAsideWhile(new LeftOutWatch(
                    () -> lostContact(heartbeats.silence()).isPresent(), node::identity, node::contactAddresses)));
            addresses.ifPresent(role.gateway().sharedAddresses()::takePart);
            if (presentsNodeCertificate(config)) {
                awaitCertificate(
                        role.gateway().sharedAddresses().certificates(),
                        new SystemGroup(metadata, clock, random),
                        node.node(reachedAt.toString(), ""));
            }
            local.prepareTrustFile(node, metadata);
            resources.add(scheduler.start(local.trustFileJobs(node, metadata)));
            this.endpoints = role.listen(node.keys(), UnaryOperator.identity());
            addresses.ifPresent(signal ->
                    signal.listens(() -> role.gateway().health().notServing().isEmpty()));
            metadata.watch()
                    .listen(new RestoreWatch(
                            node.identity().node(), metadata.watch().current(), end));
            Registration.register(new SystemGroup(metadata, clock, random), node.node(reachedAt.toString(), ""));
            awaitVolumes(map, local.isShared());
            apply(declared, context, role, key, local.isShared());
            role.logStartNotes();
            started = true;
        } finally {
            if (!started) {
                resources.close();
            }
        }
    }

    public static GatewayProcess start(GatewayConfig config, ProcessEnvironment environment)
            throws StartException, IOException, InterruptedException {
        return new GatewayProcess(config, environment);
    }

    private static boolean presentsNodeCertificate(GatewayConfig config) throws IOException {
        File own = new File(config.node().directory(), JoinedNode.KEYS + "/" + NodeIdentity.FILE);
        return new File(config.tls().certificate()).getCanonicalFile().equals(own.getCanonicalFile());
    }

    /**
     * Waits for the certificate for clients, which the leader issues once the gateway is on the map. Clients must not
     * see the node's own certificate, because it changes with a renewal.
     */
    private static void awaitCertificate(IssuedCertificates issued, SystemGroup group, Node self)
            throws StartException, InterruptedException {
        StartupRetry.Attempt<Boolean> attempt = () -> {
            try {
                return issued.loadFor(HostPort.parse(self.address()).host()) ? Optional.of(true) : Optional.empty();
            } catch (RequestException e) {
                return Optional.empty();
            } catch (GeneralSecurityException | IOException e) {
                throw new StartException("can't read the certificates for clients: " + e.getMessage(), e);
            }
        };
        if (attempt.get().isEmpty()) {
            Registration.register(group, self);
            StartupRetry.indefinitely("no metaserver has issued the certificate for clients", attempt);
        }
    }

    /** Empty unless systemd provides the directory that the service {@code coffer-address} reads. */
    private static Optional<AddressSignal> addressSignal(JoinedNode node, Map<String, String> variables) {
        return Stream.of(variables.getOrDefault("RUNTIME_DIRECTORY", "").split(":"))
                .filter(path -> path.endsWith(RUNTIME_DIRECTORY))
                .findFirst()
                .map(path -> new AddressSignal(
                        node.identity().node(), RealFileSystem.at(path), LocalNetwork.SYSTEM, Ticker.SYSTEM));
    }

    /**
     * Waits until the cluster has volumes. A gateway that shares its process never gives up, because the hosts that
     * have yet to join need the other roles.
     */
    private static void awaitVolumes(Supplier<ClusterMap> map, boolean sharesProcess)
            throws StartException, InterruptedException {
        String failure = "there are no volumes to write to: too few dataservers are there";
        StartupRetry.Attempt<ClusterMap> attempt =
                () -> Optional.of(map.get()).filter(now -> notReady(now).isEmpty());
        if (attempt.get().isEmpty()) {
            LOG.info("the gateway waits for volumes, which need enough dataservers for the protection policy");
        }
        if (sharesProcess) {
            StartupRetry.indefinitely(failure, attempt);
        } else {
            StartupRetry.until(failure, attempt);
        }
    }

    /**
     * Applies the declared state. A gateway that shares its process never gives up, because its failure would also end
     * a metaserver and a dataserver that the cluster needs.
     */
    private static void apply(
            DeclaredStart declared, RoleContext context, GatewayRole role, LiveClusterKey key, boolean sharesProcess)
            throws StartException, InterruptedException {
        for (long seconds = FIRST_PAUSE_SECONDS; ; seconds = Math.min(2 * seconds, LONGEST_PAUSE_SECONDS)) {
            try {
                declared.apply(context, role.gateway(), key.get());
                return;
            } catch (StartException e) {
                if (!sharesProcess) {
                    throw e;
                }
                LOG.error("the gateway is not ready, and tries again in {} s: {}", seconds, e.getMessage());
                try (ServiceStatus.Wait _ =
                        ServiceStatus.PROCESS.waitForPeers("the declared state cannot be applied")) {
                    Thread.sleep(Duration.ofSeconds(seconds));
                }
            }
        }
    }

    private static Optional<String> notReady(ClusterMap map) {
        return map.volumes().isEmpty() ? Optional.of("no volume is there to write to") : Optional.empty();
    }

    private static Optional<String> lostContact(Duration silence) {
        return silence.compareTo(LOST_CONTACT) < 0
                ? Optional.empty()
                : Optional.of("it has not reached the metaservers for " + silence.toSeconds() + " seconds");
    }

    URI s3() {
        return endpoints.s3();
    }

    @Override
    public String endpoints() {
        return endpoints.describe();
    }

    @Override
    public Optional<URI> console() {
        return Optional.of(endpoints.admin());
    }

    /** Reports that it is not ready, gives up the shared addresses, and keeps serving for the drain period, because a load balancer needs time to notice. */
    @Override
    public void close() {
        stopping = true;
        endpoints.retire();
        addresses.ifPresent(AddressSignal::close);
        try {
            Thread.sleep(drain);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        resources.close();
    }

    /**
     * Returns the verified cluster key. With a damaged key, the gateway would seal new secrets, including the root
     * account's, so that no other node could open them.
     */
    private static ClusterKey intactKey(JoinedNode node, RemoteMetadataClient metadata)
            throws StartException, InterruptedException {
        KeyChecks checks = StartupRetry.until("no metaserver answers", () -> {
            try {
                return Optional.of(KeyChecks.ofRunning(metadata));
            } catch (IOException e) {
                return Optional.empty();
            }
        });
        return node.clusterKey(key -> checks.isClusterKey(key.bytes()), List.of(), "");
    }
}
