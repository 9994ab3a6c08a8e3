package io.coffer.deploy.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import com.sun.net.httpserver.HttpServer;
import io.coffer.common.suite.Suite;
import io.coffer.deploy.cli.admin.AdminCommand;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.config.AlarmsConfig;
import io.coffer.deploy.observe.SafeConsole;
import io.coffer.gateway.core.http.Header;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** An operator's commands for troubleshooting, on a cluster that gets sicker step by step. */
@Tag(Suite.FEATURES)
class SupportTest {
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final String PLANTED = "PlantedSecret0123456789";

    @TempDir
    Path directory;

    private final List<String> posted = new CopyOnWriteArrayList<>();
    private final List<String> secrets = new ArrayList<>(List.of(PLANTED, SmallCluster.SECRET_KEY));
    private final Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    private final SafeConsole log = new SafeConsole();
    private volatile int webhookStatus = 200;
    private String address = "";

    /** Tests have a log of their own, so this adds the appender of a process. */
    @BeforeEach
    void logAsAProcessDoes() {
        PatternLayoutEncoder encoder = new PatternLayoutEncoder();
        encoder.setContext(root.getLoggerContext());
        encoder.setPattern("%level %logger %msg%n");
        encoder.start();
        log.setContext(root.getLoggerContext());
        log.setEncoder(encoder);
        log.start();
        log.setOutputStream(OutputStream.nullOutputStream());
        root.addAppender(log);
    }

    @AfterEach
    void restoreLog() {
        root.detachAppender(log);
    }

    @Test
    void theCommandsWorkWhileNodesFail() throws Exception {
        HttpServer webhook = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        webhook.createContext("/", exchange -> {
            posted.add(exchange.getRequestHeaders().getFirst("Authorization")
                    + ' '
                    + new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            exchange.sendResponseHeaders(webhookStatus, -1);
            exchange.close();
        });
        webhook.start();
        try (SmallCluster cluster = new SmallCluster(directory)) {
            address = "http://" + cluster.adminAddresses().getFirst();
            assertThat(admin("alarm", "test")).contains("no destination for alarms");
            cluster.stopLast();
            String url = "http://127.0.0.1:" + webhook.getAddress().getPort() + '/' + PLANTED;
            cluster.announceAlarms(new AlarmsConfig(
                    "Lab",
                    Duration.ZERO,
                    Duration.ofHours(1),
                    new AlarmsConfig.Email(),
                    new AlarmsConfig.Webhook(url, PLANTED, "", "", "")));
            cluster.startGateway("");
            String token = cluster.token("dataserver");
            secrets.add(token);
            cluster.startDataserver("spare", token);

            changeLogLevels();
            testWebhook();
            trace(cluster);
            plantSecrets(cluster);
            cluster.stopLast();
            bundleWithoutOneNode();
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(admin("audit", "search", "--series", "changes"))
                            .contains("SetLogLevel", "ResetLogLevels", "TestAlarmDestinations", "StartTrace"));
            assertThat(admin("audit", "search")).contains("GetSupportBundle");

            cluster.stopFirst();
            await().atMost(PATIENCE)
                    .untilAsserted(() ->
                            assertThat(posted).anyMatch(body -> body.contains("\"kind\":\"METADATA_UNREACHABLE\"")));
            Map<String, String> reduced = bundle("reduced.zip");
            assertThat(reduced.get("README.txt")).contains("cannot serve admin requests");
            assertThat(reduced.get("metrics.txt"))
                    .contains("coffer_alarms{kind=\"metadata_unreachable\",severity=\"critical\"} 1");
        } finally {
            webhook.stop(0);
        }
    }

    private void changeLogLevels() {
        assertThat(admin("log-level", "set", "debug", "--node", "dat"))
                .contains("no node 'dat'; the nearest known is data");
        await().atMost(PATIENCE).until(() -> !admin("log-level", "list").contains("incomplete"));
        assertThat(admin("log-level", "set", "debug", "--logger", "io.cofer")).contains("no logger 'io.cofer'");
        assertThat(admin("log-level", "set", "debug", "--for", "2d")).contains("at most 1d");
        assertThat(admin("log-level", "set", "debug", "--node", "data").lines().skip(1))
                .singleElement()
                .asString()
                .matches("data +io.coffer +DEBUG .*");
    }

    private void testWebhook() {
        assertThat(admin("alarm", "test")).doesNotContain("not accepted");
        assertThat(posted.getLast()).startsWith("Bearer " + PLANTED).contains("\"test\":true", "[Lab] Test message");
        webhookStatus = 503;
        assertThat(admin("alarm", "test")).contains("not accepted");
        assertThat(admin("alarm", "destinations"))
                .contains("answers with status 503")
                .doesNotContain(PLANTED);
        webhookStatus = 200;
    }

    private void trace(SmallCluster cluster) throws Exception {
        cluster.request("PUT", "/photos", new byte[0]);
        CompletableFuture<String> trace = CompletableFuture.supplyAsync(
                () -> admin("trace", "--bucket", "photos", "--errors", "--limit", "1"), Thread::startVirtualThread);
        await().atMost(PATIENCE).pollInterval(Duration.ofMillis(500)).until(() -> {
            cluster.request("GET", "/other/key", new byte[0]);
            cluster.request("PUT", "/photos/fine", new byte[0]);
            cluster.request("GET", "/photos/%1B%5B2J%3FX-Amz-Signature%3D" + PLANTED, new byte[0]);
            return trace.isDone();
        });
        assertThat(trace.join())
                .contains(" gate ", "/photos/\\u{1b}[2J")
                .doesNotContain("\u001b", PLANTED, "/other", "/fine");
    }

    /** They pass through the gateway while it logs at the level DEBUG. */
    private void plantSecrets(SmallCluster cluster) throws Exception {
        try (AdminClient client = cluster.admin()) {
            client.post(Map.of("name", "lab"), "accounts");
            client.send("PUT", Map.of("password", PLANTED), "accounts", "lab", "password");
            secrets.add(client.post(Map.of("account", "lab"), "keys")
                    .required("secretKey")
                    .asString());
        }
        cluster.request("PUT", "/photos/content", PLANTED.getBytes(StandardCharsets.UTF_8));
        for (String header : List.of("x-amz-security-token", "x-amz-server-side-encryption-customer-key", "Cookie")) {
            cluster.request("GET", "/photos/content", new byte[0], new Header(header, PLANTED));
        }
        cluster.request("GET", "/photos/content?X-Amz-Signature=" + PLANTED, new byte[0]);
    }

    private void bundleWithoutOneNode() throws IOException {
        Map<String, String> files = bundle("support.zip");
        admin("log-level", "reset");

        assertThat(files.get("README.txt")).contains("- node spare: ").doesNotContain("- cluster/");
        assertThat(files).containsKeys("cluster/status.json", "cluster/health.json", "cluster/metaservers.json");
        assertThat(files.keySet())
                .filteredOn(name -> name.startsWith("cluster/"))
                .hasSize(15);
        for (String node : List.of("meta", "data", "gate")) {
            assertThat(files.get("nodes/" + node + "/version.txt")).contains("java: ");
            assertThat(files.get("nodes/" + node + "/settings.txt")).contains("node.name: " + node);
            assertThat(files.get("nodes/" + node + "/threads.txt")).contains("\"process-report-");
            assertThat(files.get("nodes/" + node + "/metrics.txt")).contains("coffer_map_revision");
        }
        assertThat(files.get("nodes/gate/log.txt")).contains("DEBUG", "PUT /photos/content");
        files.forEach((name, text) -> assertThat(text).as(name).doesNotContain(secrets));
        assertThat(admin("support", "bundle", directory.resolve("support.zip").toString()))
                .contains("exists already");
    }

    private Map<String, String> bundle(String name) throws IOException {
        Path file = directory.resolve(name);
        assertThat(admin("support", "bundle", file.toString())).contains("Saved " + file, "Missing: ");
        Map<String, String> files = new TreeMap<>();
        try (ZipFile zip = new ZipFile(file.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                files.put(
                        entry.getName(), new String(zip.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        return files;
    }

    /** Returns the command's output, followed by its failure. */
    private String admin(String... words) {
        List<String> line = new ArrayList<>(List.of(words));
        line.addAll(List.of(
                "--admin", address, "--access-key", SmallCluster.ACCESS_KEY, "--secret-key", SmallCluster.SECRET_KEY));
        StringWriter out = new StringWriter();
        new AdminCommand()
                .commandLine(words)
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(out))
                .setExecutionExceptionHandler((failure, _, _) -> {
                    out.append(failure.getMessage());
                    return 1;
                })
                .execute(line.toArray(String[]::new));
        return out.toString();
    }
}
