package io.coffer.it.object;

import static io.coffer.it.store.S3Assertions.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.ListObjectAnnotationsResponse;

@ExtendWith(StoreExtension.class)
class ListObjectAnnotationsIT {
    @Test
    void anExistingVersionHasNone(Store store) {
        String bucket = store.newBucket();
        store.s3()
                .putBucketVersioning(put ->
                        put.bucket(bucket).versioningConfiguration(v -> v.status(BucketVersioningStatus.ENABLED)));
        String version = store.s3()
                .putObject(put -> put.bucket(bucket).key("k"), RequestBody.fromString("x"))
                .versionId();

        ListObjectAnnotationsResponse list =
                store.s3().listObjectAnnotations(get -> get.bucket(bucket).key("k"));

        assertThat(list.annotations()).isEmpty();
        assertThat(list.annotationCount()).isZero();
        assertThat(list.key()).isEqualTo("k");
        assertThat(list.objectVersionId()).isEqualTo(version);
        assertRefused(
                404,
                "NoSuchKey",
                store.request("GET", "/" + bucket + "/missing?annotation").send());
        assertRefused(
                501,
                "NotImplemented",
                store.request("GET", "/" + bucket + "/k?annotation&annotationName=a")
                        .send());
    }
}
