package io.coffer.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;
import static org.awaitility.Awaitility.await;

import io.coffer.it.EnrolledDevice;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import java.time.Instant;
import java.util.Map;
import software.amazon.awssdk.core.sync.RequestBody;

/** Writes the kinds of stored data that cluster version 7 has added. */
final class DataOfVersion7 extends WrittenData {
    private static final int LARGE = 300_000;

    DataOfVersion7(Store writer) throws Exception {
        super(writer);
        history();
        deletedBucket();
        eventHold();
        secondFactor();
        settings();
    }

    /** A view shows an object that was overwritten since, and a rollback has restored one that was deleted. */
    private void history() throws Exception {
        windowed("windowed");
        store("windowed", "overwritten", LARGE);
        store("windowed", "restored", LARGE);
        Instant written = Instant.now();
        await().until(() -> Instant.parse(
                        admin(writer, "bucket window windowed").path("latest").asString())
                .isAfter(written));
        String moment = admin(writer, "bucket window windowed").path("latest").asString();
        send("POST", "buckets/windowed/views", Map.of("name", "before", "at", moment));
        put("windowed", "overwritten", 10, "STANDARD");
        writer.s3().deleteObject(delete -> delete.bucket("windowed").key("restored"));
        send("POST", "buckets/windowed/rollback", Map.of("to", moment, "key", "restored"));
        Check isDone = store -> assertThat(store.admin("GET", "/v1/buckets/windowed/rollback")
                        .send()
                        .text())
                .containsIgnoringCase("\"done\"");
        await().untilAsserted(() -> isDone.run(writer));
        checks.add(isDone);
        expect("before", "overwritten", LARGE);
        expect("windowed", "restored", LARGE);
    }

    private void deletedBucket() throws Exception {
        windowed("deleted");
        store("deleted", "kept", LARGE);
        writer.s3().deleteObject(delete -> delete.bucket("deleted").key("kept"));
        writer.s3().deleteBucket(delete -> delete.bucket("deleted"));
        checks.add(store -> assertThat(admin(store, "bucket deleted").findValuesAsString("bucket"))
                .singleElement(STRING)
                .startsWith("deleted~"));
    }

    private void windowed(String bucket) throws Exception {
        bucket(bucket);
        admin(writer, "bucket window " + bucket + " 14d");
    }

    private void store(String bucket, String key, int length) {
        writer.s3().putObject(put -> put.bucket(bucket).key(key), RequestBody.fromBytes(bytes(key, length)));
    }

    private void eventHold() {
        writer.s3().createBucket(create -> create.bucket("held").objectLockEnabledForBucket(true));
        String version = writer.s3()
                .putObject(
                        put -> put.bucket("held")
                                .key("file")
                                .objectLockMode("COMPLIANCE")
                                .overrideConfiguration(more -> more.putHeader("x-amz-object-lock-event-hold", "ON")
                                        .putHeader("x-amz-object-lock-event-hold-duration-days", "30")),
                        RequestBody.fromString("held"))
                .versionId();
        checks.add(store -> {
            RawResponse head = store.request("HEAD", "/held/file").send();
            assertThat(head.header("x-amz-object-lock-event-hold")).isEqualTo("ON");
            assertThat(head.header("x-amz-object-lock-event-hold-duration-days"))
                    .isEqualTo("30");
            assertThat(store.request("DELETE", "/held/file?versionId=" + version)
                            .send()
                            .status())
                    .isEqualTo(403);
        });
    }

    private void secondFactor() {
        Store owner = writer.newAccount();
        EnrolledDevice.of(owner);
        owner.close();
        checks.add(store -> {
            try (Store again =
                    new Store(store.endpoint(), store.adminEndpoint(), owner.accessKey(), owner.secretKey())) {
                assertThat(again.admin("GET", "/v1/second-factor").send().text())
                        .contains("\"enrolled\":true");
            }
        });
    }

    private void settings() throws Exception {
        bucket("counted");
        setting("quota set --bucket counted --entries 54321", "quota show --bucket counted", "54321");
        admin(writer, "backup-target target --for restic --window 30d --quota 100KiB");
        checks.add(store -> assertThat(admin(store, "bucket window target")
                        .path("lengthSeconds")
                        .asLong())
                .isEqualTo(30 * 86_400));
    }

    /** Requires that the small quota of bytes has the floor of entries, which the end of the upgrade gives it. */
    static void checkFloor(Store store) throws Exception {
        assertThat(admin(store, "quota show --bucket target").path("entries").asLong())
                .isEqualTo(1_000_000);
    }
}
