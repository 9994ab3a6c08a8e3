package io.coffer.it.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.suite.Suite;
import io.coffer.deploy.cli.admin.InProcessAdmin;
import io.coffer.it.CofferCommand;
import io.coffer.it.KnownObjects;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.model.S3Exception;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A store of one process loses more disks than its scheme tolerates, and is healthy again once the operator has given up their volumes. */
@OwnStore
@Tag(Suite.STORAGE)
class LostVolumeIT {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final Map<String, String> ONE_COPY = Map.of("COFFER_STORAGE_PROTECTION", "replica-1");
    private static final int OBJECTS = 12;

    @TempDir
    private Path directory;

    @Test
    void lostObjectsAreListedAndFailAtOnceAndCanBeReplaced() throws Exception {
        List<Path> disks =
                Stream.of("one", "two", "three").map(directory::resolve).toList();
        String bucket;
        try (StoreProcess process = StoreProcess.start(disks, ONE_COPY);
                Store store = client(process)) {
            bucket = store.newBucket();
            KnownObjects objects = new KnownObjects(store, bucket);
            IntStream.range(0, OBJECTS).forEach(number -> objects.put("key-" + number, 100_000));
            assertThat(process.stop()).isZero();
        }
        Files.move(disks.getLast(), directory.resolve("gone"));
        try (StoreProcess process = StoreProcess.start(disks.subList(0, 2), ONE_COPY);
                Store store = client(process)) {
            String url = process.admin().toString();
            String disk = CofferCommand.admin(url, "status")
                    .at("/troubledDisks/0/diskId")
                    .asString();
            String volume = CofferCommand.admin(url, "volume", "list")
                    .valueStream()
                    .filter(one -> one.toString().contains(disk))
                    .findFirst()
                    .orElseThrow()
                    .path("volumeId")
                    .asString();
            assertThat(run(url, "volume", "lost")).contains("No volume is beyond repair");
            assertThatThrownBy(() -> run(url, "volume", "give-up", volume))
                    .hasMessageContaining("These disks may return: " + disk);
            assertThatThrownBy(() -> run(url, "volume", "give-up", "first"))
                    .hasMessageContaining("there is no volume 'first'");

            run(url, "disk", "lost", disk);
            assertThatThrownBy(() -> run(url, "volume", "give-up", volume))
                    .hasMessageContaining("have not been listed");
            List<JsonNode> lines = run(url, "--json", "volume", "lost")
                    .lines()
                    .map(JsonMapper.shared()::readTree)
                    .toList();
            List<String> lost = lines.stream()
                    .filter(line -> line.has("object"))
                    .map(line -> line.at("/object/key").asString())
                    .toList();
            assertThat(lost).hasSizeBetween(2, OBJECTS - 1);
            assertThat(run(url, "volume", "lost")).contains(bucket + "/" + lost.getFirst());
            for (JsonNode line : lines) {
                // An empty volume is deleted by itself once the listing has closed it.
                if (line.at("/volume/lostObjects").asInt(0) > 0) {
                    run(url, "volume", "give-up", line.at("/volume/volumeId").asString());
                }
            }

            Awaitility.await().atMost(SOON).untilAsserted(() -> {
                assertThat(CofferCommand.admin(url, "repair", "status")
                                .path("redundancy")
                                .asString())
                        .isEqualTo("WHOLE");
                assertThat(CofferCommand.admin(url, "disk", "list")).hasSize(2);
            });
            for (int number = 0; number < OBJECTS; number++) {
                String key = "key-" + number;
                assertThat(store.request("GET", "/" + bucket + "/" + key).send().status())
                        .as(key)
                        .isEqualTo(lost.contains(key) ? 410 : 200);
            }
            assertThatThrownBy(() -> store.s3()
                            .copyObject(copy -> copy.sourceBucket(bucket)
                                    .sourceKey(lost.getFirst())
                                    .destinationBucket(bucket)
                                    .destinationKey("copy")))
                    .isInstanceOfSatisfying(
                            S3Exception.class,
                            e -> assertThat(e.awsErrorDetails().errorCode()).isEqualTo("ObjectLost"));

            KnownObjects objects = new KnownObjects(store, bucket);
            objects.put(lost.getFirst(), 100_000);
            lost.subList(1, lost.size()).forEach(objects::delete);
            objects.check(lost.getFirst());
            assertThat(run(url, "verify")).contains("0 degraded, 0 inconsistent, 0 lost");
        }
    }

    private static String run(String url, String... words) throws IOException {
        return InProcessAdmin.run(
                Map.of(
                        "COFFER_ADMIN",
                        url,
                        "COFFER_ACCESS_KEY",
                        StoreProcess.ACCESS_KEY,
                        "COFFER_SECRET_KEY",
                        StoreProcess.SECRET_KEY),
                words);
    }

    private static Store client(StoreProcess process) {
        return new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
    }
}
