package io.coffer.it.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.LiveFiles;
import io.coffer.common.suite.Suite;
import io.coffer.it.HostNetwork;
import io.coffer.it.JoinedCluster;
import io.coffer.it.OwnCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Histories stay linearizable while metaservers are killed, frozen or cut off, first during the pauses of splits and then while the groups move. Two
 * metaservers have wrong clocks.
 */
@OwnCluster
@Tag(Suite.CLUSTER)
class SplitFaultsIT {
    private static final String BUCKET = "splitfaultsit";
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final Map<String, Map<String, String>> ENVIRONMENT = Map.of(
            "metaserver-2", Map.of("COFFER_JAVA_OPTS", "-Dcoffer.clock-error-millis=3600000"),
            "metaserver-3", Map.of("COFFER_JAVA_OPTS", "-Dcoffer.clock-error-millis=-3600000"));

    private enum Trouble {
        KILL,
        FREEZE,
        CUT,
        DEAF,
        MUTE
    }

    @TempDir
    private Path directory;

    @Test
    void aMetaserverMayFailDuringASplitOrAMove() throws Exception {
        HostNetwork.assumePossible();
        try (HostNetwork network = HostNetwork.make(9);
                JoinedCluster cluster = JoinedCluster.start(directory, network, ENVIRONMENT, 3, 3, 2)) {
            ClusterHistory history = ClusterHistory.start("SplitFaultsIT", cluster.gateways());
            try {
                history.awaitProgress();
                for (Trouble trouble : Trouble.values()) {
                    cutWith(trouble, cluster, network, history);
                }
                awaitAllMembers(cluster);
                cluster.join("metaserver-4", "metaserver");
                inflict(Trouble.KILL, awaitMove(cluster).path("movingTo").asString(), cluster, network, history);
                inflict(Trouble.FREEZE, awaitMove(cluster).path("movingFrom").asString(), cluster, network, history);
                awaitAllMembers(cluster);
                drainWhileAnotherMemberIsCutOff(cluster, network, history);
            } finally {
                history.stop();
            }
            assertThat(partitions(cluster)).hasSize(Trouble.values().length + 1);
            history.judge(() -> cluster.adminStatus(0));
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
            String key = RandomRequests.KEYS.get(trouble.ordinal() + 1);
            Future<JsonNode> cut =
                    operator.submit(() -> cluster.admin(0, "bucket", "split", BUCKET, key, "--wait", "3min"));
            await("the group is paused")
                    .atMost(PATIENCE)
                    .pollInterval(Duration.ofMillis(5))
                    .ignoreExceptions()
                    .until(() -> hasCopyForChild(leader) || cut.isDone());
            assertThat(cut).as("the pause was seen").isNotDone();
            inflict(trouble, leader, cluster, network, history);
            cut.get();
        }
        history.awaitProgress();
    }

    private static void drainWhileAnotherMemberIsCutOff(
            JoinedCluster cluster, HostNetwork network, ClusterHistory history) throws Exception {
        cluster.admin(0, "node", "drain", "metaserver-1");
        awaitMove(cluster);
        inflict(Trouble.CUT, "metaserver-2", cluster, network, history);
        await("the drained metaserver has no members")
                .atMost(PATIENCE)
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptions()
                .until(() -> !cluster.adminList(0, "metaservers").toString().contains("metaserver-1"));
        awaitAllMembers(cluster);
    }

    /** Returns a group whose member is moving. */
    private static JsonNode awaitMove(JoinedCluster cluster) {
        return await("a member moves")
                .atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(100))
                .ignoreExceptions()
                .until(
                        () -> cluster.adminList(0, "metaservers")
                                .valueStream()
                                .filter(group ->
                                        !group.path("movingTo").asString().isEmpty())
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    /** The clients must make progress while the trouble lasts. */
    private static void inflict(
            Trouble trouble, String victim, JoinedCluster cluster, HostNetwork network, ClusterHistory history)
            throws Exception {
        history.say(trouble + " " + victim);
        switch (trouble) {
            case KILL -> cluster.kill(victim);
            case FREEZE -> cluster.freeze(victim);
            case CUT -> network.cut(cluster.number(victim));
            case DEAF -> network.deafen(cluster.number(victim));
            case MUTE -> network.mute(cluster.number(victim));
        }
        history.awaitProgress();
        history.awaitProgress();
        switch (trouble) {
            case KILL -> cluster.restart(victim);
            case FREEZE -> cluster.thaw(victim);
            case CUT, DEAF, MUTE -> network.heal(cluster.number(victim));
        }
        history.say("healed");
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
                    int hosted = 0;
                    for (String metaserver : cluster.names("metaserver")) {
                        hosted += cluster.metric(metaserver, "coffer_metadata_leads")
                                .size();
                    }
                    assertThat(hosted).isEqualTo(3 * groups.size());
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
        return LiveFiles.walk(directory.resolve(metaserver).resolve("data"))
                .anyMatch(file -> file.getFileName().toString().startsWith("fork-"));
    }
}
