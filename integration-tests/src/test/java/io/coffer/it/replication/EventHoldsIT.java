package io.coffer.it.replication;

import static io.coffer.it.replication.ReplicationSetup.PATIENCE;
import static io.coffer.it.replication.ReplicationSetup.admin;
import static io.coffer.it.replication.ReplicationSetup.adopt;
import static io.coffer.it.replication.ReplicationSetup.awaitState;
import static io.coffer.it.replication.ReplicationSetup.command;
import static io.coffer.it.replication.ReplicationSetup.findings;
import static io.coffer.it.replication.ReplicationSetup.lockable;
import static io.coffer.it.replication.ReplicationSetup.ok;
import static io.coffer.it.replication.ReplicationSetup.put;
import static io.coffer.it.replication.ReplicationSetup.remote;
import static io.coffer.it.replication.ReplicationSetup.replicate;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import io.coffer.it.event.Webhook;
import io.coffer.it.store.SignedForm;
import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;

/** Event holds with the SDK, from their upload to their adoption. */
@ExtendWith(StoreExtension.class)
@Tag(Suite.FEATURES)
class EventHoldsIT {
    private static final Map<String, String> HELD = Map.of(
            "x-amz-object-lock-mode", "GOVERNANCE",
            "x-amz-object-lock-event-hold", "ON",
            "x-amz-object-lock-event-hold-duration-days", "30");

    private final Store store;
    private final S3Client s3;
    private final String bucket;

    EventHoldsIT(Store store) {
        this.store = store;
        this.s3 = store.s3();
        this.bucket = lockable(store);
    }

    private void putHeld(String key) {
        s3.putObject(
                put -> put.bucket(bucket)
                        .key(key)
                        .objectLockMode("GOVERNANCE")
                        .objectLockEventHold("ON")
                        .objectLockEventHoldDurationDays(30),
                RequestBody.fromString(key));
    }

    private HeadObjectResponse head(String in, String key) {
        return s3.headObject(head -> head.bucket(in).key(key));
    }

    private void release(String in, String key) {
        s3.putObjectRetention(put ->
                put.bucket(in).key(key).retention(now -> now.mode("GOVERNANCE").eventHold("OFF")));
    }

    private void assertLocked(String in, String key, String status) {
        HeadObjectResponse head = head(in, key);
        assertThat(head.objectLockEventHoldAsString()).as(key).isEqualTo(status);
        assertThat(head.objectLockEventHoldDurationDays()).isEqualTo(status.equals("ON") ? Integer.valueOf(30) : null);
        assertThat(head.objectLockRetainUntilDate()).isAfter(Instant.now().plus(Duration.ofDays(29)));
        assertThat(store.request("DELETE", "/" + in + "/" + key + "?versionId=" + head.versionId())
                        .send()
                        .status())
                .isEqualTo(403);
    }

    @Test
    void everyKindOfWriteSetsAHold() {
        putHeld("put");
        s3.copyObject(copy -> copy.sourceBucket(bucket)
                .sourceKey("put")
                .destinationBucket(bucket)
                .destinationKey("copy")
                .objectLockMode("GOVERNANCE")
                .objectLockEventHold("ON")
                .objectLockEventHoldDurationDays(30));
        String upload = s3.createMultipartUpload(create -> create.bucket(bucket)
                        .key("parts")
                        .objectLockMode("GOVERNANCE")
                        .objectLockEventHold("ON")
                        .objectLockEventHoldDurationDays(30))
                .uploadId();
        String etag = s3.uploadPart(
                        part -> part.bucket(bucket)
                                .key("parts")
                                .uploadId(upload)
                                .partNumber(1),
                        RequestBody.fromString("x"))
                .eTag();
        s3.completeMultipartUpload(complete -> complete.bucket(bucket)
                .key("parts")
                .uploadId(upload)
                .multipartUpload(all -> all.parts(part -> part.partNumber(1).eTag(etag))));
        SignedForm form = store.form(bucket, "form").field("Content-MD5", "mgNkuembtIDdJeHwKEyFVQ==");
        for (Map.Entry<String, String> field : HELD.entrySet()) {
            form = form.field(field.getKey(), field.getValue());
        }
        ok(form.send());
        put(store, bucket, "later", "x");
        s3.putObjectRetention(put -> put.bucket(bucket)
                .key("later")
                .retention(now ->
                        now.mode("GOVERNANCE").eventHold("ON").eventHoldDuration(duration -> duration.days(30))));
        s3.putObjectLockConfiguration(put -> put.bucket(bucket)
                .objectLockConfiguration(lock -> lock.objectLockEnabled("Enabled")
                        .rule(rule -> rule.defaultRetention(standard ->
                                standard.mode("GOVERNANCE").defaultEventHold(duration -> duration.days(30))))));
        put(store, bucket, "default", "x");

        for (String key : List.of("put", "copy", "parts", "form", "later", "default")) {
            assertLocked(bucket, key, "ON");
            assertThat(s3.getObjectRetention(get -> get.bucket(bucket).key(key))
                            .retention()
                            .eventHoldDuration()
                            .days())
                    .isEqualTo(30);
            release(bucket, key);
            assertLocked(bucket, key, "OFF");
        }
    }

    @Test
    void aRenameLeavesTheHeldVersion() {
        putHeld("old");
        String version = head(bucket, "old").versionId();
        ok(store.request("PUT", "/" + bucket + "/new?renameObject")
                .header("x-amz-rename-source", "old")
                .send());
        assertThat(s3.headObject(head -> head.bucket(bucket).key("old").versionId(version))
                        .objectLockEventHoldAsString())
                .isEqualTo("ON");
    }

    @Test
    void onlyAnExplicitRetentionIsAnEvent() throws Exception {
        try (Webhook webhook = new Webhook()) {
            String arn = admin(
                            store,
                            "PUT",
                            "event-targets/" + bucket,
                            Map.of("url", webhook.url(), "accounts", store.accountId()))
                    .path("arn")
                    .asString();
            s3.putBucketNotificationConfiguration(put -> put.bucket(bucket)
                    .skipDestinationValidation(true)
                    .notificationConfiguration(all -> all.queueConfigurations(
                            queue -> queue.queueArn(arn).eventsWithStrings("s3:ObjectRetention:Put"))));
            putHeld("other");
            s3.putObjectLegalHold(put -> put.bucket(bucket).key("other").legalHold(hold -> hold.status("ON")));
            putHeld("released");
            release(bucket, "released");
            assertThat(webhook.awaitEvents(1)).containsExactly("ObjectRetention:Put released");
        }
    }

    @Test
    void aReplicaInPartsKeepsItsHoldUntilTheRelease() {
        String replicas = lockable(store);
        replicate(store, bucket, remote(store, store) + "/" + replicas);
        String upload = s3.createMultipartUpload(create -> create.bucket(bucket)
                        .key("k")
                        .overrideConfiguration(request -> HELD.forEach(request::putHeader)))
                .uploadId();
        String etag = s3.uploadPart(
                        part -> part.bucket(bucket).key("k").uploadId(upload).partNumber(1),
                        RequestBody.fromString("x"))
                .eTag();
        s3.completeMultipartUpload(complete -> complete.bucket(bucket)
                .key("k")
                .uploadId(upload)
                .multipartUpload(all -> all.parts(part -> part.partNumber(1).eTag(etag))));
        awaitState(store, bucket, "current");
        assertLocked(replicas, "k", "ON");

        release(bucket, "k");
        awaitState(store, bucket, "current");
        assertLocked(replicas, "k", "OFF");
        assertThat(findings(store, bucket)).isEmpty();
    }

    /** Writing back speaks plain S3, as replication to Amazon does. */
    @Test
    void anAdoptionKeepsHoldsAndWritesThemBack() {
        putHeld("adopted");
        String here = store.newBucket();
        adopt(store, here, store, bucket, 0);
        assertLocked(here, "adopted", "ON");

        s3.putObject(
                put -> put.bucket(here).key("new").overrideConfiguration(request -> HELD.forEach(request::putHeader)),
                RequestBody.fromString("x"));
        await().atMost(PATIENCE).ignoreExceptions().untilAsserted(() -> assertLocked(bucket, "new", "ON"));
        for (String key : List.of("adopted", "new")) {
            release(here, key);
            await().atMost(PATIENCE).untilAsserted(() -> assertLocked(bucket, key, "OFF"));
        }
        command(store, 0, "adopt finish " + here);
        assertLocked(here, "adopted", "OFF");
    }
}
