package io.coffer.metaserver.background.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.time.ManualTime;
import io.coffer.metaserver.background.MemoryCluster;
import io.coffer.metaserver.consensus.GroupSpec;
import io.coffer.metaserver.consensus.MemberStatus;
import io.coffer.metaserver.consensus.Peer;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Where leaders are moved, in a system group of three. */
final class GroupMembershipTest {
    private static final List<NodeId> NODES =
            List.of(new NodeId(new UUID(1, 1)), new NodeId(new UUID(1, 2)), new NodeId(new UUID(1, 3)));
    private static final List<Peer> PEERS =
            NODES.stream().map(node -> new Peer(node, "host:1")).toList();

    private final Set<NodeId> tight = new HashSet<>();
    private final Set<NodeId> lagging = new HashSet<>();
    private final Set<NodeId> damaged = new HashSet<>();
    private final Set<NodeId> shunned = new HashSet<>();
    private NodeId leader = NODES.getFirst();
    private final List<NodeId> heirs = new ArrayList<>();

    private List<Object> committed = List.of();

    private final ManualTime time = new ManualTime(0);

    @AutoClose
    private final MemoryCluster cluster = new MemoryCluster(time, 0);

    private final MemoryMetadata metadata = cluster.metadata;
    private final GroupMembership membership = new GroupMembership(
            cluster.calls(),
            cluster.groups,
            Host::new,
            map -> new GroupPlan(map, 0, List.of()),
            Runnable::run,
            Duration.ZERO);

    @BeforeEach
    void threeMetaservers() {
        for (NodeId id : NODES) {
            metadata.given()
                    .node(new Node(
                            id,
                            Node.Role.METASERVER,
                            "meta-" + id,
                            "site/rack/host",
                            "host:1",
                            "host:1",
                            Node.State.UP,
                            false));
        }
        metadata.given().group(new MetadataGroup(GroupId.SYSTEM, NODES));
    }

    @AfterEach
    void nothingElseIsCommitted() {
        assertThat(metadata.commands()).isEqualTo(committed);
    }

    private final class Host implements GroupHost {
        private final Node node;

        Host(Node node) {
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
        public Status status() {
            MemberStatus member = new MemberStatus(
                    GroupId.SYSTEM,
                    node.id().equals(leader),
                    Optional.of(leader),
                    PEERS,
                    10,
                    true,
                    node.id().equals(leader) ? lagging : Set.of(),
                    damaged.contains(node.id()),
                    0,
                    0);
            return new Status(List.of(member), tight.contains(node.id()), 0, shunned.contains(node.id()));
        }

        @Override
        public void host(GroupId group, boolean found) {
            throw new AssertionError();
        }

        @Override
        public void drop(GroupId group) {
            throw new AssertionError();
        }

        @Override
        public void setMembers(GroupId group, List<Peer> members) {
            throw new AssertionError();
        }

        @Override
        public void transfer(GroupId group, NodeId to) {
            assertThat(node.id()).isEqualTo(leader);
            heirs.add(to);
            leader = to;
        }
    }

    @Test
    void aLeaderMovesToWhereItShouldBeIfThatLasts() throws Exception {
        leader = NODES.get(2);
        membership.run();
        assertThat(heirs).isEmpty();
        membership.run();
        assertThat(heirs).containsExactly(NODES.getFirst());
        membership.run();
        assertThat(heirs).hasSize(1);
    }

    @Test
    void aLeaderWithoutRoomMovesAtOnceToTheFirstThatHasSomeAndIsUpToDate() throws Exception {
        tight.add(NODES.getFirst());
        lagging.add(NODES.get(1));
        membership.run();
        assertThat(heirs).containsExactly(NODES.get(2));
    }

    @Test
    void aMemberThatOthersCannotCallTakesOverOnlyFromALeaderWithoutRoom() throws Exception {
        leader = NODES.get(2);
        shunned.addAll(NODES.subList(0, 2));
        membership.run();
        membership.run();
        assertThat(heirs).isEmpty();

        tight.add(leader);
        membership.run();
        assertThat(heirs).containsExactly(NODES.getFirst());
    }

    @Test
    void itComesBackWhenThereIsRoomAgain() throws Exception {
        tight.add(NODES.getFirst());
        for (int run = 0; run < 5; run++) {
            membership.run();
        }
        assertThat(heirs).containsExactly(NODES.get(1));
        tight.clear();
        membership.run();
        membership.run();
        assertThat(heirs).containsExactly(NODES.get(1), NODES.getFirst());
    }

    @Test
    void aDamagedLeaderMovesAtOnceToAnIntactMember() throws Exception {
        damaged.addAll(NODES.subList(0, 2));
        membership.run();
        assertThat(heirs).containsExactly(NODES.get(2));
    }

    @Test
    void aDamagedMemberIsBehindAndStaysWhileTheMajorityNeedsIt() throws Exception {
        damaged.add(NODES.get(1));
        lagging.add(NODES.get(2));
        membership.run();
        membership.run();
        assertThat(cluster.calls().map().groups().get(GroupId.SYSTEM).behind())
                .containsExactlyInAnyOrder(NODES.get(1), NODES.get(2));
        committed = List.copyOf(metadata.commands());
        assertThat(committed).hasSize(1);
    }

    @Test
    void noMemberIsReplacedWhileAllAreDamaged() throws Exception {
        damaged.addAll(NODES);
        membership.run();
        assertThat(heirs).isEmpty();
    }

    @Test
    void aDrainWithoutATargetBecomesLate() throws Exception {
        cluster.calls().submit(GroupId.SYSTEM, new NodeCommand.SetNodeDraining(NODES.getLast(), true));
        assertThat(membership.lateness()).isZero();
        time.advance(Duration.ofHours(3));
        membership.run();
        assertThat(membership.lateness()).hasHours(2);

        cluster.calls().submit(GroupId.SYSTEM, new NodeCommand.SetNodeDraining(NODES.getLast(), false));
        assertThat(membership.lateness()).isZero();
        committed = List.copyOf(metadata.commands());
    }

    @Test
    void aMemberWithoutRoomLeadsUnlessAMajorityHasSome() throws Exception {
        tight.addAll(NODES.subList(1, 3));
        for (int run = 0; run < 3; run++) {
            membership.run();
        }
        assertThat(heirs).containsExactly(NODES.get(1));
    }

    @Test
    void itStaysWhereNobodyHasRoom() throws Exception {
        tight.addAll(NODES);
        membership.run();
        membership.run();
        assertThat(heirs).isEmpty();
    }
}
