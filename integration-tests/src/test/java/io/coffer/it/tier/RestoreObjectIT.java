package io.coffer.it.tier;

import static io.coffer.it.store.S3Assertions.assertRefused;
import static io.coffer.it.tier.TierSetup.PATIENCE;
import static io.coffer.it.tier.TierSetup.addRemote;
import static io.coffer.it.tier.TierSetup.admin;
import static io.coffer.it.tier.TierSetup.assertHas;
import static io.coffer.it.tier.TierSetup.awaitNoBacklog;
import static io.coffer.it.tier.TierSetup.bytes;
import static io.coffer.it.tier.TierSetup.client;
import static io.coffer.it.tier.TierSetup.put;
import static io.coffer.it.tier.TierSetup.putInParts;
import static io.coffer.it.tier.TierSetup.restore;
import static io.coffer.it.tier.TierSetup.tier;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coffer.common.metadata.encryption.SealedLayout;
import io.coffer.common.suite.Suite;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Transitions and restores in a store whose lifecycle day takes a second. Its remote tiers are buckets of the store itself. */
@OwnStore
@Tag(Suite.FEATURES)
class RestoreObjectIT {

    private static final int LARGE = 200_000;

    @TempDir
    private static Path directory;

    private static StoreProcess process;
    private static Store store;

    private final String bucket = store.newBucket();

    @BeforeAll
    static void start() throws Exception {
        process = StoreProcess.start(
                List.of(directory), Map.of("COFFER_LIFECYCLE_DAY", "1s", "COFFER_LIFECYCLE_LOOK", "100ms"));
        store = client(process);
        store.s3().createBucket(create -> create.bucket("tier"));
        addRemote(store, "self", store);
        admin(store, "tier add GLACIER --at self/tier/cold --archive");
        admin(store, "tier add DEEP --at self/tier/deep");
        admin(store, "tier add WARM --at self/tier/warm --remote-class STANDARD_IA");
    }

    @AfterAll
    static void stop() {
        store.close();
        process.close();
    }

    private RawResponse head(String key) {
        return store.request("HEAD", "/" + bucket + "/" + key).send();
    }

    @Test
    void noBytesMoveToAPlaceWhereALifecycleRuleWouldDeleteThem() throws Exception {
        String remote = store.newBucket();
        admin(store, "tier add EARLIER --at self/" + remote + "/earlier");
        store.s3()
                .putBucketLifecycleConfiguration(put -> put.bucket(remote)
                        .lifecycleConfiguration(rules -> rules.rules(rule -> rule.status("Enabled")
                                .filter(all -> all.prefix(""))
                                .expiration(after -> after.days(30_000)))));

        RawResponse later = store.admin("PUT", "/v1/tiers/LATER")
                .body("{\"place\":\"self/" + remote + "/later\"}")
                .send();
        assertThat(later.text()).contains("would delete the only copy");
        assertThat(TierSetup.tier(store, "LATER").isMissingNode()).isTrue();

        byte[] bytes = bytes("k", LARGE);
        TierSetup.put(store, bucket, "k", bytes, "EARLIER");
        await().atMost(PATIENCE)
                .untilAsserted(() ->
                        assertThat(TierSetup.tier(store, "EARLIER").toString()).contains("would delete the only copy"));
        for (String key : TierSetup.keys(store, remote)) {
            if (!key.endsWith(".json")) {
                store.s3().deleteObject(delete -> delete.bucket(remote).key(key));
            }
        }
        assertHas(store, bucket, "k", bytes);

        store.s3().deleteBucketLifecycle(delete -> delete.bucket(remote));
        awaitNoBacklog(store);
        assertHas(store, bucket, "k", bytes);
    }

    @Test
    void anArchivedObjectIsReadAndCopiedOnlyAfterItsRestore() {
        byte[] bytes = bytes("k", 6 << 20);
        putInParts(store, bucket, "k", bytes, "GLACIER");
        RawResponse before = head("k");
        awaitNoBacklog(store);

        assertThat(before.header("x-amz-storage-class")).isEqualTo("GLACIER");
        assertThat(before.header("x-amz-restore")).isNull();
        assertThat(assertRefused(
                                403,
                                "InvalidObjectState",
                                store.request("GET", "/" + bucket + "/k").send())
                        .element("StorageClass"))
                .isEqualTo("GLACIER");
        assertRefused(403, "InvalidObjectState", this::copy);

        assertThat(store.s3()
                        .restoreObject(post -> post.bucket(bucket)
                                .key("k")
                                .restoreRequest(wish -> wish.days(2).glacierJobParameters(job -> job.tier("Bulk"))))
                        .sdkHttpResponse()
                        .statusCode())
                .isEqualTo(202);
        await().atMost(PATIENCE)
                .until(() -> head("k").header("x-amz-restore").startsWith("ongoing-request=\"false\", expiry-date=\""));
        String expiry = head("k").header("x-amz-restore");

        assertHas(store, bucket, "k", bytes);
        assertThat(List.of("ETag", "Last-Modified", "x-amz-storage-class"))
                .allSatisfy(name -> assertThat(head("k").header(name)).isEqualTo(before.header(name)));
        assertThat(restore(store, bucket, "k", 9).status()).isEqualTo(200);
        assertThat(head("k").header("x-amz-restore")).isNotEqualTo(expiry);
        copy();
        assertThat(head("copy").header("x-amz-storage-class")).isNull();
        assertHas(store, bucket, "copy", bytes);
    }

    private void copy() {
        store.s3()
                .copyObject(copy -> copy.sourceBucket(bucket)
                        .sourceKey("k")
                        .destinationBucket(bucket)
                        .destinationKey("copy"));
    }

    @Test
    void rulesMoveCurrentAndNoncurrentVersionsWhichAreReadThrough() {
        store.s3()
                .putBucketVersioning(
                        put -> put.bucket(bucket).versioningConfiguration(versioning -> versioning.status("Enabled")));
        byte[] bytes = bytes("k", 6 << 20);
        put(store, bucket, "k", bytes("old", LARGE), "STANDARD");
        putInParts(store, bucket, "k", bytes, "STANDARD");
        put(store, bucket, "small", bytes("small", 100), "STANDARD");
        RawResponse before = store.request("GET", "/" + bucket + "?versions").send();
        var rule = software.amazon.awssdk.services.s3.model.LifecycleRule.builder()
                .id("r")
                .status("Enabled")
                .filter(filter -> filter.prefix(""))
                .transitions(move -> move.days(0).storageClass("WARM"))
                .noncurrentVersionTransitions(move -> move.noncurrentDays(1).storageClass("GLACIER"))
                .build();

        store.s3()
                .putBucketLifecycleConfiguration(
                        put -> put.bucket(bucket).lifecycleConfiguration(rules -> rules.rules(rule)));

        assertThat(store.s3()
                        .getBucketLifecycleConfiguration(get -> get.bucket(bucket))
                        .rules())
                .containsExactly(rule);
        RawResponse after = await().atMost(PATIENCE)
                .until(
                        () -> store.request("GET", "/" + bucket + "?versions").send(),
                        listing -> listing.elements("StorageClass").equals(List.of("WARM", "GLACIER", "STANDARD")));
        awaitNoBacklog(store);
        assertThat(List.of("ETag", "LastModified", "VersionId"))
                .allSatisfy(name -> assertThat(after.elements(name)).isEqualTo(before.elements(name)));
        assertThat(tier(store, "WARM").path("storedBytes").asLong()).isEqualTo(SealedLayout.sealedLength(bytes.length));
        assertHas(store, bucket, "k", bytes);
        assertThat(store.request("GET", "/" + bucket + "/k")
                        .header("Range", "bytes=65530-65540")
                        .send()
                        .body())
                .isEqualTo(Arrays.copyOfRange(bytes, 65530, 65541));
        assertThat(store.request("GET", "/" + bucket + "/k?partNumber=2").send().body())
                .isEqualTo(Arrays.copyOfRange(bytes, 5 << 20, bytes.length));
    }

    @Test
    void anArchivedObjectIsReplicatedIntoTheClassOfTheRule() {
        String other = store.newBucket();
        for (String name : List.of(bucket, other)) {
            store.s3()
                    .putBucketVersioning(put ->
                            put.bucket(name).versioningConfiguration(versioning -> versioning.status("Enabled")));
        }
        store.s3()
                .putBucketReplication(put -> put.bucket(bucket)
                        .replicationConfiguration(replication -> replication
                                .role("")
                                .rules(rule -> rule.status("Enabled")
                                        .priority(1)
                                        .filter(filter -> filter.prefix(""))
                                        .deleteMarkerReplication(markers -> markers.status("Disabled"))
                                        .destination(to -> to.bucket("arn:aws:s3:::" + other)
                                                .storageClass("DEEP")))));

        put(store, bucket, "k", bytes("k", LARGE), "GLACIER");

        await().atMost(PATIENCE)
                .until(() -> tier(store, "DEEP").path("storedBytes").asLong() == SealedLayout.sealedLength(LARGE));
        assertHas(store, other, "k", bytes("k", LARGE));
    }

    @Test
    void wrongRestoresAndUndefinedClassesAreRefused() {
        put(store, bucket, "label", new byte[1], "STANDARD_IA");
        put(store, bucket, "cold", new byte[1], "GLACIER");

        assertRefused(403, "InvalidObjectState", restore(store, bucket, "label", 1));
        assertRefused(404, "NoSuchKey", restore(store, bucket, "missing", 1));
        assertRefused(400, "InvalidArgument", restore(store, bucket, "cold", 0));
        assertRefused(
                400,
                "MalformedXML",
                store.request("POST", "/" + bucket + "/cold?restore")
                        .body("<RestoreRequest/>")
                        .send());
        assertThat(store.admin("PUT", "/v1/tiers/TYPO")
                        .body("{\"place\": \"self/tier/typo\", \"remoteClass\": \"UNKNOWN\"}")
                        .send()
                        .text())
                .contains("InvalidStorageClass");
        assertRefused(400, "InvalidStorageClass", () -> put(store, bucket, "k", new byte[1], "DEEP_ARCHIVE"));
        try (Store stranger = store.newAccount()) {
            assertRefused(403, "AccessDenied", restore(stranger, bucket, "cold", 1));
        }
    }

    @Test
    void aPlaceHasOneOwnerAndWhatAClassUsesCannotBeRemoved() throws Exception {
        admin(store, "tier add ONE --policy replica-1");

        Map.of(
                        "tier add OTHER --at self/tier/cold --take-over",
                        "belongs to the class GLACIER",
                        "tier add OTHER --at self/no-such-bucket",
                        "NoSuchBucket",
                        "tier add OTHER --at self/tier/../x",
                        "the place must be",
                        "tier add WARM --at self/tier/elsewhere",
                        "another definition",
                        "tier add STANDARD --policy replica-1",
                        "the name must",
                        "tier remove WARM",
                        "tier recall WARM",
                        "remote remove self",
                        "keeps its objects at this remote")
                .forEach((line, cause) ->
                        assertThatThrownBy(() -> admin(store, line)).as(line).hasMessageContaining(cause));

        put(store, bucket, "k", new byte[1], "ONE");
        admin(store, "tier recall ONE");
        assertRefused(400, "InvalidStorageClass", () -> put(store, bucket, "late", new byte[1], "ONE"));
        admin(store, "tier remove ONE");
        await().atMost(PATIENCE).until(() -> tier(store, "ONE").isMissingNode());
        assertThat(head("k").header("x-amz-storage-class")).isNull();
    }
}
