package io.coffer.deploy.single;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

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
import io.coffer.deploy.hardware.FakeHost;
import io.coffer.gateway.core.outbound.Trust;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;

/** A store on three file systems with a generated root pair. The table of mounts is empty, so the system place counts on any file system. */
@Tag(Suite.STORAGE)
final class SharedKeyTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final List<Path> drives = new ArrayList<>();
    private String settings = "";
    private Path state;
    private RootCredentials root;

    @BeforeEach
    void mount(@TempDir Path temp) throws Exception {
        System.setProperty(FakeHost.ROOT_PROPERTY, temp.toString());
        state = temp.toRealPath().resolve("state");
        for (String name : List.of("a", "b", "c")) {
            Path drive = Files.createDirectory(temp.toRealPath().resolve(name));
            assumeTrue(run("mount", "-t", "tmpfs", "-o", "size=4g", "disk", drive.toString()), "needs root");
            drives.add(drive);
        }
    }

    @AfterEach
    void unmount() throws Exception {
        System.clearProperty(FakeHost.ROOT_PROPERTY);
        for (Path drive : drives) {
            run("umount", "--lazy", drive.toString());
        }
    }

    @Test
    void noDriveHasTheKeyAndTheStoreOutlivesItsSystemDiskAndThenTwoDrives() throws Exception {
        try (CofferServer server = start(drives, AcceptedLosses.NONE)) {
            root = server.madeCredentials().orElseThrow();
        }
        byte[] key = found(drives).candidates().getFirst();
        for (Path drive : drives) {
            assertThat(found(List.of(drive)).candidates())
                    .as("with the system place")
                    .containsExactly(key);
        }
        requireNoSecrets(key);

        RealFileSystem.at(state.getParent()).deleteRecursively("state");
        try (CofferServer server = start(drives, AcceptedLosses.NONE)) {
            requireRoot(server, drives.getLast());
        }

        List<Path> last = drives.subList(2, 3);
        AcceptedLosses lostDrives = new AcceptedLosses(true, false);
        Path aside = Files.move(state, state.resolveSibling("aside"));
        assertThatThrownBy(() -> start(last, lostDrives))
                .hasMessageContainingAll(drives.get(0).toString(), drives.get(1).toString(), state.toString());
        Files.move(aside, state);
        try (CofferServer server = start(last, lostDrives)) {
            requireRoot(server, drives.getLast());
        }
        assertThat(drives.getLast().resolve("keys/cluster.key")).hasBinaryContent(key);
    }

    @Test
    void aDrainErasesADirectoryAndItsCancellationFillsItAgain() throws Exception {
        Path drained = drives.getLast();
        try (CofferServer server = start(drives, AcceptedLosses.NONE)) {
            root = server.madeCredentials().orElseThrow();
            try (AdminClient admin = admin(server)) {
                String disk = drain(admin, drained);
                assertThat(drained.resolve("keys")).isEmptyDirectory();
                assertThat(drained.resolve("meta")).isEmptyDirectory();

                admin.submit("POST", "disks", disk, "undrain");
                await().atMost(PATIENCE).until(() -> directory(drained).holdsMetadata());
                requireRoot(server, drained);
            }
        }
        assertThat(found(List.of(drained)).candidates())
                .as("with the system place")
                .hasSize(1);
        assertThat(drained.resolve("keys/cluster.key")).doesNotExist();
    }

    @Test
    void aDrainKeepsADirectoryOfKeysThatOthersUseToo() throws Exception {
        try (CofferServer server = start(drives, AcceptedLosses.NONE)) {
            root = server.madeCredentials().orElseThrow();
        }
        Path common = Files.createDirectory(state.resolveSibling("keys"));
        Files.write(common.resolve("cluster.key"), found(drives).candidates().getFirst());
        root.save(RealFileSystem.at(common));
        for (Path drive : drives) {
            RealFileSystem.at(drive).deleteRecursively("keys");
            Files.createSymbolicLink(drive.resolve("keys"), common);
        }
        try (CofferServer server = start(drives, AcceptedLosses.NONE);
                AdminClient admin = admin(server)) {
            drain(admin, drives.getLast());
        }
        assertThat(found(drives).candidates()).isNotEmpty();
    }

    @Test
    void anEncryptionKeyAmongTheKeysOutlivesTheSharesAndADrain() throws Exception {
        try (CofferServer server = start(drives, AcceptedLosses.NONE)) {
            root = server.madeCredentials().orElseThrow();
        }
        String key = "A".repeat(43) + "=";
        Path file = Files.writeString(drives.getFirst().resolve("keys/encryption.key"), key);
        Files.writeString(drives.getLast().resolve("keys/backup.key"), "the only copy");
        settings = "encryption.root-key-file: " + file;
        try (CofferServer server = start(drives, AcceptedLosses.NONE);
                AdminClient admin = admin(server)) {
            assertThat(file).hasContent(key);
            drain(admin, drives.getLast());
        }
        assertThat(drives.getLast().resolve("keys")).isEmptyDirectory();
        assertThat(drives.getFirst().resolve("keys/backup.key")).hasContent("the only copy");
    }

    /** Returns the id of the directory's disk when that is empty. */
    private static String drain(AdminClient admin, Path drive) throws Exception {
        String disk = directory(drive).diskIdentity().orElseThrow().disk().toString();
        admin.submit("POST", "disks", disk, "drain");
        await().atMost(PATIENCE)
                .until(() -> admin.get("drains").at("/items/0/state").asString().equals("EMPTY"));
        return disk;
    }

    @Test
    void aRestoreToNewDrivesWritesNoWholeKey() throws Exception {
        String backups = state.resolveSibling("backups").toString();
        try (CofferServer server = start(drives, AcceptedLosses.NONE)) {
            root = server.madeCredentials().orElseThrow();
            assertThat(LocalStores.run(
                            "backup",
                            "create",
                            backups,
                            "--unencrypted",
                            "--admin",
                            server.admin().toString(),
                            "--access-key",
                            root.accessKey(),
                            "--secret-key",
                            root.secretKey()))
                    .startsWith("0 ");
        }
        byte[] key = found(drives).candidates().getFirst();
        for (Path drive : drives) {
            for (String name : List.of("disk", "meta", "keys", "store")) {
                RealFileSystem.at(drive).deleteRecursively(name);
            }
        }
        try (RestoreSource source = CommandLine.populateCommand(new RestoreOptions(), backups, "--unencrypted")
                .open(new PrintWriter(Writer.nullWriter()), _ -> {})) {
            new StoreRestore(drives.stream().map(Path::toString).toList(), source, environment()).run();
        }
        requireNoSecrets(key);
        try (CofferServer server = start(drives, AcceptedLosses.NONE)) {
            requireRoot(server, drives.getFirst());
        }
        requireNoSecrets(key);
    }

    @Test
    void aRenewalSharesTheNewKeyAndSealsTheNewRootPair() throws Exception {
        try (CofferServer server = start(drives, AcceptedLosses.NONE)) {
            root = server.madeCredentials().orElseThrow();
            try (AdminClient admin = admin(server)) {
                JsonNode prepared = admin.post(Map.of(), "secrets", "renewal");
                admin.send("POST", Map.of("id", prepared.path("id").asString()), "secrets", "renewal", "confirm");
                root = new RootCredentials(
                        prepared.path("rootAccessKey").asString(),
                        prepared.path("rootSecretKey").asString(),
                        false);
            }
            try (AdminClient admin = admin(server)) {
                await().atMost(PATIENCE)
                        .ignoreException(AdminFailure.class)
                        .until(() -> admin.get("secrets")
                                .at("/renewal/step")
                                .asString()
                                .equals("DONE"));
            }
        }
        ClusterKey key = ClusterKey.of(found(drives).candidates().getFirst());
        assertThat(key.sealing()).isNotEqualTo(key.first());
        requireNoSecrets(key.sealing().bytes());
        for (Path drive : drives) {
            KeyFiles withFormerKey = new KeyFiles(
                    RealFileSystem.at(drive.resolve("keys")), key.first().sealer(new SecureRandom()), _ -> true);
            assertThat(withFormerKey.isUnopenable(RootCredentials.FILE)).isTrue();
        }
        try (CofferServer server = start(drives.subList(2, 3), new AcceptedLosses(true, false))) {
            requireRoot(server, drives.getLast());
        }
    }

    private void requireNoSecrets(byte[] key) throws IOException {
        for (Path drive : drives) {
            assertThat(filesWith(new String(key, ISO_8859_1), drive)).isEmpty();
            assertThat(filesWith(root.secretKey(), drive)).isEmpty();
        }
    }

    private Map<String, String> environment() {
        return Map.of("XDG_STATE_HOME", state.toString());
    }

    private CofferServer start(List<Path> directories, AcceptedLosses accepted) throws Exception {
        String yaml = """
                directories: %s
                s3.address: 127.0.0.1:0
                admin.address: 127.0.0.1:0
                storage.protection: replica-2
                %s
                """.formatted(directories, settings);
        ServerConfig config = ConfigLoader.load(ServerConfig.class, new ConfigSource("test", yaml, Map.of(), Set.of()));
        return CofferServer.start(config, environment(), accepted);
    }

    private AdminClient admin(CofferServer server) {
        return new AdminClient(
                server.admin(), root.accessKey(), root.secretKey(), Trust.SYSTEM, InstantSource.system());
    }

    /** Requires the first root pair in a directory's file, and that the store still accepts it. */
    private void requireRoot(CofferServer server, Path directory) throws Exception {
        assertThat(RootCredentials.keptIn(directory.toString()).map(RootCredentials::secretKey))
                .contains(root.secretKey());
        try (AdminClient admin = admin(server)) {
            assertThat(admin.get("disks").path("items")).isNotEmpty();
        }
    }

    private static StoreDirectory directory(Path path) throws Exception {
        return StoreDirectory.at(path.toString());
    }

    private static FoundKeys found(List<Path> paths) throws Exception {
        List<StoreDirectory> directories = new ArrayList<>();
        for (Path path : paths) {
            directories.add(directory(path));
        }
        return FoundKeys.in(directories, Optional.empty());
    }

    /** Searches everything but the chunks. */
    private static List<Path> filesWith(String text, Path drive) throws IOException {
        List<Path> found = new ArrayList<>();
        try (Stream<Path> all = Files.walk(drive)) {
            for (Path file : all.toList()) {
                if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                        && !file.startsWith(drive.resolve("disk"))
                        && Files.readString(file, ISO_8859_1).contains(text)) {
                    found.add(file);
                }
            }
        }
        return found;
    }

    private static boolean run(String... command) throws IOException, InterruptedException {
        return new ProcessBuilder(command).start().waitFor() == 0;
    }
}
