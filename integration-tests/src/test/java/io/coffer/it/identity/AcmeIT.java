package io.coffer.it.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.config.ConfigException;
import io.coffer.common.config.ConfigLoader;
import io.coffer.common.config.ConfigSource;
import io.coffer.common.suite.Suite;
import io.coffer.common.time.WallClock;
import io.coffer.deploy.cli.admin.InProcessAdmin;
import io.coffer.deploy.config.DataserverConfig;
import io.coffer.deploy.config.GatewayConfig;
import io.coffer.deploy.config.MetaserverConfig;
import io.coffer.deploy.config.ServerConfig;
import io.coffer.deploy.node.DataserverProcess;
import io.coffer.deploy.node.GatewayProcess;
import io.coffer.deploy.node.MetaserverProcess;
import io.coffer.deploy.node.ProcessEnvironment;
import io.coffer.deploy.node.RemovedNodeExit;
import io.coffer.deploy.single.AcceptedLosses;
import io.coffer.deploy.single.CofferServer;
import io.coffer.gateway.access.auth.RequestSigner;
import io.coffer.gateway.access.auth.Secret;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.outbound.Outbound;
import io.coffer.gateway.core.outbound.Trust;
import io.coffer.gateway.core.outbound.WebAnswer;
import io.coffer.gateway.core.outbound.WebClient;
import io.coffer.it.OwnCluster;
import java.io.IOException;
import java.math.BigInteger;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.SSLSocket;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Certificates from a real pebble, for stores that run in the JVM of the test. */
@OwnCluster
@Tag(Suite.COUNTERPARTS)
class AcmeIT {
    private static final String ACCESS_KEY = "AKIACOFFERTEST000000";
    private static final String SECRET_KEY = "a-secret-for-tests";
    private static final Map<String, String> ROOT =
            Map.of("COFFER_ROOT_ACCESS_KEY", ACCESS_KEY, "COFFER_ROOT_SECRET_KEY", SECRET_KEY);
    private static final String S3 = "s3.coffer.test";
    private static final String BUCKET = "photos." + S3;
    private static final String SITE = "www.site.test";

    private final Deque<AutoCloseable> running = new ArrayDeque<>();

    @TempDir
    Path directory;

    private Pebble pebble;
    private int rpcPort;
    private int adminPort;

    private record Ports(int http, int https, int admin) {
        static Ports free() throws IOException {
            return new Ports(Daemon.freePort(), Daemon.freePort(), Daemon.freePort());
        }
    }

    @BeforeEach
    void prepare() throws Exception {
        Daemon.assumeInstalled("/usr/bin/pebble", "pebble");
        Daemon.assumeInstalled("/usr/bin/curl", "curl");
        pebble = keep(new Pebble(directory));
        rpcPort = Daemon.freePort();
        adminPort = Daemon.freePort();
    }

    @AfterEach
    void stop() throws Exception {
        while (!running.isEmpty()) {
            running.pop().close();
        }
    }

    @Test
    void threeGatewaysShareEachOrderThroughTheLossOfTheOrdererAndOfTheAuthority() throws Exception {
        Trust root = pebble.start(Duration.ofDays(90));
        Files.createFile(pebble.hookBarrier);
        startMetaserverAndDataserver();
        List<Ports> gateways = List.of(Ports.free(), Ports.free(), Ports.free());
        pebble.challenges.to(List.of(gateways.getFirst().http));
        GatewayProcess orderer = startGateway(gateways.getFirst(), token("gateway"));
        await().until(() -> !pebble.hookCalls().isEmpty());
        startGateway(gateways.get(1), token("gateway"));
        startGateway(gateways.get(2), token("gateway"));

        // The first gateway ends in the middle of the wildcard's order, and hands nothing over.
        pebble.challenges.to(List.of(gateways.get(1).http, gateways.get(2).http));
        end(orderer);
        Files.delete(pebble.hookBarrier);
        awaitCommonCertificate(gateways.subList(1, 3), BUCKET, root, BigInteger.ZERO);
        BigInteger first = awaitCommonCertificate(gateways.subList(1, 3), S3, root, BigInteger.ZERO);
        String record = " _acme-challenge." + S3 + ".";
        assertThat(pebble.hookCalls()).containsExactly("present" + record, "present" + record, "cleanup" + record);

        startGateway(gateways.getFirst(), "");
        assertThat(serial(gateways.getFirst().https, S3, root)).isEqualTo(first);
        pebble.challenges.to(gateways.stream().map(Ports::http).toList());
        createBucket(gateways.getFirst().https, root);
        admin("domain", "add", SITE, "site");
        awaitCommonCertificate(gateways, SITE, root, BigInteger.ZERO);
        for (Ports gateway : gateways) {
            assertThat(get(gateway.admin, "/metrics").text())
                    .containsPattern("(?m)^coffer_acme_challenges_total [1-9]");
        }
        assertThat(pebble.orders()).isEqualTo(3);
        assertThat(pebble.accounts()).isOne();

        // The authority has forgotten the account, and now issues certificates for 90 seconds.
        root = pebble.start(Duration.ofSeconds(90));
        admin("certificate", "renew", S3);
        await().until(() -> listed(S3).contains("FAILING"));
        admin("certificate", "renew", S3);
        BigInteger second = awaitCommonCertificate(gateways, S3, root, first);

        pebble.setReachable(false);
        await().until(() -> listed(S3).contains("the authority cannot be reached"));
        for (Ports gateway : gateways) {
            assertThat(serial(gateway.https, S3, root)).isEqualTo(second);
        }
        assertThat(admin("--json", "health")).contains("CERTIFICATE_ORDER_FAILED");
        pebble.setReachable(true);
        awaitCommonCertificate(gateways, S3, root, second);
        assertThat(pebble.orders()).isEqualTo(2);
        assertThat(pebble.accounts()).isOne();
        assertThat(listed(S3)).contains("VALID");
        assertThat(admin("--json", "health")).doesNotContain("CERTIFICATE_");
    }

    @Test
    void aSingleNodeReportsAFailedChallengeRetriesOnRequestAndKeepsItsCertificate() throws Exception {
        Trust root = pebble.start(Duration.ofDays(90));
        Ports ports = Ports.free();
        ServerConfig config = load(ServerConfig.class, """
                directories: ["%s"]
                s3: {address: "127.0.0.1:%d", domains: [%s], listen: {sites-http: "127.0.0.1:%d"}}
                admin: {address: "127.0.0.1:%d"}
                tls: {enabled: true, acme: {%s, names: [%s]}}
                """.formatted(
                        directory.resolve("data"), ports.https, S3, ports.http, ports.admin, pebble.settings(), S3));
        CofferServer server = keep(CofferServer.start(config, ROOT, AcceptedLosses.NONE));
        List<String> connection = List.of(
                "--admin",
                server.admin().toString(),
                "--ca",
                directory.resolve("data/keys/certificate.pem").toString());
        await().until(() -> admin(connection, "certificate", "list").contains("FAILING"));
        assertThat(admin(connection, "certificate", "list")).contains("/.well-known/acme-challenge/");
        assertThatThrownBy(() -> admin(connection, "certificate", "renew", SITE))
                .hasMessageContaining("no certificate for " + SITE);

        pebble.challenges.to(List.of(ports.http));
        admin(connection, "certificate", "renew", "S3.Coffer.Test.");
        BigInteger issued = awaitCommonCertificate(List.of(ports), S3, root, BigInteger.ZERO);
        await().ignoreExceptions().until(() -> serial(ports.admin, S3, root).equals(issued));
        assertThat(get(ports.http, "/.well-known/acme-challenge/other").status())
                .isEqualTo(404);

        end(server);
        pebble.setReachable(false);
        keep(CofferServer.start(config, ROOT, AcceptedLosses.NONE));
        assertThat(serial(ports.https, S3, root)).isEqualTo(issued);
        assertThat(admin(connection, "certificate", "list")).containsPattern("ACME .* VALID");
        assertThat(pebble.orders()).isEqualTo(2);
        assertThat(pebble.accounts()).isOne();
    }

    private void startMetaserverAndDataserver() throws Exception {
        keep(MetaserverProcess.start(
                load(MetaserverConfig.class, node("meta", "") + """
                initialize: true
                founding: {protection: replica-1, bucket-groups: 1}
                rpc: {address: "127.0.0.1:%d"}
                raft: {address: "127.0.0.1:%d"}
                admin: {address: "127.0.0.1:%d"}
                """.formatted(rpcPort, Daemon.freePort(), adminPort)),
                environment()));
        keep(DataserverProcess.start(
                load(
                        DataserverConfig.class,
                        node("data", token("dataserver"))
                                + """
                disks: ["%s"]
                chunks: {address: "127.0.0.1:%d"}
                admin: {address: "127.0.0.1:%d"}
                """.formatted(directory.resolve("disk"), Daemon.freePort(), Daemon.freePort())),
                environment()));
    }

    private GatewayProcess startGateway(Ports ports, String token) throws Exception {
        return keep(GatewayProcess.start(
                load(
                        GatewayConfig.class,
                        node("gateway-" + ports.http, token)
                                + """
                s3: {address: "127.0.0.1:%d", domains: [%s], transport: https-only, listen: {https: "127.0.0.1:%d"}}
                admin: {address: "127.0.0.1:%d"}
                shutdown: {drain: 0s}
                tls: {acme: {%s, names: [%s, "*.%s"], custom-domains: true}}
                """.formatted(ports.http, S3, ports.https, ports.admin, pebble.settings(), S3, S3)),
                environment()));
    }

    private String node(String name, String token) {
        return """
                node: {name: %s, location: site/rack/%s, directory: "%s", metaservers: ["127.0.0.1:%d"], token: "%s"}
                """.formatted(name, name, directory.resolve(name), rpcPort, token);
    }

    private static <R extends Record> R load(Class<R> type, String yaml) throws ConfigException {
        return ConfigLoader.load(type, new ConfigSource("test", yaml, Map.of(), Set.of()));
    }

    private static ProcessEnvironment environment() {
        return new ProcessEnvironment(ROOT, WallClock.SYSTEM, new RemovedNodeExit(() -> {}));
    }

    private <T extends AutoCloseable> T keep(T started) {
        running.push(started);
        return started;
    }

    private void end(AutoCloseable started) throws Exception {
        running.remove(started);
        started.close();
    }

    private String token(String role) throws IOException {
        return JsonMapper.shared()
                .readTree(admin("--json", "token", "create", "--role", role))
                .path("token")
                .asString();
    }

    private String listed(String name) throws IOException {
        return admin("certificate", "list")
                .lines()
                .filter(line -> line.startsWith("ACME") && line.contains(" " + name + " "))
                .findFirst()
                .orElse("");
    }

    private String admin(String... words) throws IOException {
        return admin(List.of("--admin", "http://127.0.0.1:" + adminPort), words);
    }

    private static String admin(List<String> connection, String... words) throws IOException {
        List<String> all = new ArrayList<>(connection);
        all.addAll(List.of(words));
        return InProcessAdmin.run(ROOT, all.toArray(String[]::new));
    }

    private static void createBucket(int port, Trust root) throws Exception {
        Request request = Request.parse("PUT", "/site", Headers.of("Host", S3, "Connection", "close"), null);
        StringBuilder head = new StringBuilder("PUT /site HTTP/1.1\r\nContent-Length: 0\r\n");
        new RequestSigner(ACCESS_KEY, Secret.of(SECRET_KEY), "us-east-1", "s3")
                .sign(request, RequestSigner.UNSIGNED_PAYLOAD, System.currentTimeMillis())
                .headers()
                .forEach(header -> head.append(header.name() + ": " + header.value() + "\r\n"));
        try (SSLSocket socket = root.secure(new Socket("127.0.0.1", port), S3)) {
            socket.getOutputStream().write((head + "\r\n").getBytes(StandardCharsets.US_ASCII));
            assertThat(socket.getInputStream())
                    .asString(StandardCharsets.US_ASCII)
                    .startsWith("HTTP/1.1 200");
        }
    }

    private static WebAnswer get(int port, String path) throws IOException {
        return new WebClient(Outbound.DEFAULT.configured(), Trust.SYSTEM, Duration.ofMinutes(1), 1 << 22)
                .get(URI.create("http://127.0.0.1:" + port + path), Map.of());
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofMinutes(3)).pollInterval(Duration.ofSeconds(1));
    }

    /** Waits until all gateways present the same certificate, which is not the former one. */
    private static BigInteger awaitCommonCertificate(List<Ports> gateways, String host, Trust root, BigInteger former) {
        BigInteger next = await().ignoreExceptions()
                .until(() -> serial(gateways.getFirst().https, host, root), found -> !found.equals(former));
        for (Ports gateway : gateways) {
            await().ignoreExceptions()
                    .until(() -> serial(gateway.https, host, root).equals(next));
        }
        return next;
    }

    /** Makes a handshake that verifies the chain and the host name. */
    private static BigInteger serial(int port, String host, Trust root) throws IOException {
        try (SSLSocket socket = root.secure(new Socket("127.0.0.1", port), host)) {
            BigInteger serial = ((X509Certificate) socket.getSession().getPeerCertificates()[0]).getSerialNumber();
            socket.getSession().invalidate();
            return serial;
        }
    }
}
