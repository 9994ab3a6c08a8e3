package io.coffer.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.it.store.Store;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The access log of a process that is stopped has every line, and that of one that is killed has all that had left its memory. */
@OwnStore
@Tag(Suite.FEATURES)
class KilledAccessLogIT {
    private static final int REQUESTS = 60;

    private static StoreProcess start(Path directory, String intervalSeconds) throws Exception {
        return StoreProcess.start(List.of(directory), Map.of("COFFER_LOGGING_INTERVAL_SECONDS", intervalSeconds));
    }

    private static Store client(StoreProcess process) {
        return new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
    }

    private static void ask(Store store, List<String> ids) {
        for (int i = 0; i < REQUESTS; i++) {
            ids.add(store.request("GET", "/data/key")
                    .header("User-Agent", "u".repeat(2000))
                    .send()
                    .header("x-amz-request-id"));
        }
    }

    private static List<String> logged(Store store) {
        return store.s3().listObjectsV2(list -> list.bucket("logs")).contents().stream()
                .flatMap(object -> store.request("GET", "/logs/" + object.key())
                        .send()
                        .text()
                        .lines())
                .filter(line -> line.contains("REST.GET.OBJECT"))
                .map(line -> line.split(" ", -1)[6])
                .toList();
    }

    @Test
    void linesOutliveAStopAndAKill(@TempDir Path directory) throws Exception {
        List<String> ids = new ArrayList<>();
        try (StoreProcess process = start(directory, "3600");
                Store store = client(process)) {
            store.s3().createBucket(create -> create.bucket("data"));
            store.s3().createBucket(create -> create.bucket("logs"));
            store.s3()
                    .putBucketLogging(put -> put.bucket("data")
                            .bucketLoggingStatus(status -> status.loggingEnabled(
                                    on -> on.targetBucket("logs").targetPrefix(""))));
            ask(store, ids);
            assertThat(process.stop()).isZero();
        }
        try (StoreProcess process = start(directory, "5");
                Store store = client(process)) {
            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(logged(store)).containsAll(ids));
            ask(store, ids);
            // The last line may be recorded after its answer has arrived, so it is not waited for.
            ids.removeLast();
            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .until(() ->
                            store.admin("GET", "/metrics").send().text().contains("coffer_access_log_memory_bytes 0"));
            process.kill();
        }
        try (StoreProcess process = start(directory, "5");
                Store store = client(process)) {
            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(logged(store)).containsAll(ids));
        }
    }
}
