package io.coffer.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.io.RealFileSystem;
import io.coffer.common.suite.Suite;
import io.coffer.it.CofferCommand;
import io.coffer.it.OwnCluster;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The stores of each release lose all their metadata, and get them back from the backups that this release wrote, as in docs/operate/restore.md. */
@OwnCluster
@Tag(Suite.UPGRADE)
class ArchivedBackupsIT {
    /** The second report is that of a store with remote tiers. */
    private static final String COMPLETE = "Nothing of the backup is lost|Nothing is missing on the disks";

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
            store.launch(CofferCommand.program());
            Migration.requireServing(store);
        }
    }

    @Test
    void aBackupOfPlaintextIsRestoredFromTheEncryptedCopies() throws Exception {
        try (ArchivedStore store = ArchivedStore.unpack("0.5.0/node/stopped", scratch)) {
            store.launch(CofferCommand.program());
            store.awaitReady(store.names());
            double before = liveBytes(store);
            try (Store client = store.client()) {
                await().atMost(ArchivedStore.PATIENCE)
                        .untilAsserted(
                                () -> new TestData(client, store.facts()).send("POST", "upgrade/finish", Map.of()));
            }
            awaitEncryption(store);
            double withCopies = liveBytes(store);
            store.stop();

            // The grace of the replaced plaintext has ended by then.
            store.setAge(Duration.ofHours(2));
            store.launch(CofferCommand.program(), store.names(), Map.of("COFFER_BACKUP_KEEP_DELETED", "0s"));
            store.awaitReady(store.names());
            await().atMost(ArchivedStore.PATIENCE).until(() -> liveBytes(store) < (before + withCopies) / 2);
            store.stop();

            store.setAge(Duration.ofHours(3));
            assertThat(restoreSingleNode(store)).contains("cannot be rolled back");
            store.launch(CofferCommand.program());
            store.awaitReady(store.names());
            awaitEncryption(store);
            store.expectEncryption();
            Migration.requireServing(store);
        }
    }

    private static void awaitEncryption(ArchivedStore store) {
        try (Store client = store.client()) {
            TestData data = new TestData(client, store.facts());
            // The job yields to requests.
            await().atMost(ArchivedStore.PATIENCE)
                    .pollInterval(Duration.ofSeconds(2))
                    .untilAsserted(
                            () -> assertThat(data.get("encryption").toString()).contains("\"objects\":\"ENCRYPTED\""));
        }
    }

    private static double liveBytes(ArchivedStore store) {
        try (Store client = store.client()) {
            return client.admin("GET", "/metrics")
                    .send()
                    .text()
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
        return restore(
                store,
                store.directory().resolve(ArchivedStore.BACKUP),
                store.directory().resolve(ArchivedStore.PASSPHRASE));
    }

    @ParameterizedTest
    @MethodSource("clusters")
    void aClusterIsRestored(String name) throws Exception {
        try (ArchivedStore store = ArchivedStore.unpack(name, scratch)) {
            restoreCluster(
                    store,
                    store.directory().resolve(ArchivedStore.BACKUP),
                    store.directory().resolve(ArchivedStore.PASSPHRASE));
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
        }
    }

    static Stream<String> clustersWithRecoveryKeys() throws IOException {
        return Archives.stores("(?!0\\.[1-4]\\.0).*/cluster/stopped");
    }

    /** The cluster goes on with the first of its metaservers. */
    private void restoreCluster(ArchivedStore store, Path backup, Path key) throws Exception {
        for (Path raft : store.raftDirectories()) {
            Path own = raft.getParent().getParent();
            RealFileSystem.at(own.getParent())
                    .deleteRecursively(own.getFileName().toString());
        }
        String first = store.names().getFirst();
        store.names("metaserver").stream().skip(1).forEach(store::leaveOut);
        store.launch(CofferCommand.program(), store.names("dataserver"), Map.of());
        store.launch(CofferCommand.program(), store.names("node"), Map.of("COFFER_ROLES", "dataserver"));
        restore(store, backup, key);
        if (store.role(first).equals("node")) {
            store.stop(List.of(first));
        }
        store.launch(CofferCommand.program(), List.of(first), Map.of());
        store.launch(CofferCommand.program(), store.names("gateway"), Map.of());
        Migration.requireServing(store);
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
