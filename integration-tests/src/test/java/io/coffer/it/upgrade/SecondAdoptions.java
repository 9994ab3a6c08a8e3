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

    private static final List<String> BUCKETS = List.of("plain", "versioned");

    private SecondAdoptions() {}

    /** The skipped objects arrive, and the deleted ones stay away. */
    static void check(TestData data) {
        for (String bucket : BUCKETS) {
            assertThat(data.attempt("POST", route(bucket) + "/finish", Map.of()).status())
                    .as("with the proof of the earlier release")
                    .isEqualTo(400);
            await().untilAsserted(() ->
                    assertThat(prove(data, bucket).path("state").asString()).isEqualTo("proved"));
            data.send("POST", route(bucket) + "/finish", Map.of());
            await().until(() ->
                    data.store().admin("GET", "/v1/" + route(bucket)).send().status() == 404);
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

    private static String route(String bucket) {
        return "buckets/" + bucket + "/adoption";
    }
}
