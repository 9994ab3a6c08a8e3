package io.coffer.deploy.node;

import io.coffer.common.chunk.remote.ChunkClientOptions;
import io.coffer.common.chunk.remote.RemoteChunkStores;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Node;
import io.coffer.common.config.HostPort;
import io.coffer.common.io.BufferPool;
import io.coffer.common.metadata.remote.HeartbeatSender;
import io.coffer.common.metadata.remote.RemoteMetadataClient;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.time.ClusterClock;
import io.coffer.common.time.Ticker;
import io.coffer.deploy.config.GatewayConfig;
import io.coffer.deploy.config.Listen;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.observe.Metrics;
import io.coffer.deploy.observe.TraceSender;
import io.coffer.deploy.role.AuditStart;
import io.coffer.deploy.role.DefaultPolicy;
import io.coffer.deploy.role.FederationFiles;
import io.coffer.deploy.role.GatewayEndpoints;
import io.coffer.deploy.role.KeyChecks;
import io.coffer.deploy.role.Opened;
import io.coffer.deploy.role.StartNotes;
import io.coffer.gateway.Gateway;
import io.coffer.gateway.core.audit.AuditTrail;
import io.coffer.gateway.core.http.EventLoops;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.switches.Switches;
import java.io.IOException;
import java.net.URI;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** {@code coffer gateway}: S3 in front of a cluster. */
public final class GatewayProcess implements RoleProcess {
    private final Opened opened = new Opened();
    private final GatewayEndpoints endpoints;
    private final Duration drain;
    private volatile boolean leaving;

    private GatewayProcess(GatewayConfig config, ProcessEnvironment surroundings)
            throws StartException, IOException, InterruptedException {
        this.drain = config.shutdown().drain();
        SecureRandom random = new SecureRandom();
        boolean started = false;
        try {
            opened.add(TraceSender.start(
                    config.tracing(), "coffer-gateway", config.node().name()));
            HostPort reachedAt = new Listen(config.s3().address(), config.advertise()).reachedAt();
            JoinedNode node = opened.add(JoinedNode.join(
                    config.node(), Node.Role.GATEWAY, List.of(reachedAt.host()), surroundings.clock(), random));
            // What a small read costs is threads that wake each other: its client and its metaserver are read by the
            // same.
            EventLoops loops = opened.add(EventLoops.start("s3"));
            RemoteMetadataClient metadata = opened.add(new RemoteMetadataClient(
                    node.connector(loops), node.seeds(), RemoteMetadataClient.Settings.DEFAULT, Ticker.SYSTEM));
            node.follow(metadata.watch()::current);
            ClusterVersion.requireKnown(metadata);
            ClusterClock clock = node.clock();
            Consumer<String> end = why -> {
                metadata.dismiss(why);
                surroundings.dismissal().tell(why);
            };
            opened.add(HeartbeatSender.start(metadata, node.identity().node(), List::of, clock, end))
                    .awaitAnswer();
            RemoteChunkStores stores = opened.add(new RemoteChunkStores(
                    metadata.watch()::current,
                    new RemoteChunkStores.Caller(
                            node.identity().cluster(),
                            node.identity().node(),
                            null,
                            node.tls().chunkClient()),
                    config.readFiles() ? ChunkClientOptions.DEFAULT.readingFiles() : ChunkClientOptions.DEFAULT));
            DefaultPolicy policies = new DefaultPolicy(metadata);
            String policy = Waiting.until("no metaserver answers", policies::read);
            requireIntactKey(node, metadata);
            BufferPool buffers = BufferPool.ofTotalBytes(
                    BufferPool.DEFAULT_BUFFER_BYTES, config.memory().buffers().bytes());
            Metrics metrics = opened.add(new Metrics());
            metrics.observe(buffers);
            AuditTrail audit = opened.add(AuditStart.of(
                    config.audit(), config.outbound(), config.node().name(), node.directory(), clock));
            metrics.observe(audit);
            Gateway gateway = NodeGateway.of(
                    new NodeGateway.Settings(
                            config.s3(),
                            config.inlineLimit(),
                            config.encryption(),
                            config.switches(),
                            config.metadata(),
                            policy,
                            config.node().location(),
                            config.cache()),
                    new NodeGateway.Parts(
                            node,
                            metadata,
                            metadata.watch()::current,
                            stores,
                            buffers,
                            metrics,
                            audit,
                            config.outbound().guards(),
                            FederationFiles.load(
                                    config.federation(),
                                    config.tls(),
                                    config.s3().listen()),
                            () -> leaving
                                    ? Optional.of("it is about to end")
                                    : notReady(metadata.watch().current()),
                            clock,
                            random));
            metrics.observe(gateway);
            metrics.observe(stores);
            metrics.observeMap(metadata.watch()::current);
            FirstRegion.check(Switches.of(config.switches()).get(Switch.REGION), metadata);
            RootKey.ensure(gateway, metadata, surroundings.environment());
            opened.add(gateway.startAccessLogs(node.identity().node(), node.directory()));
            opened.add(gateway.domains().start());
            this.endpoints = new GatewayEndpoints(
                    config.s3(),
                    config.admin(),
                    config.tls(),
                    new GatewayEndpoints.Parts(gateway, node.keys(), loops, metrics, opened::add));
            metadata.watch()
                    .listen(new RestoreWatch(
                            node.identity().node(), metadata.watch().current(), end));
            Registration.of(metadata, clock, random).register(node.node(reachedAt.toString(), ""));
            Waiting.until(
                    "there are no volumes to write to: too few dataservers are there",
                    () -> notReady(metadata.watch().current()).isEmpty() ? Optional.of(true) : Optional.empty());
            new StartNotes(gateway.clusterSwitches(), config.s3(), config.tls().enabled()).log();
            opened.add(gateway.watchRootKeys());
            opened.add(gateway.followPurges());
            opened.add(gateway.identities().start());
            opened.add(gateway.startRewraps(node.identity().node()));
            opened.add(gateway.startCoding(node.identity().node()));
            opened.add(gateway.watchDirectory(node.identity().node()));
            started = true;
        } finally {
            if (!started) {
                opened.close();
            }
        }
    }

    public static GatewayProcess start(GatewayConfig config, ProcessEnvironment surroundings)
            throws StartException, IOException, InterruptedException {
        return new GatewayProcess(config, surroundings);
    }

    private static Optional<String> notReady(ClusterMap map) {
        return map.volumes().isEmpty() ? Optional.of("no volume is there to write to") : Optional.empty();
    }

    URI s3() {
        return endpoints.s3();
    }

    @Override
    public String endpoints() {
        return endpoints.describe();
    }

    /** First it says that it will, and serves who comes nevertheless: a load balancer needs a while to notice. */
    @Override
    public void close() {
        leaving = true;
        endpoints.retire();
        try {
            Thread.sleep(drain);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        opened.close();
    }

    /** A gateway with a damaged key would seal new secrets, and that of the root account, so that no other node opens them. */
    private static void requireIntactKey(JoinedNode node, RemoteMetadataClient metadata)
            throws StartException, InterruptedException {
        KeyChecks checks = Waiting.until("no metaserver answers", () -> {
            try {
                return Optional.of(KeyChecks.ofRunning(metadata));
            } catch (IOException e) {
                return Optional.empty();
            }
        });
        if (!checks.isClusterKey(node.clusterKey().bytes())) {
            throw new StartException("keys/" + ClusterKey.FILE + " is damaged: replace it with that of a metaserver");
        }
    }
}
