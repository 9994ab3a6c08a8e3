package io.coffer.deploy.single;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.BackupTarget;
import io.coffer.common.config.ConfigLoader;
import io.coffer.common.config.ConfigSource;
import io.coffer.deploy.backup.BackupPlace;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.config.RootCredentials;
import io.coffer.deploy.config.ServerConfig;
import io.coffer.gateway.core.outbound.Trust;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A start of an existing store keeps the root key pair unless it is given another, and changes nothing if a port is taken. */
final class LaterStartTest {
    private static final RootCredentials GIVEN = new RootCredentials("given", "a-given-secret", false);
    private static final Map<String, String> VARIABLES = Map.of(
            RootCredentials.ACCESS_VARIABLE, GIVEN.accessKey(), RootCredentials.SECRET_VARIABLE, GIVEN.secretKey());

    @TempDir
    private Path temp;

    @Test
    void forgottenVariablesKeepTheirPairAndATakenPortChangesNoFile() throws Exception {
        start(0, VARIABLES).close();
        List<String> before = files();
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(() -> start(taken.getLocalPort(), Map.of())).hasMessageContaining("--s3 names another");
        }
        assertThat(files()).isEqualTo(before);

        try (CofferServer server = start(0, Map.of())) {
            assertThat(server.madeCredentials()).isEmpty();
            assertThat(answerTo(server, GIVEN)).contains("there is no bucket");
        }
        assertThat(temp.resolve("a/keys/root")).doesNotExist();
    }

    @Test
    void aPairThatWasReplacedDoesNotComeBackFromItsFile() throws Exception {
        RootCredentials made;
        try (CofferServer server = start(0, Map.of())) {
            made = server.madeCredentials().orElseThrow();
        }
        start(0, VARIABLES).close();

        try (CofferServer server = start(0, Map.of())) {
            assertThat(answerTo(server, GIVEN)).contains("there is no bucket");
            assertThat(answerTo(server, made)).contains("InvalidAccessKeyId");
        }
    }

    @Test
    void aFileThatCannotBeUpdatedDoesNotStopAStartWithTheVariables() throws Exception {
        start(0, VARIABLES).close();
        Files.write(temp.resolve("a/keys/root"), new byte[8192]);
        Files.write(temp.resolve("b/keys/root"), new byte[8192]);

        try (CofferServer server = start(0, VARIABLES)) {
            assertThat(answerTo(server, GIVEN)).contains("there is no bucket");
        }
    }

    @Test
    void aHealthyStoreIsNotReportedAtRiskAfterARestart() throws Exception {
        start(0, VARIABLES).close();

        try (CofferServer server = start(0, VARIABLES);
                AdminClient admin = new AdminClient(
                        server.admin(), GIVEN.accessKey(), GIVEN.secretKey(), Trust.SYSTEM, InstantSource.system())) {
            server.awaitFirstComparison(Duration.ofMinutes(2));
            assertThat(admin.get("status").path("redundancy").asString()).isNotEqualTo("AT_RISK");
        }
    }

    private CofferServer start(int port, Map<String, String> environment) throws Exception {
        String yaml = "{directories: ['%s', '%s'], s3: {address: '127.0.0.1:%d'}, admin: {address: '127.0.0.1:0'}}"
                .formatted(temp.resolve("a"), temp.resolve("b"), port);
        return CofferServer.start(
                ConfigLoader.load(ServerConfig.class, new ConfigSource("c.yaml", yaml, Map.of(), Set.of())),
                environment,
                AcceptedLosses.NONE);
    }

    /** The refusal of a request for a bucket that does not exist. */
    private static String answerTo(CofferServer server, RootCredentials pair) throws IOException {
        var access =
                new BackupPlace.Access(server.s3().toString(), "us-east-1", pair.accessKey(), pair.secretKey(), "", "");
        try (BackupTarget bucket = new BackupPlace("s3://none", "", access).open()) {
            return bucket.list("d").toString();
        } catch (BackupException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private List<String> files() throws IOException {
        try (Stream<Path> all = Files.walk(temp)) {
            return all.filter(Files::isRegularFile)
                    .map(file -> file + " " + file.toFile().lastModified())
                    .sorted()
                    .toList();
        }
    }
}
