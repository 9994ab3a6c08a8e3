package io.coffer.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.it.CofferCommand;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Random;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The calls with which a {@link DataKind} is written and checked. The content of an object follows from its key and length.
 *
 * @param facts the keys and ids that the writing release has chosen
 */
record TestData(Store store, Properties facts) {
    static final int LARGE = 300_000;

    /** The number of bytes after which the content of an object repeats itself, so that it takes little space in an archive. */
    private static final int PERIOD = 1009;

    S3Client s3() {
        return store.s3();
    }

    void bucket(String name) {
        s3().createBucket(create -> create.bucket(name));
    }

    void put(String bucket, String key, int length) {
        s3().putObject(put -> put.bucket(bucket).key(key), content(key, length));
    }

    void expect(String bucket, String key, int length) {
        byte[] read = s3().getObjectAsBytes(get -> get.bucket(bucket).key(key)).asByteArray();
        assertThat(Arrays.mismatch(read, bytes(key, length)))
                .as("the first wrong byte of %s/%s", bucket, key)
                .isEqualTo(-1);
    }

    static RequestBody content(String key, int length) {
        return RequestBody.fromBytes(bytes(key, length));
    }

    private static byte[] bytes(String key, int length) {
        byte[] bytes = new byte[length];
        new Random(key.hashCode()).nextBytes(bytes);
        for (int i = PERIOD; i < length; i++) {
            bytes[i] = bytes[i - PERIOD];
        }
        return bytes;
    }

    /** Runs {@code coffer admin}. */
    JsonNode admin(String line) throws IOException, InterruptedException {
        return CofferCommand.admin(store.adminEndpoint().toString(), line.split(" "));
    }

    JsonNode get(String route) {
        return accepted(store.admin("GET", "/v1/" + route).send());
    }

    JsonNode send(String method, String route, Map<String, ?> document) {
        return accepted(attempt(method, route, document));
    }

    RawResponse attempt(String method, String route, Map<String, ?> document) {
        return store.admin(method, "/v1/" + route)
                .body(JsonMapper.shared().writeValueAsString(document))
                .send();
    }

    private static JsonNode accepted(RawResponse answer) {
        assertThat(answer.status()).as(answer.text()).isBetween(200, 299);
        return JsonMapper.shared().readTree(answer.text());
    }

    String fact(String name) {
        return Objects.requireNonNull(facts.getProperty(name), name);
    }

    void keepKey(String name, String accessKey, String secretKey) {
        facts.setProperty(name + ".access-key", accessKey);
        facts.setProperty(name + ".secret-key", secretKey);
    }

    /** A client with a key from {@link #keepKey}. */
    Store holderOf(String name) {
        return store.withKey(fact(name + ".access-key"), fact(name + ".secret-key"));
    }
}
