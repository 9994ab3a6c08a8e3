package io.coffer.metaserver.consensus.ratis;

import static io.coffer.metaserver.consensus.Groups.CLUSTER;
import static io.coffer.metaserver.consensus.Groups.DATA;
import static io.coffer.metaserver.consensus.Groups.PATIENCE;
import static io.coffer.metaserver.consensus.Groups.batch;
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
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A group of two, so that every entry needs the follower. Each peer is reached through a {@link LinkRelay}. */
@Tag(Suite.CLUSTER)
final class SteadyAppendsTest {
    /** Without a lease, so that each read needs a heartbeat. The timeouts outlast a pause of the machine. */
    private static final RaftSettings SETTINGS = new RaftSettings(
            Duration.ofSeconds(2), Duration.ofSeconds(3), false, 1 << 20, 16 << 10, 32L << 20, 1_000_000, 10);

    /** Far more than the heartbeats of a test. */
    private static final int LARGE = 256 << 10;

    private final List<LinkRelay> relays = new ArrayList<>();
    private final List<RaftNode> nodes = new ArrayList<>();
    private RaftSettings settings = SETTINGS;
    private int written;

    @TempDir
    Path directory;

    @AfterEach
    void stop() throws IOException {
        for (RaftNode node : nodes) {
            node.close();
        }
        for (LinkRelay relay : relays) {
            relay.close();
        }
    }

    /** The first peer founds the group and leads it. */
    private void start(boolean refusing) throws Exception {
        List<Peer> peers = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            int port;
            try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                port = free.getLocalPort();
                relays.add(new LinkRelay(port));
            }
            relays.get(i).refusesLinks = refusing;
            peers.add(new Peer(new NodeId(new UUID(7, i)), relays.get(i).address()));
            nodes.add(RaftNode.start(
                    RealFileSystem.at(directory.resolve("node-" + i)),
                    CLUSTER,
                    peers.get(i).node(),
                    Optional.of("127.0.0.1:" + port),
                    Optional.empty(),
                    settings,
                    TextState::open,
                    List.of()));
        }
        nodes.get(0).add(new GroupSpec(DATA, peers.subList(0, 1)));
        nodes.get(1).add(GroupSpec.joining(DATA));
        Groups.leading(nodes.get(0), DATA).setMembers(peers).get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }

    private ConsensusGroup member(int i) {
        return nodes.get(i).group(DATA).orElseThrow();
    }

    private CompletableFuture<?> write(int bytes) {
        written++;
        return member(0)
                .propose(batch("key-" + written, "etag-" + written, bytes))
                .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }

    private void awaitEntriesOnTheLink() {
        await().atMost(PATIENCE).pollInSameThread().until(() -> {
            long before = relays.get(1).linkBytes.get();
            write(LARGE).join();
            return relays.get(1).linkBytes.get() - before > LARGE;
        });
    }

    private void assertThatBothHaveEverything() throws Exception {
        for (int i = 1; i <= written; i++) {
            assertThat(get(member(0), "key-" + i)).isEqualTo("etag-" + i);
            assertThat(get(member(1), "key-" + i)).isEqualTo("etag-" + i);
        }
    }

    @Test
    @Tag(Suite.CI)
    void entriesThatAreUnderWayWhenTheLinksBreakAreCommittedAndTheLinksReturn() throws Exception {
        start(false);
        for (int round = 0; round < 3; round++) {
            awaitEntriesOnTheLink();
            List<CompletableFuture<?>> writes = new ArrayList<>();
            for (int i = 0; i < 40; i++) {
                writes.add(write(i % 4 == 0 ? LARGE : 10));
                if (i == 10 * (round + 1)) {
                    relays.get(1).breakLinks();
                }
            }
            writes.forEach(CompletableFuture::join);
        }
        awaitEntriesOnTheLink();
        assertThatBothHaveEverything();
    }

    @Test
    @Tag(Suite.CI)
    void anEntryThatASilentLinkHasLostIsSentAgain() throws Exception {
        start(false);
        awaitEntriesOnTheLink();
        relays.get(1).silenceEntries();
        write(10).join();
        assertThatBothHaveEverything();
    }

    @Test
    void theIdleLinkForEntriesIsClosedWithTheSilentLinkForHeartbeats() throws Exception {
        // The leader must outlast its overdue heartbeat.
        settings = new RaftSettings(
                Duration.ofSeconds(1), Duration.ofSeconds(8), false, 1 << 20, 16 << 10, 32L << 20, 1_000_000, 10);
        start(false);
        awaitEntriesOnTheLink();

        List<Socket> forgotten = relays.get(1).forgetLinks();

        await().atMost(PATIENCE).until(() -> forgotten.stream().anyMatch(Socket::isClosed));
        // An unanswered ping would close it only after two checks.
        await().atMost(RatisLimits.LINK_CHECKS).until(() -> forgotten.stream().allMatch(Socket::isClosed));
    }

    @Test
    void aPeerThatRefusesLinksIsServedWithoutThem() throws Exception {
        start(true);
        await().atMost(PATIENCE).pollInSameThread().until(() -> {
            write(10).join();
            return relays.get(1).links.get() > 0;
        });
        write(10).join();
        assertThatBothHaveEverything();
        assertThat(relays.get(1).linkBytes).hasValue(0);
    }
}
