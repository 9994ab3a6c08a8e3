package io.coffer.deploy.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

@Tag(Suite.RELEASE)
final class JoinCommandTest {
    @TempDir
    private Path directory;

    @Test
    void aSecondHostIsCheckedAgainstTheClusterAndJoinsOnce() throws Exception {
        try (FakeHost first = new FakeHost(directory, "store-1");
                FakeHost second = new FakeHost(directory, "store-2")) {
            first.mounted("A", "disks/1");
            second.mounted("B", "disks/1");
            JsonNode founded = succeed(first.setup("--yes", "--json", "--hosts", "2"));
            assertThat(founded.path("changed").asBoolean()).isTrue();
            String line = founded.path("joinLine").asString();
            assertThat(line).startsWith("coffer join localhost:" + first.ports.get("rpc") + " ");
            second.environment.put("COFFER_JOIN_LINE", line);
            Path key = Files.writeString(
                    directory.resolve("recovery.key"),
                    founded.path("recoveryKey").asString());
            assertThat(first.admin("status").out()).contains("RECOVERY_KEY_UNCONFIRMED");
            assertThat(first.admin("recovery-key", "confirm", "--key-file", key.toString())
                            .out())
                    .contains("is confirmed");
            assertThat(first.admin("status").out())
                    .contains("metadata on disks")
                    .doesNotContain("RECOVERY_KEY_UNCONFIRMED");
            assertThat(succeed(first.setup("--yes", "--json")).has("recoveryKey"))
                    .isFalse();

            faultsAreNamed(second, line);

            second.failing = command -> command.startsWith("systemctl enable");
            assertThat(second.join("--yes").err()).contains("it broke");
            second.failing = _ -> false;
            // Deleting the host token also withdraws the one-time token that the failed run has written.
            assertThat(first.admin("token", "delete", line.split("[ .]", -1)[3]).exitCode())
                    .isZero();
            assertThat(second.join("--yes").err()).contains("the token is unknown");
            String fresh =
                    first.admin("token", "create", "--role", "host", "--bare").out();
            String file = Files.writeString(directory.resolve("line"), "\uFEFF" + fresh + "\r\n")
                    .toString();
            try (ServerSocket _ = new ServerSocket(second.ports.get("s3"), 1, InetAddress.getLoopbackAddress())) {
                assertThat(second.join("--yes", "--line-file", file).err()).contains("has failed", "can't listen on");
            }
            JsonNode joined = succeed(second.join("--yes", "--json", "--line-file", file));

            assertThat(joined.path("roles").toString()).isEqualTo("[\"metaserver\",\"gateway\",\"dataserver\"]");
            assertThat(second.root.resolve("etc/coffer/ca.pem"))
                    .hasSameTextualContentAs(first.root.resolve("etc/coffer/ca.pem"));
            assertThat(second.root.resolve("etc/coffer/node.token"))
                    .content()
                    .doesNotContain(fresh.strip().split("\\.", -1)[1]);
            await().atMost(Duration.ofMinutes(2))
                    .pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(() -> assertThat(
                                    first.admin("node", "list").out().lines().filter(node -> node.contains(" UP ")))
                            .hasSize(6));

            rootManagesTheClusterWithoutAKey(first, second);
            aHostIsRestartedOnlyIfTheClusterCanSpareItOrByForce(second);

            Map<Path, Object> ofFirst = first.configuration();
            Map<Path, Object> ofSecond = second.configuration();
            assertThat(succeed(first.setup("--yes", "--json")).path("changed").asBoolean())
                    .isFalse();
            assertThat(succeed(second.join("--yes", "--json")).path("changed").asBoolean())
                    .isFalse();
            assertThat(first.configuration()).isEqualTo(ofFirst);
            assertThat(second.configuration()).isEqualTo(ofSecond);
            assertThat(second.setup("--yes").err()).contains("cannot found a cluster");
            assertThat(second.join("--yes", ofAnotherCluster(line)).err()).contains("the line is of another one");
        }
    }

    private static void rootManagesTheClusterWithoutAKey(FakeHost first, FakeHost second) throws IOException {
        // Release 0.3.0 wrote the file like this.
        Path defaults = second.root.resolve("etc/coffer/admin.properties");
        Files.writeString(defaults, Files.readString(defaults).replaceFirst("key-directory=.*", "key-directory="));
        JsonNode caller = succeed(second.admin("whoami", "--json"));
        String key = caller.path("accessKey").asString();
        assertThat(key).matches("root@store-2_[A-Z2-7]{6}");
        assertThat(caller.path("operator").asString()).isEqualTo("FULL");
        assertThat(Files.getPosixFilePermissions(second.root.resolve("var/lib/coffer/metaserver/keys/host")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        succeed(second.admin("key", "create", "--account", "root", "--json"));
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(
                                second.admin("audit", "search", "--json").out())
                        .contains(key));

        assertThat(first.admin("key", "delete", key).err()).isEmpty();
        await().atMost(Duration.ofMinutes(2))
                .untilAsserted(() -> assertThat(second.admin("whoami").out())
                        .contains("root@store-2_")
                        .doesNotContain(key));
    }

    private static void aHostIsRestartedOnlyIfTheClusterCanSpareItOrByForce(FakeHost host) throws IOException {
        host.commands.clear();
        FakeHost.Run refused = host.restart("--wait", "0s");
        assertThat(refused.err()).contains("was not restarted", "--force", "store-2");
        assertThat(refused.exitCode()).isOne();

        Path file = host.root.resolve("etc/coffer/node.yaml");
        String sound = Files.readString(file);
        Files.writeString(file, sound + "no-such-key: 1\n");
        assertThat(host.restart("--force").err()).contains("no-such-key");
        assertThat(host.commands).noneMatch(command -> command.startsWith("systemctl restart"));

        Files.writeString(file, sound);
        assertThat(host.restart("--force").out()).contains("This host is ready.");
        assertThat(host.commands).contains("systemctl restart coffer-node.service");
    }

    private static void faultsAreNamed(FakeHost host, String line) throws IOException {
        Map<Path, Object> before = host.configuration();
        assertThat(host.join("--yes", "--name", "store-1").err()).contains("already has a node called 'store-1-");
        assertThat(host.join("--yes", ofAnotherCluster(line)).err())
                .contains("not of the cluster that the token is from");
        assertThat(host.join("--yes", line.substring(0, line.length() - 1)).err())
                .contains("not a join token");
        assertThat(host.join("--yes", line.replaceFirst(":\\d+", ":" + host.ports.get("s3")))
                        .err())
                .contains("this host cannot reach the cluster", "refuses the connection");

        host.clock = () -> System.currentTimeMillis() - Duration.ofHours(1).toMillis();
        assertThat(host.join("--yes").err()).containsPattern("3\\d{3} seconds behind the cluster's");
        host.clock = System::currentTimeMillis;

        // The host listens at 127.0.0.1 only, so its ports are closed at its other address.
        InetAddress other = InetAddress.ofLiteral("127.0.0.2");
        host.addresses = List.of(other);
        assertThat(host.join("--yes").err())
                .contains("the cluster cannot reach this host", "127.0.0.2:" + host.ports.get("raft") + " refuses");
        try (ServerSocket _ = new ServerSocket(host.ports.get("chunks"), 1, other)) {
            assertThat(host.join("--yes", "--roles", "dataserver").err())
                    .contains("127.0.0.2 leads to another machine");
        }
        host.addresses = List.of(InetAddress.getLoopbackAddress());
        assertThat(host.join("--dry-run").exitCode()).isZero();
        assertThat(host.configuration()).isEqualTo(before);
    }

    private static String ofAnotherCluster(String line) {
        return line.substring(0, line.lastIndexOf('.') + 1) + "A".repeat(43);
    }

    private static JsonNode succeed(FakeHost.Run run) {
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run.json();
    }

    @Test
    void aHostWithOnlyFlashJoinsTheFlashOfAMixedCluster() throws Exception {
        try (FakeHost first = new FakeHost(directory, "store-1");
                FakeHost second = new FakeHost(directory, "store-2")) {
            first.device("A").put("rota", true);
            first.device("B").put("rota", false);
            second.device("C").put("rota", false);
            JsonNode founded =
                    succeed(first.setup("--yes", "--json", "--hosts=2", "--format=all", "--disk-class=auto"));
            second.environment.put("COFFER_JOIN_LINE", founded.path("joinLine").asString());
            succeed(second.join("--yes", "--json", "--format=all", "--roles=dataserver"));
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(succeed(first.admin("disk", "list", "--json"))
                                    .findValuesAsString("diskClass"))
                            .containsExactly("default", "flash", "flash"));
            assertThat(succeed(first.admin("protection", "show", "mixed", "--json"))
                            .path("defaultFor")
                            .toString())
                    .contains("cluster");
        }
    }
}
