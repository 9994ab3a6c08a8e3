package io.coffer.it.bucket;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The admin API tells whether a bucket is public, and explains its size. */
@ExtendWith(StoreExtension.class)
class BucketStatusIT {
    @Test
    void aBucketIsPublicByPolicyAclOrDeliveryUntilThatIsBlocked(Store store) {
        List<Consumer<String>> ways = List.of(
                bucket -> store.s3().putBucketPolicy(put -> put.bucket(bucket).policy("""
        {"Version":"2012-10-17","Statement":{"Effect":"Allow","Principal":"*","Action":"s3:GetObject","Resource":"arn:aws:s3:::%s/*"}}""".formatted(bucket))),
                bucket -> {
                    store.s3().deleteBucketOwnershipControls(delete -> delete.bucket(bucket));
                    store.s3().putBucketAcl(put -> put.bucket(bucket).acl("public-read"));
                },
                bucket -> store.admin("PUT", "/v1/buckets/" + bucket + "/policy/public")
                        .send());
        for (Consumer<String> open : ways) {
            String bucket = store.newBucket();
            store.s3().deletePublicAccessBlock(delete -> delete.bucket(bucket));
            assertThat(isPublic(store, bucket)).isFalse();
            open.accept(bucket);
            assertThat(isPublic(store, bucket)).isTrue();
            store.s3()
                    .putPublicAccessBlock(put -> put.bucket(bucket)
                            .publicAccessBlockConfiguration(
                                    block -> block.restrictPublicBuckets(true).ignorePublicAcls(true)));
            assertThat(isPublic(store, bucket)).isFalse();
        }
    }

    @Test
    void theSizeIsDividedAndUploadsAreListedInPages(Store store) {
        String bucket = store.newBucket();
        S3Client s3 = store.s3();
        s3.putBucketVersioning(put -> put.bucket(bucket).versioningConfiguration(it -> it.status("Enabled")));
        for (String text : List.of("a", "aa", "bbbb")) {
            s3.putObject(put -> put.bucket(bucket).key(text.substring(0, 1)), RequestBody.fromString(text));
        }
        s3.deleteObject(delete -> delete.bucket(bucket).key("b"));
        for (int size : List.of(10, 20)) {
            String id = s3.createMultipartUpload(create -> create.bucket(bucket).key("x/y"))
                    .uploadId();
            s3.uploadPart(
                    put -> put.bucket(bucket).key("x/y").uploadId(id).partNumber(1),
                    RequestBody.fromBytes(new byte[size]));
        }

        assertThat(get(store, "buckets/" + bucket + "/size")).hasToString("""
        {"objects":1,"currentBytes":2,"olderVersions":2,"olderBytes":5,"exact":true,"keptVersions":0,"keptBytes":0,"uploads":2,"uploadBytes":30}""");
        String uploads = "buckets/" + bucket + "/uploads?limit=1";
        JsonNode first = get(store, uploads);
        JsonNode second =
                get(store, uploads + "&after=" + first.get("next").asString().replace("/", "%2F"));
        assertThat(List.of(first, second))
                .map(page -> page.at("/items/0/bytes").asInt())
                .containsExactlyInAnyOrder(10, 20);
        assertThat(second.get("next").isNull()).isTrue();
        assertThat(store.admin("GET", "/v1/" + uploads + "&after=x").send().status())
                .isEqualTo(400);
    }

    private static boolean isPublic(Store store, String bucket) {
        return get(store, "own-buckets?usage=true&limit=1&prefix=" + bucket)
                .at("/items/0/status/isPublic")
                .booleanValue();
    }

    private static JsonNode get(Store store, String path) {
        return JsonMapper.shared()
                .readTree(store.admin("GET", "/v1/" + path).send().text());
    }
}
