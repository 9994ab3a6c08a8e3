package io.coffer.deploy.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.address.SharedAddresses;
import io.coffer.common.suite.GeneratedPage;
import io.coffer.common.suite.Sources;
import io.coffer.common.suite.Suite;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.config.AlarmsConfig;
import io.coffer.deploy.mount.ShareMetrics;
import io.coffer.deploy.observe.Metrics;
import io.coffer.gateway.feature.address.AddressMetrics;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the metrics that a cluster's processes export with their manual page and their dashboard. */
@Tag(Suite.FEATURES)
@Tag(Suite.CI)
class MetricsTest {
    private static final Pattern EXPORTED = Pattern.compile("^# TYPE (coffer_[a-z0-9_]+) ([a-z]+)$", Pattern.MULTILINE);
    private static final Pattern DOCUMENTED = Pattern.compile("^\\| `(coffer_[a-z0-9_]+)`.*", Pattern.MULTILINE);
    private static final Pattern USED = Pattern.compile("\\b((?:coffer|jvm|process|system)_[a-z0-9_]+)");

    private static Set<String> all(Pattern pattern, String text) {
        Set<String> found = new TreeSet<>();
        for (Matcher matcher = pattern.matcher(text); matcher.find(); ) {
            found.add(matcher.group(1));
        }
        return found;
    }

    /** The names of the samples: a histogram has several. */
    private static Set<String> samples(String scraped) {
        return scraped.lines()
                .filter(line -> !line.startsWith("#") && !line.isBlank())
                .map(line -> line.split("[{ ]", 2)[0])
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Test
    void everyMetricIsExplainedAndEveryoneOnTheDashboardIsThere(@TempDir Path directory) throws Exception {
        StringBuilder scraped = new StringBuilder();
        try (SmallCluster cluster = new SmallCluster(directory)) {
            cluster.stopLast();
            // No alarm lasts long enough to be posted.
            cluster.announceAlarms(new AlarmsConfig(
                    "Coffer",
                    Duration.ofDays(1),
                    Duration.ofDays(1),
                    new AlarmsConfig.Email(),
                    new AlarmsConfig.Webhook("http://" + cluster.s3Address(), "", "", "", "")));
            cluster.serveSftp();
            cluster.startGateway("");
            assertThat(cluster.request("PUT", "/bucket", new byte[0]).statusCode())
                    .isEqualTo(200);
            assertThat(cluster.request("PUT", "/bucket/key", new byte[100_000]).statusCode())
                    .isEqualTo(200);
            assertThat(cluster.request("GET", "/bucket/key", new byte[0]).statusCode())
                    .isEqualTo(200);
            assertThat(cluster.request("GET", "/bucket/none", new byte[0]).statusCode())
                    .isEqualTo(404);

            try (AdminClient client = cluster.admin()) {
                client.send("PUT", Map.of("lists", 1000), "buckets", "bucket", "rate-limit");
                client.send("PUT", Map.of("bytes", 1_000_000), "buckets", "bucket", "quota");
                client.send("PUT", Map.of("policy", "replica-1"), "tiers", "COLD");
            }
            await().until(() -> cluster.metrics("gateway").contains("coffer_tier_failing{class=\"COLD\"} 0"));
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> cluster.metrics("gateway").contains("coffer_quota_used"));
            await().until(() -> cluster.metrics("gateway")
                    .contains("coffer_rate_limit{kind=\"bucket\",name=\"bucket\",resource=\"lists\"} 1000"));

            await().atMost(Duration.ofMinutes(1))
                    .until(() ->
                            cluster.metrics("gateway").contains("coffer_bucket_size_bytes{bucket=\"bucket\"} 100000"));

            await().atMost(Duration.ofMinutes(1))
                    .until(() -> cluster.metrics("gateway").contains("coffer_capacity_class_bytes"));
            String metaserver = cluster.metrics("metaserver");
            assertThat(value(metaserver, "coffer_metadata_leads{group=\"0\"}")).isEqualTo(1);
            assertThat(value(metaserver, "coffer_metadata_leads{group=\"1\"}"))
                    .as("a group that came after the start")
                    .isEqualTo(1);
            assertThat(value(metaserver, "coffer_raft_members{group=\"1\"}")).isEqualTo(1);
            assertThat(value(metaserver, "coffer_raft_commit_index{group=\"1\"}"))
                    .isPositive();
            assertThat(value(metaserver, "coffer_raft_log_entries{group=\"1\"}"))
                    .isPositive();
            assertThat(value(metaserver, "coffer_raft_term{group=\"1\"}")).isPositive();
            assertThat(value(metaserver, "coffer_raft_follower_lag_entries{group=\"1\"}"))
                    .isZero();
            assertThat(value(metaserver, "coffer_heartbeat_age_seconds{node=\"data\",role=\"dataserver\"}"))
                    .isBetween(0.0, 10.0);
            assertThat(value(metaserver, "coffer_nodes{role=\"dataserver\",state=\"up\"}"))
                    .isEqualTo(1);
            assertThat(value(metaserver, "coffer_volumes{state=\"whole\"}")).isPositive();
            assertThat(value(metaserver, "coffer_volumes{state=\"degraded\"}")).isZero();
            String dataserver = cluster.metrics("dataserver");
            assertThat(value(dataserver, "coffer_chunks_requests_total")).isGreaterThanOrEqualTo(2);
            assertThat(value(dataserver, "coffer_chunks_write_budget_bytes")).isPositive();
            assertThat(value(dataserver, "coffer_catchup_members_behind")).isZero();
            assertThat(value(dataserver, "coffer_map_revision")).isPositive();
            String gateway = cluster.metrics("gateway");
            assertThat(value(gateway, "coffer_quota_used{kind=\"bucket\",name=\"bucket\",resource=\"bytes\"}"))
                    .isEqualTo(100_000);
            assertThat(value(gateway, "coffer_reads_hedged_total")).isZero();
            assertThat(value(gateway, "coffer_s3_requests_available")).isPositive();
            assertThat(value(gateway, "coffer_map_revision")).isPositive();
            assertThat(value(gateway, "coffer_admission_waiting{queue=\"policy_parses\"}"))
                    .isZero();
            assertThat(value(gateway, "coffer_request_slots{use=\"call_uploads\"}"))
                    .isZero();
            assertThat(value(gateway, "coffer_request_slots_limit{use=\"call_downloads\"}"))
                    .isEqualTo(256);
            assertThat(value(gateway, "coffer_request_slots_refused_total{use=\"connections\"}"))
                    .isZero();
            assertThat(metaserver)
                    .as("its admin API has a gateway that serves no S3")
                    .doesNotContain("coffer_reads_", "coffer_admission_");
            scraped.append(metaserver).append(dataserver).append(gateway);
        }

        try (Metrics shares = new Metrics()) {
            shares.observe(new ShareMetrics(List.of("files"), directory));
            shares.observe(
                    new AddressMetrics(() -> SharedAddresses.NONE.with("192.0.2.100", Optional.empty(), 0), _ -> true));
            scraped.append(shares.scrape());
        }
        String page = Files.readString(Sources.root().resolve("docs/reference/metrics.md"), StandardCharsets.UTF_8);
        assertThat(all(DOCUMENTED, page)).isEqualTo(all(EXPORTED, scraped.toString()));
        GeneratedPage.assertCurrent("reference/metrics.md", withCurrentRows(page, scraped.toString()));
        String dashboard = Files.readString(
                Sources.root().resolve("deploy/processes/src/main/resources/grafana/coffer.json"),
                StandardCharsets.UTF_8);
        assertThat(all(USED, dashboard)).isNotEmpty().isSubsetOf(samples(scraped.toString()));
    }

    /** The page chooses the table of each metric by a row that begins with its name. The rest of the row is generated. */
    private static String withCurrentRows(String page, String scraped) {
        Map<String, Surface.Metric> metrics = Surface.exported(scraped);
        return DOCUMENTED.matcher(page).replaceAll(row -> {
            Surface.Metric metric = metrics.get(row.group(1));
            assertThat(metric.help()).as("the description of %s", row.group(1)).isNotBlank();
            String labels = metric.labels().stream()
                    .filter(label -> !label.equals("le"))
                    .map(label -> "`" + label + "`")
                    .collect(Collectors.joining(", "));
            return Matcher.quoteReplacement(
                    "| `%s` | %s | %s | %s |".formatted(row.group(1), metric.type(), labels, metric.help()));
        });
    }

    private static double value(String scraped, String sample) {
        return scraped.lines()
                .filter(line -> line.startsWith(sample + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(sample.length() + 1)))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no " + sample));
    }
}
