package io.coffer.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.coffer.common.suite.Suite;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.model.S3Object;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs every command of {@code docs/start/growth.md}. Clients read while the cluster is full, and also write from then on. None repeats a request. */
@OwnCluster
@Tag(Suite.CLUSTER)
class GrowthPageIT {
    private static final String BUCKET = "photos";

    /** Replaced objects stay on the small disks until the test ends. */
    private static final Duration PAUSE_OF_WRITES = Duration.ofSeconds(2);

    @TempDir
    private Path directory;

    private PageCommands page;
    private Store store;
    private List<S3Object> uploaded;
    private int reads;

    @Test
    void aFullClusterGrowsConvertsAndDrainsAndNoRequestFails() throws Exception {
        PageCommands.assumeAwsCli();
        assumeTrue("root".equals(System.getProperty("user.name")), "mounting a file system needs root");
        int port = ClusterProcesses.freeRow(2);
        page = new PageCommands("docs/start/growth.md", directory, port, MixedLoad.rootKey(directory));
        try {
            page.run("mount");
            page.run("cluster start", "--metaservers 1 --s3-port " + port, 0);
            ClusterProcesses cluster = ClusterProcesses.in(directory.resolve("cluster"));
            try (Store client = cluster.client()) {
                store = client;
                walk();
            } catch (Exception | AssertionError e) {
                System.out.println(cluster.logs(40));
                throw e;
            }
            page.run("cluster stop");
            page.run("umount");
            assertThat(page.left()).isEmpty();
        } finally {
            ClusterProcesses.killAll(directory.resolve("cluster"));
            new ProcessBuilder("sh", "-c", "umount --lazy cluster/*/disk-*")
                    .directory(directory.toFile())
                    .start()
                    .waitFor();
        }
    }

    private void walk() throws Exception {
        fill();
        addTwoDisks();
        String busy = store.newBucket();
        KnownObjects written;
        try (MixedLoad load = new MixedLoad(store, busy, PAUSE_OF_WRITES)) {
            addThreeNodes();
            convert(busy);
            retireANode();
            awaitBalance(10);
            written = load.stop();
        }
        written.checkAll();

        page.run("rebalance status");
        assertThat(page.run("admin verify")).contains(" 0 degraded, 0 inconsistent, 0 lost");
        page.run("s3 sync s3://photos", "--quiet", 0);
        page.run("diff");
    }

    private void fill() throws Exception {
        page.run("mkdir");
        page.run("split");
        page.run("s3 mb");
        assertThat(page.run("s3 sync", "--only-show-errors", 1)).contains("InsufficientStorage");
        uploaded = list();
        assertThat(uploaded).hasSizeGreaterThan(100);
    }

    private void addTwoDisks() throws Exception {
        page.run("mount");
        page.run("sed");
        awaitBalance(8);
        assertThat(page.run("rebalance status")).contains("BALANCED");
        page.run("s3 sync", "--only-show-errors", 0);
        uploaded = list();
        assertThat(uploaded).hasSize(125);
    }

    private void addThreeNodes() throws Exception {
        page.run("job pause");
        page.run("mount");
        assertThat(page.run("cluster add")).contains("dataserver-7", "dataserver-8", "dataserver-9");
        await("rebalance", status -> status.path("disks").size() == 11);
        assertThat(page.run("rebalance plan")).contains("PAUSED", "BYTES");
        page.run("job resume");
        awaitBalance(11);
    }

    private void convert(String busy) throws Exception {
        page.run("protection convert");
        CofferCommand.run(page.environment(), "admin", "protection", "convert", busy, "ec-4+2");
        await("protection/conversions", list -> states(list).equals(Map.of("DONE", 2L)));
        assertThat(page.run("protection conversions")).contains("DONE");
        assertThat(list()).as("dates and ETags").isEqualTo(uploaded);
    }

    private void retireANode() throws Exception {
        page.run("node drain");
        await("drains", list -> states(list).equals(Map.of("EMPTY", 1L)));
        assertThat(page.run("disk drains")).contains("EMPTY");
        page.run("cluster remove");
    }

    private List<S3Object> list() {
        return store.s3().listObjectsV2(list -> list.bucket(BUCKET)).contents();
    }

    private static Map<String, Long> states(JsonNode list) {
        return list.path("items")
                .valueStream()
                .collect(Collectors.groupingBy(item -> item.path("state").asString(), Collectors.counting()));
    }

    private void awaitBalance(int disks) {
        await(
                "rebalance",
                status -> status.path("disks").size() == disks
                        && status.path("state").asString().equals("BALANCED")
                        && status.path("imbalance").asInt() <= 5);
    }

    /** Reads an object before each look at the route. */
    private void await(String route, Predicate<JsonNode> condition) {
        Awaitility.await(route)
                .atMost(Duration.ofMinutes(10))
                .pollInterval(Duration.ofSeconds(2))
                .pollInSameThread()
                .until(
                        () -> {
                            readAnObject();
                            String answer =
                                    store.admin("GET", "/v1/" + route).send().text();
                            System.out.println(LocalTime.now() + " GrowthPageIT: " + answer);
                            return JsonMapper.shared().readTree(answer);
                        },
                        condition);
    }

    private void readAnObject() throws IOException {
        String key = uploaded.get(reads++ % uploaded.size()).key();
        byte[] read =
                store.s3().getObjectAsBytes(get -> get.bucket(BUCKET).key(key)).asByteArrayUnsafe();
        assertThat(Arrays.mismatch(read, Files.readAllBytes(directory.resolve("files/" + key))))
                .as("the first wrong byte of %s", key)
                .isEqualTo(-1);
    }
}
