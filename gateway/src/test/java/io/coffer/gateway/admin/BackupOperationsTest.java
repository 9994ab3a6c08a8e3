package io.coffer.gateway.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.metadata.cluster.BackupNotes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class BackupOperationsTest extends AdminFixture {
    private static final String ORDER = "{\"location\":\"/backup\",\"key\":\"c2VjcmV0\",\"takeOver\":true}";

    private final List<Backups.Order> orders = new ArrayList<>();

    private final Backups backups = new Backups() {
        @Override
        public boolean begin(Order order) {
            orders.add(order);
            return orders.size() == 1;
        }

        @Override
        public Optional<Progress> last() {
            return orders.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new Progress("", "/backup", State.RUNNING, now, 5, 10, 0, ""));
        }
    };

    @Test
    void aClusterOfManyProcessesHasNone() {
        refused(run("GET", "/v1/backup", ""), 409, "ManyProcesses");
        refused(run("POST", "/v1/backup", ORDER), 409, "ManyProcesses");
    }

    @Test
    void oneRunsAtATimeAndSaysHowFarItIs() {
        service.offer(backups);
        refused(run("GET", "/v1/backup", ""), 404, "NoSuchBackup");
        refused(run("POST", "/v1/backup", "{}"), 400, "InvalidArgument");
        assertThat(ok("POST", "/v1/backup", ORDER).get("state").asString()).isEqualTo("RUNNING");
        assertThat(orders).containsExactly(new Backups.Order("/backup", "c2VjcmV0", true, "", "", "", ""));
        assertThat(orders.getFirst().toString()).doesNotContain("c2VjcmV0");
        refused(run("POST", "/v1/backup", ORDER), 409, "BackupRunning");
        assertThat(ok("GET", "/v1/backup", "").get("bytes").asLong()).isEqualTo(5);
    }

    @Test
    void theStatusSaysWhenTheNewestWasMade() {
        assertThat(ok("GET", "/v1/status", "").get("lastBackup").asString()).isEmpty();
        BackupNotes notes = new BackupNotes(UUID.randomUUID(), 1_700_000_000_000L);
        group.given().document(BackupNotes.NAME, notes.encode());
        assertThat(ok("GET", "/v1/status", "").get("lastBackup").asString()).isEqualTo("2023-11-14T22:13:20Z");
    }
}
