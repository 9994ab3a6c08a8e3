package io.coffer.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.it.CofferCommand;
import io.coffer.it.OwnCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Opens the clusters that each release has written. The processes of an older one wait until it is migrated, and record only which nodes are where, and which are up. */
@OwnCluster
@Tag(Suite.UPGRADE)
class ArchivedClustersIT {
    private static final String QUICK = "0.4.0/cluster/killed";

    @TempDir
    private Path scratch;

    static Stream<String> others() throws IOException {
        return Archives.stores(".*cluster/.*").filter(name -> !name.equals(QUICK));
    }

    @Test
    @Tag(Suite.CI)
    void theLastToNeedAMigrationOpens() throws Exception {
        open(QUICK);
    }

    @ParameterizedTest
    @MethodSource("others")
    void allOthersOpen(String name) throws Exception {
        open(name);
    }

    @ParameterizedTest
    @MethodSource("killed")
    void theirObjectsAreEncrypted(String name) throws Exception {
        try (ArchivedStore store = ArchivedStore.unpack(name, scratch)) {
            if (Migration.isDue(store)) {
                Migration.complete(store, Migration.startInVain(store));
            } else {
                store.launch(CofferCommand.program());
            }
            Conversion conversion = new Conversion(store);
            conversion.order("upgrade/finish");
            conversion.requireEncrypted();
            Migration.requireServing(store);
        }
    }

    static Stream<String> killed() throws IOException {
        return Archives.stores(".*cluster/killed");
    }

    @Test
    void theDataDisksBringBackAClusterThatIsHalfEncrypted() throws Exception {
        try (ArchivedStore store = startWithBuiltInKey()) {
            Conversion conversion = new Conversion(store);
            conversion.order("jobs/encryption/pause");
            conversion.order("upgrade/finish");
            // Without a third host, the job cannot finish.
            List<String> last = List.of(store.names().getLast());
            store.stop(last);
            conversion.order("jobs/encryption/resume");
            conversion.awaitStatus(
                    status -> assertThat(status.path("doneBytes").asLong()).isPositive());
            conversion.order("jobs/encryption/pause");
            store.launch(CofferCommand.program(), last, Map.of());
            store.awaitReady(last);
            conversion.awaitDiskBackup();

            conversion.recoverFromDataDisks();

            assertThat(conversion.requireUnchanged().values())
                    .anyMatch(OneOfEach::isOfPlaintext)
                    .anyMatch(answer -> answer.contains("AES256") && !answer.contains("SSECustomer"));
            conversion.order("jobs/encryption/resume");
            conversion.requireEncrypted();
            Migration.requireServing(store);
        }
    }

    /** A drain copies every live chunk and nothing else, so the new disks show what was live on the old ones. */
    @Test
    void noPlaintextReachesNewDisksWhichThenBringBackTheCluster() throws Exception {
        try (ArchivedStore store = startWithBuiltInKey()) {
            Conversion conversion = new Conversion(store);
            assertThat(conversion.contentIn("disk/segments"))
                    .contains("stopped-plain/large null", "erasure-coded/large null");
            conversion.order("upgrade/finish");
            conversion.recallTier();
            conversion.awaitStatus("plaintextIn", "REFERENCES");
            conversion.restartLater();
            conversion.awaitStatus("plaintextIn", "GONE");
            conversion.replaceDisks("disk", "new-disk");
            conversion.awaitDiskBackup();
            store.kill();
            assertThat(conversion.contentIn("new-disk")).isEmpty();

            store.changeConfigurations("[disk, new-disk]", "[new-disk]");
            conversion.recoverFromDataDisks();

            conversion.requireEncrypted();
            Migration.requireServing(store);
        }
    }

    private ArchivedStore startWithBuiltInKey() throws IOException, InterruptedException {
        ArchivedStore store = ArchivedStore.unpack("0.5.0/cluster/stopped", scratch);
        store.changeConfigurations(ArchiveWriter.ROOT_KEY, "");
        store.launch(CofferCommand.program());
        return store;
    }

    private void open(String name) throws Exception {
        try (ArchivedStore store = ArchivedStore.unpack(name, scratch)) {
            if (Migration.isDue(store)) {
                Set<ReplayedLogs.Logged> before = entries(store);
                List<String> command = Migration.startInVain(store);
                assertThat(entries(store))
                        .filteredOn(entry -> !before.contains(entry))
                        .extracting(ReplayedLogs.Logged::command)
                        .as("new commands")
                        .isSubsetOf("RegisterNode", "SetNodeState");
                Migration.complete(store, command);
            } else {
                store.launch(CofferCommand.program());
            }
            Migration.requireServing(store);
            for (Path raft : store.raftDirectories()) {
                assertThat(ReplayedLogs.requireSameRows(raft, scratch))
                        .contains(
                                "RegisterDisk",
                                "CreateBucket",
                                "PutObject",
                                "AppendObject",
                                "ComposeObject",
                                "RenameObject",
                                "CompleteUpload",
                                "AbortUpload",
                                "ChangeVersion",
                                "DeleteObjects",
                                "RaiseClusterVersion");
            }
        }
    }

    /** A member may get entries from another one, so those of all members count. */
    private static Set<ReplayedLogs.Logged> entries(ArchivedStore store) throws IOException {
        Set<ReplayedLogs.Logged> entries = new HashSet<>();
        for (Path raft : store.raftDirectories()) {
            entries.addAll(ReplayedLogs.commands(raft));
        }
        assertThat(entries).isNotEmpty();
        return entries;
    }
}
