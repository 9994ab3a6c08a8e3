package io.coffer.deploy.cli.admin.protection;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.backup.disk.RecoveryKey;
import io.coffer.common.io.Fifo;
import io.coffer.deploy.cli.admin.AdminCommandFixture;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import org.junit.jupiter.api.Test;

/** {@code coffer admin recovery-key}, and the lines of its backup in the status. */
final class RecoveryKeyCommandTest extends AdminCommandFixture {
    private final String key = RecoveryKey.make(new SecureRandom()).text();

    @Test
    void aBareReplacementIsOnlyTheKeyAndWarnsBesideIt() {
        answers.put("POST /v1/recovery-key", "{\"key\":\"" + key + "\",\"replacement\":true}");
        assertThat(run("recovery-key", "create", "--bare")).isZero();
        assertThat(out.toString()).isEqualTo(key + "\n");
        assertThat(err.toString()).contains("recovery-key confirm").doesNotContain(key);
    }

    @Test
    void aKeyIsReadFromAPipe() throws Exception {
        answers.put("POST /v1/recovery-key/confirm", "{\"replaced\":false}");
        String pipe = Fifo.with(working.resolve("pipe"), ("Recovery key: " + key).getBytes(StandardCharsets.UTF_8));

        assertThat(run("recovery-key", "confirm", "--key-file", pipe)).isZero();
        assertThat(requests).containsExactly("POST /v1/recovery-key/confirm {\"key\":\"" + key + "\"}");
    }

    @Test
    void aKeyIsReadAsWindowsSavesItAndAnotherFileIsNotSent() throws IOException {
        answers.put("POST /v1/recovery-key/confirm", "{\"replaced\":false}");
        Path file = Files.writeString(working.resolve("key"), "a passphrase");
        assertThat(run("recovery-key", "confirm", "--key-file", file.toString()))
                .isOne();
        assertThat(err.toString()).contains("not a recovery key");
        assertThat(requests).isEmpty();

        Files.writeString(file, "\uFEFF" + key + "\r\n", StandardCharsets.UTF_16LE);
        assertThat(run("recovery-key", "confirm", "--key-file", file.toString()))
                .isZero();
        assertThat(requests).containsExactly("POST /v1/recovery-key/confirm {\"key\":\"" + key + "\"}");
    }

    @Test
    void theStatusAndTheHealthDescribeTheBackup() {
        String report = """
                {"summary":"Well.","capacity":{},"diskBackup":{"state":"%s","disks":["/a on h","/b on i"],
                 "completeUntil":"noon","behindSince":"one","lastVerified":"%s"}}""";
        answers.put("GET /v1/status", report.formatted("CURRENT", "dawn"));
        answers.put("GET /v1/health", report.formatted("STALLED", ""));
        assertThat(run("status")).isZero();
        assertThat(run("health")).isZero();
        assertThat(out.toString())
                .containsPattern("metadata on disks +current, on 2 disks, last written noon, verified dawn\n")
                .containsPattern(
                        "metadata on disks +behind since one, on 2 disks, complete until noon, not verified yet\n")
                .containsPattern("its disks +/a on h, /b on i\n");
    }
}
