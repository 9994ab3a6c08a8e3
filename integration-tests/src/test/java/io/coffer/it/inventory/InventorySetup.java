package io.coffer.it.inventory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.it.store.Store;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.zip.GZIPInputStream;
import software.amazon.awssdk.services.s3.model.InventoryConfiguration;
import software.amazon.awssdk.services.s3.model.InventoryS3BucketDestination;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The calls with which tests configure inventories and read their reports. */
final class InventorySetup {
    static final String ID = "report-1";

    private InventorySetup() {}

    static InventoryConfiguration.Builder daily(String destination) {
        return daily(destination, _ -> {});
    }

    static InventoryConfiguration.Builder daily(
            String destination, Consumer<InventoryS3BucketDestination.Builder> more) {
        return InventoryConfiguration.builder()
                .id(ID)
                .isEnabled(true)
                .includedObjectVersions("Current")
                .schedule(schedule -> schedule.frequency("Daily"))
                .destination(to -> to.s3BucketDestination(bucket ->
                        more.accept(bucket.bucket("arn:aws:s3:::" + destination).format("CSV"))));
    }

    static void configure(Store store, String bucket, InventoryConfiguration.Builder builder) {
        InventoryConfiguration configuration = builder.build();
        store.s3()
                .putBucketInventoryConfiguration(
                        put -> put.bucket(bucket).id(configuration.id()).inventoryConfiguration(configuration));
    }

    static JsonNode status(Store store, String bucket) {
        return JsonMapper.shared()
                .readTree(store.admin("GET", "/v1/buckets/" + bucket + "/inventories")
                        .send()
                        .text())
                .at("/items/0");
    }

    static JsonNode awaitState(Store store, String bucket, String state) {
        return await().atMost(Duration.ofMinutes(3))
                .until(
                        () -> status(store, bucket),
                        found -> found.path("state").asString("").equals(state));
    }

    static void order(Store store, String bucket) {
        assertThat(store.admin("POST", "/v1/buckets/" + bucket + "/inventories/" + ID + "/run")
                        .send()
                        .status())
                .isEqualTo(204);
    }

    static List<String> lines(Store store, String destination, String manifest) throws IOException {
        List<String> lines = new ArrayList<>();
        byte[] json = store.s3()
                .getObjectAsBytes(get -> get.bucket(destination).key(manifest))
                .asByteArray();
        for (JsonNode file : JsonMapper.shared().readTree(json).path("files")) {
            try (InputStream csv = new GZIPInputStream(store.s3()
                    .getObject(
                            get -> get.bucket(destination).key(file.path("key").asString())))) {
                lines.addAll(new String(csv.readAllBytes(), StandardCharsets.UTF_8)
                        .lines()
                        .toList());
            }
        }
        return lines;
    }
}
