package io.coffer.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.coffer.common.suite.Suite;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The keys for a purpose do their work and nothing else, even in the root account. */
@OwnStore
@Tag(Suite.COUNTERPARTS)
final class BackupTargetIT {
    @TempDir
    static Path directory;

    private static StoreProcess process;
    private static Store root;

    @BeforeAll
    static void start() throws Exception {
        process = StoreProcess.start(
                List.of(directory.resolve("store")),
                Map.of(
                        "COFFER_ENCRYPTION_ROOT_KEY",
                        Base64.getEncoder()
                                .encodeToString("a root key of thirty-two bytes..".getBytes(StandardCharsets.UTF_8))));
        root = new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
    }

    @AfterAll
    static void stop() throws Exception {
        root.close();
        process.close();
    }

    @ParameterizedTest
    @CsvSource({
        "read,403,403,403",
        "write,200,204,403",
        "write-no-delete,200,403,403",
        "restic,200,204,403",
        "veeam,200,204,204",
        "proxmox,200,204,403",
        "rclone,200,204,403"
    })
    void aKeyReachesOnlyTheObjectsOfItsBucket(String purpose, int overwrite, int delete, int deleteVersion) {
        String bucket = root.newBucket();
        String file = "/" + bucket + "/file";
        assertThat(root.request("PUT", "/" + bucket + "2").send().status()).isEqualTo(200);
        assertThat(root.request("PUT", file)
                        .header("x-amz-server-side-encryption", "aws:kms")
                        .header("x-amz-server-side-encryption-aws-kms-key-id", root.newKey(bucket))
                        .body("old")
                        .send()
                        .status())
                .isEqualTo(200);
        JsonNode made = JsonMapper.shared()
                .readTree(admin(
                                root,
                                "POST keys {'account':'root','purpose':'%s','buckets':['%s']}"
                                        .formatted(purpose, bucket))
                        .text());
        try (Store key = new Store(
                process.s3(),
                process.admin(),
                made.get("accessKey").asString(),
                made.get("secretKey").asString())) {
            assertThat(key.request("GET", file).send().text()).isEqualTo("old");
            assertThat(key.request("PUT", file).body("new").send().status()).isEqualTo(overwrite);
            assertThat(key.request("DELETE", file).send().status()).isEqualTo(delete);
            assertThat(key.request("DELETE", file + "?versionId=null").send().status())
                    .isEqualTo(deleteVersion);
            assertThat(key.request("GET", "/").send().status()).isEqualTo(purpose.equals("veeam") ? 200 : 403);
            for (String call : List.of(
                    "GET /@2",
                    "PUT /@2/file",
                    "PUT /@3",
                    "DELETE /@",
                    "PUT /@?policy",
                    "DELETE /@?policy",
                    "PUT /@?lifecycle",
                    "DELETE /@?lifecycle",
                    "PUT /@?object-lock",
                    "PUT /@?versioning",
                    "PUT /@?acl",
                    "PUT /@?replication")) {
                String[] words = call.replace("@", bucket).split(" ", 2);
                assertThat(key.request(words[0], words[1]).body("").send().text())
                        .as(call)
                        .contains("AccessDenied");
            }
            assertThat(admin(key, "GET whoami").text()).contains("\"operator\":\"NONE\"");
            for (String call : List.of(
                    "GET accounts",
                    "POST keys {'account':'root'}",
                    "POST accounts/root/users {'name':'eve'}",
                    "PATCH keys/" + key.accessKey() + " {'policy':''}",
                    "PUT buckets/@/window {'length':'off'}",
                    "DELETE buckets/@/quota",
                    "PUT buckets/@/profile {}",
                    "POST backup-targets {'bucket':'@','program':'restic','existing':true}")) {
                assertThat(admin(key, call.replace("@", bucket)).status())
                        .as(call)
                        .isEqualTo(403);
            }
            assertSessionIsNoWider(key, bucket);
        }
    }

    @Test
    void thePrintedLinesWorkAndTheRepositorySurvivesItsKey() throws Exception {
        assumeTrue(
                Stream.of("restic", "rclone").allMatch(name -> Files.isExecutable(Path.of("/usr/bin", name))),
                "needs restic and rclone");
        ProcessBuilder builder = CofferCommand.process(List.of("bash", "-exo", "pipefail", "-c", """
                coffer admin backup-target laptop --for restic --quota 1GiB > restic.sh
                . ./restic.sh
                mkdir home
                for day in 1 2; do head -c 6000000 /dev/urandom > home/file; restic backup home; done
                restic forget --keep-last 1 --prune
                moment=$(date -u +%FT%T.%6NZ)
                rclone delete --s3-provider Other --s3-env-auth --s3-endpoint "$S3" :s3:laptop
                test -z "$(rclone lsf --s3-provider Other --s3-env-auth --s3-endpoint "$S3" :s3:laptop)"
                coffer admin bucket rollback laptop --yes --to "$moment"
                restic check --read-data
                restic restore latest --target restored
                diff -r home restored/home

                # At a full quota, a new key's lines still show the snapshots.
                coffer admin quota set --bucket laptop --bytes 1MiB
                coffer admin backup-target laptop --for restic --existing > restic.sh 2> warnings
                grep 'little or no room left' warnings
                (. ./restic.sh) | grep '1 snapshots'

                coffer admin backup-target my.copies --for rclone > rclone.sh
                . ./rclone.sh
                rclone sync --s3-upload-cutoff 5M home coffer-my_copies:my.copies
                mv home/file home/moved
                rclone sync --track-renames home coffer-my_copies:my.copies
                rclone check --download home coffer-my_copies:my.copies
                coffer admin key create --own --purpose read --bucket laptop --bucket my.copies
                coffer admin key list
                """));
        Map<String, String> variables = builder.environment();
        variables.keySet().removeIf(name -> name.matches("(AWS|RCLONE|RESTIC)_.*"));
        variables.put("PATH", CofferCommand.program().getParent() + ":" + variables.get("PATH"));
        variables.put("COFFER_ADMIN", process.admin().toString());
        variables.put("COFFER_ACCESS_KEY", root.accessKey());
        variables.put("COFFER_SECRET_KEY", root.secretKey());
        variables.put("S3", process.s3().toString());
        variables.put("AWS_EC2_METADATA_DISABLED", "true");
        variables.put("RESTIC_PASSWORD", "secret");
        variables.put("RESTIC_CACHE_DIR", "cache");
        variables.put("RCLONE_CONFIG", "rclone.conf");
        Path output = directory.resolve("script.out");
        Process shell = builder.directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(shell.waitFor(Duration.ofMinutes(4)) && shell.exitValue() == 0)
                    .as(Files.readString(output))
                    .isTrue();
            assertThat(Files.readString(output)).containsPattern("read +laptop,my.copies");
        } finally {
            shell.destroyForcibly();
        }
    }

    private static RawResponse admin(Store caller, String call) {
        String[] words = call.split(" ", 3);
        return caller.admin(words[0], "/v1/" + words[1])
                .body(words.length > 2 ? words[2].replace('\'', '"') : "")
                .send();
    }

    private static void assertSessionIsNoWider(Store key, String bucket) {
        String all = "{'Version':'2012-10-17','Statement':{'Effect':'Allow','Action':'*','Resource':'*'}}"
                .replace('\'', '"');
        String answer = key.request("POST", "/")
                .service("sts")
                .header("Content-Type", "application/x-www-form-urlencoded")
                .body("Action=AssumeRole&Version=2011-06-15&Policy=" + URLEncoder.encode(all, StandardCharsets.UTF_8))
                .send()
                .text();
        assertThat(answer).contains("<SessionToken>");
        UnaryOperator<String> element = name -> answer.split("</?" + name + ">", 3)[1];
        try (Store session = new Store(
                process.s3(), process.admin(), element.apply("AccessKeyId"), element.apply("SecretAccessKey"))) {
            assertThat(Stream.of(
                                    session.request("GET", "/" + bucket),
                                    session.request("GET", "/" + bucket + "2"),
                                    session.admin("GET", "/v1/accounts"))
                            .map(request -> request.header("x-amz-security-token", element.apply("SessionToken"))
                                    .send()
                                    .status()))
                    .containsExactly(200, 403, 403);
        }
    }
}
