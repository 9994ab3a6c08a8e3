package io.coffer.it.bucket;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.it.CofferCommand;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.ObjectOwnership;
import tools.jackson.databind.JsonNode;

@ExtendWith(StoreExtension.class)
class SearchObjectsIT {
    @Test
    void anIndexIsBuiltFollowsChangesAndIsRemoved(Store store) throws Exception {
        String bucket = filled(store);
        String admin = store.adminEndpoint().toString();
        RawResponse unindexed = search(store, bucket, "tag=colour%3Dred");
        assertThat(unindexed.elements("Key")).containsExactly("open/Cat.jpg", "secret/plan.txt");
        assertThat(unindexed.header("x-coffer-search-indexed")).isEqualTo("false");

        CofferCommand.admin(admin, "search", "enable", bucket);
        awaitIndex(store, bucket, "\"state\":\"ready\",\"objects\":3,\"indexedObjects\":3");
        put(store, bucket, "open/new.jpg", 9, "colour=red");
        store.s3().deleteObject(delete -> delete.bucket(bucket).key("secret/plan.txt"));

        RawResponse first = search(store, bucket, "tag=colour%3Dred&sort=largest&max-keys=1");
        assertThat(first.header("x-coffer-search-indexed")).isEqualTo("true");
        assertThat(first.elements("Key")).containsExactly("open/new.jpg");
        String token = "&continuation-token=" + first.element("NextContinuationToken");
        RawResponse second = search(store, bucket, "tag=colour%3Dred&sort=largest&max-keys=1" + token);
        assertThat(second.elements("Key")).containsExactly("open/Cat.jpg");
        assertThat(second.element("IsTruncated")).isEqualTo("false");
        assertThat(search(store, bucket, "sort=newest" + token).code()).isEqualTo("InvalidArgument");
        assertThat(search(store, bucket, "name=%2A.JPG&metadata=Author%3Da%2A&min-size=2&max-size=5&modified-since=1h")
                        .elements("Key"))
                .containsExactly("open/dog.jpg");
        assertThat(search(store, bucket, "modified-before=2020-01-31").elements("Key"))
                .isEmpty();
        JsonNode found = CofferCommand.admin(
                admin, "search", "find", bucket, "--tag", "colour=red", "--sort", "newest", "--limit", "1");
        assertThat(found.findValuesAsString("key")).containsExactly("open/new.jpg");
        assertThat(found.path(0).path("metadata").path("author").asString()).isEqualTo("ann");
        awaitIndex(store, bucket, "\"indexedObjects\":3,\"waitingChanges\":0");

        assertThat(store.admin("DELETE", "/v1/buckets/" + bucket + "/search-index")
                        .send()
                        .status())
                .isEqualTo(204);
        awaitIndex(store, bucket, "\"state\":\"off\",\"objects\":3,\"indexedObjects\":0");
    }

    @Test
    void wrongParametersAreRefused(Store store) {
        String bucket = store.newBucket();
        assertThat(List.of(
                        "delimiter=%2F",
                        "sort=colour",
                        "tag=%3Dred",
                        "name=a%2Fb",
                        "min-size=-1",
                        "max-size=big",
                        "modified-since=soon",
                        "max-keys=0",
                        "prefix=a&prefix=b",
                        "continuation-token=AAAA",
                        "name=%2A" + "a".repeat(128)))
                .allSatisfy(query -> assertThat(search(store, bucket, query).code())
                        .as(query)
                        .isEqualTo("InvalidArgument"));
    }

    @Test
    void aSenderLearnsOnlyWhatItCouldListAndRead(Store store) {
        String bucket = filled(store);
        try (Store guest = store.newAccount()) {
            assertThat(search(guest, bucket, "prefix=open%2F").code()).isEqualTo("AccessDenied");
            allow(store, bucket, guest, "s3:GetObjectTagging", "open/Cat.jpg");

            assertThat(search(guest, bucket, "name=%2A").code()).isEqualTo("AccessDenied");
            assertThat(search(guest, bucket, "prefix=open%2F&tag=colour%3Dblue").code())
                    .isEqualTo("AccessDenied");
            assertThat(search(guest, bucket, "prefix=open%2F&metadata=author").code())
                    .isEqualTo("AccessDenied");
            for (String listing : List.of("coffer-search", "list-type=2&metadata=true")) {
                RawResponse page = guest.request("GET", "/" + bucket + "?prefix=open%2F&" + listing)
                        .send();
                assertThat(page.elements("Key")).containsExactly("open/Cat.jpg", "open/dog.jpg");
                assertThat(page.elements("UserTags")).containsExactly("colour=red");
                assertThat(page.text()).doesNotContain("UserMetadata");
            }

            allow(store, bucket, guest, "s3:GetObject", "open/*");
            RawResponse page = search(guest, bucket, "prefix=open%2F&metadata=author%3Dann");
            assertThat(page.elements("X-Amz-Meta-Author")).containsExactly("ann", "ann");
            assertThat(page.text()).doesNotContain("UserTags");
        }
    }

    @Test
    void theMetadataOfAnObjectWithACustomersKeyAreNeitherShownNorFound(Store store) throws Exception {
        String bucket = store.newBucket();
        Base64.Encoder base64 = Base64.getEncoder();
        RawResponse put = store.request("PUT", "/" + bucket + "/sealed")
                .header("x-amz-server-side-encryption-customer-algorithm", "AES256")
                .header("x-amz-server-side-encryption-customer-key", base64.encodeToString(new byte[32]))
                .header(
                        "x-amz-server-side-encryption-customer-key-MD5",
                        base64.encodeToString(MessageDigest.getInstance("MD5").digest(new byte[32])))
                .header("x-amz-meta-author", "ann")
                .body("text")
                .send();
        assertThat(put.status()).isEqualTo(200);

        assertThat(search(store, bucket, "metadata=author").elements("Key")).isEmpty();
        assertThat(search(store, bucket, "name=sealed").text())
                .contains("<Key>sealed")
                .doesNotContain("Author");
    }

    @Test
    void theMetadataOfAnotherOwnersObjectAreNeitherShownNorFound(Store store) {
        String bucket = store.freshName();
        store.s3().createBucket(create -> create.bucket(bucket).objectOwnership(ObjectOwnership.OBJECT_WRITER));
        try (Store guest = store.newAccount()) {
            allow(store, bucket, guest, "s3:PutObject", "*");
            guest.s3()
                    .putObject(
                            put -> put.bucket(bucket).key("theirs").metadata(Map.of("author", "bob")),
                            RequestBody.empty());

            allow(store, bucket, guest, "s3:GetObject", "*");
            assertThat(search(guest, bucket, "prefix=open%2F&metadata=author").text())
                    .as("the length of a page would tell of the objects that ACLs hide")
                    .contains("AccessDenied", "object ACLs");
            assertThat(search(guest, bucket, "prefix=open%2F&name=%2A").status())
                    .isEqualTo(200);
        }

        assertThat(search(store, bucket, "metadata=author").elements("Key")).isEmpty();
        assertThat(search(store, bucket, "name=theirs").text())
                .contains("<Key>theirs")
                .doesNotContain("Author");
    }

    @Test
    void listingsHaveTagsAndMetadataOnlyOnRequest(Store store) {
        String bucket = filled(store);
        store.s3()
                .putObject(
                        put -> put.bucket(bucket)
                                .key("odd")
                                .metadata(Map.ofEntries(entry("a*b", "1"), entry("bell", "=?UTF-8?Q?=07?="))),
                        RequestBody.empty());
        for (String listing : List.of("?list-type=2", "?versions")) {
            assertThat(store.request("GET", "/" + bucket + listing).send().text())
                    .doesNotContain("<User");
            RawResponse page = store.request("GET", "/" + bucket + listing + "&metadata=true")
                    .send();
            assertThat(page.elements("UserTags")).containsExactly("colour=red", "colour=blue", "colour=red");
            assertThat(page.elements("X-Amz-Meta-Author")).hasSize(3);
            assertThat(page.elements("content-type")).hasSize(4);
            assertThat(page.text()).contains("<X-Amz-Meta-Bell>=?").doesNotContain("*", "&#");
        }
    }

    static String filled(Store store) {
        String bucket = store.newBucket();
        put(store, bucket, "open/Cat.jpg", 1, "colour=red");
        put(store, bucket, "open/dog.jpg", 2, "colour=blue");
        put(store, bucket, "secret/plan.txt", 3, "colour=red");
        return bucket;
    }

    private static void put(Store store, String bucket, String key, int size, String tags) {
        store.s3()
                .putObject(
                        put -> put.bucket(bucket).key(key).tagging(tags).metadata(Map.of("author", "ann")),
                        RequestBody.fromBytes(new byte[size]));
    }

    /** Lets the guest list {@code open/}, and do one action on some keys. */
    private static void allow(Store store, String bucket, Store guest, String action, String keys) {
        String policy = """
                {"Version": "2012-10-17", "Statement": [
                  {"Effect": "Allow", "Principal": {"AWS": "%1$s"}, "Action": "s3:ListBucket", "Resource": "arn:aws:s3:::%2$s",
                   "Condition": {"StringLike": {"s3:prefix": "open/*"}}},
                  {"Effect": "Allow", "Principal": {"AWS": "%1$s"}, "Action": "%3$s", "Resource": "arn:aws:s3:::%2$s/%4$s"}]}
                """.formatted(guest.accountId(), bucket, action, keys);
        store.s3().putBucketPolicy(put -> put.bucket(bucket).policy(policy));
    }

    private static RawResponse search(Store store, String bucket, String query) {
        return store.request("GET", "/" + bucket + "?coffer-search&" + query).send();
    }

    private static void awaitIndex(Store store, String bucket, String part) {
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(store.admin("GET", "/v1/buckets/" + bucket + "/search-index")
                                .send()
                                .text())
                        .contains(part));
    }
}
