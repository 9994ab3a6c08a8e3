package io.coffer.it.history;

import io.coffer.common.suite.Suite;
import io.coffer.it.HostNetwork;
import io.coffer.it.JoinedCluster;
import io.coffer.it.OwnCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Cuts the hosts of a cluster off, both ways and one way, makes their links lossy and slow, under load. */
@OwnCluster
@Tag(Suite.CLUSTER)
class NetworkFaultsIT {
    private static final double LOSS = 0.3;
    private static final int SLOW_KILOBITS = 2_000;

    /** A fault of a host's network link. */
    private enum Trouble {
        CUT {
            @Override
            void make(HostNetwork network, int host) throws IOException {
                network.cut(host);
            }
        },
        DEAF {
            @Override
            void make(HostNetwork network, int host) throws IOException {
                network.deafen(host);
            }
        },
        MUTE {
            @Override
            void make(HostNetwork network, int host) throws IOException {
                network.mute(host);
            }
        },
        LOSSY {
            @Override
            void make(HostNetwork network, int host) throws IOException {
                network.lose(host, LOSS);
            }
        },
        SLOW {
            @Override
            void make(HostNetwork network, int host) throws IOException {
                network.slow(host, SLOW_KILOBITS);
            }
        };

        abstract void make(HostNetwork network, int host) throws IOException;

        /** Whether the others must take the host for down. */
        boolean isolates() {
            return this != LOSSY && this != SLOW;
        }
    }

    private static void awaitNodesDown(JoinedCluster cluster, int gateway, int count) {
        Awaitility.await(count + " nodes are down")
                .atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions()
                .until(() -> cluster.adminStatus(gateway).path("nodesDown").asInt() == count);
    }

    @Test
    void anyHostMayBeCutOffOrHaveABadCable(@TempDir Path directory) throws Exception {
        HostNetwork.assumePossible();
        try (HostNetwork network = HostNetwork.make(9);
                JoinedCluster cluster = JoinedCluster.start(directory, network, 3, 4, 2)) {
            cluster.admin(0, ClusterHistory.CREATE_CODED_POLICY);
            ClusterHistory history = ClusterHistory.startHalfCoded("NetworkFaultsIT", cluster.gateways());
            try {
                history.awaitProgress();
                for (Trouble trouble : Arrays.copyOf(Trouble.values(), Suite.share(Trouble.values().length))) {
                    for (String role : List.of("dataserver", "metaserver")) {
                        String victim = history.pick(cluster.names(role));
                        history.say(trouble + " " + victim);
                        trouble.make(network, cluster.number(victim));
                        if (trouble.isolates()) {
                            awaitNodesDown(cluster, 0, 1);
                        }
                        history.awaitProgress();
                        history.awaitProgress();
                        network.heal(cluster.number(victim));
                        history.say("healed");
                        awaitNodesDown(cluster, 0, 0);
                        history.awaitProgress();
                    }
                }
                // Its own clients don't hear of it: they wait as long as their timeouts say, or until it is back.
                String gateway = history.pick(cluster.names("gateway"));
                history.say("CUT " + gateway);
                network.cut(cluster.number(gateway));
                awaitNodesDown(cluster, 1 - cluster.names("gateway").indexOf(gateway), 1);
                history.awaitSomeProgress();
                network.heal(cluster.number(gateway));
            } finally {
                history.stop();
            }
            List<String> metaservers = cluster.names("metaserver");
            for (String metaserver : metaservers.subList(1, metaservers.size())) {
                network.cut(cluster.number(metaserver));
            }
            history.expectUnavailable();
            for (String metaserver : metaservers) {
                network.heal(cluster.number(metaserver));
            }
            history.expectService();
            history.judge(() -> cluster.adminStatus(0));
            cluster.stop();
        }
    }
}
