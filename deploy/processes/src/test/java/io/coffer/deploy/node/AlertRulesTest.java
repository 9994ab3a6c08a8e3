package io.coffer.deploy.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.coffer.common.suite.GeneratedPage;
import io.coffer.common.suite.Sources;
import io.coffer.common.suite.Suite;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the alert rules against the manual and promtool, and generates their descriptions and the page of runbooks from the manual. */
class AlertRulesTest {
    private static final Path PROMTOOL = Path.of("/usr/bin/promtool");
    private static final String RULES = "deploy/processes/src/main/resources/prometheus/coffer-rules.yml";
    private static final Pattern LINK = Pattern.compile("\\[([^]]+)]\\(([^)]+)\\)");

    /** The runbooks of any host that Prometheus reaches now, or else the manual of the package. */
    private static final String RUNBOOKS =
            "{{ with query \"coffer_runbooks_info\" }}{{ . | sortByLabel \"url\" | first | label \"url\" }}{{ else }}file:///opt/coffer/docs/operate/alerts.md{{ end }}";

    /** A fault for each rule: a series, its first value, and its growth with each scrape. */
    private static final String LASTING_FAULTS = """
            coffer_alarm_causes{kind="a", subject="host", severity="critical"} 1
            coffer_alarms{kind="a", severity="critical"} 1
            coffer_alarm_causes{kind="b", subject="host", severity="warning"} 1
            coffer_alarms{kind="b", severity="warning"} 1
            coffer_alarm_causes{kind="approval_waiting", severity="warning"} 1
            coffer_map_revision{cluster="without-gateways"} 1
            up{instance="a"} 1
            up{instance="b"} 0
            up{cluster="down"} 0
            coffer_metadata_stopped{} 1
            coffer_metadata_damaged{} 1
            coffer_metadata_differs{} 1
            coffer_raft_term{} 0+5
            coffer_raft_follower_lag_entries{} 20000
            coffer_metadata_turned_away_total{} 0+1
            coffer_metadata_splits_undone_total{} 0+1
            coffer_backup_given_up_bytes_total{} 0+1
            coffer_disks_unopened{} 1
            coffer_disk_corruptions_total{} 0+1
            coffer_vault_token_left_seconds{} 60
            coffer_keystone_failures_total{} 0+1
            coffer_audit_failures_total{} 0+1
            coffer_audit_dropped_total{series="changes"} 0+1
            coffer_tier_failing{} 1
            coffer_events_lost_total{} 0+1
            coffer_job_late_seconds{name="replication"} 900
            coffer_inventory_failing{} 1
            coffer_pair_unreachable{} 1
            coffer_pair_behind_seconds{} 900
            coffer_share_dropped_files_total{} 0+1
            coffer_share_waiting_files{} 1
            coffer_s3_requests_seconds_count{status="5xx"} 0+1
            """;

    private final Path checkout = Sources.root();
    private final Path rules = checkout.resolve(RULES);
    private final Path cases = rules.resolveSibling("coffer-rules-test.yml");

    static List<String> all(String pattern, String text) {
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
    void everyAggregationKeepsClustersApart() throws IOException {
        assertThat(all("(?:by|on) \\(([^)]*)", Files.readString(rules)))
                .allMatch(labels -> labels.startsWith("job, cluster"));
    }

    @Test
    void everyRuleHasTheTextOfItsSectionAndALinkToIt() throws IOException {
        Map<String, String> sections = sections();
        String rendered = Pattern.compile("(?m)^( +)runbook: \\S+#(\\w+)\n")
                .matcher(Files.readString(rules).replaceAll("(?m)^ +(description|runbook_url): .*\n", ""))
                .replaceAll(line -> {
                    String section = sections.entrySet().stream()
                            .filter(one -> one.getKey().equalsIgnoreCase(line.group(2)))
                            .findFirst()
                            .orElseThrow()
                            .getValue();
                    String text = LINK.matcher(section).replaceAll("$1").replace("'", "''");
                    return Matcher.quoteReplacement(line.group(1) + "description: '" + text + "'\n" + line.group()
                            + line.group(1) + "runbook_url: '" + RUNBOOKS + "#" + line.group(2) + "'\n");
                });
        GeneratedPage.assertCurrent("../" + RULES, rendered);
    }

    @Test
    void gatewaysServeTheSections() throws IOException {
        StringBuilder page = new StringBuilder("""
                <!doctype html>
                <!-- AlertRulesTest generates this page from docs/operate/alerts.md. -->
                <html lang="en">
                <title>Runbooks of the alerts</title>
                <meta name="viewport" content="width=device-width">
                <style>body { font: 1rem/1.5 sans-serif; max-width: 48rem; margin: auto; padding: 1rem } :target { outline: 2px solid; outline-offset: .5rem }</style>
                <h1>Runbooks of the alerts</h1>
                <p>The pages in parentheses belong to the manual, which is in <code>/opt/coffer/docs</code> on every host.</p>
                """);
        sections().forEach((alert, text) -> {
            String html = LINK.matcher(text.replace("&", "&amp;").replace("<", "&lt;"))
                    .replaceAll(link ->
                            "$1 (<i>" + Path.of("operate", link.group(2)).normalize() + "</i>)")
                    .replaceAll("`([^`]+)`", "<code>$1</code>");
            page.append("<section id=\"%s\"><h2>%s</h2><p>%s</p></section>\n"
                    .formatted(alert.toLowerCase(Locale.ROOT), alert, html));
        });
        GeneratedPage.assertCurrent("../gateway/admin/src/main/resources/runbooks.html", page.toString());
    }

    /** The text of each alert's section in the manual, as one line. */
    private Map<String, String> sections() throws IOException {
        Map<String, String> sections = new LinkedHashMap<>();
        Stream.of(Files.readString(checkout.resolve("docs/operate/alerts.md")).split("(?m)^### ", -1))
                .skip(1)
                .map(section -> section.strip().split("\n", 2))
                .forEach(parts -> sections.put(parts[0], parts[1].strip().replaceAll("\\s+", " ")));
        return sections;
    }

    @Test
    @Tag(Suite.COUNTERPARTS)
    void promtoolPassesAllCases() throws Exception {
        assertPasses(cases);
    }

    @ParameterizedTest
    @ValueSource(ints = {15, 90, 170, 290, 300})
    @Tag(Suite.COUNTERPARTS)
    void everyLastingFaultFiresOneAlertWithoutGapsAtAnyScrapeInterval(int seconds, @TempDir Path temp)
            throws Exception {
        int minutes = 400;
        String series = LASTING_FAULTS.replaceAll(
                "(?m)^(\\w+)\\{(.*)} (\\S+)$",
                "      - {series: '$1{job=\"coffer\", $2}', values: $3x" + minutes * 60 / seconds + "}");
        String firing = all("- alert: (\\w+)", Files.readString(rules)).stream()
                .filter(alert -> !alert.equals("CofferScrapesTooRare"))
                .map(alert -> "{labels: '{alertname=\"" + alert + "\"}', value: 30}")
                .collect(Collectors.joining(", "));

        assertPasses(Files.writeString(
                temp.resolve("cases.yml"), """
                rule_files: ['%s']
                evaluation_interval: 1m
                tests:
                  - interval: %ds
                    input_series:
                %s
                    promql_expr_test:
                      - expr: sum by (alertname) (count_over_time(ALERTS{alertstate="firing"}[29m30s]))
                        eval_time: %dm
                        exp_samples: [%s]
                """.formatted(rules.toAbsolutePath(), seconds, series, minutes, firing)));
    }

    private static void assertPasses(Path cases) throws Exception {
        assumeTrue(Files.isExecutable(PROMTOOL), "Prometheus is not installed");
        Process promtool = new ProcessBuilder(PROMTOOL.toString(), "test", "rules", cases.toString())
                .redirectErrorStream(true)
                .start();

        assertThat(promtool.getInputStream()).asString(StandardCharsets.UTF_8).contains("SUCCESS");
        assertThat(promtool.waitFor()).isZero();
    }
}
