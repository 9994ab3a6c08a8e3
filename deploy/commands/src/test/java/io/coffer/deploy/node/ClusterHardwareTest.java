package io.coffer.deploy.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import io.coffer.deploy.cli.admin.AdminCommand;
import io.coffer.deploy.hardware.FakeHost;
import io.coffer.deploy.hardware.HardwareAgent;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands about hardware, from the agent through a dataserver's chunk transport to the command line. */
@Tag(Suite.FEATURES)
final class ClusterHardwareTest {
    @AfterEach
    void forgetTheHost() {
        System.clearProperty(FakeHost.ROOT_PROPERTY);
    }

    @Test
    void aDyingDriveIsNamedAndLocated(@TempDir Path root, @TempDir Path directory) throws Exception {
        FakeHost host = new FakeHost(root);
        host.sata("sdb", "Z1Z0AAAA", "5");
        host.mount("sdb1", directory.toRealPath().toString());
        host.answer("sdb", FakeHost.recorded("dying"));
        System.setProperty(FakeHost.ROOT_PROPERTY, root.toString());
        String disk = directory.toRealPath() + "/disk";
        HardwareAgent agent = HardwareAgent.start(host.config());
        try (agent;
                SmallCluster cluster = new SmallCluster(directory)) {
            await().atMost(Duration.ofMinutes(1))
                    .pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(() -> assertThat(admin(cluster, "disk", "list"))
                            .contains("HEALTHY", "Hitachi HDS721050DLE630", "Z1Z0AAAA", "bay 5", "FAILING"));
            assertThat(admin(cluster, "health")).contains("DISK_FAILING", "it predicts its own failure");
            assertThat(admin(cluster, "hardware", "sensors")).startsWith("0 No sensors are reported.");

            assertThat(admin(cluster, "disk", "locate", disk)).isEqualTo("0 ");
            assertThat(admin(cluster, "hardware", "drives", "--json")).contains("\"located\":true");
            assertThat(admin(cluster, "disk", "locate", "--off", disk)).isEqualTo("0 ");
            assertThat(host.calls("ledctl"))
                    .map(call -> call.replaceAll(".* ", ""))
                    .containsExactly("locate=/dev/sdb", "locate_off=/dev/sdb");

            agent.close();
            assertThat(admin(cluster, "disk", "locate", disk))
                    .startsWith("1 ")
                    .endsWith("(coffer-hardware.service) does not run");
            assertThat(cluster.request("PUT", "/bucket", new byte[0]).statusCode())
                    .isEqualTo(200);
            assertThat(cluster.request("PUT", "/bucket/key", new byte[100_000]).statusCode())
                    .isEqualTo(200);
        }
    }

    @Test
    void anEmptyListOfDrivesNamesItsCause(@TempDir Path root, @TempDir Path directory) throws Exception {
        FakeHost host = new FakeHost(root);
        System.setProperty(FakeHost.ROOT_PROPERTY, root.toString());
        HardwareAgent agent = HardwareAgent.start(host.config());
        try (agent;
                SmallCluster cluster = new SmallCluster(directory)) {
            await().atMost(Duration.ofSeconds(30))
                    .pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(() -> assertThat(admin(cluster, "hardware", "drives"))
                            .contains("The hardware agent finds no drive")
                            .doesNotContain("Start"));
        }
    }

    /** Returns the exit code and the output. */
    private static String admin(SmallCluster cluster, String... words) throws IOException {
        StringWriter out = new StringWriter();
        Stream<String> access = Stream.of(
                "--admin", "http://" + cluster.metaserver().admin().address(),
                "--access-key", SmallCluster.ACCESS_KEY,
                "--secret-key", SmallCluster.SECRET_KEY);
        int code = new AdminCommand()
                .commandLine(words)
                .setOut(new PrintWriter(out))
                .setExecutionExceptionHandler((failure, _, _) -> {
                    out.append(failure.getMessage());
                    return 1;
                })
                .execute(Stream.concat(Stream.of(words), access).toArray(String[]::new));
        return code + " " + out;
    }
}
