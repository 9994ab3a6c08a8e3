package io.coffer.it.event;

import static io.coffer.it.event.EventSetup.ALL;
import static io.coffer.it.event.EventSetup.bucketFor;
import static io.coffer.it.event.EventSetup.client;
import static io.coffer.it.event.EventSetup.configure;
import static io.coffer.it.event.EventSetup.json;
import static io.coffer.it.event.EventSetup.put;
import static io.coffer.it.event.EventSetup.rule;
import static io.coffer.it.event.EventSetup.target;
import static io.coffer.it.event.EventSetup.tryTarget;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.amazonaws.services.s3.event.S3EventNotification;
import io.coffer.common.suite.Suite;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.FilterRule;
import software.amazon.awssdk.services.s3.model.QueueConfiguration;
import tools.jackson.databind.JsonNode;

/** The events of a store in which a day takes a second. */
@OwnStore
@Tag(Suite.FEATURES)
class PutBucketNotificationConfigurationIT {
    private static final String KEY = "a b+c/ü=1";
    private static final String ENCODED = "a+b%2Bc/%C3%BC%3D1";

    @TempDir
    private static Path directory;

    private static StoreProcess process;
    private static Store store;

    @AutoClose
    private final Webhook hook = new Webhook();

    PutBucketNotificationConfigurationIT() throws IOException {}

    @BeforeAll
    static void start() throws Exception {
        process = StoreProcess.start(
                List.of(directory), Map.of("COFFER_LIFECYCLE_DAY", "1s", "COFFER_LIFECYCLE_LOOK", "100ms"));
        store = client(process);
    }

    @AfterAll
    static void stop() {
        store.close();
        process.close();
    }

    private JsonNode hookTarget() {
        return target(store, Map.of("url", hook.url()));
    }

    private static JsonNode backlog(String bucket) {
        return json(store.admin("GET", "/v1/buckets/" + bucket + "/events").send())
                .path("items")
                .path(0);
    }

    @Test
    void eachKindOfChangeHasItsEventWhichAmazonsSdkReads() {
        String bucket = bucketFor(store, hookTarget());
        S3Client s3 = store.s3();
        s3.putBucketOwnershipControls(put -> put.bucket(bucket)
                .ownershipControls(controls -> controls.rules(rule -> rule.objectOwnership("ObjectWriter"))));
        s3.putBucketVersioning(
                put -> put.bucket(bucket).versioningConfiguration(versioning -> versioning.status("Enabled")));
        var first = s3.putObject(put -> put.bucket(bucket).key(KEY), RequestBody.fromString("12345"));
        s3.copyObject(copy -> copy.sourceBucket(bucket)
                .sourceKey(KEY)
                .destinationBucket(bucket)
                .destinationKey(KEY)
                .metadataDirective("REPLACE"));
        String upload = s3.createMultipartUpload(create -> create.bucket(bucket).key(KEY))
                .uploadId();
        String part = s3.uploadPart(
                        put -> put.bucket(bucket).key(KEY).uploadId(upload).partNumber(1),
                        RequestBody.fromString("1234567"))
                .eTag();
        s3.completeMultipartUpload(complete -> complete.bucket(bucket)
                .key(KEY)
                .uploadId(upload)
                .multipartUpload(parts -> parts.parts(one -> one.partNumber(1).eTag(part))));
        s3.putObjectTagging(put -> put.bucket(bucket)
                .key(KEY)
                .tagging(tags -> tags.tagSet(tag -> tag.key("a").value("b"))));
        s3.deleteObjectTagging(delete -> delete.bucket(bucket).key(KEY));
        s3.putObjectAcl(put -> put.bucket(bucket).key(KEY).acl("private"));
        s3.deleteObject(delete -> delete.bucket(bucket).key(KEY));
        s3.deleteObjects(delete -> delete.bucket(bucket)
                .delete(objects -> objects.objects(one -> one.key(KEY).versionId(first.versionId()))));

        assertThat(hook.awaitEvents(8))
                .containsExactlyElementsOf(Stream.of(
                                "ObjectCreated:Put",
                                "ObjectCreated:Copy",
                                "ObjectCreated:CompleteMultipartUpload",
                                "ObjectTagging:Put",
                                "ObjectTagging:Delete",
                                "ObjectAcl:Put",
                                "ObjectRemoved:DeleteMarkerCreated",
                                "ObjectRemoved:Delete")
                        .map(name -> name + " " + ENCODED)
                        .toList());
        assertThat(hook.received().getFirst().json().path("Event").asString()).isEqualTo("s3:TestEvent");
        var records = hook.received().stream()
                .skip(1)
                .map(message -> S3EventNotification.parseJson(message.body())
                        .getRecords()
                        .getFirst())
                .toList();
        assertThat(records)
                .extracting(record -> record.getS3().getObject().getSequencer())
                .isSorted()
                .doesNotHaveDuplicates();
        assertThat(records).allSatisfy(record -> {
            assertThat(record.getS3().getObject().getUrlDecodedKey()).isEqualTo(KEY);
            assertThat(record.getS3().getBucket().getName()).isEqualTo(bucket);
            assertThat(record.getRequestParameters().getSourceIPAddress()).isEqualTo("127.0.0.1");
            assertThat(record.getUserIdentity().getPrincipalId()).matches("AWS:[0-9]{12}");
        });
        assertThat(records.getFirst().getResponseElements().getxAmzRequestId())
                .isEqualTo(first.responseMetadata().requestId());
        assertThat('"' + records.getFirst().getS3().getObject().geteTag() + '"').isEqualTo(first.eTag());
        assertThat(records.get(2).getS3().getObject().getSizeAsLong()).isEqualTo(7);
        assertThat(records.getLast().getS3().getObject().getVersionId()).isEqualTo(first.versionId());
    }

    @Test
    void formsRenamesLifecycleRulesAndTheDeletionOfTheBucketHaveEventsToo() {
        String bucket = bucketFor(store, hookTarget());
        store.form(bucket, "form").send();
        store.request("PUT", "/" + bucket + "/renamed?renameObject")
                .header("x-amz-rename-source", "/" + bucket + "/form")
                .send();
        put(store, bucket, "old");
        store.s3()
                .putBucketLifecycleConfiguration(put -> put.bucket(bucket)
                        .lifecycleConfiguration(rules -> rules.rules(rule -> rule.status("Enabled")
                                .filter(filter -> filter.prefix("old"))
                                .expiration(expiry -> expiry.days(1)))));
        assertThat(hook.awaitEvents(5))
                .containsExactlyInAnyOrder(
                        "ObjectCreated:Post form",
                        "ObjectRemoved:Delete form",
                        "ObjectCreated:Copy renamed",
                        "ObjectCreated:Put old",
                        "LifecycleExpiration:Delete old");

        hook.answer(503);
        store.request("DELETE", "/" + bucket + "?force_delete=true").send();
        await().atMost(Webhook.PATIENCE)
                .until(() -> store.admin("GET", "/v1/events").send().text().contains("(deleted bucket"));
        hook.answer(200);
        assertThat(hook.awaitEvents(6)).endsWith("ObjectRemoved:Delete renamed");
    }

    @Test
    void rulesSelectByEventPrefixAndSuffixAndComeBackAsTheyWereSet() {
        String bucket = store.newBucket();
        JsonNode target = hookTarget();
        QueueConfiguration.Builder pictures = rule(target, "s3:ObjectCreated:Put")
                .id("pictures")
                .filter(filter -> filter.key(key -> key.filterRules(
                        FilterRule.builder()
                                .name("Prefix")
                                .value("my+pictures/")
                                .build(),
                        FilterRule.builder().name("Suffix").value(".jpg").build())));
        QueueConfiguration.Builder removals = rule(target, "s3:ObjectRemoved:*").id("removals");
        configure(store, bucket, pictures, removals);
        assertThat(store.s3()
                        .getBucketNotificationConfiguration(get -> get.bucket(bucket))
                        .queueConfigurations())
                .containsExactly(pictures.build(), removals.build());

        Stream.of("my%20pictures/a.png", "other/a.jpg", "my%20pictures/a.jpg").forEach(key -> put(store, bucket, key));
        store.request("DELETE", "/" + bucket + "/other/a.jpg").send();
        await().atMost(Webhook.PATIENCE)
                .until(() -> backlog(bucket).path("waiting").asLong() == 0);
        assertThat(hook.events())
                .containsExactlyInAnyOrder("ObjectCreated:Put my+pictures/a.jpg", "ObjectRemoved:Delete other/a.jpg");
        assertThat(hook.records())
                .extracting(record -> record.at("/s3/configurationId").asString())
                .containsExactlyInAnyOrder("pictures", "removals");

        configure(store, bucket);
        assertThat(backlog(bucket).isMissingNode()).isTrue();
    }

    @Test
    void aMessageIsSignedAndTheSecretsAreShownOnlyOnce() throws Exception {
        JsonNode target = target(store, Map.of("url", hook.url(), "password", "hidden-token", "format", "minio"));
        put(store, bucketFor(store, target), "a/b");
        assertThat(hook.awaitEvents(1)).containsExactly("s3:ObjectCreated:Put a%2Fb");

        Webhook.Received message = hook.received().getFirst();
        String secret = target.path("signingSecret").asString();
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(Base64.getDecoder().decode(secret.substring("whsec_".length())), "HmacSHA256"));
        String signed = message.headers().getFirst("webhook-id") + "."
                + message.headers().getFirst("webhook-timestamp") + "." + message.body();
        assertThat(message.headers().getFirst("webhook-signature"))
                .isEqualTo("v1,"
                        + Base64.getEncoder().encodeToString(mac.doFinal(signed.getBytes(StandardCharsets.UTF_8))));
        assertThat(message.headers().getFirst("authorization")).isEqualTo("Bearer hidden-token");
        String audit = await().atMost(Webhook.PATIENCE)
                .until(
                        () -> store.admin("GET", "/v1/audit").send().text(),
                        text -> text.contains(target.path("name").asString()));
        assertThat(store.admin("GET", "/v1/event-targets").send().text() + audit + process.output())
                .doesNotContain("hidden-token", "hidden-path", secret);
    }

    @Test
    void aWrongConfigurationIsRefusedWithItsCauseAndChangesNothing() {
        String bucket = store.newBucket();
        JsonNode target = hookTarget();
        assertThatThrownBy(() -> configure(store, bucket, rule(target, "s3:ObjectCreated")))
                .hasMessageContaining("The event is not supported");
        assertThatThrownBy(() -> configure(store, bucket, rule(target, ALL).queueArn("arn:aws:sqs:::none")))
                .hasMessageContaining("no event target with the name none");
        assertThatThrownBy(() -> configure(
                        store,
                        bucket,
                        rule(target, ALL).id("a"),
                        rule(target, ALL).id("a")))
                .hasMessageContaining("the same id");
        hook.answer(404);
        assertThatThrownBy(() -> configure(store, bucket, rule(target, ALL)))
                .hasMessageContaining("Unable to validate")
                .hasMessageContaining("status 404");
        assertThat(store.s3()
                        .getBucketNotificationConfiguration(get -> get.bucket(bucket))
                        .queueConfigurations())
                .isEmpty();

        store.s3()
                .putBucketNotificationConfiguration(put -> put.bucket(bucket)
                        .skipDestinationValidation(true)
                        .notificationConfiguration(rules ->
                                rules.queueConfigurations(rule(target, ALL).build())));
        assertThat(backlog(bucket).path("target")).isEqualTo(target.path("name"));
    }

    @Test
    void anAccountUsesOnlyTheTargetsThatAreOpenToItAndReachesNoPrivateNetwork() {
        try (Store tenant = store.newAccount()) {
            JsonNode target = hookTarget();
            assertThatThrownBy(() -> bucketFor(tenant, target)).hasMessageContaining("no event target with the name");
            assertThat(tryTarget(tenant, "accounts/-/event-targets/own", Map.of("url", "kafka://127.0.0.1/topic"))
                            .text())
                    .contains("only have webhooks");
            JsonNode own = json(tryTarget(tenant, "accounts/-/event-targets/own", Map.of("url", hook.url())));
            assertThatThrownBy(() -> bucketFor(tenant, own)).hasMessageContaining("forbidden");
            assertThat(hook.received()).isEmpty();

            String path = "event-targets/" + target.path("name").asString();
            json(tryTarget(store, path, Map.of("url", hook.url(), "accounts", tenant.accountId())));
            json(tryTarget(tenant, "accounts/-/" + path, Map.of("url", hook.url())));
            String bucket = bucketFor(tenant, target);
            put(tenant, bucket, "allowed");
            hook.awaitEvents(1);
            json(tryTarget(store, path, Map.of("url", hook.url())));
            put(tenant, bucket, "revoked");
            await().atMost(Webhook.PATIENCE)
                    .until(() -> backlog(bucket).path("failure").asString().contains("may no longer use it"));
            assertThat(hook.events()).containsExactly("ObjectCreated:Put allowed");
            assertThat(tenant.admin("GET", "/v1/buckets/" + bucket + "/events")
                            .send()
                            .text())
                    .contains("an operator can see the cause");
        }
    }
}
