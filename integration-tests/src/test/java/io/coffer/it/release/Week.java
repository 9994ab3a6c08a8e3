package io.coffer.it.release;

import static io.coffer.it.release.Rack.await;
import static io.coffer.it.release.Rack.json;
import static io.coffer.it.release.Rack.note;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import tools.jackson.databind.JsonNode;

/** The machines, the page and the backups that all days of the worst week share. */
record Week(Rack rack, PageTypist typist, OfficeBackups backups) {
    /** Gives the backup programs the newest keys in the operator's directory, and the present authority. */
    void connectBackups() throws Exception {
        backups.use(newest("office"), newest("veeam"), rack.host(1).sh("cat files.key"), authority());
    }

    /** The lines that were last printed for a backup target. */
    String newest(String target) throws Exception {
        return rack.host(1).sh("cat $(ls -t " + target + "*.env | sed -n 1p)");
    }

    String authority() throws Exception {
        return rack.host(1).sh("cat /etc/coffer/ca.pem");
    }

    /**
     * Waits until all hosts and their two disks are healthy, and then for a backup if they are running.
     *
     * @param lastingAlarms the kinds or subjects of the alarms that may remain
     */
    void awaitHealth(String... lastingAlarms) throws Exception {
        List<String> lasting = List.of(lastingAlarms);
        await(() -> {
            JsonNode status = json(rack.admin("status --json"));
            assertThat(status.path("alarms"))
                    .as("%s", status.path("alarms"))
                    .allMatch(alarm -> lasting.contains(alarm.path("kind").asString())
                            || lasting.stream().anyMatch(alarm.path("subject").asString()::contains));
            assertThat(status.path("redundancy").asString()).isEqualTo("WHOLE");
            assertThat(status.path("healthyDisks").asInt())
                    .isEqualTo(2 * rack.numbers().size());
            assertThat(status.path("failedDisks").asInt()).isZero();
            assertThat(rack.holders()).hasSize(1);
        });
        note("healthy");
        backups.awaitRun();
    }
}
