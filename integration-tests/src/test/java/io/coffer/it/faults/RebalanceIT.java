package io.coffer.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.it.LoopFileSystem;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.S3Exception;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Disks of three sizes are added to a full store of one process. */
@OwnStore
@Tag(Suite.STORAGE)
class RebalanceIT {
    private static final Duration SOON = Duration.ofMinutes(4);
    private static final Map<String, String> CODED = Map.of("COFFER_STORAGE_PROTECTION", "ec-2+1");

    @TempDir
    private Path directory;

    private final List<LoopFileSystem> disks = new ArrayList<>();

    @AfterEach
    void unmount() throws IOException {
        for (LoopFileSystem disk : disks) {
            disk.close();
        }
    }

    private StoreProcess startWithMore(int... mebibytes) throws Exception {
        for (int size : mebibytes) {
            Path parent = Files.createDirectory(directory.resolve("disk-" + disks.size()));
            disks.add(LoopFileSystem.make(LoopFileSystem.Kind.EXT4, parent, size));
        }
        return StoreProcess.start(
                disks.stream().map(disk -> disk.root().resolve("store")).toList(), CODED);
    }

    private static Store client(StoreProcess process) {
        return new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
    }

    private static JsonNode ask(Store store, String method, String route) {
        return JsonMapper.shared()
                .readTree(store.admin(method, "/v1/" + route).send().text());
    }

    private static JsonNode awaitRebalance(Store store, Predicate<JsonNode> condition) {
        return Awaitility.await()
                .atMost(SOON)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> ask(store, "GET", "rebalance"), condition);
    }

    private static double movedBytes(Store store) {
        return store.adminRequest("GET", "/metrics")
                .send()
                .text()
                .lines()
                .filter(line -> line.startsWith("coffer_rebalance_moved_bytes_total"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .findFirst()
                .orElseThrow();
    }

    /** The bytes that the disks below the mean lack. */
    private static double necessaryBytes(JsonNode disks) {
        double total = disks.valueStream()
                .mapToDouble(disk -> disk.path("totalBytes").asLong())
                .sum();
        double free = disks.valueStream()
                .mapToDouble(disk -> disk.path("freeBytes").asLong())
                .sum();
        return disks.valueStream()
                .mapToDouble(disk -> Math.max(
                        0,
                        disk.path("freeBytes").asLong()
                                - free / total * disk.path("totalBytes").asLong()))
                .sum();
    }

    @Test
    void theDisksEndEvenAfterLittleMoreThanTheNecessaryBytesHaveMoved() throws Exception {
        LoopFileSystem.assumePossible(LoopFileSystem.Kind.EXT4);
        String bucket;
        try (StoreProcess process = startWithMore(384, 384, 384, 384);
                Store store = client(process)) {
            bucket = store.newBucket();
            ask(store, "POST", "jobs/rebalance/pause");
            byte[] content = new byte[1 << 20];
            new Random(1).nextBytes(content);
            Awaitility.await()
                    .atMost(SOON)
                    .pollInSameThread()
                    .pollInterval(Duration.ofMillis(50))
                    .until(() -> {
                        try {
                            store.s3()
                                    .putObject(
                                            put -> put.bucket(bucket).key("object-" + UUID.randomUUID()),
                                            RequestBody.fromBytes(content));
                            return false;
                        } catch (S3Exception e) {
                            assertThat(e.statusCode()).isEqualTo(507);
                            return true;
                        }
                    });
            process.stop();
        }
        try (StoreProcess process = startWithMore(256, 384, 512);
                Store store = client(process)) {
            Awaitility.await()
                    .atMost(SOON)
                    .until(() -> ask(store, "GET", "status")
                            .path("redundancy")
                            .asString()
                            .equals("WHOLE"));
            JsonNode paused =
                    awaitRebalance(store, status -> status.path("plannedMoves").asInt() > 0);
            assertThat(paused.path("state").asString()).isEqualTo("PAUSED");
            assertThat(movedBytes(store)).isZero();
            double necessary = necessaryBytes(ask(store, "GET", "disks").path("items"));

            ask(store, "POST", "jobs/rebalance/resume");
            JsonNode end = awaitRebalance(store, status -> {
                assertThat(ask(store, "GET", "status").path("redundancy").asString())
                        .isEqualTo("WHOLE");
                return status.path("state").asString().equals("BALANCED")
                        && status.path("imbalance").asInt() <= 5;
            });
            double moved = movedBytes(store);
            System.out.printf(
                    "RebalanceIT: moved %.0f bytes of %.0f necessary and %s previewed, to %s points%n",
                    moved, necessary, paused.path("leftBytes"), end.path("imbalance"));
            assertThat(moved / necessary).isBetween(0.8, 1.2);

            JsonNode page = JsonMapper.shared()
                    .readTree(store.admin("POST", "/v1/verify")
                            .body("{\"bucket\":\"" + bucket + "\"}")
                            .send()
                            .text());
            assertThat(page.path("counts").path("whole").asInt()).isPositive();
            assertThat(page.path("objects")).isEmpty();
            Awaitility.await().during(Duration.ofSeconds(15)).atMost(SOON).until(() -> movedBytes(store) == moved);
        }
    }
}
