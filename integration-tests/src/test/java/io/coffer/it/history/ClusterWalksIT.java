package io.coffer.it.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.suite.Suite;
import io.coffer.it.JoinedCluster;
import io.coffer.it.LoopbackHosts;
import io.coffer.it.OwnCluster;
import io.coffer.it.WriteOnceLoad;
import io.coffer.rules.Checkout;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * The walks of docs/start/local-cluster.md, under load: each admin command that is used here stands on that page. A host of each kind has a
 * clock that is off, by an hour or by months, which nobody may notice.
 */
@OwnCluster
@Tag(Suite.CLUSTER)
class ClusterWalksIT {
    private static final Duration SOON = Duration.ofMinutes(2);

    /** Nodes are given up soon, so that the test needn't wait. */
    private static final Map<String, String> HASTY = Map.of("COFFER_LIVENESS_LOST_AFTER", "15s");

    private static final Map<String, Map<String, String>> ENVIRONMENT = Map.of(
            "metaserver-1", HASTY,
            "metaserver-2", and(HASTY, off(Duration.ofHours(1))),
            "metaserver-3", HASTY,
            "metaserver-4", HASTY,
            "dataserver-3", off(Duration.ofDays(100)),
            "dataserver-4", Map.of("COFFER_REPAIR_MOVE_PERCENT", "100"),
            "gateway-1", off(Duration.ofDays(-300)),
            "gateway-2", and(off(Duration.ofHours(1)), Map.of("COFFER_ADVERTISE", "localhost")));

    private static Map<String, String> off(Duration error) {
        return Map.of("COFFER_JAVA_OPTS", "-Dcoffer.clock-error-millis=" + error.toMillis());
    }

    private static Map<String, String> and(Map<String, String> some, Map<String, String> more) {
        Map<String, String> all = new HashMap<>(some);
        all.putAll(more);
        return all;
    }

    /** The exit code of a process whose node was removed. */
    private static final int REMOVED = 77;

    private String page = "";
    private JoinedCluster cluster;
    private ClusterHistory history;

    @BeforeEach
    void readThePage() throws Exception {
        page = Files.readString(Checkout.directory().resolve("docs/start/local-cluster.md"));
    }

    @Test
    void nodesComeGoAndAreReplacedUnderLoad(@TempDir Path directory) throws Exception {
        try (JoinedCluster started = JoinedCluster.start(directory, new LoopbackHosts(), ENVIRONMENT, 3, 3, 2)) {
            cluster = started;
            history = ClusterHistory.start("ClusterWalksIT", cluster.gateways());
            try {
                gatewaysTellTheClustersTime();
                othersTakeOver();
                history.awaitProgress();
                maintainADataserver();
                addAndEmptyADataserver();
                replaceALostDataserver();
                replaceAMetaserver();
            } finally {
                history.stop();
            }
            history.judge(() -> cluster.adminStatus(0));
            restartEverything();
            assertThat(cluster.admin(0, "node", "list").toString())
                    .contains("dataserver-4", "dataserver-5", "metaserver-4")
                    .doesNotContain("dataserver-1", "dataserver-2", "metaserver-1")
                    .as("as it is advertised")
                    .contains("localhost:9000");
        }
    }

    /** A gateway that is stopped later counts as lost first, which shows that the timeout has passed. */
    private void maintainADataserver() throws Exception {
        history.say("maintain dataserver-2");
        cluster.admin(0, "node", "maintain", "dataserver-2", "--for", "1h");
        assertThatThrownBy(() -> cluster.admin(0, "node", "maintain", "dataserver-3", "--for", "1h"))
                .hasMessageContaining("no volume of replica-3 would take writes");
        cluster.stop("dataserver-2");
        cluster.kill("gateway-2");
        Awaitility.await("the timeout passes")
                .atMost(SOON)
                .pollInterval(Duration.ofMillis(500))
                .until(() -> state("gateway-2").equals("LOST"));
        assertThat(state("dataserver-2")).isEqualTo("DOWN");
        assertThat(cluster.admin(0, "health").findValuesAsString("kind")).contains("NODE_IN_MAINTENANCE");

        cluster.restart("gateway-2");
        cluster.restart("dataserver-2");
        cluster.admin(0, "node", "resume", "dataserver-2");
        awaitWhole();
        assertThat(cluster.admin(0, "health").findValuesAsString("kind")).doesNotContain("NODE_IN_MAINTENANCE");
    }

    private String state(String node) throws Exception {
        return cluster.adminList(0, "nodes")
                .valueStream()
                .filter(listed -> listed.path("name").asString().equals(node))
                .findFirst()
                .orElseThrow()
                .path("state")
                .asString();
    }

    private void addAndEmptyADataserver() throws Exception {
        join("dataserver-4", "dataserver");
        history.say("drain dataserver-1");
        admin("node", "drain", "dataserver-1");
        Awaitility.await("its disks are empty")
                .atMost(SOON)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(admin("disk", "drains").findValuesAsString("state"))
                        .containsOnly("EMPTY"));
        assertThat(cluster.adminList(0, "volumes").toString())
                .contains("dataserver-4")
                .doesNotContain("dataserver-1");
        cluster.stop("dataserver-1");
        admin("node", "remove", "dataserver-1");
        awaitWhole();
    }

    private void replaceALostDataserver() throws Exception {
        history.say("kill dataserver-2");
        cluster.kill("dataserver-2");
        join("dataserver-5", "dataserver");
        awaitNoMention("dataserver-2", "volumes");
        admin("repair", "status");
        awaitWhole();
        admin("node", "remove", "dataserver-2");
        aRemovedNodeStaysOut("dataserver-2");
    }

    private void replaceAMetaserver() throws Exception {
        join("metaserver-4", "metaserver");
        history.say("replace metaserver-1");
        admin("metaserver", "add", "metaserver-4");
        admin("metaserver", "remove", "metaserver-1");
        awaitNoMention("metaserver-1", "metaservers");
        JsonNode listed = admin("metaserver", "list");
        for (String field : List.of("members", "leader", "behind", "draining", "movingFrom", "movingTo")) {
            assertThat(listed.findValues(field).toString()).as(field).doesNotContain("metaserver-1");
        }
        // The command also names the present leaders, which follow the map a little later.
        Awaitility.await()
                .atMost(SOON)
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(
                        () -> assertThat(admin("metaserver", "list").toString()).doesNotContain("metaserver-1"));
        // Also by the groups themselves, before it stops.
        awaitWhole();
        admin("node", "remove", "metaserver-1");
        assertThat(cluster.awaitEnd("metaserver-1")).as("it still ran").isEqualTo(REMOVED);
        aRemovedNodeStaysOut("metaserver-1");
    }

    /** docs/reference/setup.md#join-tokens: it says why, once, and ends. */
    private void aRemovedNodeStaysOut(String name) throws Exception {
        history.say("start " + name + ", which was removed");
        assertThat(cluster.startInVain(name)).isEqualTo(REMOVED);
        assertThat(cluster.log(name).lines().filter(line -> line.contains("was removed from the cluster")))
                .hasSize(1);
        assertThat(admin("node", "list").toString()).doesNotContain(name);
    }

    /** For stock clients that know all gateways by one name, not one request fails. */
    private void restartEverything() throws Exception {
        URI name =
                URI.create("http://coffer.test:" + cluster.gateways().getFirst().getPort());
        try (WriteOnceLoad load =
                new WriteOnceLoad(name, "restarts", new Random(), _ -> cluster.addressesOfGateways())) {
            for (String role : List.of("metaserver", "dataserver", "gateway")) {
                for (String restarted : cluster.running(role)) {
                    long retries = load.retries();
                    history.say("restart " + restarted);
                    cluster.restart(restarted);
                    awaitWhole();
                    history.say("restarted, " + (load.retries() - retries) + " retries of stock clients");
                }
            }
            load.stop();
            load.readBack();
            history.say(load.answered() + " requests of stock clients while everything was restarted, "
                    + load.retries() + " retries, the longest took "
                    + load.longest().toMillis() + " ms");
            assertThat(load.failures()).isEmpty();
        }
    }

    /** Clients correct their clocks by the header. The gateways' hosts are off by an hour or more. */
    private void gatewaysTellTheClustersTime() throws Exception {
        for (URI gateway : cluster.gateways()) {
            Instant earliest = Instant.now().minus(Duration.ofMinutes(10));
            Instant told = Instant.ofEpochMilli(gateway.toURL().openConnection().getDate());
            assertThat(told)
                    .as("the Date of %s", gateway)
                    .isBetween(earliest, Instant.now().plus(Duration.ofMinutes(10)));
        }
    }

    /** Whoever leads next, its host's clock may be off. */
    private void othersTakeOver() throws Exception {
        // A group that is still growing to three members does not tolerate a failure.
        awaitWhole();
        history.awaitProgress();
        String leader = "metaserver-" + (history.answered() % 2 == 0 ? 1 : 3);
        history.say("kill " + leader);
        cluster.kill(leader);
        Awaitility.await("the others notice")
                .atMost(SOON)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions()
                .until(() -> cluster.adminStatus(0).path("nodesDown").asInt() == 1);
        history.awaitProgress();
        cluster.restart(leader);
        history.awaitProgress();
        awaitWhole();
    }

    private void join(String name, String role) throws Exception {
        history.say("add " + name);
        assertThat(page).contains("coffer admin token create --role");
        cluster.join(name, role);
        assertThat(admin("node", "list").toString()).contains(name);
    }

    /** Gateways restart too: whichever answers. */
    private JsonNode admin(String... command) throws Exception {
        String documented = "coffer admin " + String.join(" ", List.of(command).subList(0, 2));
        assertThat(page).contains(command[0].equals("status") ? "coffer admin status" : documented);
        return cluster.admin(0, command);
    }

    private void awaitNoMention(String node, String collection) {
        Awaitility.await(node + " isn't named any more among the " + collection)
                .atMost(SOON)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions()
                .untilAsserted(() ->
                        assertThat(cluster.adminList(0, collection).toString()).doesNotContain(node));
    }

    private void awaitWhole() {
        Awaitility.await("redundancy is whole")
                .atMost(SOON)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(
                                cluster.adminStatus(0).path("redundancy").asString())
                        .isEqualTo("WHOLE"));
    }
}
