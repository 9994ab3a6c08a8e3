package io.coffer.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.io.RealFileSystem;
import io.coffer.common.metadata.KeyOrder;
import io.coffer.common.suite.Suite;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.LongAdder;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Object;
import tools.jackson.databind.JsonNode;

/** A bucket under load grows from one metadata group to eight while a metaserver is killed, and its backup restores. No request is repeated. */
@OwnCluster
@Tag(Suite.CLUSTER)
class SplitIT {
    private static final String BUCKET = "growing";
    private static final int ROWS = 80;
    private static final int CLIENTS = 4;
    private static final int GROUPS_AT_KILL = 3;
    private static final int GROUPS = 8;
    private static final String ORDERED_CUT = "8 사진/";
    private static final Duration PATIENCE = Duration.ofMinutes(4);
    private static final Duration PACE = Duration.ofMillis(50);
    private static final Pattern FORKED = Pattern.compile("has forked group \\d+ in (\\d+) ms");

    @TempDir
    private Path temp;

    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    private final LongAdder rounds = new LongAdder();
    private volatile int objectsOfEach;
    private volatile boolean running = true;

    @Test
    void aBucketUnderLoadGrowsToEightGroupsAndItsBackupRestores() throws Exception {
        Path directory = temp.resolve("cluster");
        Map<String, String> settings =
                Map.of("COFFER_FOUNDING_BUCKET_GROUPS", "1", "COFFER_SPLIT_ROWS", Integer.toString(ROWS));
        try (ClusterProcesses cluster = ClusterProcesses.start(directory, settings, 5, 2, 1);
                Store store = cluster.client()) {
            try {
                store.s3().createBucket(request -> request.bucket(BUCKET));
                NavigableMap<String, Integer> objects = growUnderLoad(cluster, store.s3());
                checkAll(cluster, store.s3(), objects);
                System.out.printf("%d rounds of requests; the pauses in ms were %s%n", rounds.sum(), pauses(cluster));

                String backups = temp.resolve("backups").toString();
                cluster.admin(0, "backup", "create", backups, "--unencrypted");
                cluster.stop();
                for (String metaserver : cluster.names("metaserver")) {
                    RealFileSystem.at(cluster.directory(metaserver)).deleteRecursively("data");
                }
                assertThat(CofferCommand.run(
                                settings,
                                "cluster",
                                "restore",
                                backups,
                                "--dir",
                                directory.toString(),
                                "--unencrypted"))
                        .contains("Nothing of the backup is lost");
                awaitMembers(cluster);
                assertThat(partitions(cluster).size()).isGreaterThan(GROUPS);
                try (Store restored = cluster.client()) {
                    checkAll(cluster, restored.s3(), objects);
                }
            } catch (Exception | AssertionError e) {
                System.out.println(cluster.logs(40));
                throw e;
            }
        }
    }

    /** Returns the sizes of the objects that the bucket has in the end, by their keys. */
    private NavigableMap<String, Integer> growUnderLoad(ClusterProcesses cluster, S3Client s3) throws Exception {
        assertThat(partitions(cluster)).hasSize(1);
        List<Client> clients = IntStream.range(0, CLIENTS)
                .mapToObj(number -> new Client(s3, number))
                .toList();
        List<Thread> threads = clients.stream()
                .map(client -> Thread.ofPlatform().daemon().start(client))
                .toList();
        try {
            growTo(cluster, GROUPS_AT_KILL);
            cluster.kill(leaderOfFirstPartition(cluster));
            assertThat(partitions(cluster).size()).as("the groups at the kill").isLessThan(GROUPS);
            growTo(cluster, GROUPS);
            assertThat(cluster.admin(0, "bucket", "split", BUCKET, ORDERED_CUT, "--wait", "2min")
                            .findValuesAsString("startKey"))
                    .contains(ORDERED_CUT);
        } finally {
            running = false;
            for (Thread thread : threads) {
                thread.join();
            }
        }
        assertThat(failures).isEmpty();
        NavigableMap<String, Integer> objects = new TreeMap<>();
        clients.forEach(client -> objects.putAll(client.objects));
        return objects;
    }

    /** Keeps the bucket just too large for its groups, so that a delayed split does not lead to dozens of them. */
    private void growTo(ClusterProcesses cluster, int groups) {
        await("the bucket has " + groups + " groups")
                .atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(500))
                .failFast(() -> assertThat(failures).isEmpty())
                .until(() -> {
                    int present = Set.copyOf(partitions(cluster).findValuesAsString("groupId"))
                            .size();
                    if (present < groups) {
                        objectsOfEach = ROWS * present / CLIENTS + 3;
                    }
                    return present >= groups;
                });
    }

    private static JsonNode partitions(ClusterProcesses cluster) throws IOException, InterruptedException {
        return cluster.admin(0, "bucket", "partitions", BUCKET).path("partitions");
    }

    private static String leaderOfFirstPartition(ClusterProcesses cluster) throws Exception {
        String leads = "coffer_metadata_leads{group=\"%s\"} 1.0"
                .formatted(partitions(cluster).get(0).path("groupId").asString());
        return await("the group has a leader")
                .atMost(PATIENCE)
                .until(
                        () -> {
                            for (String metaserver : cluster.names("metaserver")) {
                                if (cluster.metrics(metaserver).contains(leads)) {
                                    return metaserver;
                                }
                            }
                            return "";
                        },
                        leader -> !leader.isEmpty());
    }

    /** After a restore, the other metaservers copy all groups from the first one, which may take all processors of a small machine. */
    private static void awaitMembers(ClusterProcesses cluster) {
        await("each group has its members again")
                .atMost(PATIENCE)
                .pollInterval(Duration.ofSeconds(2))
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(AdminInterface.list(cluster.admin(0), "metaservers"))
                        .allSatisfy(group -> {
                            assertThat(group.path("members").size()).isGreaterThanOrEqualTo(3);
                            assertThat(group.path("behind")).isEmpty();
                        }));
    }

    private static void checkAll(ClusterProcesses cluster, S3Client s3, NavigableMap<String, Integer> objects)
            throws Exception {
        assertThat(list(s3)).extracting(S3Object::key).containsExactlyElementsOf(objects.keySet());
        objects.forEach((key, size) -> read(s3, key, size));
        JsonNode usage = AdminInterface.list(cluster.admin(0), "usage").get(0);
        assertThat(usage.path("objects").asLong()).isEqualTo(objects.size());
        assertThat(usage.path("bytes").asLong())
                .isEqualTo(objects.values().stream().mapToLong(size -> size).sum());
        await("each partition counts its own keys").atMost(PATIENCE).untilAsserted(() -> {
            for (JsonNode partition : partitions(cluster)) {
                assertThat(partition.path("rows").asLong(-1))
                        .as("%s", partition)
                        .isEqualTo(objects.keySet().stream()
                                .filter(key -> KeyOrder.isWithin(
                                        key,
                                        partition.path("startKey").asString(),
                                        partition.path("endKey").asString()))
                                .count());
            }
        });
    }

    private static List<String> pauses(ClusterProcesses cluster) throws IOException {
        return FORKED.matcher(cluster.logs(Integer.MAX_VALUE))
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    private static List<S3Object> list(S3Client s3) {
        return s3.listObjectsV2Paginator(request -> request.bucket(BUCKET).maxKeys(97)).contents().stream()
                .toList();
    }

    private static void read(S3Client s3, String key, int size) {
        assertThat(s3.getObjectAsBytes(request -> request.bucket(BUCKET).key(key))
                        .asByteArray())
                .as(key)
                .isEqualTo(content(key, size));
    }

    private static byte[] content(String key, int size) {
        byte[] content = new byte[size];
        new Random(key.hashCode()).nextBytes(content);
        return content;
    }

    /** Changes only its own keys, which are spread among those of the others. It therefore knows which of them each listing must have. */
    private final class Client implements Runnable {
        private final S3Client s3;
        private final String suffix;
        private final Random random;
        private final NavigableMap<String, Integer> objects = new TreeMap<>();

        Client(S3Client s3, int number) {
            this.s3 = s3;
            this.suffix = "/of-" + number;
            this.random = new Random(number);
        }

        @Override
        public void run() {
            try {
                for (int round = 0; running; round++) {
                    put(HexFormat.of().toHexDigits(random.nextLong()) + suffix);
                    String key = anyKey();
                    read(s3, key, objects.get(key));
                    if (round % 5 == 0 || objects.size() > objectsOfEach) {
                        s3.deleteObject(request -> request.bucket(BUCKET).key(key));
                        objects.remove(key);
                    }
                    if (round % 8 == 0) {
                        checkListing();
                    }
                    rounds.increment();
                    Thread.sleep(PACE);
                }
            } catch (RuntimeException | AssertionError | InterruptedException e) {
                failures.add(e);
            }
        }

        /** Every fourth object is too large to be kept in the metadata. */
        private void put(String key) {
            int size = random.nextInt(1000) + (random.nextInt(4) == 0 ? 20_000 : 0);
            s3.putObject(request -> request.bucket(BUCKET).key(key), RequestBody.fromBytes(content(key, size)));
            objects.put(key, size);
        }

        private String anyKey() {
            return List.copyOf(objects.keySet()).get(random.nextInt(objects.size()));
        }

        private void checkListing() {
            List<String> keys = list(s3).stream().map(S3Object::key).toList();
            assertThat(keys).isSorted().doesNotHaveDuplicates();
            assertThat(keys.stream().filter(key -> key.endsWith(suffix))).containsExactlyElementsOf(objects.keySet());
        }
    }
}
