package io.coffer.deploy.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.coffer.common.config.ConfigLoader;
import io.coffer.common.config.ConfigSource;
import io.coffer.common.io.CloseStack;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.rpc.NodeIdentity;
import io.coffer.common.suite.Suite;
import io.coffer.common.time.WallClock;
import io.coffer.deploy.cli.admin.AdminCommand;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.config.CombinedConfig;
import io.coffer.deploy.config.ServerConfig;
import io.coffer.deploy.single.AcceptedLosses;
import io.coffer.deploy.single.CofferServer;
import io.coffer.gateway.access.auth.RequestSigner;
import io.coffer.gateway.access.auth.Secret;
import io.coffer.gateway.access.request.QueryParameters;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.core.http.Header;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.outbound.Trust;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A real Prometheus scrapes stores with the files of {@code coffer admin scrape-config}, and evaluates the rules and the dashboard. */
@Tag(Suite.COUNTERPARTS)
class ScrapeConfigTest {
    private static final Path PROMETHEUS = Path.of("/usr/bin/prometheus");
    private static final Map<String, String> KEYS = Map.of(
            "COFFER_ROOT_ACCESS_KEY", SmallCluster.ACCESS_KEY, "COFFER_ROOT_SECRET_KEY", SmallCluster.SECRET_KEY);

    /** A host as {@code coffer setup} configures it. */
    private static final String HOST = """
            roles: [%2$s]
            node: {name: %1$s, location: site/rack/%1$s, directory: '%3$s', metaservers: ['%4$s'], token: '%5$s'}
            initialize: %6$s
            founding: {protection: replica-1}
            disks: ['%3$s-disk']
            shutdown.drain: 0s
            tls: {enabled: true, certificate: '%3$s/gateway/keys/%7$s', key: '%3$s/gateway/keys/%7$s'}
            """;

    @TempDir
    private Path directory;

    @AutoClose
    private final CloseStack resources = new CloseStack();

    private final Map<String, String> addresses = new HashMap<>();

    @BeforeEach
    void needsPrometheus() {
        assumeTrue(Files.isExecutable(PROMETHEUS), "Prometheus is not installed");
    }

    @Test
    void aClusterIsScrapedWholeWhileHostsComeAndGo() throws Exception {
        CombinedProcess first = startHost("one", "metaserver, gateway, dataserver", "");
        URI console = first.console().orElseThrow();
        Path trusted = Files.writeString(directory.resolve("ca.pem"), authority());
        Trust trust = Trust.ofFile(trusted.toString());
        AdminClient admin = resources.add(new AdminClient(
                console, SmallCluster.ACCESS_KEY, SmallCluster.SECRET_KEY, trust, InstantSource.system()));
        admin.send("PUT", Map.of("policy", "replica-1"), "tiers", "COLD");
        HttpClient http = resources.add(
                HttpClient.newBuilder().sslContext(trusting(trusted)).build());
        assertThat(put(http, "/photos", 0)).isEqualTo(200);
        assertThat(put(http, "/photos/key", 100_000)).isEqualTo(200);
        assertThat(put(http, "/absent/key", 1)).isEqualTo(404);
        startHost("disks", "dataserver", token(admin, "dataserver"));
        CombinedProcess second = startHost("two", "gateway", token(admin, "gateway"));

        Path written = directory.resolve("written");
        scrapeConfig("--admin", console.toString(), "--ca", trusted.toString(), "--directory", written.toString());
        Path files = Files.move(written, directory.resolve("elsewhere"));
        startPrometheus(files);

        eventually(() -> assertThat(labels("coffer_node_scraped == 1", "source"))
                .containsExactlyInAnyOrder(
                        "one-gateway", "one-metaserver", "one-dataserver", "two-gateway", "disks-dataserver"));
        assertThat(labels("process_cpu_usage{cluster='test'}", "instance"))
                .containsExactlyInAnyOrder("one", "two", "disks");
        assertThat(labels("coffer_disk_total_bytes", "instance")).containsExactlyInAnyOrder("one", "disks");
        eventually(() -> assertThat(labels("coffer_bucket_size_bytes == 100000", "bucket"))
                .containsExactly("photos"));
        assertThat(get(http, console.resolve("/metrics")))
                .as("the released path keeps its content")
                .contains("coffer_s3_requests_available")
                .doesNotContain("coffer_raft_", "coffer_disk_total_bytes", "photos", "source=");
        assertRulesAndDashboardWork(files);

        second.close();
        startHost("three", "gateway", token(admin, "gateway"));

        eventually(() -> assertThat(labels("coffer_node_scraped == 1", "instance"))
                .containsExactlyInAnyOrder("one", "one", "one", "three", "disks"));
        eventually(() -> {
            assertThat(labels("up == 0", "instance")).containsExactly(address("two admin"));
            assertThat(labels("ALERTS", "alertname")).containsExactly("CofferWarning");
        });
        JsonNode alert = api("alerts").path("alerts").path(0);
        assertThat(alert.path("labels").path("cluster").asString()).isEqualTo("test");
        assertThat(alert.path("labels").path("subject").asString()).contains("two");
        URI runbook = URI.create(alert.path("annotations").path("runbook_url").asString());
        assertThat(get(http, runbook)).contains("<section id=\"" + runbook.getFragment() + "\"><h2>CofferWarning");
    }

    private void assertRulesAndDashboardWork(Path files) throws IOException {
        // A healthy cluster has no failed request, so that selector is tried with the successful ones. SharesIT scrapes
        // a file gateway.
        List<String> selectors = AlertRulesTest.all(
                "\\b((?:coffer_(?!share_)\\w+|up(?=\\{))(?:\\{[^}]*})?)",
                Files.readString(files.resolve("coffer-rules.yml")).replace("status=\"5xx\"", "status=\"2xx\""));
        JsonNode dashboard = JsonMapper.shared().readTree(Files.readString(files.resolve("coffer.json")));
        List<String> queries = dashboard.findValuesAsString("expr").stream()
                .map(query -> query.replace("$__rate_interval", "1m").replace("$job", "coffer-test"))
                .toList();
        assertThat(queries).isNotEmpty();
        eventually(() -> {
            for (String selector : selectors) {
                assertThat(query(selector)).as(selector).isNotEmpty();
            }
            for (String query : queries) {
                // The table of alarms has rows only for active ones.
                assertThat(query(query.replace("$cluster", "test").replaceFirst(" > 0$", "")))
                        .as(query)
                        .isNotEmpty();
            }
            assertThat(api("rules").findValuesAsString("health")).isNotEmpty().containsOnly("ok");
        });
        for (String query : queries) {
            assertThat(query(query.replace("$cluster", "other"))).as(query).isEmpty();
        }
        assertThat(query("ALERTS{alertstate='firing'}")).isEmpty();
    }

    @Test
    void aSingleNodeIsScrapedWithItsOwnCertificate() throws Exception {
        String yaml = "{directories: ['%s'], s3.address: '127.0.0.1:0', admin.address: '%s', tls.enabled: true}"
                .formatted(directory.resolve("data"), address("admin"));
        resources.add(CofferServer.start(
                ConfigLoader.load(ServerConfig.class, new ConfigSource("server", yaml, Map.of(), Set.of())),
                KEYS,
                AcceptedLosses.NONE));

        startPrometheus(savePrinted(
                "--admin",
                "https://" + address("admin"),
                "--ca",
                directory.resolve("data/keys/certificate.pem").toString()));

        eventually(() -> assertThat(labels(
                        "coffer_raft_term{group='0'} or coffer_disk_total_bytes or coffer_s3_requests_available",
                        "instance"))
                .hasSize(3)
                .containsOnly(address("admin")));
    }

    @Test
    void theTokenDoesNotOverrideTheListOfReaders() throws Exception {
        String yaml =
                "{directories: ['%s'], s3.address: '127.0.0.1:0', admin.address: '%s', admin.console.metrics-from: [192.0.2.1]}"
                        .formatted(directory.resolve("data"), address("admin"));
        resources.add(CofferServer.start(
                ConfigLoader.load(ServerConfig.class, new ConfigSource("server", yaml, Map.of(), Set.of())),
                KEYS,
                AcceptedLosses.NONE));

        startPrometheus(savePrinted("--admin", "http://" + address("admin")));

        eventually(() -> assertThat(api("targets").findValuesAsString("lastError"))
                .singleElement()
                .asString()
                .contains("403"));
    }

    private Path savePrinted(String... options) throws IOException {
        Path files = Files.createDirectory(directory.resolve("elsewhere"));
        Files.writeString(files.resolve("prometheus.yml"), scrapeConfig(options));
        return files;
    }

    private CombinedProcess startHost(String name, String roles, String token) throws Exception {
        StringBuilder yaml = new StringBuilder(HOST.formatted(
                name, roles, directory.resolve(name), address("one rpc"), token, token.isEmpty(), NodeIdentity.FILE));
        for (String port : List.of("s3", "admin", "rpc", "raft", "chunks")) {
            yaml.append(port + ".address: " + address(name + " " + port) + "\n");
        }
        yaml.append("metaserver.admin: 127.0.0.1:0\ndataserver.admin: 127.0.0.1:0\n");
        return resources.add(CombinedProcess.start(
                CombinedConfig.load(new ConfigSource(name, yaml.toString(), Map.of(), Set.of())),
                new ProcessEnvironment(KEYS, WallClock.SYSTEM, new RemovedNodeExit(() -> {})),
                (_, _) -> {}));
    }

    private static String token(AdminClient admin, String role) throws Exception {
        return admin.post(Map.of("role", role), "tokens").path("token").asString();
    }

    private String authority() throws Exception {
        NodeIdentity identity = NodeIdentity.load(RealFileSystem.at(directory.resolve("one/gateway/keys")))
                .orElseThrow();
        return "-----BEGIN CERTIFICATE-----\n"
                + Base64.getMimeEncoder().encodeToString(identity.authority().getEncoded())
                + "\n-----END CERTIFICATE-----\n";
    }

    private static SSLContext trusting(Path pem) throws Exception {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        try (InputStream in = Files.newInputStream(pem)) {
            store.setCertificateEntry(
                    "ca", CertificateFactory.getInstance("X.509").generateCertificate(in));
        }
        TrustManagerFactory managers = TrustManagerFactory.getInstance("PKIX");
        managers.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, managers.getTrustManagers(), null);
        return context;
    }

    private int put(HttpClient http, String path, int bytes) throws Exception {
        Request toSign =
                new Request("PUT", path, path, QueryParameters.EMPTY, Headers.of("Host", address("one s3")), null);
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("https://" + address("one s3") + path))
                .PUT(HttpRequest.BodyPublishers.ofByteArray(new byte[bytes]));
        for (Header line : new RequestSigner(
                        SmallCluster.ACCESS_KEY, Secret.of(SmallCluster.SECRET_KEY), "us-east-1", "s3")
                .sign(toSign, RequestSigner.UNSIGNED_PAYLOAD, System.currentTimeMillis())
                .headers()) {
            if (!line.name().equals("Host")) {
                request.header(line.name(), line.value());
            }
        }
        return http.send(request.build(), HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }

    private static String get(HttpClient http, URI uri) throws Exception {
        return http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }

    private String scrapeConfig(String... options) {
        String[] words = Stream.concat(Stream.of("scrape-config", "--name", "test"), Stream.of(options))
                .toArray(String[]::new);
        StringWriter printed = new StringWriter();
        assertThat(new AdminCommand(KEYS, directory.toFile(), directory.toFile())
                        .commandLine(words)
                        .setOut(new PrintWriter(printed))
                        .execute(words))
                .isZero();
        return printed.toString();
    }

    /** Only the intervals are changed. */
    private void startPrometheus(Path files) throws IOException {
        Path configuration = files.resolve("prometheus.yml");
        Files.writeString(
                configuration,
                "global: {evaluation_interval: 2s}\n"
                        + Files.readString(configuration).replaceAll("(_interval|_timeout): \\d+s", "$1: 3s"));
        Process prometheus = new ProcessBuilder(
                        PROMETHEUS.toString(),
                        "--config.file=" + configuration,
                        "--storage.tsdb.path=" + directory.resolve("series"),
                        "--log.level=warn",
                        "--web.listen-address=" + address("prometheus"))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        resources.<AutoCloseable>add(() -> prometheus.destroyForcibly().waitFor());
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(Duration.ofSeconds(90))
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(assertion);
    }

    /** A port below the ephemeral range, so that no outgoing connection takes it before its server starts. */
    private String address(String use) throws IOException {
        while (!addresses.containsKey(use)) {
            int port = ThreadLocalRandom.current().nextInt(10_000, 32_000);
            try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                if (!addresses.containsValue("127.0.0.1:" + port)) {
                    addresses.put(use, "127.0.0.1:" + port);
                }
            } catch (BindException inUse) {
                // The next round tries another one.
            }
        }
        return addresses.get(use);
    }

    private List<String> labels(String expression, String label) throws IOException {
        return query(expression)
                .valueStream()
                .map(series -> series.path("metric").path(label).asString())
                .toList();
    }

    private JsonNode query(String expression) throws IOException {
        return api("query?query=" + URLEncoder.encode(expression, StandardCharsets.UTF_8))
                .path("result");
    }

    private JsonNode api(String path) throws IOException {
        try (InputStream answer = URI.create("http://" + address("prometheus") + "/api/v1/" + path)
                .toURL()
                .openStream()) {
            return JsonMapper.shared().readTree(answer.readAllBytes()).path("data");
        }
    }
}
