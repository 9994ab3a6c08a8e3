package io.coffer.metaserver.consensus;

import static io.coffer.metaserver.consensus.Groups.CLUSTER;
import static io.coffer.metaserver.consensus.Groups.DATA;
import static io.coffer.metaserver.consensus.Groups.PATIENCE;
import static io.coffer.metaserver.consensus.Groups.SELF;
import static io.coffer.metaserver.consensus.Groups.SETTINGS;
import static io.coffer.metaserver.consensus.Groups.leading;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.id.GroupId;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.io.fault.FaultyFileSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** Runs metadata in named directories whose calls can be made to fail. */
abstract class CopySetFixture {
    @TempDir
    Path temp;

    final Map<String, FaultyFileSystem> directories = new TreeMap<>();

    /** A server that is open, with its set. */
    record Running(CopySet copies, RaftNode node) implements AutoCloseable {
        ConsensusGroup group() {
            return leading(node, DATA);
        }

        List<CopySet.Role> roles() {
            return copies.status().stream().map(CopySet.Status::role).toList();
        }

        void awaitCopies(int count) {
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(Collections.frequency(roles(), CopySet.Role.COPY))
                            .as("copies in %s", copies.status())
                            .isEqualTo(count));
        }

        @Override
        public void close() throws IOException {
            node.close();
            copies.close();
        }
    }

    /** A server that closes during its election leaves a thread of Ratis, which may then fail on the closed log during a later wait. */
    @BeforeAll
    static void ignoreThreadsOfClosedServers() {
        Awaitility.doNotCatchUncaughtExceptionsByDefault();
    }

    @AfterAll
    static void watchAllThreads() {
        Awaitility.catchUncaughtExceptionsByDefault();
    }

    FaultyFileSystem directory(String name) {
        return directories.computeIfAbsent(
                name, missing -> new FaultyFileSystem(RealFileSystem.at(temp.resolve(missing))));
    }

    /** Opens the metadata in the directories that have any, and keeps copies in the others. */
    Running start(List<String> names) throws IOException {
        return start(names, SETTINGS);
    }

    Running start(List<String> names, RaftSettings settings) throws IOException {
        List<FileSystem> used = new ArrayList<>();
        for (String name : names) {
            if (Files.exists(temp.resolve(name).resolve(RaftNode.DIRECTORY))) {
                used.add(directory(name));
            }
        }
        CopyChoice choice = CopyChoice.among(used.isEmpty() ? List.of(directory(names.getFirst())) : used, CLUSTER);
        CopySet copies = CopySet.open(choice, settings);
        RaftNode node = RaftNode.start(
                copies,
                CLUSTER,
                SELF,
                settings,
                TextState::open,
                List.of(GroupSpec.alone(GroupId.SYSTEM, SELF), GroupSpec.alone(DATA, SELF)));
        for (String name : names) {
            try {
                copies.keepIn(directory(name), claimed -> {});
            } catch (IOException e) {
                // This one fails; a server tries again later.
            }
        }
        return new Running(copies, node);
    }
}
