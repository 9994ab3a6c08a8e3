package io.coffer.it.upgrade;

import static io.coffer.it.upgrade.TestData.LARGE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;
import static org.awaitility.Awaitility.await;

import io.coffer.it.EnrolledDevice;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import software.amazon.awssdk.core.sync.RequestBody;

/** The kinds of stored data that cluster version 7 has added. */
final class DataOfVersion7 {
    private DataOfVersion7() {}

    static void write(TestData data) throws Exception {
        writeHistory(data);

        windowed(data, "deleted");
        data.put("deleted", "kept", LARGE);
        data.s3().deleteObject(delete -> delete.bucket("deleted").key("kept"));
        data.s3().deleteBucket(delete -> delete.bucket("deleted"));

        data.s3().createBucket(create -> create.bucket("held").objectLockEnabledForBucket(true));
        data.s3()
                .putObject(
                        put -> put.bucket("held")
                                .key("file")
                                .objectLockMode("COMPLIANCE")
                                .overrideConfiguration(more -> more.putHeader("x-amz-object-lock-event-hold", "ON")
                                        .putHeader("x-amz-object-lock-event-hold-duration-days", "30")),
                        RequestBody.fromString("held"));

        try (Store owner = data.store().newAccount()) {
            EnrolledDevice.of(owner);
            data.keepKey("enrolled", owner.accessKey(), owner.secretKey());
        }

        data.bucket("counted");
        data.admin("quota set --bucket counted --entries 54321");
        data.admin("backup-target target --for restic --window 30d --quota 100KiB");
    }

    /** A view shows an object that was overwritten since, and a rollback has restored one that was deleted. */
    private static void writeHistory(TestData data) throws Exception {
        windowed(data, "windowed");
        data.put("windowed", "overwritten", LARGE);
        data.put("windowed", "restored", LARGE);
        String moment = awaitMoment(data, "windowed");
        data.send("POST", "buckets/windowed/views", Map.of("name", "before", "at", moment));
        data.put("windowed", "overwritten", 10);
        data.s3().deleteObject(delete -> delete.bucket("windowed").key("restored"));
        data.send("POST", "buckets/windowed/rollback", Map.of("to", moment, "key", "restored"));
        await().untilAsserted(() -> requireRolledBack(data, "windowed"));
    }

    private static void windowed(TestData data, String bucket) throws Exception {
        data.bucket(bucket);
        data.admin("bucket window " + bucket + " 14d");
    }

    /** Waits until the window of a bucket has a moment after all writes so far, and returns it. */
    static String awaitMoment(TestData data, String bucket) {
        Instant written = Instant.now();
        return await().until(
                        () -> data.get("buckets/" + bucket + "/window")
                                .path("latest")
                                .asString(),
                        latest -> Instant.parse(latest).isAfter(written));
    }

    static void requireRolledBack(TestData data, String bucket) {
        assertThat(data.get("buckets/" + bucket + "/rollback").toString()).containsIgnoringCase("\"done\"");
    }

    static void check(TestData data) {
        requireRolledBack(data, "windowed");
        data.expect("windowed", "overwritten", 10);
        data.expect("before", "overwritten", LARGE);
        data.expect("windowed", "restored", LARGE);
        assertThat(data.get("deleted-buckets").findValuesAsString("bucket"))
                .singleElement(STRING)
                .startsWith("deleted~");

        RawResponse head = data.store().request("HEAD", "/held/file").send();
        assertThat(head.header("x-amz-object-lock-event-hold")).isEqualTo("ON");
        assertThat(head.header("x-amz-object-lock-event-hold-duration-days")).isEqualTo("30");
        assertThat(data.store()
                        .request("DELETE", "/held/file?versionId=" + head.header("x-amz-version-id"))
                        .send()
                        .status())
                .isEqualTo(403);

        try (Store owner = data.holderOf("enrolled")) {
            assertThat(owner.admin("GET", "/v1/second-factor").send().text()).contains("\"enrolled\":true");
        }

        assertThat(data.get("buckets/counted/quota").path("entries").asLong()).isEqualTo(54321);
        assertThat(data.get("buckets/target/window").path("lengthSeconds").asLong())
                .isEqualTo(Duration.ofDays(30).toSeconds());
        assertThat(data.get("buckets/target/quota").path("entries").asLong())
                .as("the floor that version 8 gives to a small quota of bytes")
                .isEqualTo(1_000_000);
    }
}
