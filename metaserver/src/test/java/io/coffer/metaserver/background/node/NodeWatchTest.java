package io.coffer.metaserver.background.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.InUseFrom;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.Heartbeat;
import io.coffer.common.metadata.cluster.NodeCommand.SetNodeState;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.metadata.wire.MetadataCodec;
import io.coffer.common.time.ClusterClock;
import io.coffer.common.time.ManualTime;
import io.coffer.metaserver.background.MemoryCluster;
import io.coffer.metaserver.background.volume.Topology;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class NodeWatchTest {
    private static final NodeId A = new NodeId(new UUID(1, 1));
    private static final NodeId B = new NodeId(new UUID(1, 2));
    private static final Duration LOST_AFTER = Duration.ofSeconds(60);

    private final ManualTime time = new ManualTime(1_800_000_000_000L);

    @AutoClose
    private final MemoryCluster cluster = MemoryCluster.atFirstVersion(time, 1);

    private final MemoryMetadata metadata = cluster.metadata;
    private final Heartbeats heartbeats = new Heartbeats(time, new ClusterClock(time));
    private final NodeWatch watch = new NodeWatch(cluster.calls(), cluster.groups, heartbeats, time, LOST_AFTER);

    @BeforeEach
    void twoNodes() throws Exception {
        register(A);
        register(B);
        watch.run();
    }

    private void register(NodeId id) {
        metadata.given().node(new Node(id, "site/rack/host", "host:1"));
    }

    private void pass(Duration duration, NodeId... heard) throws Exception {
        for (long left = duration.toMillis(); left > 0; left -= 500) {
            time.advance(Duration.ofMillis(500));
            for (NodeId node : heard) {
                heartbeats.received(new Heartbeat(node, List.of(), time.millis()));
            }
            watch.run();
        }
    }

    private Node.State state(NodeId node) {
        return metadata.map().nodes().get(node).state();
    }

    @Test
    void nothingIsCommittedWhileHeartbeatsArrive() throws Exception {
        pass(Duration.ofMinutes(2), A, B);
        assertThat(metadata.commands()).isEmpty();
    }

    @Test
    void theTimeUntilALossIsPublishedOnceANodeIsDownAndTheClusterIsMigrated() throws Exception {
        pass(NodeLimits.DOWN_AFTER.plusSeconds(2), A);
        metadata.execute(new ClusterCommand.RaiseClusterVersion(KnownVersions.SERVED));
        pass(NodeLimits.DOWN_AFTER.plusSeconds(2), A);
        assertThat(NamedValue.ofText(cluster.calls().systemGroup(), ValueNames.LOST_AFTER)
                        .read()
                        .value())
                .isEqualTo(Long.toString(LOST_AFTER.toSeconds()));
    }

    @Test
    void aSilentNodeIsDownThenLostThenBack() throws Exception {
        pass(Duration.ofSeconds(1), A, B);
        pass(NodeLimits.DOWN_AFTER.minusMillis(500), A);
        assertThat(state(B)).isEqualTo(Node.State.UP);
        pass(Duration.ofMillis(500), A);
        assertThat(state(B)).isEqualTo(Node.State.DOWN);
        pass(LOST_AFTER.minus(NodeLimits.DOWN_AFTER).minusMillis(500), A);
        assertThat(state(B)).isEqualTo(Node.State.DOWN);
        pass(Duration.ofMillis(500), A);
        assertThat(state(B)).isEqualTo(Node.State.LOST);
        pass(Duration.ofMillis(500), A, B);
        assertThat(state(B)).isEqualTo(Node.State.UP);
        assertThat(metadata.calls(SetNodeState.class))
                .containsExactly(
                        new SetNodeState(B, Node.State.DOWN),
                        new SetNodeState(B, Node.State.LOST),
                        new SetNodeState(B, Node.State.UP));
    }

    @Test
    void theFirstClusterVersionAllowsAllItsCommands() throws Exception {
        pass(LOST_AFTER.plusSeconds(1), A);
        pass(Duration.ofSeconds(1), A, B);

        assertThat(metadata.calls(Command.class))
                .hasSize(3)
                .hasOnlyElementsOfType(SetNodeState.class)
                .allMatch(command -> InUseFrom.of(MetadataCodec.encode(command)) == KnownVersions.FIRST);
    }

    @Test
    void aNewLeaderGivesEverybodyAFullPeriod() throws Exception {
        pass(Duration.ofSeconds(4), A);
        cluster.leads = group -> false;
        pass(Duration.ofMinutes(10));
        cluster.leads = group -> true;
        pass(NodeLimits.DOWN_AFTER, A);
        assertThat(state(B)).isEqualTo(Node.State.UP);
        pass(Duration.ofMillis(500), A);
        assertThat(state(B)).isEqualTo(Node.State.DOWN);
        pass(LOST_AFTER.minus(NodeLimits.DOWN_AFTER).minusSeconds(1), A);
        assertThat(state(B)).isEqualTo(Node.State.DOWN);
        pass(Duration.ofSeconds(1), A);
        assertThat(state(B)).isEqualTo(Node.State.LOST);
    }

    @Test
    void aNodeThatRegistersLaterGetsAFullPeriodToo() throws Exception {
        pass(Duration.ofMinutes(1), A, B);
        NodeId late = new NodeId(new UUID(1, 3));
        register(late);
        pass(NodeLimits.DOWN_AFTER, A, B);
        assertThat(state(late)).isEqualTo(Node.State.UP);
        pass(Duration.ofMillis(500), A, B);
        assertThat(state(late)).isEqualTo(Node.State.DOWN);
        // It starts, registers again, and begins to send.
        register(late);
        pass(NodeLimits.DOWN_AFTER.minusSeconds(1), A, B);
        assertThat(state(late)).isEqualTo(Node.State.UP);
        pass(Duration.ofMinutes(1), A, B, late);
        assertThat(state(late)).isEqualTo(Node.State.UP);
    }

    @Test
    void aNodeThatIsNotOnTheMapIsNotRemembered() throws Exception {
        NodeId stranger = new NodeId(new UUID(7, 7));
        heartbeats.received(new Heartbeat(stranger, List.of(), time.millis()));
        watch.run();
        assertThat(heartbeats.lastHeardNanos(stranger)).isEmpty();
    }

    private void maintain(NodeId node, Duration duration) {
        metadata.given()
                .node(metadata.map().nodes().get(node).withMaintenanceUntil(time.millis() + duration.toMillis()));
    }

    @Test
    void aNodeInMaintenanceIsLostOnlyAFullPeriodAfterItsEnd() throws Exception {
        metadata.execute(new ClusterCommand.RaiseClusterVersion(KnownVersions.RELEASE_0_3));
        maintain(B, Duration.ofMinutes(10));
        pass(Duration.ofMinutes(10).minusMillis(500), A);
        assertThat(state(B)).isEqualTo(Node.State.DOWN);
        assertThat(metadata.map().nodes().get(B).isInMaintenance()).isTrue();
        pass(Duration.ofMillis(500), A);
        assertThat(metadata.map().nodes().get(B).isInMaintenance()).isFalse();
        pass(LOST_AFTER.minusMillis(500), A);
        assertThat(state(B)).isEqualTo(Node.State.DOWN);
        pass(Duration.ofMillis(500), A);
        assertThat(state(B)).isEqualTo(Node.State.LOST);
    }

    @Test
    void maintenanceEndsEarlyOnlyWhenAVolumeHasLostItsLastSpareMember() throws Exception {
        Topology topology = Topology.racks(4, 1, 1);
        topology.volume(10, 20, 30, 40);
        metadata.given().map(topology.map());
        NodeId third = topology.nodes.get(3).id();
        NodeId fourth = topology.nodes.get(4).id();
        maintain(B, Duration.ofHours(1));

        pass(LOST_AFTER.multipliedBy(2), A, third);
        assertThat(state(fourth)).isEqualTo(Node.State.LOST);
        pass(LOST_AFTER.dividedBy(2), A);
        assertThat(state(third)).isEqualTo(Node.State.DOWN);
        assertThat(state(B)).isEqualTo(Node.State.DOWN);

        pass(LOST_AFTER, A);
        assertThat(state(B)).isEqualTo(Node.State.LOST);
        assertThat(metadata.map().nodes().get(B).isInMaintenance()).isFalse();
    }

    @Test
    void maintenanceEndsEarlyIfTheRemainingChunksOfTwoSitesAreTheSamePieces() throws Exception {
        Topology topology = Topology.racks(6, 1, 1);
        topology.volume("a:ec-2+1,b:ec-2+1", 10, 20, 30, 40, 50, 60);
        metadata.given().map(topology.map());
        NodeId third = topology.nodes.get(3).id();
        NodeId fourth = topology.nodes.get(4).id();
        NodeId sixth = topology.nodes.get(6).id();
        maintain(B, Duration.ofHours(1));

        pass(LOST_AFTER.multipliedBy(2), A, third, fourth, sixth);
        assertThat(state(B)).isEqualTo(Node.State.DOWN);

        pass(LOST_AFTER.multipliedBy(2), A, third, sixth);
        assertThat(state(B)).isEqualTo(Node.State.LOST);
    }
}
