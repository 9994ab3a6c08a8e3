package io.coffer.metaserver.background.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.suite.Seeds;
import io.coffer.common.time.ManualTime;
import io.coffer.metaserver.background.MemoryCluster;
import io.coffer.metaserver.consensus.GroupSpec;
import io.coffer.metaserver.consensus.MemberStatus;
import io.coffer.metaserver.consensus.Peer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A leading member is drained from a model of a Raft group, while calls fail before or after their effect and the job and the targets restart. */
final class GroupMoveSeededTest {
    private static final List<NodeId> NODES = IntStream.range(0, 5)
            .mapToObj(number -> new NodeId(new UUID(1, number)))
            .toList();

    @AutoClose
    private final MemoryCluster cluster = new MemoryCluster(new ManualTime(0), 0);

    private final Random random = new Random();

    /** The configuration that each server with files of the group has received. */
    private final Map<NodeId, List<Peer>> hosted = new HashMap<>();

    private final List<String> violations = new ArrayList<>();
    private NodeId leader = NODES.getFirst();
    private int smallest = 3;

    static LongStream seeds() {
        return Seeds.some(100);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theMoveEndsAndDeletesNoFilesThatMayVote(long seed) throws Exception {
        random.setSeed(seed);
        List<NodeId> first = NODES.subList(0, 3);
        for (NodeId id : NODES) {
            cluster.metadata
                    .given()
                    .node(new Node(
                            id,
                            Node.Role.METASERVER,
                            "m" + id,
                            "s/r/" + id,
                            "h:1",
                            id + ":2",
                            Node.State.UP,
                            id.equals(leader)));
        }
        cluster.metadata.given().group(new MetadataGroup(GroupId.SYSTEM, first));
        first.forEach(id -> hosted.put(
                id, first.stream().map(node -> new Peer(node, node + ":2")).toList()));

        GroupMembership job = job();
        for (int round = 0; round < 200; round++) {
            job = random.nextInt(3) == 0 ? job() : job;
            Node.State state = round < 30 && random.nextInt(4) == 0 ? Node.State.DOWN : Node.State.UP;
            cluster.metadata.execute(new NodeCommand.SetNodeState(NODES.get(3 + round % 2), state));
            job.run();
            if (random.nextInt(4) == 0) {
                replicate();
            }
        }

        MetadataGroup group = cluster.calls().map().groups().get(GroupId.SYSTEM);
        assertThat(violations).isEmpty();
        assertThat(group.move()).isNull();
        assertThat(group.members())
                .hasSize(3)
                .doesNotContain(NODES.getFirst())
                .hasSameElementsAs(hosted.keySet())
                .hasSameElementsAs(voters(leader));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aSuccessorAtTheAddressOfADeadMemberNeverCountsTwice(long seed) throws Exception {
        random.setSeed(seed);
        smallest = 2;
        List<NodeId> first = NODES.subList(0, 3);
        NodeId dead = first.getLast();
        first.forEach(id -> register(id, id));
        cluster.metadata.given().group(new MetadataGroup(GroupId.SYSTEM, first));
        first.forEach(id -> hosted.put(
                id, first.stream().map(node -> new Peer(node, node + ":2")).toList()));
        cluster.metadata.execute(new NodeCommand.SetNodeState(dead, Node.State.DOWN));
        cluster.metadata.execute(new NodeCommand.SetDeparture(List.of(dead), Node.Departure.AWAITING_SUCCESSOR));
        register(NODES.get(3), dead);

        GroupMembership job = job();
        for (int round = 0; round < 100 && cluster.metadata.map().nodes().containsKey(dead); round++) {
            job.run();
            replicate();
        }

        assertThat(violations).isEmpty();
        assertThat(voters(leader))
                .containsExactlyInAnyOrder(NODES.get(0), NODES.get(1), NODES.get(3))
                .hasSameElementsAs(cluster.metadata.map().nodes().keySet());
    }

    private void register(NodeId id, NodeId machine) {
        cluster.metadata.execute(new NodeCommand.RegisterNode(new Node(
                id,
                Node.Role.METASERVER,
                "m" + machine,
                "s/r/" + machine,
                "h:1",
                machine + ":2",
                Node.State.UP,
                false)));
    }

    private GroupMembership job() {
        return new GroupMembership(
                cluster.calls(),
                cluster.groups,
                node -> new Host(node.id()),
                map -> new GroupPlan(map, 0, List.of()),
                Runnable::run,
                Duration.ZERO);
    }

    private void replicate() {
        voters(leader).forEach(node -> hosted.put(node, hosted.get(leader)));
    }

    private List<NodeId> voters(NodeId server) {
        return hosted.get(server).stream().map(Peer::node).toList();
    }

    private void unreliably(Runnable effect) throws MetadataUnavailableException {
        int outcome = random.nextInt(4);
        if (outcome != 0) {
            effect.run();
        }
        if (outcome < 2) {
            throw new MetadataUnavailableException("killed", null);
        }
    }

    private final class Host implements GroupHost {
        private final NodeId node;

        Host(NodeId node) {
            this.node = node;
        }

        @Override
        public void openFork(GroupId parent, GroupSpec child, boolean leads) {
            throw new AssertionError("no group is split");
        }

        @Override
        public void discardFork(GroupId child) {
            throw new AssertionError("no group is split");
        }

        @Override
        public GroupHost.Status status() {
            return new GroupHost.Status(
                    Stream.ofNullable(hosted.get(node))
                            .map(peers -> new MemberStatus(
                                    GroupId.SYSTEM,
                                    node.equals(leader),
                                    Optional.of(leader),
                                    peers,
                                    10,
                                    true,
                                    Set.of(),
                                    false,
                                    0,
                                    0))
                            .toList(),
                    false,
                    1 << 30,
                    false);
        }

        @Override
        public void host(GroupId group, boolean found) throws MetadataUnavailableException {
            String address = cluster.metadata.map().nodes().get(node).peerAddress();
            if (hosted.get(leader).stream()
                    .anyMatch(peer ->
                            peer.address().equals(address) && !peer.node().equals(node))) {
                violations.add(node + " also answers for another voter");
            }
            unreliably(() -> hosted.putIfAbsent(node, List.of()));
        }

        @Override
        public void drop(GroupId group) throws MetadataUnavailableException {
            if (voters(leader).stream().anyMatch(voter -> voters(voter).contains(node))) {
                violations.add("dropped the voter " + node);
            }
            unreliably(() -> hosted.remove(node));
        }

        @Override
        public void setMembers(GroupId group, List<Peer> members) throws MetadataUnavailableException {
            if (members.size() < smallest
                    || members.size() > 3
                    || !members.stream().map(Peer::node).allMatch(hosted::containsKey)) {
                violations.add("configured " + members);
            }
            unreliably(() -> hosted.put(leader, members));
        }

        @Override
        public void transfer(GroupId group, NodeId to) throws MetadataUnavailableException {
            unreliably(() -> {
                replicate();
                leader = to;
            });
        }
    }
}
