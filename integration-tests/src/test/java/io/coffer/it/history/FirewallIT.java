package io.coffer.it.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import io.coffer.it.HostNetwork;
import io.coffer.it.JoinedCluster;
import io.coffer.it.OwnCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Blocks some of the calls between three nodes under load, while each of them can still reach a majority. */
@OwnCluster
@Tag(Suite.CLUSTER)
class FirewallIT {
    /** The balancing of leaders needs four seconds to move one. */
    private static final Duration STEADY = Duration.ofSeconds(15);

    /** The system group and the bucket groups. */
    private static final int GROUPS = 4;

    private static final List<Integer> HOSTS = List.of(1, 2, 3);

    @Test
    void allGatewaysServeThroughLeadersThatAllCanCall(@TempDir Path directory) throws Exception {
        HostNetwork.assumePossible();
        try (HostNetwork network = HostNetwork.make(HOSTS.size());
                JoinedCluster cluster = JoinedCluster.startNodes(directory, network, HOSTS.size())) {
            await("every host is in every group, and leads one")
                    .atMost(Duration.ofMinutes(3))
                    .pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(() -> {
                        for (int host : HOSTS) {
                            assertThat(cluster.metric("node-" + host, "coffer_raft_members"))
                                    .hasSize(GROUPS)
                                    .containsOnly(3.0);
                            assertThat(groupsLed(cluster, List.of(host))).isPositive();
                        }
                    });
            ClusterHistory history = ClusterHistory.startLight("FirewallIT", cluster.gateways());
            try {
                history.awaitProgress();
                history.say("the link between hosts 1 and 2 breaks");
                network.dropCalls(1, 2);
                network.dropCalls(2, 1);
                expectServiceThrough(List.of(3), cluster, history);
                network.heal(1);
                network.heal(2);
                awaitRepair(cluster);

                history.say("a firewall closes host 3");
                assertThat(groupsLed(cluster, List.of(3))).isPositive();
                network.dropCalls(1, 3);
                network.dropCalls(2, 3);
                expectServiceThrough(List.of(1, 2), cluster, history);
                network.heal(3);
                history.awaitProgress();
            } finally {
                history.stop();
            }
            history.judge(() -> cluster.adminStatus(0));
            cluster.stop();
        }
    }

    private static void expectServiceThrough(List<Integer> leaders, JoinedCluster cluster, ClusterHistory history)
            throws IOException {
        await("hosts " + leaders + " lead all groups")
                .pollInterval(Duration.ofMillis(500))
                .until(() -> groupsLed(cluster, leaders) == GROUPS);
        history.say("hosts " + leaders + " lead");
        await("all gateways serve").untilAsserted(history::expectEveryAnswer);
        history.say("all gateways serve");
        List<Integer> others =
                HOSTS.stream().filter(host -> !leaders.contains(host)).toList();
        for (long began = System.nanoTime(); System.nanoTime() - began < STEADY.toNanos(); ) {
            history.expectEveryAnswer();
            assertThat(groupsLed(cluster, others)).isZero();
        }
        history.say("the leaders have stayed");
    }

    private static void awaitRepair(JoinedCluster cluster) {
        await("every volume is whole again")
                .atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions()
                .until(() -> cluster.adminStatus(0).path("degradedVolumes").asInt() == 0);
    }

    private static long groupsLed(JoinedCluster cluster, List<Integer> hosts) throws IOException {
        long led = 0;
        for (int host : hosts) {
            led += cluster.metric("node-" + host, "coffer_metadata_leads").stream()
                    .filter(leads -> leads > 0)
                    .count();
        }
        return led;
    }
}
