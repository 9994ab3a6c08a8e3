package io.coffer.metaserver.background.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.Node;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.time.ManualTime;
import io.coffer.metaserver.background.MemoryCluster;
import io.coffer.metaserver.consensus.GroupSpec;
import io.coffer.metaserver.consensus.MemberStatus;
import io.coffer.metaserver.consensus.Peer;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class ChildOpeningTest {
    private static final List<Peer> PEERS = IntStream.range(0, 3)
            .mapToObj(i -> new Peer(new NodeId(new UUID(1, i)), "host:" + i))
            .toList();

    private final ManualTime time = new ManualTime(0);
    private final CountDownLatch thaw = new CountDownLatch(1);
    private final List<NodeId> elected = new CopyOnWriteArrayList<>();

    @AutoClose
    private final MemoryCluster cluster = new MemoryCluster(time, 1);

    @Test
    void aFrozenMemberDoesNotProlongThePause() throws Exception {
        PEERS.forEach(peer -> cluster.metadata
                .given()
                .node(new Node(
                        peer.node(),
                        Node.Role.METASERVER,
                        "",
                        "site/rack/" + peer.node(),
                        peer.address(),
                        peer.address(),
                        Node.State.UP,
                        false)));
        GroupHost leader = host(PEERS.getFirst().node());
        MemberStatus parent = new MemberStatus(
                GroupId.ONLY_BUCKETS,
                true,
                Optional.of(PEERS.getFirst().node()),
                PEERS,
                1,
                true,
                Set.of(),
                false,
                1,
                0);
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            GroupSplit.Dependencies dependencies = new GroupSplit.Dependencies(
                    cluster.calls(),
                    leader,
                    node -> host(node.id()),
                    threads,
                    time,
                    new SplitLimits(),
                    new SplitCounts());
            Future<?> opening = threads.submit(() -> {
                new ChildOpening(dependencies, new GroupSpec(new GroupId(GroupId.FIRST_FORKED), PEERS)).run(parent);
                return true;
            });
            try {
                opening.get(1, TimeUnit.MINUTES);
            } finally {
                thaw.countDown();
            }
        }
        assertThat(elected).hasSize(1).doesNotContain(PEERS.getLast().node());
    }

    /** The last member does not answer until the end of the test. */
    private GroupHost host(NodeId node) {
        return (GroupHost) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {GroupHost.class}, (self, method, arguments) -> {
                    if (method.getName().equals("equals")) {
                        return false;
                    }
                    if (node.equals(PEERS.getLast().node())) {
                        thaw.await();
                    }
                    return (boolean) arguments[2] && elected.add(node);
                });
    }
}
