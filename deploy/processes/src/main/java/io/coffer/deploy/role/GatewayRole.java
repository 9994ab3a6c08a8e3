package io.coffer.deploy.role;

import io.coffer.common.chunk.ChunkStores;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Node;
import io.coffer.common.io.BufferPool;
import io.coffer.common.io.CloseStack;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.SmallFiles;
import io.coffer.common.relay.Relay;
import io.coffer.common.renewal.RenewalDesk;
import io.coffer.common.rpc.NodeIdentity;
import io.coffer.common.seal.LiveClusterKey;
import io.coffer.deploy.config.EncryptionConfig;
import io.coffer.deploy.config.GatewaySettings;
import io.coffer.deploy.config.ProgramVersion;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.observe.OwnProcess;
import io.coffer.gateway.Gateway;
import io.coffer.gateway.access.auth.SecretSealer;
import io.coffer.gateway.core.audit.AuditTrail;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.server.HttpServer;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.feature.health.KnownCertificate;
import io.coffer.gateway.feature.inspect.Inspection;
import io.coffer.gateway.store.extent.MissingChunks;
import io.coffer.gateway.store.kms.RootKeys;
import io.coffer.gateway.store.object.ObjectWriter;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Wires and starts a gateway. The constructor serves nothing yet, so that the process can store the root account's key first. The process then calls
 * {@link #listen} or {@link #serveAdminOnly}.
 */
public final class GatewayRole {
    private static final long EXTENT_LIMIT = 64L << 20;

    private final RoleContext context;
    private final GatewaySettings settings;
    private final FileSystem home;
    private final Relay relay;
    private final BufferPool buffers;
    private final AuditTrail audit;
    private final Gateway gateway;
    private final Supplier<Optional<NodeIdentity>> identity;
    private final LiveClusterKey clusterKey;

    /**
     * The dependencies that differ between processes.
     *
     * @param pushedMap the cluster map as it is pushed to this process; {@link ClusterMap#EMPTY} if the gateway has to fetch it
     * @param defaultPolicy the protection scheme of buckets without a policy
     * @param home the directory for audit files and for access log lines that cannot be delivered yet
     * @param identity this node's certificate and the cluster's authority; empty in a single-node deployment
     */
    public record Dependencies(
            ChunkStores stores,
            Supplier<ClusterMap> pushedMap,
            String defaultPolicy,
            LiveClusterKey clusterKey,
            RootKeys rootKeys,
            FileSystem home,
            Relay relay,
            Supplier<Optional<NodeIdentity>> identity,
            RenewalDesk renewals) {}

    /**
     * The inputs of the health checks.
     *
     * @param notReady the reason why requests cannot be served now; empty if they can
     * @param hasMetadataCopies whether all copies of the metadata that this process has to keep are complete
     */
    public record Health(Supplier<Optional<String>> notReady, BooleanSupplier hasMetadataCopies) {}

    public GatewayRole(RoleContext context, GatewaySettings settings, Dependencies dependencies, Health health)
            throws StartException {
        this.context = context;
        this.settings = settings;
        this.home = dependencies.home();
        this.relay = dependencies.relay();
        this.identity = dependencies.identity();
        this.clusterKey = dependencies.clusterKey();
        this.buffers = BufferPool.ofTotalBytes(
                BufferPool.DEFAULT_BUFFER_BYTES, settings.memory().bufferBytes());
        InstantSource clock = context.time();
        this.audit = context.resources()
                .add(AuditDestinations.start(settings.audit(), settings.outbound(), settings.name(), home, clock));
        context.metrics().observe(audit);
        EncryptionRoots.warnOfReadableFiles(settings.encryption());
        this.gateway = new Gateway(
                gatewaySettings(settings, dependencies.defaultPolicy()),
                new Gateway.Dependencies(
                        context.metadata(),
                        dependencies.stores(),
                        new MissingChunks(dependencies.stores()),
                        new SecretSealer(dependencies.clusterKey().sealer(context.random())),
                        dependencies.rootKeys(),
                        buffers,
                        context.metrics().requests(),
                        audit,
                        new Inspection.Local(
                                context.node(),
                                settings.name(),
                                audit.files(),
                                relay,
                                new OwnProcess(settings.configuration(), context.metrics())),
                        AlarmDestinations.of(settings.alarms(), settings.outbound()),
                        settings.outbound().guards(),
                        FederationFiles.load(
                                settings.federation(),
                                settings.tls(),
                                settings.s3().listen()),
                        health.notReady(),
                        health.hasMetadataCopies(),
                        context.metrics()::scrape,
                        dependencies.pushedMap(),
                        () -> dependencies.identity().get().map(NodeIdentity::authority),
                        dependencies.renewals(),
                        clock,
                        ThreadLocalRandom::current,
                        context.random()));
        gateway.certificates()
                .include(() -> dependencies.identity().get().stream()
                        .map(own -> new KnownCertificate(KnownCertificate.Kind.NODE, "node certificate", own.expires()))
                        .toList());
        gateway.acme()
                .configure(
                        settings.tls().acme(),
                        Certificates.acmeTrust(settings.tls().acme()));
        gateway.settings()
                .load(new Components(settings, gateway, audit, context).describe(clusterKey.sealer(context.random())));
    }

    private static Gateway.Settings gatewaySettings(GatewaySettings settings, String defaultPolicy) {
        Switches switches = Switches.of(settings.switches());
        EncryptionConfig encryption = settings.encryption();
        return new Gateway.Settings(
                settings.s3().settings(),
                settings.s3().signatures(switches),
                new ObjectWriter.Settings((int) settings.inlineLimit().bytes(), EXTENT_LIMIT, defaultPolicy),
                new Gateway.Encryption(switches.get(Switch.REGION), encryption.customerKeys(), encryption.rewrapRate()),
                settings.switches(),
                settings.metadata().deadline(),
                ProgramVersion.text(),
                settings.location(),
                settings.cache().settings(),
                settings.admin().console(),
                settings.locks(),
                Gateway.Patience.DEFAULT);
    }

    /**
     * Opens all endpoints. The background jobs start before the first request and stop after the last.
     *
     * @param keys the directory for a self-signed certificate
     * @param homeWriters wraps each resource that writes to the home directory when it closes, so that the process can limit the wait for that disk
     */
    public GatewayEndpoints listen(SmallFiles keys, UnaryOperator<AutoCloseable> homeWriters)
            throws IOException, StartException {
        CloseStack resources = context.resources();
        context.metrics().observe(buffers);
        context.metrics().observe(gateway);
        resources.add(
                homeWriters.apply(gateway.startJobs(context.scheduler(), context.node(), home, settings.packAfter())));
        resources.add(relay.listen(context.scheduler(), gateway.peers()));
        GatewayEndpoints endpoints = new GatewayEndpoints(
                settings.s3(),
                settings.admin(),
                settings.tls(),
                settings.swift(),
                new GatewayEndpoints.Dependencies(
                        gateway,
                        keys,
                        context,
                        SftpEndpoint.open(settings.sftp(), gateway, clusterKey, context),
                        this::isNodeName));
        resources.add(gateway.settings().start(context.scheduler()));
        return endpoints;
    }

    /** Logs the settings that an operator should know about. */
    public void logStartNotes() {
        new StartNotes(gateway.clusterSwitches(), settings.s3(), settings.tls().enabled()).log();
    }

    /** Opens the admin endpoint without S3, and starts only the jobs that the admin API needs. */
    public HttpServer serveAdminOnly() throws IOException {
        context.resources().add(context.scheduler().start(gateway.identities().jobs()));
        context.resources().add(context.scheduler().start(gateway.certificates().job(context.node())));
        context.resources().add(gateway.startServingJobs(context.scheduler(), Node.Role.METASERVER));
        context.resources().add(relay.listen(context.scheduler(), gateway.peers()));
        context.resources().add(gateway.settings().start(context.scheduler()));
        return Endpoints.listenAdmin(
                context,
                settings.admin().address(),
                Optional.empty(),
                settings.s3().maxConnections(),
                gateway.admin());
    }

    private boolean isNodeName(String host) {
        Optional<NodeIdentity> own = identity.get();
        try {
            return own.isPresent() && own.get().names(List.of(host));
        } catch (CertificateException e) {
            throw new IllegalStateException("the node's certificate was read before", e);
        }
    }

    public AuditTrail audit() {
        return audit;
    }

    public Gateway gateway() {
        return gateway;
    }

    /** The gateway's view of the cluster map; {@link ClusterMap#EMPTY} if it cannot be read. */
    public ClusterMap map() {
        try {
            return gateway.map();
        } catch (RequestException e) {
            return ClusterMap.EMPTY;
        }
    }
}
