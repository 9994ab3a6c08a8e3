package io.coffer.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.io.RealFileSystem;
import io.coffer.common.suite.Suite;
import io.coffer.it.CofferCommand;
import io.coffer.it.OwnCluster;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The stores of each release lose all their metadata, and get them back from the backups that this release wrote, as in docs/operate/recover-cluster.md. */
@OwnCluster
@Tag(Suite.UPGRADE)
class ArchivedBackupsIT {
    /** The second report is that of a store with remote tiers. */
    static final String COMPLETE = "Nothing of the backup is lost|Nothing is missing on the disks";

    @TempDir
    private Path scratch;

    /** Release 0.1.0 had no backups. */
    static Stream<String> nodes() throws IOException {
        return Archives.stores("(?!0\\.1\\.0).*node/stopped");
    }

    static Stream<String> clusters() throws IOException {
        return Archives.stores("(?!0\\.1\\.0).*cluster/stopped");
    }

    @ParameterizedTest
    @MethodSource("nodes")
    void aSingleNodeIsRestored(String name) throws Exception {
        try (ArchivedStore store = ArchivedStore.unpack(name, scratch)) {
            restoreSingleNode(store);
            Migration.requireServing(store);
        }
    }

    @ParameterizedTest
    @MethodSource("withPlaintext")
    void aBackupOfPlaintextIsRestoredFromTheEncryptedCopies(String name) throws Exception {
        try (ArchivedStore store = ArchivedStore.unpack(name, scratch)) {
            store.launch(CofferCommand.program());
            Conversion conversion = new Conversion(store);
            double before = liveBytes(store);
            conversion.order("upgrade/finish");
            conversion.awaitStatus("objects", "ENCRYPTED");
            double withCopies = liveBytes(store);
            conversion.restartLater();
            await().atMost(ArchivedStore.PATIENCE).until(() -> liveBytes(store) < (before + withCopies) / 2);
            store.stop();

            store.setAge(Duration.ofHours(3));
            assertThat(store.isCluster() ? restoreCluster(store) : restoreSingleNode(store))
                    .contains("cannot be rolled back");
            store.awaitReady(store.names());
            conversion.requireEncrypted();
            Migration.requireServing(store);
        }
    }

    static Stream<String> withPlaintext() throws IOException {
        return Archives.stores("0\\.5\\.0/(node|cluster)/stopped");
    }

    /** The live bytes on the disks of the first process. */
    private static double liveBytes(ArchivedStore store) throws IOException {
        URI metrics = URI.create("http://%s:%d/metrics"
                .formatted(store.address(store.names().getFirst()), store.isCluster() ? 9202 : 9001));
        try (InputStream in = metrics.toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith("coffer_disk_live_bytes"))
                    .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                    .sum();
        }
    }

    private String restoreSingleNode(ArchivedStore store) throws Exception {
        for (Path raft : store.raftDirectories()) {
            RealFileSystem.at(raft.getParent().getParent()).deleteRecursively("meta");
        }
        String report = restore(
                store,
                store.directory().resolve(ArchivedStore.BACKUP),
                store.directory().resolve(ArchivedStore.PASSPHRASE));
        store.launch(CofferCommand.program());
        return report;
    }

    @ParameterizedTest
    @MethodSource("clusters")
    void aClusterIsRestored(String name) throws Exception {
        try (ArchivedStore store = ArchivedStore.unpack(name, scratch)) {
            restoreCluster(store);
            Migration.requireServing(store);
        }
    }

    @ParameterizedTest
    @MethodSource("clustersWithRecoveryKeys")
    void aClusterIsRestoredFromItsDataDisks(String name) throws Exception {
        try (ArchivedStore store = ArchivedStore.unpack(name, scratch);
                Stream<Path> all = Files.walk(store.directory().resolve("node-1/disk/backup"))) {
            Path generation = all.filter(path -> path.endsWith("backups"))
                    .max(Comparator.naturalOrder())
                    .orElseThrow()
                    .getParent();
            Archives.copy(generation, scratch.resolve("generation"));
            restoreCluster(
                    store,
                    scratch.resolve("generation"),
                    Files.writeString(scratch.resolve("recovery.key"), store.fact(DataOfVersion8.RECOVERY_KEY)));
            Migration.requireServing(store);
        }
    }

    static Stream<String> clustersWithRecoveryKeys() throws IOException {
        return Archives.stores("(?!0\\.[1-4]\\.0).*/cluster/stopped");
    }

    private String restoreCluster(ArchivedStore store) throws Exception {
        return restoreCluster(
                store,
                store.directory().resolve(ArchivedStore.BACKUP),
                store.directory().resolve(ArchivedStore.PASSPHRASE));
    }

    /** The cluster goes on with the first of its metaservers. */
    private String restoreCluster(ArchivedStore store, Path backup, Path key) throws Exception {
        for (Path raft : store.raftDirectories()) {
            Path own = raft.getParent().getParent();
            RealFileSystem.at(own.getParent())
                    .deleteRecursively(own.getFileName().toString());
        }
        String first = store.names().getFirst();
        store.names("metaserver").stream().skip(1).forEach(store::leaveOut);
        store.launch(CofferCommand.program(), store.names("dataserver"), Map.of());
        store.launch(CofferCommand.program(), store.names("node"), Map.of("COFFER_ROLES", "dataserver"));
        String report = restore(store, backup, key);
        if (store.role(first).equals("node")) {
            store.stop(List.of(first));
        }
        store.launch(CofferCommand.program(), List.of(first), Map.of());
        store.launch(CofferCommand.program(), store.names("gateway"), Map.of());
        return report;
    }

    private String restore(ArchivedStore store, Path backup, Path key) throws Exception {
        String role = store.role(store.names().getFirst());
        List<String> command = new ArrayList<>(
                List.of("restore", backup.toString(), "--key-file", key.toString(), "--config", role + ".yaml"));
        if (role.equals("node")) {
            command.add("--node");
        }
        if (Migration.isDue(store)) {
            Path refusal = scratch.resolve("refusal");
            assertThat(store.awaitEnd(store.begin(command, refusal))).isNotZero();
            assertThat(refusal).content().contains("--migrate");
            assertThat(store.raftDirectories()).isEmpty();
            command.add("--migrate");
        }
        String report = store.run(command);
        assertThat(report).containsPattern(COMPLETE);
        return report;
    }
}
