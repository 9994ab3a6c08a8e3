package io.coffer.deploy.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.coffer.common.suite.Suite;
import io.coffer.deploy.cli.admin.AdminClient;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The rules in {@code deploy/prometheus}, checked against the manual, promtool and a Prometheus that scrapes a cluster. */
class AlertRulesTest {
    private static final Path PROMTOOL = Path.of("/usr/bin/promtool");
    private static final Path PROMETHEUS = Path.of("/usr/bin/prometheus");

    private final Path checkout = MetricsTest.checkout();
    private final Path rules = checkout.resolve("deploy/prometheus/coffer-rules.yml");
    private final Path cases = checkout.resolve("deploy/prometheus/coffer-rules-test.yml");

    private static List<String> all(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    @Test
    void everyRuleLinksToItsSectionAndHasACaseInWhichItFires() throws IOException {
        List<String> alerts = all("- alert: (\\w+)", Files.readString(rules));

        assertThat(alerts).isNotEmpty();
        assertThat(all("runbook: (\\S+)", Files.readString(rules)))
                .isEqualTo(alerts.stream()
                        .map(alert -> "docs/operate/alerts.md#" + alert.toLowerCase(Locale.ROOT))
                        .toList());
        assertThat(all("(?m)^### (\\w+)$", Files.readString(checkout.resolve("docs/operate/alerts.md"))))
                .isEqualTo(alerts);
        assertThat(all("labels: '\\{alertname=\"(\\w+)\"", Files.readString(cases)))
                .containsAll(alerts);
    }

    @Test
    @Tag(Suite.COUNTERPARTS)
    void promtoolPassesAllCases() throws Exception {
        assumeTrue(Files.isExecutable(PROMTOOL), "Prometheus is not installed");
        Process promtool = new ProcessBuilder(PROMTOOL.toString(), "test", "rules", cases.toString())
                .redirectErrorStream(true)
                .start();

        assertThat(promtool.getInputStream()).asString(StandardCharsets.UTF_8).contains("SUCCESS");
        assertThat(promtool.waitFor()).isZero();
    }

    @Test
    @Tag(Suite.COUNTERPARTS)
    void prometheusFindsEveryMetricOfTheRulesInACluster(@TempDir Path directory) throws Exception {
        assumeTrue(Files.isExecutable(PROMETHEUS), "Prometheus is not installed");
        // A healthy cluster has no failed request, so that selector is tried with the successful ones. SharesIT scrapes
        // a file gateway.
        List<String> selectors = all(
                "\\b((?:coffer_(?!share_)\\w+|up(?=\\{))(?:\\{[^}]*})?)",
                Files.readString(rules).replace("status=\"5xx\"", "status=\"2xx\""));
        try (SmallCluster cluster = new SmallCluster(directory)) {
            cluster.request("PUT", "/bucket", new byte[0]);
            try (AdminClient client = cluster.admin()) {
                client.send("PUT", Map.of("policy", "replica-1"), "tiers", "COLD");
            }
            Path configuration = Files.writeString(directory.resolve("prometheus.yml"), """
                    global: {scrape_interval: 2s, evaluation_interval: 2s}
                    rule_files: ['%s']
                    scrape_configs: [{job_name: coffer, static_configs: [{targets: %s}]}]
                    """.formatted(
                    rules,
                    cluster.adminAddresses().stream().map(at -> "'" + at + "'").toList()));
            String address = freeAddress();
            Process prometheus = new ProcessBuilder(
                            PROMETHEUS.toString(),
                            "--config.file=" + configuration,
                            "--storage.tsdb.path=" + directory.resolve("series"),
                            "--web.listen-address=" + address)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try {
                await().atMost(Duration.ofMinutes(2))
                        .pollInterval(Duration.ofSeconds(2))
                        .ignoreExceptionsInstanceOf(IOException.class)
                        .untilAsserted(() -> {
                            for (String selector : selectors) {
                                assertThat(query(address, selector))
                                        .as(selector)
                                        .isNotEmpty();
                            }
                            assertThat(get(address, "rules").findValuesAsString("health"))
                                    .isNotEmpty()
                                    .containsOnly("ok");
                        });
                assertThat(query(address, "ALERTS{alertstate=\"firing\"}")).isEmpty();
            } finally {
                prometheus.destroyForcibly().waitFor();
            }
        }
    }

    private static String freeAddress() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return "127.0.0.1:" + socket.getLocalPort();
        }
    }

    private static JsonNode query(String address, String expression) throws IOException {
        return get(address, "query?query=" + URLEncoder.encode(expression, StandardCharsets.UTF_8))
                .path("result");
    }

    private static JsonNode get(String address, String path) throws IOException {
        try (InputStream answer =
                URI.create("http://" + address + "/api/v1/" + path).toURL().openStream()) {
            return JsonMapper.shared().readTree(answer.readAllBytes()).path("data");
        }
    }
}
