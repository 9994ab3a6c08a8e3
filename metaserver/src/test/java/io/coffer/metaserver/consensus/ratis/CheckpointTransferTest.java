package io.coffer.metaserver.consensus.ratis;

import static io.coffer.metaserver.consensus.Groups.CLUSTER;
import static io.coffer.metaserver.consensus.Groups.DATA;
import static io.coffer.metaserver.consensus.Groups.PATIENCE;
import static io.coffer.metaserver.consensus.Groups.SETTINGS;
import static io.coffer.metaserver.consensus.Groups.batch;
import static io.coffer.metaserver.consensus.Groups.get;
import static io.coffer.metaserver.consensus.Groups.leading;
import static io.coffer.metaserver.consensus.Groups.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.suite.LiveFiles;
import io.coffer.common.suite.Suite;
import io.coffer.metaserver.consensus.ConsensusGroup;
import io.coffer.metaserver.consensus.GroupSpec;
import io.coffer.metaserver.consensus.Peer;
import io.coffer.metaserver.consensus.RaftNode;
import io.coffer.metaserver.consensus.ReplicatedState;
import io.coffer.metaserver.consensus.ScrubPace;
import io.coffer.metaserver.consensus.TextState;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** A group of one takes a second member in that needs a checkpoint. */
@Tag(Suite.CLUSTER)
final class CheckpointTransferTest {
    /** Enough for a transfer to take longer than several checkpoints. */
    private static final int TABLES = 200;

    private static final int PAYLOAD = 16 << 10;

    @TempDir
    Path directory;

    private final List<Peer> peers = new ArrayList<>();
    private final @Nullable RaftNode[] nodes = new RaftNode[2];

    @BeforeAll
    static void quiet() {
        ((Logger) LoggerFactory.getLogger("org.apache.ratis")).setLevel(Level.OFF);
    }

    @BeforeEach
    void startTheFirst() throws Exception {
        for (int i = 0; i < nodes.length; i++) {
            try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                peers.add(new Peer(new NodeId(new UUID(7, i)), "127.0.0.1:" + socket.getLocalPort()));
            }
        }
        start(0, List.of(new GroupSpec(DATA, peers.subList(0, 1))));
        fillAndPurge();
    }

    @AfterEach
    void stopAll() throws IOException {
        for (RaftNode node : nodes) {
            if (node != null) {
                node.close();
            }
        }
    }

    private void start(int i, List<GroupSpec> groups) throws IOException {
        start(i, groups, TextState.withTables(i == 0 ? TABLES : 0));
    }

    private void start(int i, List<GroupSpec> groups, ReplicatedState.Opener opener) throws IOException {
        nodes[i] = RaftNode.start(
                RealFileSystem.at(directory.resolve("node-" + i)),
                CLUSTER,
                peers.get(i).node(),
                Optional.of(peers.get(i).address()),
                Optional.empty(),
                SETTINGS,
                opener,
                groups);
    }

    /** Some segments of log, which end in a checkpoint. */
    private void fillAndPurge() throws Exception {
        ConsensusGroup leader = leading(nodes[0], DATA);
        for (int i = 0; i < 40; i++) {
            leader.propose(batch("key-" + i, "etag-" + i, PAYLOAD)).get(1, TimeUnit.MINUTES);
        }
        nodes[0].checkpointAll();
    }

    private void setMembers(List<Peer> members) {
        ConsensusGroup leader = leading(nodes[0], DATA);
        await().atMost(PATIENCE).ignoreExceptions().until(() -> {
            leader.setMembers(members).get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
            return true;
        });
    }

    @Test
    void aMemberIsTakenInWhileCheckpointsFollowOneAnother() throws Exception {
        ConsensusGroup leader = leading(nodes[0], DATA);
        AtomicBoolean takenIn = new AtomicBoolean();
        CompletableFuture<Void> writes = CompletableFuture.runAsync(() -> {
            try {
                while (!takenIn.get()) {
                    leader.propose(batch("busy", "one", PAYLOAD)).get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
                    nodes[0].checkpointAll();
                }
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        });
        try {
            start(1, List.of(GroupSpec.joining(DATA)));
            setMembers(peers);
        } finally {
            takenIn.set(true);
            writes.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        }
        put(leader, "last", "it");
        assertThat(get(nodes[1].group(DATA).orElseThrow(), "last")).isEqualTo("it");
        assertThat(tables(1)).hasSize(TABLES);
        assertThat(group(1).resolve("tmp")).doesNotExist();
    }

    @Test
    @Tag(Suite.CI)
    void aMemberThatReturnsIsSentOnlyWhatItLacks() throws Exception {
        start(1, List.of(GroupSpec.joining(DATA)));
        setMembers(peers);
        put(leading(nodes[0], DATA), "first", "it");
        assertThat(get(nodes[1].group(DATA).orElseThrow(), "first")).isEqualTo("it");
        Set<Object> before = tables(1);
        setMembers(peers.subList(0, 1));
        nodes[1].close();
        fillAndPurge();
        fillAndPurge();
        start(1, List.of());
        setMembers(peers);
        put(leading(nodes[0], DATA), "last", "it");
        assertThat(get(nodes[1].group(DATA).orElseThrow(), "last")).isEqualTo("it");
        assertThat(tables(1)).isEqualTo(before);
    }

    @Test
    void aMemberRejectsADamagedCheckpointFromALeaderThatDoesNotVerifyIt() throws Exception {
        nodes[0].close();
        Files.createFile(group(0).resolve(TextState.UNVERIFIED));
        rot(0);
        start(0, List.of());
        start(1, List.of(GroupSpec.joining(DATA)));
        ConsensusGroup member = nodes[1].group(DATA).orElseThrow();
        leading(nodes[0], DATA).setMembers(peers);
        await().atMost(PATIENCE).until(() -> member.damage().isPresent());
        assertThat(member.damage().orElseThrow().path()).endsWith(TextState.TABLE + 7);
        assertThat(member.failure()).isPresent();
        assertThat(tables(1)).isEmpty();
    }

    /** For a moment the member has neither a log nor a checkpoint, because the received one becomes its state. */
    @Test
    @Tag(Suite.CI)
    void aScrubFindsNoDamageInAMemberThatIsInstallingACheckpoint() throws Exception {
        CompletableFuture<Boolean> moved = new CompletableFuture<>();
        CompletableFuture<Boolean> scrubbed = new CompletableFuture<>();
        start(1, List.of(GroupSpec.joining(DATA)), (group, store) -> {
            if (Files.exists(Path.of(store, TextState.TABLE + (TABLES - 1)))) {
                moved.complete(true);
                scrubbed.join();
            }
            return TextState.withTables(1).open(group, store);
        });
        ConsensusGroup member = nodes[1].group(DATA).orElseThrow();
        AtomicBoolean invited = new AtomicBoolean();
        try {
            boolean counts = member.scrub(_ -> {
                if (!invited.getAndSet(true)) {
                    leading(nodes[0], DATA).setMembers(peers);
                    await().atMost(PATIENCE).until(moved::isDone);
                }
                return true;
            });
            assertThat(counts).isFalse();
        } finally {
            scrubbed.complete(true);
        }
        assertThat(moved).isDone();
        assertThat(member.damage()).isEmpty();

        // The next pass reads the received files.
        setMembers(peers);
        put(leading(nodes[0], DATA), "last", "it");
        assertThat(get(member, "last")).isEqualTo("it");
        assertThat(member.scrub(ScrubPace.UNLIMITED)).isTrue();
        assertThat(member.damage()).isEmpty();
        rot(1);
        member.scrub(ScrubPace.UNLIMITED);
        assertThat(member.damage().orElseThrow().path()).endsWith(TextState.TABLE + 7);
    }

    /** So that nobody asks for it again. */
    @Test
    void aChangeIsUnderWayUntilTheNewMemberHasCaughtUp() throws Exception {
        ConsensusGroup leader = leading(nodes[0], DATA);
        CompletableFuture<Void> change = leader.setMembers(peers);
        assertThat(leader.status().stable()).isFalse();
        assertThat(leader.status().members()).hasSize(1);
        start(1, List.of(GroupSpec.joining(DATA)));
        change.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        await().atMost(PATIENCE).until(() -> leader.status().stable());
        assertThat(leader.status().members()).hasSize(2);
    }

    private void rot(int node) throws IOException {
        Path table = group(node).resolve("store").resolve(TextState.TABLE + 7);
        byte[] content = Files.readAllBytes(table);
        content[content.length / 2] ^= 1;
        Files.write(table, content);
    }

    /** The tables of a node's state, by the system's numbers for their contents: a copy has another. */
    private Set<Object> tables(int node) throws IOException {
        return LiveFiles.walk(group(node).resolve("store"))
                .filter(file -> file.getFileName().toString().startsWith(TextState.TABLE))
                .map(CheckpointTransferTest::inode)
                .collect(Collectors.toSet());
    }

    private static Object inode(Path file) {
        try {
            return Files.getAttribute(file, "unix:ino");
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private Path group(int node) throws IOException {
        try (Stream<Path> groups = Files.list(directory.resolve("node-" + node + "/raft"))) {
            return groups.findFirst().orElseThrow();
        }
    }
}
