package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.Node;
import io.coffer.common.id.NodeId;
import io.coffer.common.job.JobKind;
import io.coffer.common.job.JobStore;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.value.NamedValue;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** How the reports of several processes combine into the status of a job. */
final class JobOperationsTest extends AdminFixture {

    private void reports(String name, Node.State liveness, String state, long done) throws Exception {
        NodeId id = new NodeId(UUID.randomUUID());
        group.given().node(new Node(id, Node.Role.METASERVER, name, "s/r/h", "h:1", "h:2", liveness, false));
        NamedValue.ofText(metadata, ValueNames.JOB_REPORT + id)
                .update(_ -> "1\nlifecycle\t" + state + "\t1\t" + done + "\t0\t0\t0\t\n");
    }

    private JsonNode lifecycle() {
        return ok("GET", "/v1/jobs/lifecycle", "");
    }

    @Test
    void aProcessThatIsDownIsLeftOut() throws Exception {
        reports("meta-1", Node.State.DOWN, "RUNNING", 1000);
        reports("meta-2", Node.State.UP, "IDLE", 0);
        reports("meta-3", Node.State.UP, "STANDBY", 0);
        JsonNode job = lifecycle();
        assertThat(job.get("state").asString()).isEqualTo("IDLE");
        assertThat(job.get("done").asLong()).isZero();
        assertThat(job.get("owners").valueStream().map(JsonNode::asString)).containsExactly("meta-2");
    }

    @Test
    void aResumedJobWithAnUnfinishedPassIsNotIdle() throws Exception {
        reports("meta-1", Node.State.UP, "PAUSED", 0);
        assertThat(lifecycle().get("state").asString()).isEqualTo("IDLE");

        reports("meta-2", Node.State.UP, "PAUSED", 1000);
        JobStore<?> store = new JobStore<>(metadata);
        store.setPaused(JobKind.LIFECYCLE, true);
        assertThat(lifecycle().get("state").asString()).isEqualTo("PAUSED");
        store.setPaused(JobKind.LIFECYCLE, false);
        assertThat(lifecycle().get("state").asString()).isEqualTo("RUNNING");
    }
}
