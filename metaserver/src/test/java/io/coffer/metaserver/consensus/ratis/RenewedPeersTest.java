package io.coffer.metaserver.consensus.ratis;

import static io.coffer.metaserver.consensus.Groups.CLUSTER;
import static io.coffer.metaserver.consensus.Groups.DATA;
import static io.coffer.metaserver.consensus.Groups.PATIENCE;
import static io.coffer.metaserver.consensus.Groups.batch;
import static io.coffer.metaserver.consensus.Groups.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coffer.common.cluster.Node;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.rpc.ClusterTls;
import io.coffer.common.rpc.NodeConnection;
import io.coffer.common.rpc.RenewedNode;
import io.coffer.common.rpc.StubbornCaller;
import io.coffer.common.rpc.TestAuthority;
import io.coffer.common.rpc.WornKeys;
import io.coffer.common.suite.Suite;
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
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A group of two while the authority is replaced. Every entry needs the follower, which is reached through a {@link LinkRelay}. */
@Tag(Suite.CLUSTER)
final class RenewedPeersTest {
    /** The timeouts outlast a pause of the machine. */
    private static final RaftSettings SETTINGS = new RaftSettings(
            Duration.ofSeconds(2), Duration.ofSeconds(8), false, 1 << 20, 16 << 10, 32L << 20, 1_000_000, 10);

    /** Far more than the heartbeats of a test. */
    private static final int LARGE = 256 << 10;

    private final TestAuthority former = new TestAuthority(CLUSTER);
    private final TestAuthority renewed = new TestAuthority(CLUSTER);
    private final List<RenewedNode> identities = new ArrayList<>();
    private final List<LinkRelay> relays = new ArrayList<>();
    private final List<Integer> ports = new ArrayList<>();
    private final List<RaftNode> nodes = new ArrayList<>();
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

    private RenewedNode identity(int i) {
        return new RenewedNode(former, renewed, Node.Role.METASERVER, new NodeId(new UUID(7, i)));
    }

    /** The first peer founds the group and leads it. */
    private void start() throws Exception {
        List<Peer> peers = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                ports.add(free.getLocalPort());
                relays.add(new LinkRelay(ports.get(i)));
            }
            identities.add(identity(i));
            peers.add(new Peer(identities.get(i).get().node(), relays.get(i).address()));
            nodes.add(RaftNode.start(
                    RealFileSystem.at(directory.resolve("node-" + i)),
                    CLUSTER,
                    peers.get(i).node(),
                    Optional.of("127.0.0.1:" + ports.get(i)),
                    Optional.of(identities.get(i).tls()),
                    SETTINGS,
                    TextState::open,
                    List.of()));
        }
        nodes.get(0).add(new GroupSpec(DATA, peers.subList(0, 1)));
        nodes.get(1).add(GroupSpec.joining(DATA));
        Groups.leading(nodes.get(0), DATA).setMembers(peers).get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        awaitEntriesOnTheLink();
    }

    private CompletableFuture<?> write(int bytes) {
        written++;
        return nodes.getFirst()
                .group(DATA)
                .orElseThrow()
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

    @Test
    @Tag(Suite.CI)
    void theLeaderCommitsEveryEntryThroughAllSteps() throws Exception {
        start();
        identities.forEach(RenewedNode::present);
        List<CompletableFuture<?>> writes = new ArrayList<>();

        for (RenewedNode node : identities) {
            for (int i = 0; i < 20; i++) {
                writes.add(write(i % 4 == 0 ? LARGE : 10));
            }
            node.tls().replaceConnections();
        }
        writes.forEach(CompletableFuture::join);
        awaitEntriesOnTheLink();
        for (RenewedNode node : identities) {
            node.distrust();
        }

        awaitEntriesOnTheLink();
        assertThat(get(nodes.get(1).group(DATA).orElseThrow(), "key-" + written))
                .isEqualTo("etag-" + written);
    }

    @Test
    void aLinkIsReplacedWhenItsKeysAreWorn() throws Exception {
        start();
        ClusterTls follower = identities.get(1).tls();
        long left = relays.get(1).linkBytes.get() + 4L * LARGE;
        WornKeys.leave(identities.getFirst().tls(), left);
        Set<NodeConnection> before = WornKeys.connections(follower);

        for (long bytes = 0; bytes < left; bytes += LARGE) {
            write(LARGE).join();
        }

        await().until(() -> !WornKeys.connections(follower).containsAll(before));
        awaitEntriesOnTheLink();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aMemberOfTheFormerAuthorityLosesItsLinksAndTheConnectionsOfRatis(int trusted) throws Exception {
        start();

        identities.get(trusted).distrust();

        assertThatThrownBy(write(10)::join).isInstanceOf(CompletionException.class);
    }

    @Test
    void aCallerOfTheFormerAuthorityIsCutOffAndCannotResume() throws Exception {
        start();
        StubbornCaller intruder = new StubbornCaller(identity(2).tls());
        SSLSocket held = intruder.connect(ports.getFirst());

        identities.getFirst().distrust();

        assertThat(StubbornCaller.ends(held)).isTrue();
        assertThatThrownBy(() -> intruder.connect(ports.getFirst())).isInstanceOf(IOException.class);
    }
}
