package io.coffer.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import io.coffer.deploy.cli.admin.InProcessAdmin;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Asks a single node who causes its load, why a request was slow, and whether a team is in trouble. {@code SlowRequestsIT} has the lasting causes. */
@OwnStore
@Tag(Suite.FEATURES)
@Tag(Suite.CI)
class DailyQuestionsIT {
    private static final Map<String, String> ROOT_KEY = Map.of(
            "COFFER_ROOT_ACCESS_KEY", StoreProcess.ACCESS_KEY, "COFFER_ROOT_SECRET_KEY", StoreProcess.SECRET_KEY);

    private StoreProcess process;

    @Test
    void eachQuestionHasItsAnswer(@TempDir Path directory) throws Exception {
        try (StoreProcess started = StoreProcess.start(List.of(directory.resolve("data")))) {
            process = started;
            admin("tenant create campus");
            admin("account create lab --tenant campus");
            admin("account create office --tenant campus");
            admin("user create dean --account office");
            admin("user operator dean tenant-admin --account office");
            JsonNode key = json("key create --account lab");
            try (Store root = client(StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
                    Store lab = client(
                            key.path("accessKey").asString(),
                            key.path("secretKey").asString())) {
                root.s3().createBucket(create -> create.bucket("payroll"));
                lab.s3().createBucket(create -> create.bucket("results"));
                put(root, "payroll", 100_000);
                aQuotaThatRefusesIsVisibleUntilItIsRaised(lab);
                theErrorsAreRankedAndRecorded(lab);
                aSlowRequestNamesItsDelay(root);
            }
            aSavedSecretIsPrivate(directory.resolve("office.env"));
        }
    }

    private void aQuotaThatRefusesIsVisibleUntilItIsRaised(Store lab) throws IOException {
        admin("quota set --account lab --bytes 1MB");
        assertThatThrownBy(() -> put(lab, "results", 2_000_000)).hasMessageContaining("quota");
        put(lab, "results", 600_000);
        assertThat(admin("quota list")).contains(" OK");

        assertThatThrownBy(() -> put(lab, "results", 600_000)).hasMessageContaining("quota");
        assertThat(admin("quota list")).contains(" FULL");
        await().untilAsserted(() -> assertThat(admin("status")).contains("QUOTA_EXCEEDED: account lab"));

        admin("quota set --account lab --bytes 2MB");
        assertThat(admin("quota list")).contains(" OK");
    }

    private void theErrorsAreRankedAndRecorded(Store lab) throws IOException {
        assertThat(admin("top --sort errors --limit 1"))
                .containsPattern(lab.accessKey() + " +lab +4 .* 2 .*QuotaExceeded")
                .contains("results", "127.0.0.1", "/data")
                .doesNotContain("payroll");
        assertThat(admin("top")).contains("payroll", StoreProcess.ACCESS_KEY);

        JsonNode dean = json("key create --account office --user dean");
        String ofTenant = InProcessAdmin.run(
                Map.of(
                        "COFFER_ROOT_ACCESS_KEY",
                        dean.path("accessKey").asString(),
                        "COFFER_ROOT_SECRET_KEY",
                        dean.path("secretKey").asString()),
                "--admin",
                process.admin().toString(),
                "top");
        assertThat(ofTenant)
                .contains(lab.accessKey(), "results")
                .doesNotContain("payroll", StoreProcess.ACCESS_KEY, "DISK");

        await().untilAsserted(() -> assertThat(admin("usage report --by account"))
                .contains("ERRORS")
                .containsPattern("lab .* 2\n"));
    }

    private void aSlowRequestNamesItsDelay(Store root) throws IOException {
        admin("rate-limit set --bucket payroll --bytes-in 200KiB/s");
        await().untilAsserted(() -> {
            put(root, "payroll", 800_000);
            assertThat(admin("request list --kind slow")).containsPattern("PutObject .* \\d+% rate limit");
        });
    }

    private void aSavedSecretIsPrivate(Path file) throws Exception {
        Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-r--r--")));
        Process command = CofferCommand.process(List.of(
                        CofferCommand.program().toString(),
                        "admin",
                        "--admin",
                        process.admin().toString(),
                        "backup-target",
                        "office",
                        "--for",
                        "restic"))
                .redirectOutput(file.toFile())
                .start();
        assertThat(command.waitFor()).isZero();
        assertThat(file).content().contains("AWS_SECRET_ACCESS_KEY");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    private static void put(Store client, String bucket, int length) {
        client.s3()
                .putObject(
                        put -> put.bucket(bucket).key(UUID.randomUUID().toString()),
                        RequestBody.fromBytes(new byte[length]));
    }

    private Store client(String accessKey, String secretKey) {
        return new Store(process.s3(), process.admin(), accessKey, secretKey);
    }

    private String admin(String line) throws IOException {
        return InProcessAdmin.run(ROOT_KEY, ("--admin " + process.admin() + " " + line).split(" "));
    }

    private JsonNode json(String line) throws IOException {
        return JsonMapper.shared().readTree(admin(line + " --json"));
    }
}
