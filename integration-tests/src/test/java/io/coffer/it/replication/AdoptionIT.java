package io.coffer.it.replication;

import static io.coffer.it.replication.ReplicationSetup.ODD_KEY;
import static io.coffer.it.replication.ReplicationSetup.PATIENCE;
import static io.coffer.it.replication.ReplicationSetup.adopt;
import static io.coffer.it.replication.ReplicationSetup.awaitState;
import static io.coffer.it.replication.ReplicationSetup.bytes;
import static io.coffer.it.replication.ReplicationSetup.command;
import static io.coffer.it.replication.ReplicationSetup.delete;
import static io.coffer.it.replication.ReplicationSetup.limit;
import static io.coffer.it.replication.ReplicationSetup.lockable;
import static io.coffer.it.replication.ReplicationSetup.multipart;
import static io.coffer.it.replication.ReplicationSetup.ok;
import static io.coffer.it.replication.ReplicationSetup.put;
import static io.coffer.it.replication.ReplicationSetup.remote;
import static io.coffer.it.replication.ReplicationSetup.tag;
import static io.coffer.it.replication.ReplicationSetup.tags;
import static io.coffer.it.replication.ReplicationSetup.text;
import static io.coffer.it.replication.ReplicationSetup.texts;
import static io.coffer.it.replication.ReplicationSetup.tryAdmin;
import static io.coffer.it.replication.ReplicationSetup.user;
import static io.coffer.it.replication.ReplicationSetup.versioned;
import static io.coffer.it.replication.ReplicationSetup.versions;
import static io.coffer.it.replication.ReplicationSetup.wipe;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.ObjectLockMode;

/** One bucket of the store adopts another one through a remote. {@link MovingInIT} does the same with other products. */
@ExtendWith(StoreExtension.class)
@Tag(Suite.FEATURES)
class AdoptionIT {
    private static final int MIB = 1 << 20;

    /** The background copy of a large object takes minutes at this rate. */
    private static final long SLOW = 64 << 10;

    @Test
    void clientsSeeEveryVersionAtOnceAndTheirWritesGoBack(Store store) {
        String old = lockable(store);
        String first = put(store, old, ODD_KEY, "first");
        put(store, old, ODD_KEY, "second");
        tag(store, old, ODD_KEY, first, "kept");
        put(store, old, "folder/deleted", "hidden");
        store.s3().deleteObject(delete -> delete.bucket(old).key("folder/deleted"));
        multipart(store, old, "parts", Map.of("x-amz-meta-m", "1"), 1, 5 * MIB, 1000);
        String locked = store.s3()
                .putObject(
                        put -> put.bucket(old)
                                .key("locked")
                                .objectLockMode(ObjectLockMode.COMPLIANCE)
                                .objectLockRetainUntilDate(Instant.now().plus(Duration.ofDays(1))),
                        RequestBody.fromString("locked"))
                .versionId();
        List<String> before = versions(store, old);
        String bucket = store.newBucket();

        String remote = adopt(store, bucket, store, old, SLOW);

        assertThat(versions(store, bucket)).isEqualTo(before);
        assertThat(text(store, bucket, ODD_KEY)).isEqualTo("second");
        assertThat(tags(store, bucket, ODD_KEY, first)).containsExactly("kept");
        assertThat(store.request("GET", "/" + bucket + "/parts?partNumber=2")
                        .send()
                        .body())
                .isEqualTo(bytes(1000));
        assertThat(store.request("DELETE", "/" + bucket + "/locked?versionId=" + locked)
                        .send()
                        .status())
                .isEqualTo(403);
        assertThat(store.request("PUT", "/" + bucket + "/parts")
                        .header("If-None-Match", "*")
                        .body("x")
                        .send()
                        .status())
                .isEqualTo(412);
        put(store, old, "late", "written to the old store");
        assertThat(text(store, bucket, "late")).isEqualTo("written to the old store");
        put(store, bucket, "new", "written here");
        await().atMost(PATIENCE)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(text(store, old, "new")).isEqualTo("written here"));
        assertThat(tryAdmin(store, "POST", "buckets/" + bucket + "/adoption/finish", Map.of())
                        .text())
                .contains("has not proved every object");
        assertThat(store.admin("DELETE", "/v1/remotes/" + remote).send().text()).contains(bucket);

        limit(store, remote, 0);
        assertThat(command(store, 0, "adopt finish " + bucket)).contains("7 versions", "is finished");
        ok(store.admin("DELETE", "/v1/remotes/" + remote).send());

        assertThat(versions(store, bucket)).hasSize(before.size() + 2).containsAll(before);
        RawResponse parts =
                store.request("GET", "/" + bucket + "/parts?partNumber=1").send();
        assertThat(parts.body()).isEqualTo(bytes(5 * MIB));
        assertThat(parts.header("x-amz-meta-m")).isEqualTo("1");
        assertThat(store.request("GET", "/" + bucket + "/locked").send().header("x-amz-object-lock-mode"))
                .isEqualTo("COMPLIANCE");
    }

    /** A gateway holds fewer of them at a time. Many are written in the same millisecond, so their order must come from the listing. */
    @Test
    void aKeyWithVeryManyVersionsArrivesWholeAndInOrder(Store store) {
        String old = versioned(store);
        IntStream.range(0, 2300).parallel().forEach(i -> put(store, old, "busy", "version " + i));
        put(store, old, "quiet", "only");
        String bucket = store.newBucket();
        adopt(store, bucket, store, old, 0);

        // The first reads wait until all versions are known, which takes longer than a client's patience.
        await().atMost(Duration.ofMinutes(10))
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(text(store, bucket, "busy")).isEqualTo(text(store, old, "busy")));
        assertThat(command(store, 0, "adopt finish " + bucket)).contains("2301 versions", "is finished");
        assertThat(versions(store, bucket)).hasSize(2301).isEqualTo(versions(store, old));
    }

    @Test
    @Tag(Suite.CI)
    void withoutVersioningADeletedOrReplacedObjectDoesNotComeBack(Store store) {
        String old = store.newBucket();
        for (String key : List.of("deleted", "kept", "replaced")) {
            put(store, old, key, "old");
        }
        String bucket = store.newBucket();
        String remote = remote(store, store);
        command(store, 0, "adopt start " + remote + "/" + old + " " + bucket + " --one-way");

        store.s3().deleteObject(delete -> delete.bucket(bucket).key("deleted"));
        put(store, bucket, "replaced", "new");
        command(store, 0, "adopt finish " + bucket);

        assertThat(store.request("GET", "/" + bucket).send().elements("Key")).containsExactly("kept", "replaced");
        assertThat(text(store, bucket, "replaced")).isEqualTo("new");
        assertThat(text(store, old, "replaced")).isEqualTo("old");
    }

    @Test
    void anAbortLeavesTheOldStoreCompleteAndNoObjectWithoutBytes(Store store) {
        String old = store.newBucket();
        put(store, old, "deleted", "old");
        ok(store.request("PUT", "/" + old + "/large").body(bytes(5 * MIB)).send());
        String bucket = store.newBucket();
        adopt(store, bucket, store, old, SLOW);
        store.s3().deleteObject(delete -> delete.bucket(bucket).key("deleted"));
        put(store, bucket, "new", "new");
        assertThat(store.request("GET", "/" + bucket).send().elements("Key")).containsExactly("large", "new");
        awaitState(store, bucket, "current");

        command(store, 0, "adopt abort " + bucket);

        assertThat(store.request("GET", "/" + old).send().elements("Key")).containsExactly("large", "new");
        assertThat(store.request("GET", "/" + bucket).send().elements("Key")).containsExactly("new");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSecondAdoptionTakesTheWritesOfTheFirst(boolean hasVersions, Store store) {
        String old = hasVersions ? versioned(store) : store.newBucket();
        put(store, old, "edited", "old");
        String bucket = store.newBucket();
        String remote = adopt(store, bucket, store, old, 0);
        for (String key : List.of("added", "deleted", "edited")) {
            put(store, bucket, key, "first");
        }
        awaitState(store, bucket, "current");
        command(store, 0, "adopt abort " + bucket);
        wipe(store, bucket);
        List<String> expected = new ArrayList<>(texts(store, old));

        command(store, 0, "adopt start " + remote + "/" + old + " " + bucket);
        assertThat(texts(store, bucket)).isEqualTo(expected).contains("added first", "edited first");
        store.s3()
                .listObjectVersions(list -> list.bucket(bucket).prefix("deleted"))
                .versions()
                .forEach(one -> delete(store, bucket, one.key(), one.versionId()));
        expected.remove("deleted first");
        command(store, 0, "adopt finish " + bucket);

        assertThat(texts(store, bucket)).isEqualTo(expected);
    }

    /** The deletion stays here, and the copy has no room for its origin if it has much metadata. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2030})
    void aVersionThatWasWrittenBackAndDeletedDoesNotComeBack(int metadataBytes, Store store) {
        String old = store.newBucket();
        String bucket = store.newBucket();
        adopt(store, bucket, store, old, 0);
        awaitAdoption(store, bucket, "proved");
        store.s3()
                .putBucketVersioning(
                        put -> put.bucket(bucket).versioningConfiguration(versioning -> versioning.status("Enabled")));
        String id = store.s3()
                .putObject(
                        put -> put.bucket(bucket).key("key").metadata(Map.of("m", "x".repeat(metadataBytes))),
                        RequestBody.fromString("withdrawn"))
                .versionId();
        awaitState(store, bucket, "current");

        delete(store, bucket, "key", id);

        assertThat(command(store, 0, "adopt finish " + bucket)).contains("0 versions", "Another 1 ");
        assertThat(texts(store, old)).containsExactly("key withdrawn");
        assertThat(texts(store, bucket)).isEmpty();
    }

    @Test
    void theProofFindsAnObjectThatOnlySeemsWrittenBack(Store store) {
        String old = store.newBucket();
        String bucket = store.newBucket();
        adopt(store, bucket, store, old, 0);
        put(store, bucket, "original", "1");
        awaitState(store, bucket, "current");

        ok(store.request("PUT", "/" + old + "/twin")
                .header("x-amz-copy-source", "/" + old + "/original")
                .send());

        assertThat(store.request("HEAD", "/" + old + "/twin").send().header("x-amz-meta-coffer-origin"))
                .isNotNull();
        assertThat(command(store, 0, "adopt finish " + bucket)).contains("1 versions", "Another 1 ");
        assertThat(texts(store, bucket)).containsExactly("original 1", "twin 1");
    }

    /** The write-back repeats the newer version of the old store, so that it stays the current one there. */
    @Test
    void theRepeatedCopyOfAnAdoptedVersionIsNotAdopted(Store store) {
        String old = versioned(store);
        String bucket = store.newBucket();
        try (Store mover = user(store, "{'Effect':'Allow','Action':'s3:*','Resource':'*'}")) {
            adopt(store, bucket, mover, old, 0);
            String onlyWithClass = """
                    {"Version":"2012-10-17","Statement":[{"Effect":"Deny","Principal":"*","Action":"s3:PutObject",
                    "Resource":"arn:aws:s3:::%s/*","Condition":{"Null":{"s3:x-amz-storage-class":"true"}}}]}""";
            store.s3().putBucketPolicy(put -> put.bucket(old).policy(onlyWithClass.formatted(old)));
            put(store, bucket, "key", "here");
            ok(store.request("PUT", "/" + old + "/key")
                    .header("x-amz-storage-class", "STANDARD")
                    .body("later")
                    .send());
            command(store, 0, "adopt prove " + bucket);
            store.s3().deleteBucketPolicy(delete -> delete.bucket(old));
            awaitState(store, bucket, "current");
            assertThat(texts(store, old)).containsExactly("key later", "key here", "key later");

            command(store, 0, "adopt finish " + bucket);

            assertThat(texts(store, bucket)).containsExactly("key later", "key here");
        }
    }

    @Test
    void aWriteBackKeepsAnObjectThatIsReplacedAtTheOldStoreDuringItsCopy(Store store) {
        String old = store.newBucket();
        multipart(store, old, "key", Map.of(), 1, 5 * MIB, 1000);
        String bucket = store.newBucket();
        adopt(store, bucket, store, old, MIB);
        awaitAdoption(store, bucket, "copying");

        put(store, old, "key", "replaced");
        awaitAdoption(store, bucket, "proved");
        awaitState(store, bucket, "current");

        assertThat(text(store, old, "key")).isEqualTo("replaced");
        assertThat(text(store, bucket, "key")).isEqualTo("replaced");
    }

    private static void awaitAdoption(Store store, String bucket, String state) {
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(store.admin("GET", "/v1/buckets/" + bucket + "/adoption")
                                .send()
                                .text())
                        .containsPattern("\"state\": ?\"" + state));
    }

    @Test
    void aWriteBackDestroysNoUncopiedVersionOnceVersioningIsEnabled(Store store) {
        String old = store.newBucket();
        multipart(store, old, "key", Map.of(), 1, 5 * MIB, 1000);
        String bucket = store.newBucket();
        adopt(store, bucket, store, old, MIB);
        store.s3()
                .putBucketVersioning(
                        put -> put.bucket(bucket).versioningConfiguration(versioning -> versioning.status("Enabled")));

        put(store, bucket, "key", "new");
        awaitState(store, bucket, "current");
        command(store, 0, "adopt finish " + bucket);

        assertThat(text(store, old, "key")).isEqualTo("new");
        assertThat(ok(store.request("GET", "/" + bucket + "/key?versionId=null").send())
                        .body())
                .hasSize(5 * MIB + 1000);
    }

    @Test
    void aPolicySeesTheTagsOfAnObjectThatIsNotKnownYet(Store store) {
        String old = store.newBucket();
        String bucket = store.newBucket();
        adopt(store, bucket, store, old, 0);
        awaitAdoption(store, bucket, "proved");
        tag(store, old, "key", put(store, old, "key", "1"), "open");

        try (Store reader = user(
                store,
                "{'Effect':'Allow','Action':'s3:GetObject','Resource':'*','Condition':{'StringEquals':{'s3:ExistingObjectTag/t':'open'}}}")) {
            assertThat(text(reader, bucket, "key")).isEqualTo("1");
        }
    }

    @Test
    void anUnreadableObjectIsNamedAndPreventsTheProof(Store store) {
        String old = store.newBucket();
        put(store, old, "open", "1");
        put(store, old, "secret", "2");
        String bucket = store.newBucket();
        try (Store limited = user(
                store,
                "{'Effect':'Allow','Action':'s3:*','Resource':'*'},{'Effect':'Deny','Action':'s3:GetObject','Resource':'arn:aws:s3:::*/secret'}")) {
            adopt(store, bucket, limited, old, 0);

            assertThat(command(store, 1, "adopt finish " + bucket)).contains("There is no proof", "secret");
            assertThat(text(store, bucket, "open")).isEqualTo("1");
            command(store, 0, "adopt abort --force " + bucket);
        }
    }

    @Test
    @Tag(Suite.CI)
    void theLastPassTakesTheLaterTagsAndLocksOfTheOldStore(Store store) {
        ChangesAtOldStore.check(store, store);
    }

    @Test
    void aKeyThatMayNotReadLocksIsRefusedAtTheStartAndAtTheFinish(Store store) {
        String old = lockable(store);
        put(store, old, "key", "1");
        String bucket = store.newBucket();
        try (Store mover = user(store, "{'Effect':'Allow','Action':'s3:*','Resource':'*'}")) {
            String remote = adopt(store, bucket, mover, old, 0);
            String blind = """
                    {"Version":"2012-10-17","Statement":[{"Effect":"Deny","Principal":"*",
                    "Action":"s3:GetObjectLegalHold","Resource":"arn:aws:s3:::%s/*"}]}""";
            store.s3().putBucketPolicy(put -> put.bucket(old).policy(blind.formatted(old)));

            for (String line :
                    List.of("adopt finish " + bucket, "adopt start " + remote + "/" + old + " " + store.newBucket())) {
                assertThat(command(store, 1, line)).contains("The key lacks s3:GetObjectLegalHold");
            }
            command(store, 0, "adopt abort --force " + bucket);
        }
    }

    @Test
    void aRetentionThatCannotBeMergedHoldsTheLastPassUp(Store store) {
        String old = lockable(store);
        put(store, old, "key", "1");
        String bucket = store.newBucket();
        adopt(store, bucket, store, old, 0);
        awaitAdoption(store, bucket, "proved");
        Instant soon = Instant.now().plus(Duration.ofDays(1));
        ChangesAtOldStore.retain(store, old, "key", "COMPLIANCE", soon);
        ChangesAtOldStore.retain(store, bucket, "key", "GOVERNANCE", soon.plus(Duration.ofDays(1)));

        assertThat(command(store, 1, "adopt finish " + bucket)).contains("another retention at the old store");
        command(store, 0, "adopt abort --force " + bucket);
    }

    @Test
    void aKeyThatMayOnlyReadNeedsOneWay(Store store) {
        String old = store.newBucket();
        Store reader =
                ReplicationSetup.user(store, "{'Effect':'Allow','Action':['s3:Get*','s3:List*'],'Resource':'*'}");
        String start = "adopt start " + remote(store, reader) + "/" + old + " " + store.newBucket();

        assertThat(command(store, 1, start)).contains("may not write", "--one-way");
        command(store, 0, start + " --one-way");
    }

    @Test
    void theRemoteCannotBePointedAtAnotherBucket(Store store) {
        String old = store.newBucket();
        ok(store.request("PUT", "/" + old + "/large").body(bytes(5 * MIB)).send());
        String bucket = store.newBucket();
        String remote = "remotes/" + adopt(store, bucket, store, old, SLOW);
        awaitAdoption(store, bucket, "copying");
        Function<String, RawResponse> point = host -> tryAdmin(
                store,
                "PUT",
                remote,
                Map.of(
                        "endpoint",
                        "http://" + host + ":" + store.endpoint().getPort(),
                        "secretKey",
                        store.secretKey()));

        ok(point.apply("localhost"));
        store.s3().deleteObject(delete -> delete.bucket(old).key("large"));

        assertThat(point.apply("127.0.0.1").text()).contains("does not have its versions");
        command(store, 0, "adopt abort --force " + bucket);
    }

    @Test
    void anUncopiedVersionIsInTheInventoryAndIsNotVerified(Store store) {
        String old = store.newBucket();
        ok(store.request("PUT", "/" + old + "/large").body(bytes(5 * MIB)).send());
        String bucket = store.newBucket();
        String remote = adopt(store, bucket, store, old, SLOW);
        awaitAdoption(store, bucket, "copying");

        assertThat(command(store, 1, "verify " + bucket))
                .contains("Not checked: 1 version that an adoption has not copied yet")
                .doesNotContain("Deleted or replaced");
        ok(store.request("PUT", "/" + bucket + "?inventory&id=all")
                .document("""
                        <InventoryConfiguration><Id>all</Id><IsEnabled>true</IsEnabled>
                        <IncludedObjectVersions>All</IncludedObjectVersions><Schedule><Frequency>Daily</Frequency></Schedule>
                        <Destination><S3BucketDestination><Bucket>arn:aws:s3:::%s</Bucket><Format>CSV</Format>
                        </S3BucketDestination></Destination></InventoryConfiguration>""".formatted(store.newBucket()))
                .send());
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(store.admin("GET", "/v1/buckets/" + bucket + "/inventories")
                                .send()
                                .text())
                        .containsPattern("\"rows\": ?1\\b"));

        limit(store, remote, 0);
        command(store, 0, "adopt finish " + bucket);
        assertThat(command(store, 0, "verify " + bucket)).contains("1 whole");
    }

    @Test
    void aStartNeedsTheS3AddressOfTheRemote(Store store) {
        String keys = "\"accessKey\": \"%s\", \"secretKey\": \"%s\"".formatted(store.accessKey(), store.secretKey());
        assertThat(store.admin("PUT", "/v1/remotes/" + store.freshName())
                        .body("{\"endpoint\": \"" + store.adminEndpoint() + "\", " + keys + "}")
                        .send()
                        .text())
                .contains("must be the S3 address");
    }

    @Test
    void aStartThatCannotWorkIsRefusedWithItsCause(Store store) {
        String remote = remote(store, store);
        String full = store.newBucket();
        put(store, full, "key", "1");
        String empty = store.newBucket();

        assertThat(command(store, 1, "adopt start " + remote + "/" + empty + " " + full))
                .contains("must be empty");
        assertThat(command(store, 1, "adopt start " + remote + "/" + empty)).contains("this bucket itself");
        assertThat(command(store, 1, "adopt start " + remote + "/missing-bucket " + empty))
                .contains("NoSuchBucket");
        assertThat(command(store, 1, "adopt start " + remote + "/" + full + " not-created"))
                .contains("this cluster has no bucket 'not-created'");
        assertThat(command(store, 1, "adopt start unknown/" + full + " " + empty))
                .contains("unknown");
        assertThat(command(store, 1, "adopt status " + empty)).contains("not adopting");
    }
}
