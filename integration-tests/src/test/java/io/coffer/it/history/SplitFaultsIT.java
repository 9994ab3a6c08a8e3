package io.coffer.it.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import io.coffer.it.HostNetwork;
import io.coffer.it.JoinedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import tools.jackson.databind.JsonNode;

/** Histories stay linearizable while the leaders of groups are killed or cut off during the pauses of splits, with wrong clocks on two metaservers. */
@Isolated("it measures how long clients wait")
@Tag(Suite.CLUSTER)
class SplitFaultsIT {
    private static final String BUCKET = "splitfaultsit";
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final Map<String, Map<String, String>> ENVIRONMENT = Map.of(
            "metaserver-2", Map.of("COFFER_JAVA_OPTS", "-Dcoffer.clock-error-millis=3600000"),
            "metaserver-3", Map.of("COFFER_JAVA_OPTS", "-Dcoffer.clock-error-millis=-3600000"));

    private enum Trouble {
        KILL,
        CUT,
        DEAF,
        MUTE
    }

    @TempDir
    private Path directory;

    @Test
    void aLeaderMayFailDuringThePause() throws Exception {
        HostNetwork.assumePossible();
        try (HostNetwork network = HostNetwork.make(8);
                JoinedCluster cluster = JoinedCluster.start(directory, network, ENVIRONMENT, 3, 3, 2)) {
            ClusterHistory history = ClusterHistory.start("SplitFaultsIT", cluster.gateways());
            try {
                history.awaitProgress();
                for (Trouble trouble : Trouble.values()) {
                    cutWith(trouble, cluster, network, history);
                }
            } finally {
                history.stop();
            }
            assertThat(partitions(cluster)).hasSize(Trouble.values().length + 1);
            history.judge(Duration.ofSeconds(30), () -> cluster.adminStatus(0));
            cluster.stop();
        }
    }

    private void cutWith(Trouble trouble, JoinedCluster cluster, HostNetwork network, ClusterHistory history)
            throws Exception {
        awaitAllMembers(cluster);
        JsonNode partitions = partitions(cluster);
        String leader = leaderOf(
                cluster, partitions.get(partitions.size() - 1).path("groupId").asString());
        try (ExecutorService operator = Executors.newSingleThreadExecutor()) {
            String key = RandomRequests.KEYS.get(2 * trouble.ordinal() + 1);
            Future<JsonNode> cut =
                    operator.submit(() -> cluster.admin(0, "bucket", "split", BUCKET, key, "--wait", "3min"));
            await("the group is paused")
                    .atMost(PATIENCE)
                    .pollInterval(Duration.ofMillis(5))
                    .ignoreExceptions()
                    .until(() -> hasCopyForChild(leader) || cut.isDone());
            assertThat(cut).as("the pause was seen").isNotDone();
            history.say(trouble + " " + leader);
            switch (trouble) {
                case KILL -> cluster.kill(leader);
                case CUT -> network.cut(cluster.number(leader));
                case DEAF -> network.deafen(cluster.number(leader));
                case MUTE -> network.mute(cluster.number(leader));
            }
            history.awaitProgress();
            history.awaitProgress();
            if (trouble == Trouble.KILL) {
                cluster.restart(leader);
            } else {
                network.heal(cluster.number(leader));
            }
            history.say("healed");
            cut.get();
        }
        history.awaitProgress();
    }

    /** The member that has missed a fork receives the child some seconds after its return. Until then the child tolerates no failure. */
    private static void awaitAllMembers(JoinedCluster cluster) {
        await("all members are up to date")
                .atMost(PATIENCE)
                .during(Duration.ofSeconds(5))
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptions()
                .untilAsserted(() -> {
                    JsonNode groups = cluster.adminList(0, "metaservers");
                    assertThat(groups).allSatisfy(group -> {
                        assertThat(group.path("members")).hasSize(3);
                        assertThat(group.path("behind")).isEmpty();
                    });
                    for (String metaserver : cluster.names("metaserver")) {
                        assertThat(cluster.metric(metaserver, "coffer_metadata_leads"))
                                .hasSize(groups.size());
                    }
                });
    }

    private static JsonNode partitions(JoinedCluster cluster) throws IOException, InterruptedException {
        return cluster.admin(0, "bucket", "partitions", BUCKET).path("partitions");
    }

    private static String leaderOf(JoinedCluster cluster, String group) {
        return await("the group has a leader")
                .atMost(PATIENCE)
                .until(
                        () -> {
                            for (String metaserver : cluster.names("metaserver")) {
                                if (cluster.metrics(metaserver)
                                        .contains("coffer_metadata_leads{group=\"%s\"} 1.0".formatted(group))) {
                                    return metaserver;
                                }
                            }
                            return "";
                        },
                        leader -> !leader.isEmpty());
    }

    /** A member has this directory only during the pause. */
    private boolean hasCopyForChild(String metaserver) throws IOException {
        try (Stream<Path> files = Files.walk(directory.resolve(metaserver).resolve("data"), 4)) {
            return files.anyMatch(file -> file.getFileName().toString().startsWith("fork-"));
        }
    }
}
