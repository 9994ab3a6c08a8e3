package io.coffer.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.io.RealFileSystem;
import io.coffer.common.suite.Suite;
import io.coffer.it.CofferCommand;
import io.coffer.it.OwnCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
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
            for (Path raft : store.raftDirectories()) {
                RealFileSystem.at(raft.getParent().getParent()).deleteRecursively("meta");
            }
            restore(
                    store,
                    store.directory().resolve(ArchivedStore.BACKUP),
                    store.directory().resolve(ArchivedStore.PASSPHRASE));
            store.launch(CofferCommand.program());
            Migration.requireServing(store);
        }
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

    private void restore(ArchivedStore store, Path backup, Path key) throws Exception {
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
        assertThat(store.run(command)).containsPattern(COMPLETE);
    }
}
