package io.coffer.metaserver.background.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.cluster.Heartbeat;
import io.coffer.common.time.ClusterClock;
import io.coffer.common.time.ManualTime;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class HeartbeatsTest {
    private static final long HOUR = Duration.ofHours(1).toMillis();

    private final ManualTime time = new ManualTime(Duration.ofDays(20_000).toMillis());
    private final ClusterClock clock = new ClusterClock(time);
    private final Heartbeats heartbeats = new Heartbeats(time, clock);

    private static NodeId id(int node) {
        return new NodeId(new UUID(1, node));
    }

    /** The time sent to a node whose clock is off by this much, as an offset from this host's. */
    private long told(int node, long offMillis) {
        long millis = heartbeats.received(new Heartbeat(id(node), List.of(), time.millis() + offMillis));
        assertThat(millis).isNotEqualTo(Heartbeats.UNKNOWN);
        return millis - time.millis();
    }

    private void assertUntold(int node, long offMillis) {
        assertThat(heartbeats.received(new Heartbeat(id(node), List.of(), time.millis() + offMillis)))
                .isEqualTo(Heartbeats.UNKNOWN);
    }

    /** This server leads a cluster of so many nodes that are up. */
    private void lead(int nodes) {
        heartbeats.forgetAll();
        heartbeats.follow(ClusterMap.of(
                1,
                IntStream.range(0, nodes)
                        .mapToObj(node -> new Node(id(node), "s/r/" + node, "host:" + node))
                        .toList(),
                List.of(),
                List.of(),
                List.of()));
    }

    /** The last report of a dead node would otherwise revive a disk that an operator has declared lost. */
    @Test
    void theDisksOfASilentNodeHaveNoStatus() {
        DiskStatus status =
                TestValues.diskStatus(new DiskId(new UUID(2, 0)), "/disk", Disk.State.HEALTHY, 1000, 900, 0, 1, "");
        heartbeats.received(new Heartbeat(id(0), List.of(status), time.millis()));
        time.advance(NodeLimits.DOWN_AFTER.minusMillis(1));
        assertThat(heartbeats.disks(id(0))).containsExactly(status);
        time.advance(Duration.ofMillis(1));
        assertThat(heartbeats.disks(id(0))).isEmpty();
    }

    @Test
    void oneClockThatIsOffMovesNobody() {
        lead(3);
        clock.learn(time.millis());
        assertThat(told(0, 0)).isZero();
        assertThat(told(1, HOUR)).isZero();
        assertThat(told(2, 30)).isEqualTo(30);
        assertThat(told(1, HOUR)).isEqualTo(30);
    }

    @Test
    void delayedHeartbeatsMoveNobodyButClocksThatStayBehindDo() {
        lead(3);
        clock.learn(time.millis());
        IntStream.range(0, 3).forEach(node -> told(node, 0));
        for (int second = 0; second < 3; second++) {
            IntStream.range(0, 3).forEach(node -> assertThat(told(node, -6000)).isZero());
            time.advance(Duration.ofSeconds(1));
        }
        told(0, -6000);
        assertThat(told(1, -6000)).isEqualTo(-6000);
    }

    @Test
    void aStepOfTheLeadersClockIsCorrectedByTheNextHeartbeats() {
        lead(3);
        clock.learn(time.millis());
        IntStream.range(0, 3).forEach(node -> told(node, 0));
        told(1, -HOUR);
        assertThat(told(2, -HOUR)).isEqualTo(-HOUR);
    }

    /** Not with each heartbeat, as that would take the square of the nodes. */
    @Test
    void aLargeClusterFollowsItsClocksSoon() {
        int nodes = 1000;
        lead(nodes);
        clock.learn(time.millis());
        for (int node = 0; node < nodes; node++) {
            told(node, 0);
        }
        for (int node = 0; node < nodes * 6 / 10; node++) {
            told(node, 30);
        }
        assertThat(told(0, 30)).isEqualTo(30);
    }

    @Test
    void aLeaderWhoseOwnClockIsOffFollowsTheOthers() {
        lead(3);
        assertUntold(0, 0);
        told(1, -HOUR);
        assertThat(told(2, 20 - HOUR)).isEqualTo(20 - HOUR);
        clock.learn(time.millis() - HOUR);
        assertThat(told(0, 0)).isEqualTo(20 - HOUR);
    }

    @Test
    void whoHasJustBegunToLeadKeepsTheTimeThatItWasTold() {
        clock.learn(time.millis() - HOUR);
        heartbeats.forgetAll();
        assertThat(told(0, 0)).isEqualTo(-HOUR);
        lead(5);
        assertThat(told(0, 0)).isEqualTo(-HOUR);
        assertThat(told(1, 0)).isEqualTo(-HOUR);
        assertThat(told(2, 0)).isZero();
    }

    @Test
    void aMinorityThatIsHeardFirstMovesNobody() {
        clock.learn(time.millis());
        lead(9);
        for (int wrong = 0; wrong < 4; wrong++) {
            assertThat(told(wrong, HOUR)).isZero();
        }
        for (int right = 4; right < 9; right++) {
            assertThat(told(right, 0)).isZero();
        }
    }

    @Test
    void whoWasNeverToldSaysNothingBeforeMostAreHeard() {
        heartbeats.forgetAll();
        assertUntold(0, 0);
        lead(4);
        assertUntold(0, 0);
        assertUntold(1, -HOUR);
        assertThat(told(2, 10 - HOUR)).isEqualTo(10 - HOUR);
    }

    @Test
    void theFirstNodeOfAllGoesByItsOwnClock() {
        lead(0);
        assertThat(told(0, 0)).isZero();
        lead(1);
        assertThat(told(0, 0)).isZero();
    }

    @Test
    void ofTwoInTheMiddleTheNearerCounts() {
        lead(4);
        clock.learn(time.millis() - HOUR);
        told(0, 0);
        told(1, 10 - HOUR);
        told(2, -2 * HOUR);
        assertThat(told(3, 5)).isEqualTo(10 - HOUR);
    }

    @Test
    void whoIsSilentVotesForWhatIsKnown() {
        clock.learn(time.millis());
        lead(3);
        told(1, HOUR);
        told(2, HOUR);
        time.advance(NodeLimits.DOWN_AFTER);
        assertThat(told(0, 0)).isZero();
    }
}
