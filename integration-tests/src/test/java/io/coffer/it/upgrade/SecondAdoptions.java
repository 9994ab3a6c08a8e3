package io.coffer.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * Two buckets that release 0.3.0 has adopted a second time, and has proved without the object {@code first}, which was written during the first
 * adoption. During the second one, {@code second} was written, and {@code deleted} was written and deleted.
 */
final class SecondAdoptions {
    private static final String VERSIONED = "versioned";
    private static final List<String> BUCKETS = List.of("plain", VERSIONED);

    private SecondAdoptions() {}

    static void write(TestData data) {
        for (String bucket : BUCKETS) {
            String old = "old-" + bucket;
            data.bucket(bucket);
            data.s3().createBucket(create -> create.bucket(old).objectLockEnabledForBucket(bucket.equals(VERSIONED)));
            data.send("PUT", route(bucket), Map.of("source", "far/" + old));
            write(data, bucket, "first");
            end(data, bucket, "abort");
            delete(data, bucket, "first");

            data.send("PUT", route(bucket), Map.of("source", "far/" + old));
            write(data, bucket, "second");
            write(data, bucket, "deleted");
            delete(data, bucket, "deleted");
            assertThat(prove(data, bucket).path("state").asString()).isEqualTo("proved");
            assertThat(keys(data, bucket)).containsExactly("second");
        }
    }

    private static void write(TestData data, String bucket, String key) {
        data.put(bucket, key, 10);
        await().until(() -> data.get(route(bucket)).path("writeBack").asString().equals("current"));
    }

    private static void delete(TestData data, String bucket, String key) {
        data.s3()
                .listObjectVersions(list -> list.bucket(bucket).prefix(key))
                .versions()
                .forEach(one -> data.s3()
                        .deleteObject(delete -> delete.bucket(bucket).key(key).versionId(one.versionId())));
    }

    /** The skipped objects arrive, and the deleted ones stay away. */
    static void check(TestData data) {
        for (String bucket : BUCKETS) {
            assertThat(data.attempt("POST", route(bucket) + "/finish", Map.of()).status())
                    .as("with the proof of the earlier release")
                    .isEqualTo(400);
            await().untilAsserted(() ->
                    assertThat(prove(data, bucket).path("state").asString()).isEqualTo("proved"));
            end(data, bucket, "finish");
            assertThat(keys(data, bucket)).containsExactly("first", "second");
            data.expect(bucket, "first", 10);
        }
    }

    private static List<String> keys(TestData data, String bucket) {
        return data.store().request("GET", "/" + bucket + "?versions").send().elements("Key");
    }

    private static JsonNode prove(TestData data, String bucket) {
        data.send("POST", route(bucket) + "/prove", Map.of());
        return await().until(
                        () -> data.get(route(bucket)),
                        status -> !status.path("busy").asBoolean());
    }

    private static void end(TestData data, String bucket, String step) {
        data.send("POST", route(bucket) + "/" + step, Map.of());
        await().until(() ->
                data.store().admin("GET", "/v1/" + route(bucket)).send().status() == 404);
    }

    private static String route(String bucket) {
        return "buckets/" + bucket + "/adoption";
    }
}
