package io.coffer.deploy.single;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.coffer.common.config.ConfigException;
import io.coffer.common.config.ConfigLoader;
import io.coffer.common.config.ConfigSource;
import io.coffer.deploy.config.RootCredentials;
import io.coffer.deploy.config.ServerConfig;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.observe.QuietLog;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** The first start of a store: what keeps it from serving is found out before anything is made, and its log is short. */
final class FirstStartTest {
    private static final String FREE = "127.0.0.1:0";

    @TempDir
    private Path temp;

    private ServerConfig config(String s3, String admin, String more) throws ConfigException {
        String yaml = "directories: ['" + temp.resolve("data") + "']\ns3:\n  address: " + s3 + "\nadmin:\n  address: "
                + admin + "\n" + more;
        return ConfigLoader.load(ServerConfig.class, new ConfigSource("c.yaml", yaml, Map.of(), Set.of()));
    }

    private void refused(ServerConfig config, Map<String, String> environment, String... words) {
        assertThatThrownBy(() -> CofferServer.start(config, environment, AcceptedLosses.NONE))
                .isInstanceOf(StartException.class)
                .hasMessageContainingAll(words);
        assertThat(temp.resolve("data")).doesNotExist();
    }

    @Test
    void nothingIsMadeWithAConfigurationThatCantBeUsed() throws Exception {
        String missing = temp.resolve("missing").toString();
        refused(config(FREE, FREE, "encryption:\n  root-key-file: " + missing), Map.of(), missing);
        refused(
                config(FREE, FREE, "tls:\n  enabled: true\n  certificate: " + missing + "\n  key: " + missing),
                Map.of(),
                "tls.certificate");
        refused(config(FREE, FREE, ""), Map.of("COFFER_ROOT_ACCESS_KEY", "only-one"), "go together");
        refused(config(FREE, FREE, "storage:\n  protection: replica-3"), Map.of(), "takes 3 directories", "there is 1");
    }

    @Test
    void nothingIsMadeWhereAPortIsTaken() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String address = "127.0.0.1:" + taken.getLocalPort();
            refused(config(address, FREE, ""), Map.of(), address, "--s3 names another");
            refused(config(FREE, address, ""), Map.of(), address, "--admin names another");
        }
        String free;
        try (ServerSocket found = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            free = "127.0.0.1:" + found.getLocalPort();
        }
        refused(config(free, free, ""), Map.of(), free, "--admin names another");
    }

    @Test
    void anExistingStoreIsNotOpenedWhereAPortIsTaken() throws Exception {
        CofferServer.start(config(FREE, FREE, ""), Map.of(), AcceptedLosses.NONE)
                .close();
        List<Path> before = files();
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            ServerConfig config = config("127.0.0.1:" + taken.getLocalPort(), FREE, "");
            assertThatThrownBy(() -> CofferServer.start(config, Map.of(), AcceptedLosses.NONE))
                    .hasMessageContaining("--s3 names another");
        }
        assertThat(files()).isEqualTo(before);
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> all = Files.walk(temp)) {
            return all.sorted().toList();
        }
    }

    @Test
    void theKeysAreIntroducedInThreeLines() {
        assertThat(new RootCredentials("AKIA", "secret", true)
                        .introduction(
                                new File("/data/keys/root"),
                                RootCredentials.firstCommand("http://127.0.0.1:9000"),
                                true))
                .containsExactly(
                        "root access key: AKIA",
                        "root secret key: secret",
                        "(shown once; kept in /data/keys/root) try next, with the two in AWS_ACCESS_KEY_ID and"
                                + " AWS_SECRET_ACCESS_KEY: aws --endpoint-url http://127.0.0.1:9000 s3 mb s3://first-bucket");
    }

    @Test
    void aLogGetsThePlaceOfTheSecretInsteadOfTheSecret() {
        assertThat(String.join(
                        "\n",
                        new RootCredentials("AKIA", "hidden", true)
                                .introduction(new File("/data/keys/root"), "ls", false)))
                .contains("/data/keys/root")
                .doesNotContain("hidden");
    }

    @Test
    void theFirstCommandTrustsTheCertificateThatTheServerMade() {
        assertThat(RootCredentials.firstCommand("https://127.0.0.1:9000", new File("/data/keys/certificate.pem")))
                .isEqualTo("aws --ca-bundle /data/keys/certificate.pem --endpoint-url https://127.0.0.1:9000 s3 mb"
                        + " s3://first-bucket");
    }

    @Test
    void thePartsOfTheStoreAreQuietUntilItServesUnlessSomebodyListens() {
        Logger all = (Logger) LoggerFactory.getLogger("io.coffer");
        Logger part = (Logger) LoggerFactory.getLogger("io.coffer.metaserver.consensus.GroupStateMachine");
        Level before = all.getLevel();
        try {
            all.setLevel(Level.INFO);
            try (QuietLog log = QuietLog.ofStart(true)) {
                assertThat(part.isInfoEnabled()).isFalse();
                assertThat(part.isWarnEnabled()).isTrue();
            }
            assertThat(part.isInfoEnabled()).isTrue();
            try (QuietLog log = QuietLog.ofStart(false)) {
                assertThat(part.isInfoEnabled()).isTrue();
            }
            all.setLevel(Level.DEBUG);
            try (QuietLog log = QuietLog.ofStart(true)) {
                assertThat(part.isDebugEnabled()).isTrue();
            }
        } finally {
            all.setLevel(before);
        }
    }

    @Test
    void aStoreNeedsADirectoryInTheDefaultClass() throws Exception {
        Files.writeString(Files.createDirectories(temp.resolve("data/disk")).resolve("class"), "flash");
        assertThatThrownBy(() -> CofferServer.start(config(FREE, FREE, ""), Map.of(), AcceptedLosses.NONE))
                .hasMessageContaining("no directory is in the class default");
        assertThat(temp.resolve("data/meta")).doesNotExist();
    }
}
