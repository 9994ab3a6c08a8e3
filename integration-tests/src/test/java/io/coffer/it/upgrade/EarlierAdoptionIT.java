package io.coffer.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.identity.Forwarder;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Release 0.3.0 begins second adoptions, which leave out the writes of the first ones, and this release finishes them. */
@OwnStore
@Tag(Suite.UPGRADE)
class EarlierAdoptionIT {
    private static final String PLAIN = "plain";
    private static final String VERSIONED = "versioned";
    private static final List<String> BUCKETS = List.of(PLAIN, VERSIONED);

    @Test
    void theSkippedObjectsArriveAndTheDeletedOnesStayAway(@TempDir Path directory) throws Exception {
        try (Forwarder line = new Forwarder()) {
            try (StoreProcess earlier = StoreProcess.start(
                            EarlierRelease.program(EarlierRelease.THIRD), List.of(directory), Map.of());
                    Store store = connect(earlier, line)) {
                admin(
                        store,
                        "PUT",
                        "remotes/old",
                        Map.of(
                                "endpoint",
                                "http://127.0.0.1:" + line.port(),
                                "accessKey",
                                store.accessKey(),
                                "secretKey",
                                store.secretKey()));
                BUCKETS.forEach(bucket -> adoptTwice(store, bucket));
                assertThat(earlier.stop()).isZero();
            }
            try (StoreProcess process = StoreProcess.start(List.of(directory));
                    Store store = connect(process, line)) {
                for (String bucket : BUCKETS) {
                    assertThat(send(store, "POST", route(bucket) + "/finish", Map.of())
                                    .status())
                            .as("with the proof of the earlier release")
                            .isEqualTo(400);
                    assertThat(prove(store, bucket).path("failed"))
                            .singleElement()
                            .asString()
                            .contains("first", "upgrade finish");
                    assertThat(send(store, "POST", route(bucket) + "/finish", Map.of())
                                    .status())
                            .isEqualTo(400);
                }
                await().untilAsserted(() -> admin(store, "POST", "upgrade/finish", Map.of()));
                for (String bucket : BUCKETS) {
                    await().untilAsserted(() -> assertThat(
                                    prove(store, bucket).path("state").asString())
                            .isEqualTo("proved"));
                    end(store, bucket, "finish");
                    assertThat(keys(store, bucket)).containsExactly("first", "second");
                    assertThat(store.request("GET", "/" + bucket + "/first")
                                    .send()
                                    .text())
                            .isEqualTo("first");
                }
            }
        }
    }

    private static Store connect(StoreProcess process, Forwarder line) {
        line.to(List.of(process.s3().getPort()));
        return new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
    }

    private static void adoptTwice(Store store, String bucket) {
        String old = "old-" + bucket;
        store.s3().createBucket(create -> create.bucket(bucket));
        store.s3().createBucket(create -> create.bucket(old).objectLockEnabledForBucket(bucket.equals(VERSIONED)));
        admin(store, "PUT", route(bucket), Map.of("source", "old/" + old));
        write(store, bucket, "first");
        end(store, bucket, "abort");
        delete(store, bucket, "first");

        admin(store, "PUT", route(bucket), Map.of("source", "old/" + old));
        write(store, bucket, "second");
        write(store, bucket, "deleted");
        delete(store, bucket, "deleted");
        assertThat(prove(store, bucket).path("state").asString()).isEqualTo("proved");
        assertThat(keys(store, bucket)).containsExactly("second");
    }

    private static void write(Store store, String bucket, String key) {
        assertThat(store.request("PUT", "/" + bucket + "/" + key)
                        .body(key)
                        .send()
                        .status())
                .isEqualTo(200);
        await().until(() -> status(store, bucket).path("writeBack").asString().equals("current"));
    }

    private static void delete(Store store, String bucket, String key) {
        store.s3()
                .listObjectVersions(list -> list.bucket(bucket).prefix(key))
                .versions()
                .forEach(one -> store.s3()
                        .deleteObject(delete -> delete.bucket(bucket).key(key).versionId(one.versionId())));
    }

    private static List<String> keys(Store store, String bucket) {
        return store.request("GET", "/" + bucket + "?versions").send().elements("Key");
    }

    private static JsonNode prove(Store store, String bucket) {
        admin(store, "POST", route(bucket) + "/prove", Map.of());
        return await().until(
                        () -> status(store, bucket),
                        status -> !status.path("busy").asBoolean());
    }

    private static void end(Store store, String bucket, String step) {
        admin(store, "POST", route(bucket) + "/" + step, Map.of());
        await().until(() -> store.admin("GET", "/v1/" + route(bucket)).send().status() == 404);
    }

    private static JsonNode status(Store store, String bucket) {
        return JsonMapper.shared()
                .readTree(store.admin("GET", "/v1/" + route(bucket)).send().text());
    }

    private static String route(String bucket) {
        return "buckets/" + bucket + "/adoption";
    }

    private static void admin(Store store, String method, String route, Map<String, ?> document) {
        RawResponse answer = send(store, method, route, document);
        assertThat(answer.status()).as(answer.text()).isBetween(200, 299);
    }

    private static RawResponse send(Store store, String method, String route, Map<String, ?> document) {
        return store.admin(method, "/v1/" + route)
                .body(JsonMapper.shared().writeValueAsString(document))
                .send();
    }
}
