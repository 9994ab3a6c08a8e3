package io.coffer.it.tier;

import static io.coffer.it.store.S3Assertions.assertRefused;
import static io.coffer.it.tier.TierSetup.put;
import static io.coffer.it.tier.TierSetup.putInParts;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(StoreExtension.class)
class PutBucketDefaultStorageClassIT {
    static RawResponse set(Store store, String bucket, String name) {
        return store.request("PUT", "/" + bucket + "?default-storage-class")
                .document("<DefaultStorageClassConfiguration><DefaultStorageClass>" + name
                        + "</DefaultStorageClass></DefaultStorageClassConfiguration>")
                .send();
    }

    static String get(Store store, String bucket) {
        return store.request("GET", "/" + bucket + "?default-storage-class")
                .send()
                .element("DefaultStorageClass");
    }

    @Test
    void laterWritesWithoutAClassGetTheDefault(Store store) {
        String bucket = store.newBucket();
        put(store, bucket, "before", new byte[1], null);
        set(store, bucket, "INTELLIGENT_TIERING");
        put(store, bucket, "plain", new byte[1], null);
        put(store, bucket, "standard", new byte[1], "STANDARD");
        put(store, bucket, "named", new byte[1], "STANDARD_IA");
        putInParts(store, bucket, "parts", new byte[6 << 20], null);
        store.s3()
                .copyObject(copy -> copy.sourceBucket(bucket)
                        .sourceKey("named")
                        .destinationBucket(bucket)
                        .destinationKey("copy"));

        assertThat(store.s3().listObjectsV2(list -> list.bucket(bucket)).contents())
                .map(object -> object.key() + " " + object.storageClassAsString())
                .containsExactly(
                        "before STANDARD",
                        "copy INTELLIGENT_TIERING",
                        "named STANDARD_IA",
                        "parts INTELLIGENT_TIERING",
                        "plain INTELLIGENT_TIERING",
                        "standard STANDARD");
    }

    @Test
    void aRefusalChangesNothing(Store store) {
        String bucket = store.newBucket();
        set(store, bucket, "STANDARD_IA");
        assertRefused(400, "InvalidStorageClass", set(store, bucket, "UNDEFINED"));
        assertRefused(400, "MalformedXML", set(store, bucket, "<x/>"));
        assertRefused(403, "AccessDenied", set(store.newAccount(), bucket, "STANDARD"));
        assertThat(get(store, bucket)).isEqualTo("STANDARD_IA");
    }
}
