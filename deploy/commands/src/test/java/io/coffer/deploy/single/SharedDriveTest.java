package io.coffer.deploy.single;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.coffer.common.config.ConfigLoader;
import io.coffer.common.config.ConfigSource;
import io.coffer.common.suite.Suite;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.config.RootCredentials;
import io.coffer.deploy.config.ServerConfig;
import io.coffer.deploy.hardware.FakeHost;
import io.coffer.gateway.core.outbound.Trust;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A store on four file systems, which the kernel's tables describe as the namespaces of two drives. */
@Tag(Suite.STORAGE)
final class SharedDriveTest {
    private static final String ALARM = "DISKS_SHARE_DRIVE";
    private static final String KEY = "root-key";
    private static final String SECRET = "a-given-secret";

    private final List<String> directories = new ArrayList<>();
    private FakeHost host;

    @BeforeEach
    void mount(@TempDir Path root, @TempDir Path disks) throws Exception {
        host = new FakeHost(root);
        System.setProperty(FakeHost.ROOT_PROPERTY, root.toString());
        for (int i = 0; i < 4; i++) {
            String directory =
                    Files.createDirectory(disks.toRealPath().resolve("" + i)).toString();
            assumeTrue(run("mount", "-t", "tmpfs", "-o", "size=4g", "disk", directory), "needs root");
            directories.add(directory);
        }
    }

    @AfterEach
    void unmount() throws Exception {
        System.clearProperty(FakeHost.ROOT_PROPERTY);
        for (String directory : directories) {
            run("umount", "--lazy", directory);
        }
    }

    @Test
    void aNewStoreKeepsOneCopyOnEachDriveAlsoAfterARestart() throws Exception {
        describeDrives();
        for (int start = 0; start < 2; start++) {
            serve("", 2, 1, status -> assertThat(status.toString()).doesNotContain(ALARM, "replica-3"));
        }
    }

    @Test
    void aSchemeThatIsWiderThanTheDrivesToleratesFewerFailures() throws Exception {
        describeDrives();
        serve(
                "replica-3",
                2,
                1,
                status -> assertThat(status.path("causes").toString()).contains(ALARM, "Add drives"));
    }

    @Test
    void disksThatWereRegisteredWithoutTheirDrivesCountByThemAndRaiseTheAlarm() throws Exception {
        serve("", 4, 2, status -> assertThat(status.toString()).doesNotContain(ALARM));
        describeDrives();
        serve(
                "",
                2,
                1,
                status -> assertThat(status.path("causes").toString())
                        .contains(ALARM, "drive SERIAL-0", "drive SERIAL-1", "Drain all but one")
                        .doesNotContain("VOLUMES_CROWDED"));
    }

    private void describeDrives() throws IOException {
        for (int i = 0; i < directories.size(); i++) {
            String namespace = "nvme" + i / 2 + "n" + (i % 2 + 1);
            host.nvme(namespace, "INTEL", "SERIAL-" + i / 2);
            host.mount(namespace, directories.get(i));
        }
    }

    /** Runs the store until its status has this tolerance for disks and passes the check. */
    private void serve(String protection, int present, int failures, Consumer<JsonNode> check) throws Exception {
        String yaml = """
                directories: %s
                s3.address: 127.0.0.1:0
                admin.address: 127.0.0.1:0
                storage.protection: "%s"
                """.formatted(directories, protection);
        ServerConfig config = ConfigLoader.load(ServerConfig.class, new ConfigSource("test", yaml, Map.of(), Set.of()));
        Map<String, String> variables =
                Map.of(RootCredentials.ACCESS_VARIABLE, KEY, RootCredentials.SECRET_VARIABLE, SECRET);
        try (CofferServer server = CofferServer.start(config, variables, AcceptedLosses.NONE);
                AdminClient admin =
                        new AdminClient(server.admin(), KEY, SECRET, Trust.SYSTEM, InstantSource.system())) {
            await().atMost(Duration.ofMinutes(1))
                    .pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(() -> {
                        JsonNode status = admin.get("status");
                        assertThat(status.at("/tolerance/0/present").asInt()).isEqualTo(present);
                        assertThat(status.at("/tolerance/0/failures").asInt()).isEqualTo(failures);
                        check.accept(status);
                    });
        }
    }

    private static boolean run(String... command) throws IOException, InterruptedException {
        return new ProcessBuilder(command).start().waitFor() == 0;
    }
}
