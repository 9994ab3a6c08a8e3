package io.coffer.deploy.single;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coffer.common.config.ConfigLoader;
import io.coffer.common.config.ConfigSource;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.suite.Suite;
import io.coffer.deploy.backup.LocalStores;
import io.coffer.deploy.backup.RestoreSource;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.shared.RestoreOptions;
import io.coffer.deploy.config.RootCredentials;
import io.coffer.deploy.config.ServerConfig;
import io.coffer.gateway.access.auth.RequestSigner;
import io.coffer.gateway.access.auth.Secret;
import io.coffer.gateway.access.request.QueryParameters;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.outbound.PooledClient;
import io.coffer.gateway.core.outbound.Trust;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;

/** A store with three directories on one drive, so that each has the whole key. Every start has the first root pair in its variables. */
@Tag(Suite.STORAGE)
final class StoreRenewalTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final RootCredentials FIRST = new RootCredentials("FIRSTROOT", "the-first-secret", false);
    private static final Map<String, String> ENVIRONMENT = Map.of(
            RootCredentials.ACCESS_VARIABLE, FIRST.accessKey(), RootCredentials.SECRET_VARIABLE, FIRST.secretKey());

    private Path temp;
    private List<Path> directories;
    private CofferServer server;
    private RootCredentials root = FIRST;

    @BeforeEach
    void found(@TempDir Path directory) throws Exception {
        temp = directory;
        directories = Stream.of("a", "b", "c").map(temp::resolve).toList();
        start(directories);
        send("PUT", "/bucket", "");
        send("PUT", "/bucket/before", "an old object");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void itResumesAfterEveryStartAndTheFormerRootKeyStaysEnded() throws Exception {
        ClusterKey former = keyIn("a");
        JsonNode prepared = prepare();
        restart(directories);
        assertThat(keyIn("c").sealing()).isEqualTo(former);
        confirm(prepared);
        for (String step = "PREPARED"; !step.equals("DONE"); ) {
            step = awaitStepAfter(step, prepared);
            restart(directories);
        }

        requireRenewed(prepared, former);
        assertThatThrownBy(() -> state(FIRST)).hasMessageContaining("does not exist");
    }

    @Test
    void aDirectoryThatCannotTakeTheKeyHoldsItUpAndAnAbsentOneDoesNot() throws Exception {
        ClusterKey former = keyIn("a");
        restart(directories.subList(0, 2));
        JsonNode prepared = prepare();
        Path obstacle = temp.resolve("b/keys");
        // A file takes the place of the directory, which the store may create again meanwhile.
        await().atMost(PATIENCE).ignoreException(IOException.class).until(() -> {
            RealFileSystem.at(temp).deleteRecursively("b/keys");
            return Files.exists(Files.createFile(obstacle));
        });
        confirm(prepared);
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(state(FIRST).path("problem").asString())
                        .contains(temp.resolve("b").toString()));
        assertThat(state(FIRST).path("step").asString()).isEqualTo("USE_KEY");
        Files.delete(obstacle);
        finish(prepared);
        assertThat(keyIn("c")).isEqualTo(former);

        restart(directories.reversed());
        requireRenewed(prepared, former);
    }

    @Test
    void backupsFromBeforeAndAfterRestoreOverEitherStateOfTheKey() throws Exception {
        ClusterKey former = keyIn("a");
        backUp("older");
        JsonNode prepared = prepare();
        confirm(prepared);
        finish(prepared);
        send("PUT", "/bucket/after", "a new object");
        assertThatThrownBy(this::reencrypt).hasMessageContaining("the renewal has stopped the backups");
        backUp("newer");
        ClusterKey renewed = keyIn("a");

        restore("older");
        root = FIRST;
        assertThat(send("GET", "/bucket/before", "")).isEqualTo("an old object");
        assertThat(keyIn("a")).isEqualTo(renewed);
        backUp("restored");

        server.close();
        for (Path directory : directories) {
            former.save(RealFileSystem.at(directory.resolve("keys")));
        }
        restore("newer");
        requireRenewed(prepared, former);
        assertThat(send("GET", "/bucket/after", "")).isEqualTo("a new object");
        backUp("latest");
        reencrypt();
    }

    private void reencrypt() throws AdminFailure {
        try (AdminClient admin = admin(root)) {
            var _ = admin.post(Map.of(), "secrets", "reencrypt");
        }
    }

    private void requireRenewed(JsonNode prepared, ClusterKey former) throws Exception {
        root = rootOf(prepared);
        assertThat(send("GET", "/bucket/before", "")).isEqualTo("an old object");
        await().atMost(PATIENCE).untilAsserted(() -> {
            for (Path directory : directories) {
                assertThat(RootCredentials.keptIn(directory.toString())).contains(root);
                ClusterKey key = keyIn(directory.getFileName().toString());
                assertThat(key.versions()).containsExactly(former, key.sealing());
                assertThat(directory.resolve("keys/" + KeyFiles.REPLACED_KEY)).doesNotExist();
            }
        });
    }

    private ClusterKey keyIn(String directory) throws IOException {
        return ClusterKey.load(RealFileSystem.at(temp.resolve(directory + "/keys")))
                .orElseThrow();
    }

    private JsonNode prepare() throws AdminFailure {
        try (AdminClient admin = admin(root)) {
            return admin.post(Map.of(), "secrets", "renewal");
        }
    }

    private void confirm(JsonNode prepared) throws AdminFailure {
        try (AdminClient admin = admin(root)) {
            admin.send("POST", Map.of("id", prepared.path("id").asString()), "secrets", "renewal", "confirm");
        }
    }

    private void finish(JsonNode prepared) {
        root = rootOf(prepared);
        await().atMost(PATIENCE)
                .ignoreException(AdminFailure.class)
                .until(() -> state(root).path("step").asString().equals("DONE"));
    }

    private String awaitStepAfter(String step, JsonNode prepared) {
        return await().atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(10))
                .ignoreException(AdminFailure.class)
                .until(
                        () -> {
                            try {
                                return state(FIRST).path("step").asString();
                            } catch (AdminFailure _) {
                                return state(rootOf(prepared)).path("step").asString();
                            }
                        },
                        now -> !now.equals(step));
    }

    private JsonNode state(RootCredentials pair) throws AdminFailure {
        try (AdminClient admin = admin(pair)) {
            return admin.get("secrets").path("renewal");
        }
    }

    private static RootCredentials rootOf(JsonNode prepared) {
        return new RootCredentials(
                prepared.path("rootAccessKey").asString(),
                prepared.path("rootSecretKey").asString(),
                false);
    }

    private void backUp(String name) {
        assertThat(LocalStores.run(
                        "backup",
                        "create",
                        temp.resolve(name).toString(),
                        "--unencrypted",
                        "--admin",
                        server.admin().toString(),
                        "--access-key",
                        root.accessKey(),
                        "--secret-key",
                        root.secretKey()))
                .startsWith("0 ");
    }

    private void restore(String name) throws Exception {
        server.close();
        for (Path directory : directories) {
            RealFileSystem.at(directory).deleteRecursively(StoreDirectory.META);
        }
        try (RestoreSource source = CommandLine.populateCommand(
                        new RestoreOptions(), temp.resolve(name).toString(), "--unencrypted")
                .open(new PrintWriter(Writer.nullWriter()), _ -> {})) {
            new StoreRestore(directories.stream().map(Path::toString).toList(), source, ENVIRONMENT).run();
        }
        start(directories);
    }

    private void restart(List<Path> with) throws Exception {
        server.close();
        start(with);
    }

    private void start(List<Path> with) throws Exception {
        String yaml = "directories: " + with
                + "\ns3.address: 127.0.0.1:0\nadmin.address: 127.0.0.1:0\nstorage.protection: replica-2\n";
        server = CofferServer.start(
                ConfigLoader.load(ServerConfig.class, new ConfigSource("test", yaml, Map.of(), Set.of())),
                ENVIRONMENT,
                AcceptedLosses.NONE);
    }

    private AdminClient admin(RootCredentials pair) {
        return new AdminClient(
                server.admin(), pair.accessKey(), pair.secretKey(), Trust.SYSTEM, InstantSource.system());
    }

    private String send(String method, String path, String body) throws Exception {
        RequestSigner signer = new RequestSigner(root.accessKey(), Secret.of(root.secretKey()), "us-east-1", "s3");
        try (PooledClient http = new PooledClient(Trust.SYSTEM, PATIENCE)) {
            HttpResponse<String> answer = http.send(
                    signer.httpRequest(
                            server.s3(),
                            method,
                            path,
                            QueryParameters.EMPTY,
                            Headers.EMPTY,
                            body.getBytes(UTF_8),
                            System.currentTimeMillis()),
                    HttpResponse.BodyHandlers.ofString(),
                    PATIENCE);
            assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
            return answer.body();
        }
    }
}
