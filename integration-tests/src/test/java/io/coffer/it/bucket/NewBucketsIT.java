package io.coffer.it.bucket;

import static io.coffer.it.store.S3Assertions.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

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

/** Tests the defaults of new buckets, from the configuration and from an account's setting. */
@ExtendWith(StoreExtension.class)
@Tag(Suite.FEATURES)
class NewBucketsIT {
    private static final String ACL = "x-amz-acl";

    private final Store root;

    NewBucketsIT(Store store) {
        this.root = store;
    }

    private RawResponse set(Store account, String ownership) {
        return root.adminRequest("PUT", "/v1/accounts/" + account.accountId() + "/ownership")
                .body("{\"ownership\":\"" + ownership + "\"}")
                .send();
    }

    private static RawResponse publish(Store account, String bucket) {
        return account.request("PUT", "/" + bucket + "/page")
                .header(ACL, "public-read")
                .body("hello")
                .send();
    }

    @Test
    void anAccountsApplicationsPublishObjectsByAccessControlLists() {
        try (Store old = root.newAccount()) {
            assertThat(set(old, "ObjectWriter").status()).isEqualTo(204);
            String bucket = old.newBucket();
            assertThat(publish(old, bucket).status()).isEqualTo(200);
            assertThat(old.request("GET", "/" + bucket + "/page")
                            .anonymous()
                            .send()
                            .text())
                    .isEqualTo("hello");
            assertThat(set(old, "default").status()).isEqualTo(204);
            assertRefused(400, "AccessControlListNotSupported", publish(old, old.newBucket()));
        }
    }

    @Test
    void theConfigurationSaysRegionAndOwnership(@TempDir Path directory) throws Exception {
        Map<String, String> environment = Map.of(
                "COFFER_S3_REGION", "eu-central-1",
                "COFFER_S3_REGIONS", "eu-west-1,eu-central-1",
                "COFFER_S3_OWNERSHIP", "ObjectWriter");
        try (StoreProcess process = StoreProcess.start(List.of(directory), environment);
                Store store =
                        new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY)) {
            // Both sign for us-east-1.
            assertThat(store.adminRequest("GET", "/v1/status").send().status()).isEqualTo(200);
            assertThat(store.request("GET", "/").send().status()).isEqualTo(400);

            assertThat(send(store, "PUT", "/plain", "").status()).isEqualTo(200);
            assertThat(send(store, "HEAD", "/plain", "").header("x-amz-bucket-region"))
                    .isEqualTo("eu-central-1");
            assertThat(send(store, "GET", "/plain?ownershipControls", "").element("ObjectOwnership"))
                    .isEqualTo("ObjectWriter");
            assertThat(send(store, "PUT", "/plain", "").status()).isEqualTo(200);
            assertRefused(400, "InvalidLocationConstraint", send(store, "PUT", "/elsewhere", in("us-west-2")));
            assertThat(send(store, "PUT", "/west", in("eu-west-1")).status()).isEqualTo(200);
        }
    }

    private static RawResponse send(Store store, String method, String target, String body) {
        return store.request(method, target).region("eu-central-1").body(body).send();
    }

    private static String in(String region) {
        return "<CreateBucketConfiguration><LocationConstraint>" + region
                + "</LocationConstraint></CreateBucketConfiguration>";
    }
}
