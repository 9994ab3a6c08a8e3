package io.coffer.it.bucket;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The quotas of one bucket and one account, as S3 clients meet them. */
@ExtendWith(StoreExtension.class)
class QuotaIT {
    private Store store;
    private String bucket;

    @BeforeEach
    void makeBucket(Store shared) {
        store = shared;
        bucket = store.newBucket();
    }

    private void limit(String holder, String limits) {
        assertDone(store.admin("PUT", "/v1/" + holder + "/quota")
                .body(limits.replace('\'', '"'))
                .send());
    }

    private RawResponse put(String target, int size) {
        return store.request("PUT", "/" + bucket + "/" + target)
                .body(new byte[size])
                .send();
    }

    private static RawResponse assertDone(RawResponse answer) {
        assertThat(answer.status()).as(answer.text()).isLessThan(300);
        return answer;
    }

    private static void assertExceeds(RawResponse answer, String message) {
        assertThat(answer.status()).as(answer.text()).isEqualTo(403);
        assertThat(answer.code()).isEqualTo("QuotaExceeded");
        assertThat(answer.element("Message")).contains(message);
    }

    @Test
    void everyWayOfWritingMeetsTheLimitAndLeavesNothing() {
        assertDone(put("old", 60_000));
        limit("buckets/" + bucket, "{'bytes':100000}");
        String upload = assertDone(
                        store.request("POST", "/" + bucket + "/new?uploads").send())
                .element("UploadId");
        String full = "quota of bytes is 100000, with 60000 in use";

        assertExceeds(put("new", 40_001), full);
        assertExceeds(store.form(bucket, "new").file("f", new byte[40_001]).send(), full);
        assertExceeds(put("new?partNumber=1&uploadId=" + upload, 40_001), full);
        for (String target : List.of("/new", "/new?partNumber=1&uploadId=" + upload)) {
            assertExceeds(
                    store.request("PUT", "/" + bucket + target)
                            .header("x-amz-copy-source", bucket + "/old")
                            .send(),
                    full);
        }
        assertExceeds(
                store.request("PUT", "/" + bucket + "/old")
                        .header("x-amz-write-offset-bytes", "60000")
                        .body(new byte[40_001])
                        .send(),
                full);
        assertExceeds(
                store.request("PUT", "/" + bucket + "/new?compose")
                        .body("<ComposeRequest><Component><Name>old</Name></Component></ComposeRequest>")
                        .send(),
                full);

        assertDone(store.form(bucket, "new").file("f", new byte[40_000]).send());
        assertExceeds(put("more", 1), "with 100000 in use");
    }

    @Test
    void aFullBucketTakesReplacementsAndCompletionsAndADeletionFreesRoomAtOnce() {
        limit("buckets/" + bucket, "{'bytes':100000,'objects':2}");
        assertDone(put("a", 50_000));
        String upload = assertDone(
                        store.request("POST", "/" + bucket + "/b?uploads").send())
                .element("UploadId");
        assertDone(put("b?partNumber=1&uploadId=" + upload, 50_000));
        assertExceeds(put("empty", 0), "quota of objects is 2, with 2 in use");

        assertDone(put("a", 50_000));
        String etag =
                assertDone(put("b?partNumber=1&uploadId=" + upload, 50_000)).header("ETag");
        assertDone(store.request("POST", "/" + bucket + "/b?uploadId=" + upload)
                .body("<CompleteMultipartUpload><Part><PartNumber>1</PartNumber><ETag>" + etag
                        + "</ETag></Part></CompleteMultipartUpload>")
                .send());
        assertDone(store.request("DELETE", "/" + bucket + "/a").send());
        assertDone(put("c", 50_000));
    }

    @Test
    void olderVersionsCountAndDeleteMarkersDoNot() {
        store.s3()
                .putBucketVersioning(
                        put -> put.bucket(bucket).versioningConfiguration(versioning -> versioning.status("Enabled")));
        limit("buckets/" + bucket, "{'bytes':10,'objects':1}");
        String version = assertDone(put("a", 10)).header("x-amz-version-id");

        assertDone(store.request("DELETE", "/" + bucket + "/a").send());
        assertExceeds(put("a", 1), "with 10 in use");
        assertDone(store.request("DELETE", "/" + bucket + "/a?versionId=" + version)
                .send());
        assertDone(put("a", 10));
    }

    @Test
    void anUploadThatCannotFitIsRefusedBeforeItsBodyIsRead() {
        limit("buckets/" + bucket, "{'bytes':10}");

        // The digest is wrong, which would be the error after the body.
        assertExceeds(
                store.request("PUT", "/" + bucket + "/a")
                        .header("Content-MD5", "AAAAAAAAAAAAAAAAAAAAAA==")
                        .body(new byte[11])
                        .send(),
                "needs 11 more");
        assertExceeds(
                store.form(bucket, "a")
                        .field("x-amz-checksum-crc32", "AAAAAA==")
                        .file("f", new byte[30_000])
                        .send(),
                "quota of bytes is 10");
    }

    @Test
    void anAccountCreatesNoMoreBucketsThanItsQuotaAllows() {
        try (Store account = store.newAccount()) {
            String first = account.newBucket();
            limit("accounts/" + account.accountId(), "{'buckets':1}");

            assertExceeds(
                    account.request("PUT", "/" + account.freshName()).send(), "quota of buckets is 1, with 1 in use");
            assertDone(account.request("DELETE", "/" + first).send());
            assertDone(account.request("PUT", "/" + account.freshName()).send());
        }
    }
}
