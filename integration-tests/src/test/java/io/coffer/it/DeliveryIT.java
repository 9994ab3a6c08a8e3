package io.coffer.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;

/** A delivery host of a real process, with the command line and a cache on disk. */
@OwnStore
@Tag(Suite.FEATURES)
final class DeliveryIT {
    private static final int HALF = 6 << 20;
    private static final String HOST = "films.cdn.example.test";

    @Test
    void aLinkOpensALargeFileFromEveryTierOfTheCache(@TempDir Path directory) throws Exception {
        Path blocks = directory.resolve("cache/blocks");
        Map<String, String> configuration = Map.of(
                "COFFER_S3_DOMAINS", "example.test",
                "COFFER_DELIVERY_HOSTS", "{bucket}.cdn.{domain}",
                "COFFER_DELIVERY_ADDRESS", "http://{bucket}.cdn.{domain}",
                "COFFER_CACHE_MEMORY", "8 MiB",
                "COFFER_CACHE_DIRECTORY", blocks.getParent().toString());
        byte[] film = new byte[(11 << 20) + 17];
        new Random(1).nextBytes(film);

        try (StoreProcess process = StoreProcess.start(List.of(directory.resolve("data")), configuration);
                Store store =
                        new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY)) {
            String admin = process.admin().toString();
            store.s3().createBucket(bucket -> bucket.bucket("films"));
            store.s3().putObject(put -> put.bucket("films").key("a b/film"), RequestBody.fromBytes(film));
            assertThat(store.admin("PUT", "/v1/buckets/films/policy/signed")
                            .send()
                            .status())
                    .isEqualTo(200);
            String url = CofferCommand.admin(admin, "delivery", "link", "films", "a b/", "--expires", "365d")
                    .get("url")
                    .asString();
            String path = url.substring(("http://" + HOST).length()) + "film";

            // The cache leaves blocks out while its memory is full of those that wait for the disk, so the film comes
            // in two halves.
            assertThat(get(store, path, "bytes=0-" + (HALF - 1)).body()).isEqualTo(Arrays.copyOf(film, HALF));
            Awaitility.await().until(() -> metrics(store).contains("\ncoffer_cache_disk_bytes 631"));
            assertThat(Arrays.mismatch(get(store, path, "").body(), film)).isEqualTo(-1);
            Awaitility.await().until(() -> metrics(store).matches("(?s).*\ncoffer_cache_disk_bytes 1\\.15.*"));
            assertThat(Arrays.mismatch(get(store, path, "").body(), film)).isEqualTo(-1);
            assertThat(get(store, path, "bytes=1000000-1099999").body())
                    .isEqualTo(Arrays.copyOfRange(film, 1_000_000, 1_100_000));
            assertThat(metrics(store))
                    .contains("coffer_cache_misses_total 12.0")
                    .doesNotContain("coffer_cache_disk_hits_total 0.0");

            assertThat(store.admin("POST", "/v1/buckets/films/delivery/purge")
                            .send()
                            .status())
                    .isEqualTo(204);
            Awaitility.await().untilAsserted(() -> assertThat(blocks).isEmptyDirectory());
            Awaitility.await().until(() -> metrics(store).contains("coffer_cache_memory_bytes 0.0"));

            Path saved = directory.resolve("saved");
            CofferCommand.run("admin", "--admin", admin, "delivery", "download", "films", "a b/film", saved.toString());
            assertThat(Arrays.mismatch(Files.readAllBytes(saved), film)).isEqualTo(-1);
        }
    }

    private static RawResponse get(Store store, String path, String range) {
        var request = store.request("GET", path).anonymous().header("Host", HOST);
        return (range.isEmpty() ? request : request.header("Range", range)).send();
    }

    private static String metrics(Store store) {
        return store.adminRequest("GET", "/metrics").anonymous().send().text();
    }
}
