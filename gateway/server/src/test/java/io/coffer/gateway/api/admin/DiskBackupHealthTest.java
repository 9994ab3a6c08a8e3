package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.disk.DiskBackupState;
import io.coffer.common.rpc.TestAuthority;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** The backup on the data disks in the status, the alarms and the review of a store. */
final class DiskBackupHealthTest extends OperatorsFixture {
    @BeforeEach
    void beACluster() throws Exception {
        authority = Optional.of(new TestAuthority().authority().certificate());
    }

    private JsonNode status() {
        return ok("GET", "/v1/status", "");
    }

    private String shown(String field) {
        JsonNode report = status().path("diskBackup");
        assertThat(ok("GET", "/v1/health", "").path("diskBackup")).isEqualTo(report);
        return report.path(field).asString();
    }

    /** The causes and notices about this backup, each as its kind and its problem. */
    private List<String> raised() {
        JsonNode status = status();
        return Stream.of("causes", "notices")
                .flatMap(list -> status.path(list).valueStream())
                .filter(one -> one.path("kind").asString().matches(".*(DISK_BACKUP|RECOVERY_KEY).*"))
                .map(one ->
                        one.path("kind").asString() + " " + one.path("problem").asString())
                .toList();
    }

    private JsonNode hardening() {
        return call("GET hardening")
                .path("items")
                .valueStream()
                .filter(one -> one.path("id").asString().equals("recovery-key"))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    private String create() {
        return call("POST recovery-key").path("key").asString();
    }

    private void confirm(String key) {
        call("POST recovery-key/confirm {'key':'" + key + "'}");
    }

    private void note(long taken, long verified, long behindSince, String problem) throws BackupException {
        long generation = gateway.diskBackups().keys().orElseThrow().generation();
        gateway.diskBackups()
                .changeState(_ -> new DiskBackupState(
                        Optional.empty(),
                        generation,
                        List.of(),
                        Map.of(),
                        taken,
                        verified,
                        behindSince,
                        problem,
                        List.of()));
    }

    @Test
    void aSingleNodeIsOfferedNothing() {
        authority = Optional.empty();
        assertThat(shown("state")).isEqualTo("UNAVAILABLE");
        assertThat(raised()).isEmpty();
        assertThat(hardening().isMissingNode()).isTrue();
    }

    @Test
    void aNoticeNamesTheNextStepUntilTheKeyIsConfirmed() throws Exception {
        assertThat(shown("state")).isEqualTo("OFF");
        assertThat(raised()).singleElement().asString().startsWith("NO_DISK_BACKUP");
        assertThat(hardening().path("remedy").asString()).contains("recovery-key create");
        assertThat(status().toString()).contains("If all their copies are lost");

        gateway.diskBackups().switchOn();
        assertThat(raised()).singleElement().asString().startsWith("RECOVERY_KEY_UNCONFIRMED Nobody has");
        assertThat(status().toString()).contains("no backup outside the cluster");

        String key = create();
        assertThat(raised()).singleElement().asString().contains("not confirmed");
        assertThat(hardening().path("state").asString()).isEqualTo("MISSING");

        confirm(key);
        assertThat(raised()).isEmpty();
        assertThat(hardening().path("state").asString()).isEqualTo("MET");

        note(now, now, 0, "");
        String next = create();
        assertThat(shown("recoveryKey")).isEqualTo("REPLACING");
        assertThat(shown("state")).isEqualTo("CURRENT");
        assertThat(raised()).singleElement().asString().contains("A new recovery key waits");
        assertThat(status().toString()).doesNotContain("COFFER-");

        confirm(next);
        assertThat(shown("state")).isEqualTo("STARTING");
        assertThat(raised()).isEmpty();
    }

    @Test
    void onlyALongDelayIsAnAlarm() throws Exception {
        confirm(create());
        long taken = now;
        note(taken, taken, 0, "");
        now += Duration.ofDays(2).toMillis();
        assertThat(shown("state")).isEqualTo("CURRENT");
        assertThat(Instant.parse(shown("completeUntil"))).isEqualTo(Instant.ofEpochMilli(taken));

        note(taken, taken, now, "the disk is full");
        now += DiskBackupState.STALLED_AFTER.toMillis() - 1;
        assertThat(shown("state")).isEqualTo("WRITING");
        assertThat(raised()).isEmpty();

        now++;
        assertThat(shown("state")).isEqualTo("STALLED");
        assertThat(raised())
                .singleElement()
                .asString()
                .startsWith("DISK_BACKUP_STALLED")
                .endsWith("the disk is full.");
        assertThat(hardening().path("state").asString()).isEqualTo("NOT_CHECKED");
    }

    @Test
    void aFailedOrMissingVerificationIsAnAlarm() throws Exception {
        confirm(create());
        note(now, 0, 0, "");
        now += Duration.ofDays(3).toMillis() - 1;
        assertThat(raised()).isEmpty();
        now++;
        assertThat(raised()).singleElement().asString().contains("DISK_BACKUP_UNVERIFIED", "three days");

        note(now, now, 0, "");
        assertThat(raised()).isEmpty();
        assertThat(Instant.parse(shown("lastVerified"))).isEqualTo(Instant.ofEpochMilli(now));

        note(now, now, now, "its verification has failed: a file is damaged");
        assertThat(raised()).singleElement().asString().contains("DISK_BACKUP_UNVERIFIED", "a file is damaged");
    }
}
