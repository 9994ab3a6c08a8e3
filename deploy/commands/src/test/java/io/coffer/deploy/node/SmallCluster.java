package io.coffer.deploy.node;

import io.coffer.common.config.ConfigLoader;
import io.coffer.common.config.ConfigSource;
import io.coffer.common.config.HostPort;
import io.coffer.common.time.WallClock;
import io.coffer.common.unit.DataSize;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.config.AdminConfig;
import io.coffer.deploy.config.AlarmsConfig;
import io.coffer.deploy.config.CombinedConfig;
import io.coffer.deploy.config.DataserverConfig;
import io.coffer.deploy.config.GatewayConfig;
import io.coffer.deploy.config.Listen;
import io.coffer.deploy.config.MetaserverConfig;
import io.coffer.deploy.config.NodeConfig;
import io.coffer.deploy.config.RolesConfig;
import io.coffer.deploy.config.RootCredentials;
import io.coffer.deploy.config.SftpConfig;
import io.coffer.deploy.config.TracingConfig;
import io.coffer.gateway.access.auth.RequestSigner;
import io.coffer.gateway.access.auth.Secret;
import io.coffer.gateway.access.browser.ConsoleSettings;
import io.coffer.gateway.access.request.QueryParameters;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.core.http.Header;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.outbound.Trust;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ThreadLocalRandom;

/** A metaserver, a dataserver and a gateway, wired as their own processes would be, over the network, in this one. */
final class SmallCluster implements AutoCloseable {
    static final String ACCESS_KEY = "AKIACOFFERTEST000000";
    static final String SECRET_KEY = "a-secret-for-tests";
    private static final Map<String, String> ENVIRONMENT =
            Map.of("COFFER_ROOT_ACCESS_KEY", ACCESS_KEY, "COFFER_ROOT_SECRET_KEY", SECRET_KEY);

    private final Deque<RoleProcess> processes = new ConcurrentLinkedDeque<>();
    private final Map<String, HostPort> ports = new HashMap<>();
    private final Set<Integer> taken = new HashSet<>();
    private final HttpClient http = HttpClient.newHttpClient();

    private final Path directory;
    private final TracingConfig tracing;
    private final Duration drain;
    private HostPort rpc = free();
    private HostPort raft = free();
    private HostPort secondRaft = free();
    private final HostPort secondRpc = free();
    private HostPort chunks = free();
    private HostPort s3Address = free();
    private final HostPort metaserverAdmin = free();
    private final HostPort secondAdmin = free();
    private final HostPort dataserverAdmin = free();
    private final HostPort gatewayAdmin = free();
    private volatile RootCredentials root = new RootCredentials(ACCESS_KEY, SECRET_KEY, false);
    private boolean readFiles;
    private List<String> trustedNetworks = List.of();
    private AlarmsConfig alarms = new AlarmsConfig();
    private SftpConfig sftp = new SftpConfig();
    private Map<String, String> environment = ENVIRONMENT;
    private String declaredState = "";
    private Runnable removal = () -> {};
    private WallClock clock = WallClock.SYSTEM;
    private URI s3 = URI.create("http://nowhere");

    SmallCluster(Path directory) throws Exception {
        this(directory, new TracingConfig());
    }

    SmallCluster(Path directory, TracingConfig tracing) throws Exception {
        this(directory, tracing, Duration.ZERO);
    }

    /** @param drain the gateway's drain time */
    SmallCluster(Path directory, TracingConfig tracing, Duration drain) throws Exception {
        this.directory = directory;
        this.tracing = tracing;
        this.drain = drain;
        boolean started = false;
        try {
            startMetaserver();
            startDataserver(token("dataserver"));
            startGateway(token("gateway"));
            started = true;
        } finally {
            if (!started) {
                close();
            }
        }
    }

    RoleProcess startMetaserver() throws Exception {
        return keep(MetaserverProcess.start(metaserver(), processEnvironment()));
    }

    /** A further metaserver, which has the same ports at each start. */
    RoleProcess startMetaserver(String name, String token) throws Exception {
        return startMetaserver(name, token, false);
    }

    /** A further metaserver with a configuration of the caller's choice. */
    RoleProcess startMetaserver(String name, String token, boolean initialize) throws Exception {
        return startMetaserver(
                node(name, token), initialize, port(name + " rpc"), port(name + " raft"), port(name + " admin"));
    }

    private RoleProcess keep(RoleProcess started) {
        processes.push(started);
        return started;
    }

    private HostPort port(String use) throws IOException {
        if (!ports.containsKey(use)) {
            ports.put(use, free());
        }
        return ports.get(use);
    }

    /** One more; returns it, to be stopped before the others. */
    RoleProcess startSecondMetaserver(String token) throws Exception {
        return startMetaserver(node("meta-2", token), false, secondRpc, secondRaft, secondAdmin);
    }

    private RoleProcess startMetaserver(
            NodeConfig node, boolean initialize, HostPort rpcAt, HostPort raftAt, HostPort adminAt) throws Exception {
        MetaserverConfig first = metaserver();
        RoleProcess started = MetaserverProcess.start(
                new MetaserverConfig(
                        node,
                        initialize,
                        new Listen(rpcAt, ""),
                        new Listen(raftAt, ""),
                        new AdminConfig(adminAt),
                        first.founding(),
                        first.liveness(),
                        first.split(),
                        first.memory(),
                        first.scrubPeriod(),
                        tracing,
                        first.lifecycle(),
                        first.backup(),
                        first.recovery(),
                        first.audit(),
                        first.outbound(),
                        first.locks(),
                        first.switches(),
                        first.clusterSettings(),
                        first.given()),
                processEnvironment());
        return keep(started);
    }

    /** Where nodes join at the second metaserver. */
    HostPort secondMetaserver() {
        return secondRpc;
    }

    void moveSecondMetaserversRaft() throws IOException {
        secondRaft = free();
    }

    /** @param token empty for none */
    RoleProcess startDataserver(String token) throws Exception {
        return keep(DataserverProcess.start(
                dataserver(node("data", token), "disk", chunks, dataserverAdmin), processEnvironment()));
    }

    /** A further dataserver, which has the same ports at each start. */
    RoleProcess startDataserver(String name, String token) throws Exception {
        return keep(DataserverProcess.start(
                dataserver(node(name, token), name + "-disk", port(name), port(name + " admin")),
                processEnvironment()));
    }

    /** @param token empty for none */
    void startGateway(String token) throws Exception {
        GatewayProcess gateway = GatewayProcess.start(gateway(token), processEnvironment());
        processes.push(gateway);
        s3 = gateway.s3();
    }

    /** Runs the three roles as {@code coffer node} does, with the same directories and ports. */
    RoleProcess startCombined() throws Exception {
        CombinedConfig config = new CombinedConfig(
                new RolesConfig(),
                metaserver(),
                dataserver(node("data", ""), "disk", chunks, dataserverAdmin),
                gateway(""),
                "node.yaml");
        return keep(CombinedProcess.start(config, processEnvironment(), (_, _) -> {}));
    }

    private ProcessEnvironment processEnvironment() {
        return new ProcessEnvironment(environment, clock, new RemovedNodeExit(removal));
    }

    /** Sets the action that ends processes started from now on, once they learn that they were removed. */
    void onRemoval(Runnable end) {
        removal = end;
    }

    /** Gateways that start from now on read the dataserver's files; the others ask it for bytes. */
    void readFiles() {
        readFiles = true;
    }

    /** Applies to the nodes that are started from now on. */
    void trust(String network) {
        trustedNetworks = List.of(network);
    }

    /** Gateways that start from now on apply this file. */
    void declare(Path file) {
        declaredState = file.toString();
    }

    /** Starts a further gateway. Several threads may call this at once, and the caller closes the result. */
    RoleProcess startOtherGateway(String name, String token) throws Exception {
        String yaml = """
                node: {name: %s, directory: '%s', metaservers: ['%s'], token: '%s'}
                s3.address: 127.0.0.1:%d
                admin.address: 127.0.0.1:0
                shutdown.drain: 0s
                declared-state: '%s'
                """.formatted(name, directory.resolve(name), rpc, token, freePort(), declaredState);
        return GatewayProcess.start(
                ConfigLoader.load(GatewayConfig.class, new ConfigSource(name, yaml, Map.of(), Set.of())),
                processEnvironment());
    }

    private synchronized int freePort() throws IOException {
        return free().port();
    }

    /** Gateways that start from now on announce alarms in this way. */
    void announceAlarms(AlarmsConfig config) {
        alarms = config;
    }

    /** Gateways that start from now on serve SFTP. */
    void serveSftp() {
        sftp = new SftpConfig(Optional.of(new HostPort("127.0.0.1", 0)), List.of());
    }

    /** The admin addresses of the gateway, the metaserver and the dataserver. */
    List<HostPort> adminAddresses() {
        return List.of(gatewayAdmin, metaserverAdmin, dataserverAdmin);
    }

    /** Stops the process that was started first, which is the metaserver. */
    void stopFirst() {
        processes.removeLast().close();
    }

    /** Processes that start from now on aren't told the root account's key pair. */
    void forgetRootKeys() {
        environment = Map.of();
    }

    /** Sets the root key for the requests of this class, which a renewal replaces. */
    void signWith(String accessKey, String secretKey) {
        root = new RootCredentials(accessKey, secretKey, false);
    }

    /** Stops what was started last. */
    void stopLast() {
        processes.pop().close();
    }

    void stop() {
        while (!processes.isEmpty()) {
            processes.pop().close();
        }
    }

    /** Sets the clock from now on, also for signing requests. */
    void setClock(WallClock other) {
        clock = other;
    }

    /** The processes that start from now on are reached at other ports of another host. */
    void move(String host) throws IOException {
        rpc = new HostPort(host, free().port());
        raft = new HostPort(host, free().port());
        chunks = new HostPort(host, free().port());
        s3Address = new HostPort(host, free().port());
    }

    HostPort s3Address() {
        return s3Address;
    }

    List<HostPort> addresses() {
        return List.of(rpc, chunks, s3Address);
    }

    MetaserverConfig metaserver() throws IOException {
        MetaserverConfig defaults = new MetaserverConfig();
        return new MetaserverConfig(
                node("meta", ""),
                true,
                new Listen(rpc, ""),
                new Listen(raft, ""),
                new AdminConfig(metaserverAdmin),
                new MetaserverConfig.Founding("replica-1", "default", 1),
                defaults.liveness(),
                defaults.split(),
                defaults.memory(),
                defaults.scrubPeriod(),
                tracing,
                defaults.lifecycle(),
                defaults.backup(),
                defaults.recovery(),
                defaults.audit(),
                defaults.outbound(),
                defaults.locks(),
                defaults.switches(),
                defaults.clusterSettings(),
                defaults.given());
    }

    private DataserverConfig dataserver(NodeConfig node, String disk, HostPort chunksAt, HostPort adminAt) {
        DataserverConfig defaults = new DataserverConfig();
        return new DataserverConfig(
                node,
                List.of(directory.resolve(disk).toString()),
                defaults.diskClasses(),
                new Listen(chunksAt, ""),
                new AdminConfig(adminAt),
                defaults.scrubPeriod(),
                defaults.crossCheckPeriod(),
                defaults.indexDirectory(),
                defaults.repair(),
                tracing,
                defaults.given());
    }

    private GatewayConfig gateway(String token) {
        GatewayConfig defaults = new GatewayConfig();
        ConsoleSettings console = new ConsoleSettings();
        return new GatewayConfig(
                node("gate", token),
                defaults.s3().withAddress(s3Address),
                "",
                new AdminConfig(
                        gatewayAdmin,
                        new ConsoleSettings(
                                "", console.sessionLife(), console.sessionLimit(), List.of("127.0.0.0/8", "::1"))),
                defaults.tls(),
                readFiles,
                DataSize.ofBytes(0),
                defaults.packAfter(),
                defaults.metadata(),
                defaults.memory(),
                defaults.cache(),
                defaults.encryption(),
                tracing,
                new GatewayConfig.Shutdown(drain),
                declaredState,
                defaults.audit(),
                alarms,
                sftp,
                defaults.outbound(),
                defaults.locks(),
                defaults.switches(),
                defaults.federation(),
                defaults.swift(),
                defaults.clusterSettings(),
                defaults.given());
    }

    NodeConfig node(String name, String token) {
        return new NodeConfig(
                name,
                "site/rack/" + name,
                directory.resolve(name).toString(),
                List.of(rpc),
                token,
                "",
                trustedNetworks);
    }

    String token(String role) throws Exception {
        try (AdminClient client = admin()) {
            return client.post(Map.of("role", role), "tokens").path("token").asString();
        }
    }

    /** The metaserver's. */
    AdminClient admin() {
        return new AdminClient(
                URI.create("http://" + metaserverAdmin),
                root.accessKey(),
                root.secretKey(),
                Trust.SYSTEM,
                () -> clock.now());
    }

    /** A port below the ephemeral range, so that no outgoing connection takes it before its server starts. */
    private HostPort free() throws IOException {
        while (true) {
            int port = ThreadLocalRandom.current().nextInt(10_000, 32_000);
            try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                if (taken.add(port)) {
                    return new HostPort("127.0.0.1", port);
                }
            } catch (BindException inUse) {
                // The next round tries another one.
            }
        }
    }

    /** A signed S3 request. */
    HttpResponse<byte[]> request(String method, String path, byte[] body, Header... more)
            throws IOException, InterruptedException {
        return request(
                new RequestSigner(root.accessKey(), Secret.of(root.secretKey()), "us-east-1", "s3"),
                method,
                path,
                body,
                more);
    }

    HttpResponse<byte[]> request(RequestSigner sender, String method, String path, byte[] body, Header... more)
            throws IOException, InterruptedException {
        Request toSign =
                new Request(method, path, path, QueryParameters.EMPTY, Headers.of("Host", s3.getAuthority()), null);
        HttpRequest.Builder request = HttpRequest.newBuilder(s3.resolve(path))
                .timeout(Duration.ofSeconds(30))
                .method(method, HttpRequest.BodyPublishers.ofByteArray(body));
        for (Header line : sender.sign(toSign, RequestSigner.UNSIGNED_PAYLOAD, clock.millis())
                .headers()) {
            if (!line.name().equals("Host")) {
                request.header(line.name(), line.value());
            }
        }
        for (Header line : more) {
            request.header(line.name(), line.value());
        }
        return http.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
    }

    /** The status of the gateway's {@code /readyz}. */
    int readiness() throws IOException, InterruptedException {
        return http.send(
                        HttpRequest.newBuilder(URI.create("http://" + gatewayAdmin + "/readyz"))
                                .build(),
                        HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }

    /** Ends the gateway as SIGTERM does. */
    void endGateway() {
        processes.pop().close();
    }

    /** The text of a role's {@code /metrics}. */
    String metrics(String role) throws IOException, InterruptedException {
        HostPort admin = switch (role) {
            case "metaserver" -> metaserverAdmin;
            case "second metaserver" -> secondAdmin;
            case "dataserver" -> dataserverAdmin;
            case "gateway" -> gatewayAdmin;
            default -> throw new IllegalArgumentException(role);
        };
        return http.send(
                        HttpRequest.newBuilder(URI.create("http://" + admin + "/metrics"))
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .body();
    }

    @Override
    public void close() {
        stop();
        http.close();
    }
}
