package io.coffer.deploy.cli.admin.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.deploy.cli.admin.AdminCommandFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ScrapeConfigCommandTest extends AdminCommandFixture {
    @BeforeEach
    void aClusterOfTwoHosts() {
        answers.put("POST /v1/scrape-config", """
                {"clusterId": "12345678-0000", "singleNode": false, "token": "0.secret", "limited": true,
                 "authority": "-----BEGIN CERTIFICATE-----\\nAAAA\\n-----END CERTIFICATE-----\\n",
                 "targets": [{"address": "a:9001", "secure": true, "up": false, "loopback": false},
                             {"address": "b:9001", "secure": true, "up": true, "loopback": false}]}""");
    }

    @Test
    void thePrintedFormHasTheAuthorityAndBeginsWithARunningHost() {
        assertThat(run("scrape-config")).isZero();

        assertThat(out.toString())
                .contains(
                        "job_name: coffer-12345678",
                        "ca_file: prometheus.yml",
                        "\n---\n-----BEGIN CERTIFICATE-----\nAAAA\n")
                .containsSubsequence("https://b:9001/metrics/targets", "https://a:9001/metrics/targets");
        assertThat(err.toString()).contains("admin.console.metrics-from");
    }

    @Test
    void aForeignConfigurationIsKeptAndNoTokenIsRevoked() throws IOException {
        Path foreign = Files.writeString(working.resolve("prometheus.yml"), "scrape_configs: []\n");

        assertThat(run("scrape-config", "--new-token", "--directory", working.toString()))
                .isEqualTo(1);

        assertThat(foreign).hasContent("scrape_configs: []");
        assertThat(requests).isEmpty();
    }
}
