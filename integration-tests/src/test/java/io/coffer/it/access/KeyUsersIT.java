package io.coffer.it.access;

import static io.coffer.it.store.S3Assertions.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.core.sync.RequestBody;

/** An object encrypted with a key of the key store needs the key's permission in addition to the bucket's. */
@ExtendWith(StoreExtension.class)
class KeyUsersIT {
    private static final String METHOD = "x-amz-server-side-encryption";
    private static final String KEY_ID = METHOD + "-aws-kms-key-id";

    private final Store store;
    private final String bucket;
    private final String alias;
    private final String key;
    private String arn = "";

    KeyUsersIT(Store store) {
        this.store = store;
        this.bucket = store.newBucket();
        this.alias = bucket + "-key";
        this.key = store.newKey(alias);
    }

    /** An object that the bucket's policy lets everybody read. */
    @BeforeEach
    void putPublicObject() {
        store.s3().deletePublicAccessBlock(delete -> delete.bucket(bucket));
        policy("Allow", "s3:GetObject", "");
        arn = store.s3()
                .putObject(
                        put -> put.bucket(bucket)
                                .key("secret")
                                .serverSideEncryption("aws:kms")
                                .ssekmsKeyId("alias/" + alias),
                        RequestBody.fromString("salaries"))
                .ssekmsKeyId();
    }

    private void policy(String effect, String action, String condition) {
        store.s3().putBucketPolicy(put -> put.bucket(bucket).policy("""
                {"Version":"2012-10-17","Statement":[{"Effect":"%s","Principal":"*","Action":"%s",
                 "Resource":"arn:aws:s3:::%s/*"%s}]}""".formatted(effect, action, bucket, condition)));
    }

    private void share(String users) {
        RawResponse answer = store.admin("POST", "/v1/kms/keys/" + key + "/share")
                .body("{\"users\":\"" + users + "\"}")
                .send();
        assertThat(answer.status()).as(answer.toString()).isEqualTo(200);
    }

    private HttpResponse<String> readUnsigned(String method) throws Exception {
        URI object = URI.create(store.endpoint() + "/" + bucket + "/secret");
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(
                    HttpRequest.newBuilder(object)
                            .method(method, HttpRequest.BodyPublishers.noBody())
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
        }
    }

    @Test
    void whoDoesNotSignCannotReadIt() throws Exception {
        HttpResponse<String> refused = readUnsigned("GET");
        assertThat(refused.statusCode()).isEqualTo(400);
        assertThat(refused.body()).contains("InvalidArgument", "AWS Signature Version 4");
        assertThat(readUnsigned("HEAD").statusCode()).isEqualTo(200);
        // As keys are that were made before there were users.
        share("anybody");
        assertThat(readUnsigned("GET").body()).isEqualTo("salaries");
    }

    @Test
    void otherAccountsNeedTheKeyToReadAndToWrite() {
        try (Store ann = store.newAccount()) {
            String own = ann.newBucket();
            assertRefused(
                    403,
                    "AccessDenied",
                    ann.request("GET", "/" + bucket + "/secret").send());
            assertRefused(403, "AccessDenied", write(ann, own, "alias/" + alias));
            share(ann.accountId());
            assertThat(ann.request("GET", "/" + bucket + "/secret").send().text())
                    .isEqualTo("salaries");
            assertThat(write(ann, own, "alias/" + alias).status()).isEqualTo(200);
            assertThat(write(ann, own, "").status()).as("the key for everybody").isEqualTo(200);
        }
    }

    private static RawResponse write(Store by, String bucket, String keyId) {
        var request =
                by.request("PUT", "/" + bucket + "/x").header(METHOD, "aws:kms").body("x");
        return (keyId.isEmpty() ? request : request.header(KEY_ID, keyId)).send();
    }

    /** Forbidden and demanded by its ARN, and named in each way. */
    @Test
    void aPolicyMeansTheKeyHoweverItIsNamed() {
        List<String> names =
                List.of(arn, key, "alias/" + alias, arn.substring(0, arn.indexOf("key/")) + "alias/" + alias);
        for (String name : names) {
            policy("Deny", "s3:PutObject", condition("StringEquals"));
            assertRefused(403, "AccessDenied", write(store, bucket, name));
            policy("Deny", "s3:PutObject", condition("StringNotEquals"));
            assertThat(write(store, bucket, name).status()).as(name).isEqualTo(200);
        }
        store.s3().deleteBucketPolicy(delete -> delete.bucket(bucket));
    }

    private String condition(String operator) {
        return ",\"Condition\":{\"" + operator + "\":{\"s3:" + KEY_ID + "\":\"" + arn + "\"}}";
    }
}
