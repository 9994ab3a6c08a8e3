package io.coffer.deploy.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.io.RealFileSystem;
import io.coffer.common.suite.Suite;
import io.coffer.deploy.cli.admin.AdminCommand;
import io.coffer.deploy.cli.admin.client.HostDefaults;
import io.coffer.deploy.config.RootCredentials;
import io.coffer.gateway.access.auth.RequestSigner;
import io.coffer.gateway.access.auth.Secret;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Root on a host renews the secrets against a thief with the root key, and then replaces the access keys. */
@Tag(Suite.FEATURES)
final class RenewedCredentialsTest {
    private static final RootCredentials STOLEN =
            new RootCredentials(SmallCluster.ACCESS_KEY, SmallCluster.SECRET_KEY, false);

    @TempDir
    private Path directory;

    @TempDir
    private Path working;

    private SmallCluster cluster;

    private record Outcome(int code, String out, String err) {}

    @Test
    void theThiefStaysOutAfterARestartAndTheBackupTargetGetsANewKey() throws Exception {
        try (SmallCluster started = new SmallCluster(directory)) {
            cluster = started;
            Files.writeString(
                    directory.resolve(HostDefaults.FILE),
                    new HostDefaults(
                                    "http://" + cluster.adminAddresses().getFirst(),
                                    "",
                                    directory.resolve("meta").toString())
                            .text());
            STOLEN.save(RealFileSystem.portable(directory.resolve("meta/keys").toString()));
            RootCredentials backup = keyOf(json(STOLEN, "backup-target office --for rclone --quota 2MiB"));
            RootCredentials reader = keyOf(json(STOLEN, "key create --account root --purpose read --bucket office"));
            assertThat(run(STOLEN, "secrets replace-keys --yes").err()).contains("have not been renewed");
            json(STOLEN, "key disable " + kept("host").accessKey());
            json(STOLEN, "safeguards set --approvals on");
            String hosts = String.join(",", json(STOLEN, "host list").findValuesAsString("name"));

            json(null, "secrets renew --yes --trust " + hosts);

            await().until(() -> !kept("root").accessKey().equals(STOLEN.accessKey()));
            RootCredentials root = kept("root");
            cluster.stopFirst();
            cluster.startMetaserver();

            assertThat(run(STOLEN, "key list").code()).isNotZero();
            assertThat(json(root, "key list").findValuesAsString("accessKey")).doesNotContain(STOLEN.accessKey());

            assertThat(run(root, "secrets replace-keys").out())
                    .contains(backup.accessKey() + " of root, and give a new one to office");
            await().until(() -> list(backup) == 200);
            json(root, "secrets replace-keys --yes");
            await().until(() -> list(backup) == 403 && list(reader) == 403);
            assertThat(run(root, "secrets replace-keys --yes").out()).contains("No enabled key is older");
            assertThat(list(savedKey())).isEqualTo(200);
        }
    }

    private RootCredentials kept(String file) throws IOException {
        return RootCredentials.parse(Files.readAllBytes(directory.resolve("meta/keys/" + file)))
                .orElseThrow();
    }

    private RootCredentials savedKey() throws IOException {
        try (Stream<Path> all = Files.list(working)) {
            List<Path> files =
                    all.filter(file -> file.toString().endsWith(".env")).toList();
            assertThat(files).hasSize(1);
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(files.getFirst())))
                    .isEqualTo("rw-------");
            return Pattern.compile("access_key_id=(\\S+) secret_access_key=(\\S+)")
                    .matcher(Files.readString(files.getFirst()))
                    .results()
                    .map(found -> new RootCredentials(found.group(1), found.group(2), false))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private int list(RootCredentials key) throws Exception {
        RequestSigner signer = new RequestSigner(key.accessKey(), Secret.of(key.secretKey()), "us-east-1", "s3");
        return cluster.request(signer, "GET", "/office", new byte[0]).statusCode();
    }

    private static RootCredentials keyOf(JsonNode made) {
        return new RootCredentials(
                made.path("accessKey").asString(), made.path("secretKey").asString(), false);
    }

    private JsonNode json(@Nullable RootCredentials key, String command) {
        Outcome outcome = run(key, command + " --json");
        assertThat(outcome.code()).as("%s: %s", command, outcome).isZero();
        return JsonMapper.shared().readTree(outcome.out());
    }

    /** @param key null for that of the host */
    private Outcome run(@Nullable RootCredentials key, String command) {
        String[] words = command.split(" ");
        Map<String, String> environment = key == null
                ? Map.of()
                : Map.of("COFFER_ACCESS_KEY", key.accessKey(), "COFFER_SECRET_KEY", key.secretKey());
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int code = new AdminCommand(environment, working.toFile(), directory.toFile())
                .commandLine(words)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(words);
        return new Outcome(code, out.toString(), err.toString());
    }
}
