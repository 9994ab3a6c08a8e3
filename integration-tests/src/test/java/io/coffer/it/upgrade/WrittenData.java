package io.coffer.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.it.CofferCommand;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import software.amazon.awssdk.core.sync.RequestBody;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Writes stored data through one release, and remembers how to check them through another. */
abstract class WrittenData {
    final Store writer;
    final List<Check> checks = new ArrayList<>();

    interface Check {
        void run(Store store) throws Exception;
    }

    WrittenData(Store writer) {
        this.writer = writer;
    }

    /** Requires that a store has all that was written. */
    void check(Store store) throws Exception {
        for (Check check : checks) {
            check.run(store);
        }
    }

    void setting(String change, String question, String expected) throws Exception {
        admin(writer, change);
        checks.add(store -> assertThat(admin(store, question).toString()).contains(expected));
    }

    void bucket(String name) {
        writer.s3().createBucket(create -> create.bucket(name));
    }

    void put(String bucket, String key, int length, String storageClass) {
        writer.s3()
                .putObject(
                        put -> put.bucket(bucket).key(key).storageClass(storageClass),
                        RequestBody.fromBytes(bytes(key, length)));
        expect(bucket, key, length);
    }

    void expect(String bucket, String key, int length) {
        checks.add(store -> {
            byte[] read = store.s3()
                    .getObjectAsBytes(get -> get.bucket(bucket).key(key))
                    .asByteArray();
            assertThat(Arrays.mismatch(read, bytes(key, length)))
                    .as("the first wrong byte of %s/%s", bucket, key)
                    .isEqualTo(-1);
        });
    }

    static byte[] bytes(String key, int length) {
        byte[] bytes = new byte[length];
        new Random(key.hashCode()).nextBytes(bytes);
        return bytes;
    }

    static JsonNode admin(Store store, String line) throws IOException, InterruptedException {
        return CofferCommand.admin(store.adminEndpoint().toString(), line.split(" "));
    }

    void send(String method, String path, Map<String, String> document) {
        RawResponse answer = writer.admin(method, "/v1/" + path)
                .body(JsonMapper.shared().writeValueAsString(document))
                .send();
        assertThat(answer.status()).as(answer.text()).isBetween(200, 299);
    }
}
