package io.coffer.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs every command of {@code docs/start/erasure-coding.md} under load. Before its last one stops the cluster, more is done to the nodes, because
 * starting another cluster would take longer than that.
 */
@OwnCluster
@Tag(Suite.CLUSTER)
class ErasureCodingPageIT {
    private static final String GATEWAY = "gateway-1";

    /** The AWS CLI sends this in two parts. */
    private static final int FILE_BYTES = 10_000_000;

    @TempDir
    private Path directory;

    private PageCommands page;
    private ClusterProcesses cluster;
    private Store store;

    @Test
    void twoNodesAreLostAndRepairedAndNoRequestFails() throws Exception {
        PageCommands.assumeAwsCli();
        int port = ClusterProcesses.freeRow(2);
        page = new PageCommands("docs/start/erasure-coding.md", directory, port, MixedLoad.rootKey(directory));
        try {
            page.run("cluster start --dataservers 6 --protection ec-4+2", "--metaservers 1 --s3-port " + port, 0);
            cluster = ClusterProcesses.in(directory.resolve("cluster"));
            try (Store client = cluster.client()) {
                store = client;
                walk();
            } catch (Exception | AssertionError e) {
                System.out.println(cluster.logs(40));
                throw e;
            }
            page.run("cluster stop");
            assertThat(page.left()).isEmpty();
        } finally {
            ClusterProcesses.killAll(directory.resolve("cluster"));
        }
    }

    private void walk() throws Exception {
        page.run("s3 mb");
        upload("before");
        KnownObjects edges = new KnownObjects(store, store.newBucket());
        edges.putAroundAStripe(4);
        await(
                "the disks hold one and a half times the objects' bytes",
                () -> assertThat(liveBytes() / (FILE_BYTES + edges.totalBytes()))
                        .isBetween(1.5, 1.55));

        KnownObjects loaded;
        try (MixedLoad load = new MixedLoad(store, store.newBucket())) {
            load.awaitRound();
            loseTwo(load);
            edges.checkAll();
            repair();
            loaded = load.stop();
        }
        prove();
        loaded.checkAll();

        anyTwoMayNotAnswer(edges);
        lossesDuringADrain(edges);
    }

    private void loseTwo(MixedLoad load) throws Exception {
        page.run("cluster kill");
        page.run("cluster kill");
        page.run("rm -r");
        download("before");
        upload("meanwhile");
        load.awaitRound();
        assertThat(cluster.sum(GATEWAY, "coffer_reads_rebuilt_bytes_total")).isPositive();
        assertThat(cluster.sum(GATEWAY, "coffer_writes_standins_total")).isPositive();

        assertThat(page.run("cluster status").lines().filter(line -> line.endsWith("stopped")))
                .hasSize(2);
        awaitNodesDown(2);
        assertThat(page.run("admin status")).contains("AT_RISK");
        String verified = page.run("admin verify photos", "", 3);
        assertThat(verified).containsPattern("DEGRADED +photos/before.raw");
        assertThat(verified.contains("meanwhile.raw")).as(verified).isEqualTo(everyVolumeHasADeadMember());
    }

    /** The order in which the dataservers joined decides this: three that are early, and three that are late, have volumes only among themselves. */
    private boolean everyVolumeHasADeadMember() throws IOException {
        return AdminInterface.list(cluster.admin(0), "volumes")
                .valueStream()
                .map(JsonNode::toString)
                .allMatch(volume -> volume.contains("dataserver-2") || volume.contains("dataserver-5"));
    }

    private void repair() throws Exception {
        assertThat(page.run("cluster add")).contains("dataserver-7");
        assertThat(page.run("cluster add")).contains("dataserver-8");
        page.run("node lost");
        page.run("node lost");
        assertThat(page.run("repair status")).contains("standIns");
        awaitWhole();
        assertThat(cluster.sum(GATEWAY, "coffer_standins_coded_bytes_total")).isGreaterThanOrEqualTo(FILE_BYTES);
    }

    private void prove() throws Exception {
        assertThat(page.run("admin verify")).contains(" 0 degraded, 0 inconsistent, 0 lost");
        download("meanwhile");
        page.run("cluster remove");
        page.run("cluster remove");
        assertThat(AdminInterface.list(cluster.admin(0), "nodes").toString())
                .doesNotContain("dataserver-2", "dataserver-5");
    }

    /** All fifteen pairs. Most of these reads need the chunks that were rebuilt. */
    private void anyTwoMayNotAnswer(KnownObjects edges) throws Exception {
        List<String> names = dataservers();
        assertThat(names).hasSize(6);
        for (int first = 0; first < names.size(); first++) {
            for (String second : names.subList(first + 1, names.size())) {
                say("freeze " + names.get(first) + " and " + second);
                cluster.freeze(names.get(first));
                cluster.freeze(second);
                edges.checkAll();
                cluster.thaw(names.get(first));
                cluster.thaw(second);
            }
        }
        awaitWhole();
    }

    /** The node that is being emptied dies, another one comes and goes while its chunks are rebuilt, and at last the first returns with what it had. */
    private void lossesDuringADrain(KnownObjects edges) throws Exception {
        String emptied = "dataserver-1";
        String flapping = "dataserver-3";
        String added = CofferCommand.run(
                        "cluster",
                        "add",
                        "dataserver",
                        "--dir",
                        directory.resolve("cluster").toString())
                .split(" ", 2)[0];
        KnownObjects loaded;
        try (MixedLoad load = new MixedLoad(store, store.newBucket())) {
            run(emptied, "drain");
            await(
                    "a member is being filled",
                    () -> assertThat(AdminInterface.list(cluster.admin(0), "volumes")
                                    .toString())
                            .contains(added));
            cluster.kill(emptied);
            awaitNodesDown(1);
            run(emptied, "lost");
            for (int i = 0; i < 2; i++) {
                say("kill " + flapping);
                cluster.kill(flapping);
                load.awaitRound();
                cluster.restart(flapping);
            }
            edges.delete("length-" + (1 << 20));
            awaitWhole();
            cluster.restart(emptied);
            awaitNodesDown(0);
            loaded = load.stop();
        }
        awaitWhole();
        loaded.checkAll();
        edges.checkAll();
        CofferCommand.run(Map.of("COFFER_ADMIN", cluster.admin(0).toString()), "admin", "verify");
    }

    private void run(String node, String what) {
        assertThat(store.admin("POST", "/v1/nodes/" + node + "/" + what).send().status())
                .isEqualTo(204);
    }

    private void upload(String name) throws Exception {
        byte[] bytes = new byte[FILE_BYTES];
        new Random(name.hashCode()).nextBytes(bytes);
        Files.write(directory.resolve(name + ".raw"), bytes);
        page.run("s3 cp " + name + ".raw", "--no-progress", 0);
    }

    private void download(String name) throws Exception {
        page.run(name + ".copy", "--no-progress", 0);
        assertThat(Files.mismatch(directory.resolve(name + ".copy"), directory.resolve(name + ".raw")))
                .isEqualTo(-1);
    }

    private List<String> dataservers() throws IOException, InterruptedException {
        return cluster.status().stream()
                .filter(line -> line.role().equals("dataserver"))
                .map(ClusterProcesses.Line::name)
                .toList();
    }

    private double liveBytes() throws IOException {
        double sum = 0;
        for (String name : cluster.names("dataserver")) {
            sum += cluster.sum(name, "coffer_disk_live_bytes");
        }
        return sum;
    }

    private void awaitNodesDown(int count) {
        await(
                count + " nodes are down",
                () -> assertThat(cluster.adminStatus(0).path("nodesDown").asInt())
                        .isEqualTo(count));
    }

    private void awaitWhole() {
        await("redundancy is whole and no stand-in is left", () -> {
            JsonNode repair = JsonMapper.shared()
                    .readTree(store.admin("GET", "/v1/repair").send().text());
            assertThat(repair.path("redundancy").asString("")).as("%s", repair).isEqualTo("WHOLE");
            assertThat(repair.path("standIns").asInt(-1)).isZero();
        });
    }

    private static void await(String what, ThrowingRunnable assertion) {
        Awaitility.await(what)
                .atMost(Duration.ofMinutes(2))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(250))
                .untilAsserted(assertion);
        say(what);
    }

    private static void say(String what) {
        System.out.println(LocalTime.now() + " ErasureCodingPageIT: " + what);
    }
}
