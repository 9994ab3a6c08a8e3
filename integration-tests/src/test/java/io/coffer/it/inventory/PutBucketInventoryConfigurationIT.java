package io.coffer.it.inventory;

import static io.coffer.it.inventory.InventorySetup.ID;
import static io.coffer.it.inventory.InventorySetup.awaitState;
import static io.coffer.it.inventory.InventorySetup.configure;
import static io.coffer.it.inventory.InventorySetup.daily;
import static io.coffer.it.inventory.InventorySetup.lines;
import static io.coffer.it.inventory.InventorySetup.order;
import static io.coffer.it.store.S3Assertions.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;

@ExtendWith(StoreExtension.class)
class PutBucketInventoryConfigurationIT {
    private final Store store;
    private final String bucket;

    PutBucketInventoryConfigurationIT(Store store) {
        this.store = store;
        this.bucket = store.newBucket();
    }

    @Test
    void aQuotaStopsTheReportUntilItIsRaised() throws IOException {
        String reports = store.newBucket();
        store.request("PUT", "/" + bucket + "/a").body("hello").send();
        limit(reports, 10);
        configure(store, bucket, daily(reports).optionalFieldsWithStrings("Size"));
        assertThat(awaitState(store, bucket, "failing").path("failure").asString())
                .contains("quota");
        assertThat(store.s3().listObjectsV2(list -> list.bucket(reports)).contents())
                .isEmpty();
        limit(reports, 1 << 20);
        order(store, bucket);
        JsonNode status = awaitState(store, bucket, "idle");
        assertThat(status.path("rows").asInt()).isEqualTo(1);
        assertThat(status.path("failure").asString()).isEmpty();
        assertThat(lines(store, reports, status.path("manifest").asString()))
                .containsExactly("\"" + bucket + "\",\"a\",\"5\"");
        assertThat(store.admin("GET", "/v1/inventories").send().text())
                .contains(status.path("manifest").asString());
    }

    private void limit(String name, long bytes) {
        RawResponse answer = store.admin("PUT", "/v1/buckets/" + name + "/quota")
                .header("Content-Type", "application/json")
                .body("{\"bytes\": " + bytes + "}")
                .send();
        assertThat(answer.status()).as(answer.text()).isBetween(200, 204);
    }

    @Test
    void refusesWhatAmazonRefuses() {
        assertRefused(
                400,
                "IdMismatch",
                () -> store.s3()
                        .putBucketInventoryConfiguration(put -> put.bucket(bucket)
                                .id("other")
                                .inventoryConfiguration(daily(bucket).build())));
        assertRefused(
                400,
                "InvalidConfigurationId",
                () -> configure(store, bucket, daily(bucket).id("a/b")));
        assertRefused(
                400,
                "InvalidS3DestinationBucket",
                () -> configure(store, bucket, daily(bucket, to -> to.bucket(bucket))));
        assertRefused(400, "MalformedXML", () -> configure(store, bucket, daily(bucket, to -> to.format("JSON"))));
        assertRefused(
                400,
                "MalformedXML",
                () -> configure(store, bucket, daily(bucket).schedule(schedule -> schedule.frequency("Hourly"))));
        assertRefused(
                400,
                "MalformedXML",
                () -> configure(store, bucket, daily(bucket).includedObjectVersions("Some")));
        assertRefused(
                400,
                "MalformedXML",
                () -> configure(store, bucket, daily(bucket).optionalFieldsWithStrings("Colour")));
        assertRefused(
                400,
                "MalformedXML",
                store.request("PUT", "/" + bucket + "?inventory&id=x")
                        .document("<InventoryConfiguration><Id>x</Id></InventoryConfiguration>")
                        .send());
    }

    @Test
    void refusesOtherFormatsAndForeignDestinations() {
        assertRefused(501, "NotImplemented", () -> configure(store, bucket, daily(bucket, to -> to.format("ORC"))));
        assertThatThrownBy(() -> configure(store, bucket, daily(bucket, to -> to.format("Parquet"))))
                .hasMessageContaining("no writer for Parquet");
        String far = store.freshName();
        store.s3()
                .createBucket(create ->
                        create.bucket(far).createBucketConfiguration(at -> at.locationConstraint("eu-west-1")));
        try (Store other = store.newAccount()) {
            for (String destination : List.of(store.freshName(), other.newBucket(), far)) {
                assertRefused(400, "InvalidS3DestinationBucket", () -> configure(store, bucket, daily(destination)));
            }
            assertRefused(
                    400,
                    "InvalidS3DestinationBucket",
                    () -> configure(store, bucket, daily(bucket, to -> to.accountId(other.accountId()))));
        }
        assertRefused(
                404,
                "NoSuchConfiguration",
                () -> store.s3()
                        .getBucketInventoryConfiguration(
                                get -> get.bucket(bucket).id(ID)));
    }
}
