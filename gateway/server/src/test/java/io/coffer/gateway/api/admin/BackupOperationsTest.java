package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.backup.job.BackupJob;
import io.coffer.common.backup.job.BackupOrder;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.ValueNames;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

final class BackupOperationsTest extends AdminFixture {
    private static final String ORDER =
            "{\"location\":\"/backup\",\"key\":\"YSBsZW5ndGh5IHNlY3JldA==\",\"takeOver\":true}";
    private static final String HOURLY =
            "{\"location\":\"/backup\",\"key\":\"YSBsZW5ndGh5IHNlY3JldA==\",\"every\":\"1h\",\"last\":3}";
    private static final BackupJob.Progress DONE = new BackupJob.Progress(BackupJob.State.DONE, 9, 9, 9, "id", "");

    private final Node first = metaserver("meta-1");
    private final Node second = metaserver("meta-2");

    private static Node metaserver(String name) {
        return new Node(
                new NodeId(UUID.randomUUID()), Node.Role.METASERVER, name, "s/r/h", "h:1", "h:2", Node.State.UP, false);
    }

    @BeforeEach
    void haveMetaservers() {
        group.given().node(first);
        group.given().node(second);
        group.given().group(new MetadataGroup(GroupId.SYSTEM, List.of(first.id(), second.id())));
    }

    private BackupJob job() throws Exception {
        return backups.agenda().job().orElseThrow();
    }

    private JsonNode status() {
        return ok("GET", "/v1/status", "");
    }

    private void pass(Duration time) {
        now += time.toMillis();
    }

    @Test
    void oneRunsAtATimeAndSaysHowFarItIs() throws Exception {
        refused(run("GET", "/v1/backup", ""), 404, "NoSuchBackup");
        refused(run("POST", "/v1/backup", "{}"), 400, "InvalidArgument");
        assertThat(ok("POST", "/v1/backup", ORDER).get("state").asString()).isEqualTo("RUNNING");
        assertThat(job().order())
                .isEqualTo(new BackupOrder("/backup", "YSBsZW5ndGh5IHNlY3JldA==", true, "", "", "", "", "", "", ""));
        assertThat(job().toString()).doesNotContain("YSBsZW5ndGh5IHNlY3JldA==");
        refused(run("POST", "/v1/backup", ORDER), 409, "BackupRunning");

        assertThat(backups.report(job().number(), BackupJob.Progress.running(5, 10)))
                .isTrue();
        assertThat(ok("GET", "/v1/backup", "").get("bytes").asLong()).isEqualTo(5);
        assertThat(job().order().key()).isEmpty();
    }

    @Test
    void aJobWhoseMetaserverIsSilentFailsAndCantReportOverTheNextOne() throws Exception {
        long silent = ok("POST", "/v1/backup", ORDER).get("job").asLong();
        backups.report(silent, BackupJob.Progress.running(5, 10));
        pass(Duration.ofMinutes(1));
        assertThat(ok("GET", "/v1/backup", "").get("state").asString()).isEqualTo("FAILED");
        assertThat(status().get("backupProblem").asString()).contains("has stopped answering");

        ok("POST", "/v1/backup", ORDER);
        assertThat(backups.report(silent, DONE)).isFalse();
        assertThat(job().progress().state()).isEqualTo(BackupJob.State.WAITING);
    }

    @Test
    void theWriterStaysTheSameWhileItIsUp() throws Exception {
        assertThat(writerOf("{\"location\":\"/backup\",\"node\":\"meta-2\"}")).isEqualTo("meta-2");
        assertThat(writerOf(ORDER)).isEqualTo("meta-2");
        group.given().node(second.withState(Node.State.DOWN));
        assertThat(writerOf(ORDER)).isEqualTo("meta-1");
        refused(run("POST", "/v1/backup", "{\"location\":\"/backup\",\"node\":\"meta-2\"}"), 404, "NoSuchNode");
    }

    private String writerOf(String order) throws Exception {
        String node = ok("POST", "/v1/backup", order).get("node").asString();
        backups.report(job().number(), DONE);
        return node;
    }

    @Test
    void aScheduleRepeatsAFailedBackupSoonAndAWholeOneAfterItsPeriod() throws Exception {
        assertThat(ok("PUT", "/v1/backup/schedule", HOURLY).toString()).doesNotContain("YSBsZW5ndGh5IHNlY3JldA==");
        assertThat(jobsAfter(Duration.ZERO)).isEqualTo(1);
        backups.report(1, DONE.failed("the place is full"));
        assertThat(jobsAfter(Duration.ofMinutes(9))).isEqualTo(1);
        assertThat(jobsAfter(Duration.ofMinutes(1))).isEqualTo(2);
        assertThat(job().order().key()).isEqualTo("YSBsZW5ndGh5IHNlY3JldA==");
        backups.report(2, DONE);
        assertThat(jobsAfter(Duration.ofMinutes(59))).isEqualTo(2);
        assertThat(jobsAfter(Duration.ofMinutes(1))).isEqualTo(3);

        done(run("DELETE", "/v1/backup/schedule", ""));
        backups.report(3, DONE);
        refused(run("GET", "/v1/backup/schedule", ""), 404, "NoSuchSchedule");
        assertThat(jobsAfter(Duration.ofDays(1))).isEqualTo(3);
    }

    @Test
    void aScheduleRunsOnRequestWithItsOwnPassphrase() throws Exception {
        refused(run("POST", "/v1/backup/schedule/run", ""), 404, "NoSuchSchedule");
        ok("PUT", "/v1/backup/schedule", HOURLY);

        assertThat(ok("POST", "/v1/backup/schedule/run", "").get("location").asString())
                .isEqualTo("/backup");
        assertThat(job().order().key()).isEqualTo("YSBsZW5ndGh5IHNlY3JldA==");
        refused(run("POST", "/v1/backup/schedule/run", ""), 409, "BackupRunning");
    }

    @Test
    void aMistypedOrderRaisesNoAlarmButAFailureWithTheOrderOfTheScheduleDoes() throws Exception {
        backups.noteBackup(now);
        ok("PUT", "/v1/backup/schedule", HOURLY);
        BackupJob.Progress unopened = BackupJob.Progress.running(0, 0).failed("it is a file");

        ok("POST", "/v1/backup", ORDER);
        backups.report(job().number(), unopened, backups.agenda().isOfSchedule(job().order()));
        assertThat(ok("GET", "/v1/backup", "").get("refused").asBoolean()).isTrue();
        assertThat(status().toString()).doesNotContain("BACKUP_FAILED", "it is a file");

        ok("POST", "/v1/backup/schedule/run", "");
        backups.report(job().number(), unopened, backups.agenda().isOfSchedule(job().order()));
        assertThat(status().toString()).contains("BACKUP_FAILED", "it is a file");

        ok("POST", "/v1/backup", ORDER);
        backups.report(job().number(), BackupJob.Progress.running(0, 0));
        backups.report(job().number(), unopened);
        assertThat(status().toString()).as("a later typing error").contains("BACKUP_FAILED");
    }

    @Test
    void aScheduleTakesAShortPassphraseOnlyIfItIsInUse() throws Exception {
        String weak = "{\"location\":\"/old\",\"key\":\"eA==\",\"every\":\"1h\",\"last\":3}";
        refused(run("PUT", "/v1/backup/schedule", weak), 400, "InvalidArgument");

        writerOf(weak);
        ok("PUT", "/v1/backup/schedule", weak);
        writerOf(ORDER);
        ok("PUT", "/v1/backup/schedule", weak.replace("1h", "2h"));
    }

    private long jobsAfter(Duration time) throws Exception {
        pass(time);
        backups.beginScheduled(first.id());
        return job().number();
    }

    @Test
    void aScheduleKeepsItsAuthoritiesAndTakesNoTemporaryKeys() throws Exception {
        ok("POST", "/v1/backup", "{\"location\":\"s3://b\",\"sessionToken\":\"token\"}");
        assertThat(job().order().sessionToken()).isEqualTo("token");

        assertThat(run("PUT", "/v1/backup/schedule", HOURLY.replace("}", ",\"sessionToken\":\"token\"}"))
                        .status())
                .isEqualTo(400);
        ok("PUT", "/v1/backup/schedule", HOURLY.replace("}", ",\"authorities\":\"pem\"}"));
        assertThat(backups.agenda().schedule().orElseThrow().order().authorities())
                .isEqualTo("pem");
    }

    @Test
    void aScheduleThatMakesNoSenseIsRefused() {
        for (String wrong : List.of(
                HOURLY.replace("1h", "1s"),
                HOURLY.replace("1h", "often"),
                HOURLY.replace("3}", "0}"),
                HOURLY.replace("3}", "-1}"),
                HOURLY.replace("3}", "\"x\"}"))) {
            refused(run("PUT", "/v1/backup/schedule", wrong), 400, "InvalidArgument");
        }
        refused(run("GET", "/v1/backup/schedule", ""), 404, "NoSuchSchedule");
    }

    @Test
    void theStatusAndTheCheckOfAnUpgradeSayWhenTheNewestIsTooOld() throws Exception {
        assertThat(status().get("lastBackup").asString()).isEmpty();
        assertThat(ok("GET", "/v1/upgrade/check", "").get("warnings").toString())
                .contains("there is no backup");
        backups.noteBackup(now);
        pass(Duration.ofHours(25));
        assertThat(status().get("lastBackup").asString()).isEqualTo("2023-11-14T22:13:20Z");
        assertThat(status().get("backupOverdue").asBoolean()).isFalse();
        assertThat(ok("GET", "/v1/upgrade/check", "").toString()).doesNotContain("backup");

        pass(Duration.ofHours(2));
        assertThat(status().get("backupOverdue").asBoolean()).isTrue();
        ok("PUT", "/v1/backup/schedule", HOURLY);
        assertThat(ok("GET", "/v1/upgrade/check", "").get("obstacles").toString())
                .contains("older than 2 h");
    }

    @Test
    void notesOfANewerReleaseDoNotKeepTheStatusFromAnswering() {
        group.given().document(ValueNames.BACKUP_NOTES, StandardCharsets.US_ASCII.encode("coffer-backup-notes: 2\n"));
        assertThat(status().get("backupProblem").asString()).contains("newer release");
    }
}
