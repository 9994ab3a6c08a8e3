package io.coffer.it.upgrade;

import static io.coffer.it.upgrade.TestData.LARGE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.it.store.Store;
import tools.jackson.databind.JsonNode;

/** The kinds of stored data that cluster versions 2 to 5 have added. The store needs three disks. */
final class DataOfVersion5 {
    private DataOfVersion5() {}

    static void write(TestData data) throws Exception {
        data.admin("protection create parity --large ec-2+1 --small replica-2");
        data.s3()
                .createBucket(create -> create.bucket("erasure-coded")
                        .overrideConfiguration(more -> more.putHeader("x-coffer-protection", "parity")));
        await().ignoreExceptions().untilAsserted(() -> data.put("erasure-coded", "large", 8 * LARGE));

        data.bucket("compressed");
        data.admin("profile set --bucket compressed s3.compression=zstd");
        data.s3()
                .putBucketWebsite(put -> put.bucket("compressed")
                        .websiteConfiguration(site -> site.indexDocument(index -> index.suffix("start.html"))));
        data.put("compressed", "large", LARGE);

        data.admin("tenant create campus");
        data.admin("account create office --tenant campus");
        data.admin("group create readers");
        data.admin("policy attach AmazonS3ReadOnlyAccess --group readers");
        data.admin("user create reader");
        data.admin("group add readers reader");
        JsonNode key = data.admin("key create --user reader");
        data.keepKey(
                "reader",
                key.required("accessKey").asString(),
                key.required("secretKey").asString());
    }

    static void check(TestData data) {
        data.expect("erasure-coded", "large", 8 * LARGE);
        data.expect("compressed", "large", LARGE);
        assertThat(data.s3()
                        .getBucketWebsite(get -> get.bucket("compressed"))
                        .indexDocument()
                        .suffix())
                .isEqualTo("start.html");
        assertThat(data.get("accounts").toString()).contains("office");
        assertThat(data.get("tenants").toString()).contains("campus");
        try (Store reader = data.holderOf("reader")) {
            assertThat(reader.request("GET", "/compressed/large").send().status())
                    .isEqualTo(200);
            assertThat(reader.request("DELETE", "/compressed/large").send().code())
                    .isEqualTo("AccessDenied");
        }
    }
}
