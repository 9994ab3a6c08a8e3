package io.coffer.metaserver.consensus.ratis;

import static io.coffer.metaserver.consensus.Groups.CLUSTER;
import static io.coffer.metaserver.consensus.Groups.DATA;
import static io.coffer.metaserver.consensus.Groups.PATIENCE;
import static io.coffer.metaserver.consensus.Groups.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.id.NodeId;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.suite.Suite;
import io.coffer.metaserver.consensus.ConsensusGroup;
import io.coffer.metaserver.consensus.GroupSpec;
import io.coffer.metaserver.consensus.Groups;
import io.coffer.metaserver.consensus.Peer;
import io.coffer.metaserver.consensus.RaftNode;
import io.coffer.metaserver.consensus.RaftSettings;
import io.coffer.metaserver.consensus.TextState;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A group of three that gets no further entry after one whose answers were lost. Its peers refuse links, so Ratis' own appender serves them. */
@Tag(Suite.CLUSTER)
final class LostAnswersTest {
    /** The timeouts outlast a pause of the machine. */
    private static final RaftSettings SETTINGS = new RaftSettings(
            Duration.ofSeconds(2), Duration.ofSeconds(8), false, 1 << 20, 16 << 10, 32L << 20, 1_000_000, 10);

    private final List<LinkRelay> relays = new ArrayList<>();
    private final List<RaftNode> nodes = new ArrayList<>();

    @TempDir
    Path directory;

    /** The first peer founds the group and leads it. */
    @BeforeEach
    void start() throws Exception {
        List<Peer> peers = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            int port;
            try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                port = free.getLocalPort();
                relays.add(new LinkRelay(port));
            }
            relays.get(i).refusesLinks = true;
            peers.add(new Peer(new NodeId(new UUID(7, i)), relays.get(i).address()));
            nodes.add(RaftNode.start(
                    RealFileSystem.at(directory.resolve("node-" + i)),
                    CLUSTER,
                    peers.get(i).node(),
                    Optional.of("127.0.0.1:" + port),
                    Optional.empty(),
                    SETTINGS,
                    TextState::open,
                    List.of()));
            nodes.get(i).add(i == 0 ? new GroupSpec(DATA, List.copyOf(peers)) : GroupSpec.joining(DATA));
        }
        Groups.leading(nodes.getFirst(), DATA).setMembers(peers).get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        Groups.put(member(0), "key", "first");
        awaitAllConfirmations();
    }

    @AfterEach
    void stop() throws IOException {
        for (RaftNode node : nodes) {
            node.close();
        }
        for (LinkRelay relay : relays) {
            relay.close();
        }
    }

    private ConsensusGroup member(int i) {
        return nodes.get(i).group(DATA).orElseThrow();
    }

    private void awaitAllConfirmations() {
        await().atMost(PATIENCE).until(() -> member(0).figures().followerLag() == 0);
    }

    @Test
    @Tag(Suite.CI)
    void anEntryWhoseAnswersAreAllLostIsCommitted() throws Exception {
        long entry = member(0).figures().lastEntry() + 1;
        relays.get(1).loseAnswers();
        relays.get(2).loseAnswers();
        CompletableFuture<?> write = Groups.propose(member(0), "key", "second");
        await().atMost(PATIENCE)
                .until(() -> member(1).figures().lastEntry() == entry
                        && member(2).figures().lastEntry() == entry);

        relays.get(1).breakAll();
        relays.get(2).breakAll();

        write.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        assertThat(get(member(0), "key")).isEqualTo("second");
        assertThat(member(0).figures().lastEntry()).isEqualTo(entry);
    }

    @Test
    void aMemberThatHasCommittedAnEntryCountsAsHavingIt() throws Exception {
        relays.get(2).loseAnswers();
        Groups.put(member(0), "key", "second");
        long entry = member(0).figures().lastEntry();
        await().atMost(PATIENCE).until(() -> member(2).figures().committed() == entry);
        assertThat(member(0).figures().followerLag()).isOne();

        relays.get(2).breakAll();

        awaitAllConfirmations();
        assertThat(member(0).leads()).isTrue();
        assertThat(member(0).figures().lastEntry()).isEqualTo(entry);
    }
}
