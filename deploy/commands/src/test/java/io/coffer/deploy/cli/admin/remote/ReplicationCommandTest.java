package io.coffer.deploy.cli.admin.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.deploy.cli.admin.AdminCommandFixture;
import org.junit.jupiter.api.Test;

final class ReplicationCommandTest extends AdminCommandFixture {
    private static final String STATUS =
            "{\"items\":[{\"bucket\":\"films\",\"destination\":\"west/films\",\"warnings\":[%s]}]}";

    @Test
    void theStatusSaysHowToClearAWarning() {
        answers.put("GET /v1/replication", STATUS.formatted(""));
        assertThat(run("replication", "status")).isZero();
        assertThat(out.toString()).doesNotContain("Warnings");

        answers.put("GET /v1/replication", STATUS.formatted("\"A finding.\""));
        assertThat(run("replication", "status")).isZero();
        assertThat(out.toString()).containsSubsequence("A finding.", "repeat 'coffer admin replication start'");
    }
}
