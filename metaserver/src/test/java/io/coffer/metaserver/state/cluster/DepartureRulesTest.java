package io.coffer.metaserver.state.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.cluster.Host;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.Node.Departure;
import io.coffer.common.cluster.RemovedNode;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.JoinToken;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.metadata.wire.MetadataCodec;
import io.coffer.common.time.ManualTime;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each machine has a metaserver and a dataserver. */
final class DepartureRulesTest {
    @AutoClose
    private final MemoryMetadata metadata = new MemoryMetadata(new ManualTime(1_800_000_000_000L));

    private static List<Node> nodes(int machine, String name) {
        return Stream.of(Node.Role.METASERVER, Node.Role.DATASERVER)
                .map(role -> new Node(
                        new NodeId(new UUID(role.name().charAt(0), machine)),
                        role,
                        name + "-" + role.name().charAt(0),
                        "s/r/" + name,
                        name + ":1",
                        "",
                        Node.State.UP,
                        false))
                .toList();
    }

    private void start(int machine, String name) {
        nodes(machine, name).forEach(node -> metadata.execute(new NodeCommand.RegisterNode(node)));
    }

    private void stop(int machine) {
        nodes(machine, "").forEach(node -> metadata.execute(new NodeCommand.SetNodeState(node.id(), Node.State.DOWN)));
    }

    private void depart(int machine, Departure departure) {
        metadata.execute(new NodeCommand.SetDeparture(
                nodes(machine, "").stream().map(Node::id).toList(), departure));
    }

    private List<String> state(int machine) {
        return nodes(machine, "").stream()
                .map(node -> metadata.map().nodes().get(node.id()))
                .map(node -> node.name() + " " + node.state() + " " + node.departure()
                        + (node.draining() ? " draining" : ""))
                .toList();
    }

    @BeforeEach
    void twoHosts() {
        metadata.execute(new ClusterCommand.RaiseClusterVersion(KnownVersions.RELEASE_0_4));
        start(1, "a");
        start(2, "b");
    }

    @Test
    void aSuccessorTakesTheNameOfADeadHostWhichKeepsItsNewNameIfItReturns() {
        stop(1);
        assertThatThrownBy(() -> start(3, "a")).hasStackTraceContaining("another node is called a-M");
        depart(1, Departure.AWAITING_SUCCESSOR);
        assertThat(state(1)).containsExactly("a-M DOWN AWAITING_SUCCESSOR draining", "a-D LOST AWAITING_SUCCESSOR");

        start(3, "a");
        assertThat(state(3)).containsExactly("a-M UP STAYING", "a-D UP STAYING");
        assertThat(state(1)).containsExactly("a-M~old DOWN LEAVING draining", "a-D~old LOST LEAVING");

        start(1, "a");
        assertThat(state(1)).containsExactly("a-M~old UP LEAVING draining", "a-D~old UP LEAVING draining");
        assertThatThrownBy(() -> depart(1, Departure.STAYING)).hasStackTraceContaining("so it must leave");

        stop(3);
        depart(3, Departure.AWAITING_SUCCESSOR);
        start(4, "a");
        assertThat(Host.allOf(metadata.map())).map(Host::name).containsExactly("a", "a~old", "a~old2", "b");
    }

    @Test
    void aRunningHostIsDrainedOnlyWhenItsSuccessorHasJoined() {
        depart(1, Departure.AWAITING_SUCCESSOR);
        start(1, "a");
        start(2, "b");
        assertThat(state(1)).containsExactly("a-M UP AWAITING_SUCCESSOR", "a-D UP AWAITING_SUCCESSOR");

        start(3, "c");
        assertThat(state(1)).containsExactly("a-M UP LEAVING draining", "a-D UP LEAVING draining");
        assertThatThrownBy(() -> metadata.execute(
                        new NodeCommand.SetNodeDraining(nodes(1, "").getFirst().id(), false)))
                .hasStackTraceContaining("host undrain");

        depart(1, Departure.STAYING);
        assertThat(state(1)).containsExactly("a-M UP STAYING", "a-D UP STAYING");
    }

    @Test
    void aNewHostSucceedsOneHostAndPrefersADeadOne() {
        stop(2);
        depart(1, Departure.AWAITING_SUCCESSOR);
        depart(2, Departure.AWAITING_SUCCESSOR);
        start(3, "c");
        assertThat(state(1)).allMatch(node -> node.endsWith("AWAITING_SUCCESSOR"));
        assertThat(state(2)).containsExactly("b-M DOWN LEAVING draining", "b-D LOST LEAVING");
    }

    @Test
    void aHostWithoutADataserverSucceedsNoHostThatHasOne() {
        depart(1, Departure.AWAITING_SUCCESSOR);
        metadata.execute(new NodeCommand.RegisterNode(nodes(3, "c").getFirst()));
        assertThat(state(1)).allMatch(node -> node.endsWith("AWAITING_SUCCESSOR"));
        start(3, "c");
        assertThat(state(1)).allMatch(node -> node.endsWith("LEAVING draining"));
    }

    @Test
    void aSuccessorByNameSucceedsNoSecondHost() {
        stop(2);
        depart(1, Departure.AWAITING_SUCCESSOR);
        depart(2, Departure.AWAITING_SUCCESSOR);
        start(3, "b");
        assertThat(state(1)).allMatch(node -> node.endsWith("AWAITING_SUCCESSOR"));
    }

    @Test
    void theSuccessorOfOneOfFiveMetaserversGetsItsPlace() {
        start(3, "c");
        start(4, "d");
        start(5, "e");
        assertThat(needsMetaserver()).isFalse();
        depart(1, Departure.AWAITING_SUCCESSOR);
        assertThat(needsMetaserver()).isTrue();
    }

    @Test
    void anOrderlyRemovalAndItsAcknowledgementHaveTheirBytes() {
        NodeId node = new NodeId(new UUID(0, 0));

        assertThat(HexFormat.of()
                        .formatHex(MetadataCodec.encode(new NodeCommand.RemoveNode(node, true))
                                .toByteArray()))
                .isEqualTo("a201040a001001");
        assertThat(HexFormat.of()
                        .formatHex(MetadataCodec.encode(new NodeCommand.AcknowledgeRemoval(node, true))
                                .toByteArray()))
                .isEqualTo("ea1d040a001001");
        assertThat(HexFormat.of()
                        .formatHex(
                                new RemovedNode(node, 5, true, true).toMessage().toByteArray()))
                .isEqualTo("0a00100518012001");
    }

    @Test
    void onlyANodeThatWasRemovedInOrderMayDestroyItsKeys() {
        metadata.execute(new ClusterCommand.RaiseClusterVersion(KnownVersions.RELEASE_0_6));
        NodeId leaving = nodes(1, "").getFirst().id();
        NodeId dismissed = nodes(1, "").getLast().id();
        metadata.execute(new NodeCommand.RemoveNode(leaving, true));
        metadata.execute(new NodeCommand.RemoveNode(dismissed));

        for (NodeId other : List.of(
                dismissed, nodes(2, "").getFirst().id(), nodes(3, "").getFirst().id())) {
            assertThatThrownBy(() -> metadata.execute(new NodeCommand.AcknowledgeRemoval(other, false)))
                    .hasStackTraceContaining("has not left with its host");
        }
        metadata.execute(new NodeCommand.AcknowledgeRemoval(leaving, false));
        assertThat(metadata.map().removed().get(leaving).keysDestroyed()).isFalse();
        metadata.execute(new NodeCommand.AcknowledgeRemoval(leaving, true));
        metadata.execute(new NodeCommand.AcknowledgeRemoval(leaving, false));
        assertThat(metadata.map().removed().get(leaving).keysDestroyed()).isTrue();
    }

    private boolean needsMetaserver() {
        return JoinToken.needsMetaserver(metadata.map().nodes().values(), List.of(), "", _ -> false, 0);
    }
}
