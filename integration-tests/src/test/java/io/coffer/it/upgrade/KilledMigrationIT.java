package io.coffer.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Seeds;
import io.coffer.common.suite.Suite;
import io.coffer.it.CofferCommand;
import io.coffer.it.OwnCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Kills {@code coffer migrate}, and all processes of a cluster with it, after a seeded number of writes to the Raft logs. A second run must finish
 * the migration. A single node is killed again and again, each time later, until a run ends by itself.
 */
@OwnCluster
@Tag(Suite.UPGRADE)
class KilledMigrationIT {
    /** Each group gets at least one entry on each of three members. */
    private static final int WRITES_OF_A_CLUSTER = 4 * 3;

    private static final int LONGEST_STEP = 24;

    @TempDir
    private Path scratch;

    static Stream<String> nodes() throws IOException {
        return Archives.stores("(0\\.[1-4]\\.0/|.*unfinished-)(node|one-disk)/.*");
    }

    static Stream<String> clusters() throws IOException {
        return Archives.stores("(0\\.[1-4]\\.0/|.*unfinished-)cluster/.*");
    }

    @ParameterizedTest
    @MethodSource("nodes")
    void aSingleNodeLosesNothing(String name) throws Exception {
        Random random = new Random(Seeds.one() + name.hashCode());
        try (ArchivedStore store = ArchivedStore.unpack(name, scratch)) {
            List<String> command = Migration.startInVain(store);
            int writes = random.nextInt(1, 4);
            assertThat(isKilledAfter(writes, store, command)).isTrue();
            do {
                writes += random.nextInt(1, LONGEST_STEP);
            } while (isKilledAfter(writes, store, command));
            store.launch(CofferCommand.program());
            Migration.requireServing(store);
        }
    }

    @ParameterizedTest
    @MethodSource("clusters")
    void aClusterLosesNothing(String name) throws Exception {
        Random random = new Random(Seeds.one() + name.hashCode());
        try (ArchivedStore store = ArchivedStore.unpack(name, scratch)) {
            List<String> command = Migration.startInVain(store);
            assertThat(isKilledAfter(random.nextInt(1, WRITES_OF_A_CLUSTER), store, command))
                    .isTrue();
            store.launch(CofferCommand.program());
            for (String process : store.names()) {
                store.awaitOutput(process, "(?m)^ready|coffer migrate");
            }
            Migration.complete(store, command);
            Migration.requireServing(store);
            for (Path raft : store.raftDirectories()) {
                assertThat(ReplayedLogs.requireSameRows(raft, scratch))
                        .contains("RaiseClusterVersion", "RaiseGroupVersion");
            }
        }
    }

    /** Runs the command until the logs have been written so often. If it ends before that, it must have succeeded. */
    private boolean isKilledAfter(int writes, ArchivedStore store, List<String> command) throws Exception {
        try (WatchService watcher = scratch.getFileSystem().newWatchService();
                Stream<Path> all = Files.walk(store.directory())) {
            for (Path logs : all.filter(path -> path.endsWith("current")).toList()) {
                logs.register(watcher, StandardWatchEventKinds.ENTRY_MODIFY);
            }
            Path output = Files.createTempFile(scratch, "migrate", ".log");
            Process process = store.begin(command, output);
            for (long seen = 0; seen < writes; ) {
                boolean ended = !process.isAlive();
                WatchKey key = watcher.poll(100, TimeUnit.MILLISECONDS);
                if (key != null) {
                    seen += key.pollEvents().stream()
                            .filter(event -> String.valueOf(event.context()).startsWith("log_"))
                            .mapToInt(WatchEvent::count)
                            .sum();
                    key.reset();
                } else if (ended) {
                    assertThat(process.exitValue()).as(Files.readString(output)).isZero();
                    return false;
                }
            }
            store.kill();
            System.out.println("killed after " + writes + " writes");
            return true;
        }
    }
}
