package io.coffer.it.orchestration;

import static io.coffer.it.orchestration.Kubernetes.CHART;
import static io.coffer.it.orchestration.Kubernetes.PRODUCTION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.suite.Suite;
import io.coffer.it.identity.Daemon;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The Helm chart without a Kubernetes: its refusals, and its alert rules under promtool. */
@Tag(Suite.COUNTERPARTS)
final class HelmTemplateIT {
    private static final Path RULES = Path.of(CHART, "../../processes/src/main/resources/prometheus/coffer-rules.yml");
    private static final Path CASES = RULES.resolveSibling("coffer-rules-test.yml");

    @TempDir
    private Path temp;

    @BeforeEach
    void needsHelm() {
        Daemon.assumeOnPath("helm");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            replicas=2 | two pods cannot spare
            config.tls.enabled=true,tlsSecret= | config.tls.enabled needs tlsSecret
            extraEnv[0].name=COFFER_DISKS,extraEnv[0].value=/own | would replace COFFER_DISKS
            replicas=1 | persistence.disks needs replicas
            replicas=1,persistence.disks=null | a label in location needs replicas
            persistence.disks[1].name=hdd | the name hdd twice
            persistence.disks[1].class=ssd | no item of persistence.disks has that class
            podLabels.app\\.kubernetes\\.io/name=x | which the chart sets itself
            commonLabels.topology\\.kubernetes\\.io/zone=x | it would hide the node
            sftp.enabled=true,sftp.port=9100 | sftp.port is 9100
            sftp.enabled=true,swift.enabled=true,swift.port=8022 | swift.port is 8022
            sftp.enabled=true,config.sftp.address=:22 | remove config.sftp.address
            hosts.s3=null | need a name in hosts
            tlsRoute.enabled=false | nothing publishes
            hosts.swift={swift.example.org} | hosts.swift needs swift.enabled
            hosts.console={s3.example.org} | is in hosts.console and hosts.s3
            hosts.console={console.example.org} | networkPolicy.admins
            tlsRoute.parentRefs=null | tlsRoute.parentRefs
            tlsSecret= | tlsRoute needs tlsSecret
            httpRoute.enabled=true | tlsRoute or httpRoute, not both
            tlsRoute=null,httpRoute.enabled=true | httpRoute.parentRefs
            tlsRoute=null,httpRoute.enabled=true,httpRoute.parentRefs[0].name=g | needs httpRoute.backendValidation
            tlsRoute=null,httpRoute.enabled=true,httpRoute.parentRefs[0].name=g,httpRoute.backendValidation.hostname=h,tlsSecret= | backendValidation needs tlsSecret
            monitoring.serviceMonitor.enabled=false | monitoring.rules needs
            monitoring.serviceMonitor.tlsConfig=null | tlsConfig.serverName
            networkPolicy.monitoring=null | would block the ServiceMonitor
            """)
    void contradictionsAreRefusedWithTheirCause(String values, String cause) {
        assertThatThrownBy(() -> helm("template", "coffer", CHART, PRODUCTION, "--set=" + values))
                .hasMessageContaining(cause);
    }

    @Test
    void theNotesAskForTheAddressOfAPublishedSwift() throws Exception {
        String swift = "swift.enabled=true,hosts.swift={swift.example.org}";
        String url = "config.swift.url=https://swift.example.org";
        assertThat(notes(swift)).contains("Set config.swift.url");
        assertThat(notes(swift + "," + url)).doesNotContain("Set config.swift.url");
    }

    private String notes(String values) throws IOException, InterruptedException {
        return helm("install", "coffer", CHART, "--dry-run=client", PRODUCTION, "--set=" + values);
    }

    @Test
    void theRulesOfAPackagedChartFireForItsOwnReleaseUnderAnyName() throws Exception {
        Daemon.assumeOnPath("promtool");
        helm("package", CHART, "--version=1.0.0", "--destination=" + temp);
        helm("template", "archive", temp.resolve("coffer-1.0.0.tgz").toString(), PRODUCTION, "--output-dir=" + temp);
        String rendered = Files.readString(temp.resolve("coffer/templates/monitoring.yaml"));
        String job = "coffer/store/archive";
        assertThat(rendered).contains("targetLabel: job, replacement: \"" + job + "\"", "\\\"panels\\\"");
        Files.writeString(
                temp.resolve("coffer-rules.yml"),
                rendered.replaceFirst("(?s).*kind: PrometheusRule.*?\nspec:\n(.*?)(\n---.*|$)", "$1"));

        // Each case of the plain rules has a job that answers, or else the rule for absent pods would fire.
        String absent = "      - {series: 'up{job=\"" + job + "\", instance=\"other\"}', values: 1x1000}\n";
        StringBuilder cases = new StringBuilder();
        for (String one : Files.readString(CASES).split("(?m)^(?=  - name: )", -1)) {
            String own = one.replaceAll("job=\"coffer[^\"]*\"", "job=\"" + job + "\"")
                    .replaceAll("job: coffer[\\w-]*", "job: " + job);
            cases.append(one.contains("'up{") ? own : own.replace("input_series:\n", "input_series:\n" + absent));
        }
        promtool(cases + """

                  - name: All pods are gone, and another release has an alarm
                    interval: 1m
                    input_series:
                      - {series: 'up{job="coffer/store/archive", instance="archive-coffer-0-gateway"}', values: 1 1 stale}
                      - {series: 'up{job="coffer/store/other", instance="other-coffer-0-gateway"}', values: 1x10}
                      - {series: 'coffer_alarm_causes{job="coffer/store/other", kind="node_down", severity="critical"}', values: 1x10}
                    promql_expr_test:
                      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
                        eval_time: 8m
                        exp_samples:
                          - {labels: '{alertname="CofferAllProcessesDown", job="coffer/store/archive"}', value: 1}
                """);
    }

    /** The Prometheus Operator names a job after the service, unless a monitor replaces the name. */
    @Test
    void thePlainRulesFireForAJobThatIsNamedAfterAService() throws Exception {
        Daemon.assumeOnPath("promtool");
        Files.copy(RULES, temp.resolve("coffer-rules.yml"));
        promtool(Files.readString(CASES)
                .replace("job=\"coffer\"", "job=\"archive-coffer-metrics\"")
                .replaceAll("job: coffer(?![\\w-])", "job: archive-coffer-metrics"));
    }

    private void promtool(String cases) throws IOException, InterruptedException {
        Files.writeString(temp.resolve("cases.yml"), cases);
        assertThat(Helm.run(temp, Map.of(), List.of("promtool", "test", "rules", "cases.yml")))
                .contains("SUCCESS");
    }

    private String helm(String... arguments) throws IOException, InterruptedException {
        return Helm.helm(temp, temp.resolve("no-cluster"), arguments);
    }
}
