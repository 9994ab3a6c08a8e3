package io.coffer.it.bucket;

import static io.coffer.it.store.S3Assertions.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import io.coffer.it.StoreProcess;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;

/** The two files of Veeam's Smart Object Storage API, where they are switched on. */
@ExtendWith(StoreExtension.class)
@Tag(Suite.FEATURES)
class SystemFilesIT {
    private static final String FOLDER = "/.system-d26a9498-cb7c-4a87-a44a-8ae204f5ba6c/";
    private static final String SYSTEM = FOLDER + "system.xml";
    private static final String CAPACITY = FOLDER + "capacity.xml";

    @Test
    void everyBucketTellsWhatTheStoreCanDo(@TempDir Path directory) throws Exception {
        try (StoreProcess process = StoreProcess.start(List.of(directory), Map.of("COFFER_S3_SOSAPI", "true"));
                Store store =
                        new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY)) {
            String bucket = "/" + store.newBucket();
            RawResponse system = store.request("GET", bucket + SYSTEM).send();
            assertThat(system.status()).isEqualTo(200);
            assertThat(system.header("content-type")).isEqualTo("application/xml");
            assertThat(system.text())
                    .startsWith("<?xml version=\"1.0\" encoding=\"UTF-8\"?>")
                    .contains("<SystemInfo>");
            assertThat(system.element("ProtocolVersion")).isEqualTo("\"1.0\"");
            assertThat(system.element("ModelName")).isEqualTo("\"Coffer\"");
            assertThat(system.element("CapacityInfo")).isEqualTo("true");
            assertThat(system.element("UploadSessions")).isEqualTo("false");
            assertThat(system.element("IAMSTS")).isEqualTo("false");
            RawResponse head = store.request("HEAD", bucket + SYSTEM).send();
            assertThat(head.status()).isEqualTo(200);
            assertThat(head.header("content-length")).isEqualTo(Integer.toString(system.body().length));
            assertThat(head.header("etag")).isEqualTo(system.header("etag")).matches("\"[0-9a-f]{32}\"");
            assertThat(head.header("last-modified")).isNotNull();

            RawResponse capacity = store.request("GET", bucket + CAPACITY).send();
            long total = Long.parseLong(capacity.element("Capacity"));
            long available = Long.parseLong(capacity.element("Available"));
            assertThat(available).isBetween(1L, directory.toFile().getTotalSpace());
            assertThat(capacity.element("Used")).isEqualTo("0");
            assertThat(total).isEqualTo(available);
            aTenantLearnsTheFreeSpaceOnlyRoughly(store);
            theTightestQuotaLimitsWhatIsAvailable(store);

            filesAreOnlyRead(store, bucket);
            whoMayNotReadObjectsMayNotReadThese(store, bucket);
        }
    }

    private static void aTenantLearnsTheFreeSpaceOnlyRoughly(Store store) {
        try (Store customer = store.newAccount()) {
            store.admin("POST", "/v1/tenants").body("{\"name\":\"mall\"}").send();
            store.admin("PUT", "/v1/accounts/" + customer.accountId() + "/tenant")
                    .body("{\"tenant\":\"mall\"}")
                    .send();
            RawResponse capacity = customer.request("GET", "/" + customer.newBucket() + CAPACITY)
                    .send();
            assertThat(Long.bitCount(Long.parseLong(capacity.element("Available"))))
                    .isOne();
        }
    }

    private static void theTightestQuotaLimitsWhatIsAvailable(Store store) {
        try (Store customer = store.newAccount()) {
            String bucket = "/" + customer.newBucket();
            String ofBucket = "/v1/buckets" + bucket;
            customer.request("PUT", bucket + "/k").body("x".repeat(100)).send();
            customer.request("PUT", "/" + customer.newBucket() + "/k")
                    .body("x".repeat(50))
                    .send();

            limit(store, ofBucket, 1000);
            awaitCapacity(customer, bucket, "900", "100", "1000");
            limit(store, ofBucket, 1L << 60);
            assertThat(Long.parseLong(capacity(customer, bucket).getFirst())).isBetween(1L << 20, 1L << 59);
            limit(store, "/v1/accounts/" + customer.accountId(), 500);
            awaitCapacity(customer, bucket, "350", "100", "450");
            limit(store, ofBucket, 10);
            awaitCapacity(customer, bucket, "0", "100", "100");
        }
    }

    private static void limit(Store store, String holder, long bytes) {
        RawResponse answer = store.admin("PUT", holder + "/quota")
                .body("{\"bytes\":" + bytes + "}")
                .send();
        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
    }

    /** A gateway may take a second to learn that a bucket counts towards another quota. */
    private static void awaitCapacity(Store store, String bucket, String... expected) {
        await().untilAsserted(() -> assertThat(capacity(store, bucket)).containsExactly(expected));
    }

    private static List<String> capacity(Store store, String bucket) {
        RawResponse file = store.request("GET", bucket + CAPACITY).send();
        return List.of(file.element("Available"), file.element("Used"), file.element("Capacity"));
    }

    private static void filesAreOnlyRead(Store store, String bucket) {
        for (String file : new String[] {SYSTEM, CAPACITY}) {
            assertThat(assertRefused(
                                    405,
                                    "MethodNotAllowed",
                                    store.request("PUT", bucket + file)
                                            .body("x")
                                            .send())
                            .header("allow"))
                    .isEqualTo("GET, HEAD");
            assertRefused(
                    405,
                    "MethodNotAllowed",
                    store.request("DELETE", bucket + file).send());
            assertRefused(
                    405,
                    "MethodNotAllowed",
                    store.request("POST", bucket + file + "?uploads").send());
            assertRefused(
                    405,
                    "MethodNotAllowed",
                    store.form(bucket.substring(1), file.substring(1)).send());
            assertRefused(
                    404,
                    "NoSuchKey",
                    store.request("GET", bucket + file + "?tagging").send());
        }
        assertThat(store.request("PUT", bucket + FOLDER + "other.xml")
                        .body("x")
                        .send()
                        .status())
                .isEqualTo(200);
        assertThat(store.s3()
                        .listObjectsV2(list -> list.bucket(bucket.substring(1)))
                        .contents())
                .extracting(object -> object.key())
                .containsExactly(FOLDER.substring(1) + "other.xml");
        assertRefused(
                404,
                "NoSuchBucket",
                store.request("GET", "/" + store.freshName() + SYSTEM).send());
    }

    private static void whoMayNotReadObjectsMayNotReadThese(Store store, String bucket) {
        assertRefused(
                403,
                "AccessDenied",
                store.request("GET", bucket + CAPACITY).anonymous().send());
        try (Store other = store.newAccount()) {
            assertRefused(
                    403, "AccessDenied", other.request("GET", bucket + SYSTEM).send());
        }
    }

    @Test
    void theyAreOrdinaryKeysWhereNobodyAskedForThem(Store store) {
        String bucket = store.newBucket();
        assertRefused(
                404, "NoSuchKey", store.request("GET", "/" + bucket + SYSTEM).send());
        store.s3().putObject(put -> put.bucket(bucket).key(SYSTEM.substring(1)), RequestBody.fromString("mine"));
        assertThat(store.request("GET", "/" + bucket + SYSTEM).send().text()).isEqualTo("mine");
    }
}
