package io.coffer.it.replication;

import static io.coffer.it.replication.ReplicationSetup.adopt;
import static io.coffer.it.replication.ReplicationSetup.allowingUnencrypted;
import static io.coffer.it.replication.ReplicationSetup.awaitState;
import static io.coffer.it.replication.ReplicationSetup.bytes;
import static io.coffer.it.replication.ReplicationSetup.client;
import static io.coffer.it.replication.ReplicationSetup.command;
import static io.coffer.it.replication.ReplicationSetup.configure;
import static io.coffer.it.replication.ReplicationSetup.delete;
import static io.coffer.it.replication.ReplicationSetup.findings;
import static io.coffer.it.replication.ReplicationSetup.limit;
import static io.coffer.it.replication.ReplicationSetup.lockable;
import static io.coffer.it.replication.ReplicationSetup.markers;
import static io.coffer.it.replication.ReplicationSetup.multipart;
import static io.coffer.it.replication.ReplicationSetup.ok;
import static io.coffer.it.replication.ReplicationSetup.put;
import static io.coffer.it.replication.ReplicationSetup.remote;
import static io.coffer.it.replication.ReplicationSetup.replicate;
import static io.coffer.it.replication.ReplicationSetup.rule;
import static io.coffer.it.replication.ReplicationSetup.tag;
import static io.coffer.it.replication.ReplicationSetup.tags;
import static io.coffer.it.replication.ReplicationSetup.text;
import static io.coffer.it.replication.ReplicationSetup.texts;
import static io.coffer.it.replication.ReplicationSetup.versioned;
import static io.coffer.it.replication.ReplicationSetup.versions;
import static io.coffer.it.replication.ReplicationSetup.wipe;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.identity.Forwarder;
import io.coffer.it.identity.Minio;
import io.coffer.it.store.Store;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.ObjectLockLegalHoldStatus;
import software.amazon.awssdk.services.s3.model.ObjectLockMode;

/** Buckets move in from a real MinIO and a real Garage, and are replicated to them. It needs minio, mc and garage on the PATH. */
@OwnStore
@Tag(Suite.COUNTERPARTS)
class MovingInIT {
    private static final String BUCKET = "photos";
    private static final int MIB = 1 << 20;

    @TempDir
    private Path directory;

    private StoreProcess process;
    private Store store;

    @BeforeEach
    void start() throws Exception {
        process = StoreProcess.start(List.of(directory.resolve("coffer")));
        store = client(process);
    }

    @AfterEach
    void kill() {
        store.close();
        process.close();
    }

    /** Versions, a delete marker, tags, both kinds of locks, and a multipart object. */
    private static void fill(Store store) {
        lockable(store, BUCKET);
        for (int i = 0; i < 60; i++) {
            put(store, BUCKET, "folder" + i % 3 + "/key " + i % 20, "content " + i);
        }
        tag(store, BUCKET, "a b+c/ü=1", put(store, BUCKET, "a b+c/ü=1", "tagged"), "kept");
        store.s3().deleteObject(delete -> delete.bucket(BUCKET).key("folder0/key 0"));
        store.s3()
                .putObject(
                        put -> put.bucket(BUCKET)
                                .key("locked")
                                .contentType("text/x-locked")
                                .metadata(Map.of("m", "1"))
                                .objectLockMode(ObjectLockMode.COMPLIANCE)
                                .objectLockRetainUntilDate(Instant.parse("2099-01-01T00:00:00Z"))
                                .objectLockLegalHoldStatus(ObjectLockLegalHoldStatus.ON),
                        RequestBody.fromString("locked"));
        multipart(store, BUCKET, "parts", Map.of(), 1, 5 * MIB, 6 * MIB, 1000);
    }

    /** All that a client learns about each version, except its id and date. */
    private static List<String> contents(Store store) {
        List<String> lines = new ArrayList<>();
        store.s3()
                .listObjectVersionsPaginator(list -> list.bucket(BUCKET))
                .versions()
                .forEach(one -> {
                    var object = store.s3()
                            .getObjectAsBytes(
                                    get -> get.bucket(BUCKET).key(one.key()).versionId(one.versionId()));
                    var head = object.response();
                    lines.add(Arrays.asList(
                                    one.key(),
                                    one.isLatest(),
                                    one.eTag(),
                                    Arrays.hashCode(object.asByteArrayUnsafe()),
                                    head.contentType(),
                                    head.metadata().get("m"),
                                    head.objectLockMode(),
                                    head.objectLockRetainUntilDate(),
                                    head.objectLockLegalHoldStatus(),
                                    tags(store, BUCKET, one.key(), one.versionId()))
                            .toString());
                });
        return lines;
    }

    @Test
    void aMinioIsAdoptedWhileAClientKeepsWriting() throws Exception {
        try (Minio minio = new Minio(directory)) {
            Store old = minio.store();
            fill(old);
            store.s3().createBucket(create -> create.bucket(BUCKET));
            String remote = adopt(store, BUCKET, old, BUCKET, MIB);
            work(old, 0, 30);
            List<String> before = versions(old, BUCKET);
            assertThat(versions(store, BUCKET)).isEqualTo(before);

            AtomicBoolean ended = new AtomicBoolean();
            CompletableFuture<Void> client = CompletableFuture.runAsync(
                    () -> {
                        for (int i = 30; i < 90 || !ended.get(); i += 10) {
                            work(store, i, i + 10);
                        }
                    },
                    Thread::startVirtualThread);
            try {
                limit(store, remote, 0);
                command(store, 0, "adopt prove " + BUCKET);
            } finally {
                ended.set(true);
            }
            client.join();
            awaitState(store, BUCKET, "current");
            command(store, 0, "adopt finish " + BUCKET);

            List<String> expected = contents(old);
            minio.close();
            assertThat(contents(store)).containsExactlyElementsOf(expected);
            assertThat(versions(store, BUCKET).stream().map(MovingInIT::withoutLatest))
                    .containsAll(before.stream().map(MovingInIT::withoutLatest).toList());
            assertThat(store.request("GET", "/photos/parts?partNumber=2").send().body())
                    .isEqualTo(bytes(6 * MIB));
        }
    }

    private static String withoutLatest(String version) {
        return version.replaceFirst(" (true|false) ", " ");
    }

    /** Replaces, adds, deletes and reads objects. No request is repeated. */
    private static void work(Store store, int from, int to) {
        for (int i = from; i < to; i++) {
            String key = i % 2 == 0 ? "folder1/key " + i % 20 : "new/" + i;
            put(store, BUCKET, key, "written " + i);
            assertThat(text(store, BUCKET, key)).isEqualTo("written " + i);
            assertThat(text(store, BUCKET, "locked")).isEqualTo("locked");
            if (i % 7 == 0) {
                store.s3().deleteObject(delete -> delete.bucket(BUCKET).key(key));
                assertThat(store.s3()
                                .listObjectsV2(list -> list.bucket(BUCKET).prefix(key))
                                .contents())
                        .noneMatch(one -> one.key().equals(key));
            }
        }
    }

    @Test
    void theLastPassTakesTheLaterTagsAndLocksOfAMinio() throws Exception {
        try (Minio minio = new Minio(directory)) {
            ChangesAtOldStore.check(store, minio.store());
        }
    }

    @Test
    void aMinioReplicatesItselfIn() throws Exception {
        try (Minio minio = new Minio(directory)) {
            Store old = minio.store();
            fill(old);
            lockable(store, BUCKET);
            Map<String, Store> aliases = Map.of("old", old);

            Minio.mc(
                    directory,
                    aliases,
                    "replicate add old/photos --remote-bucket " + Minio.url(store)
                            + "/photos --replicate delete,delete-marker,existing-objects,metadata-sync");
            work(old, 0, 30);

            await().atMost(Duration.ofMinutes(3))
                    .pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(() -> assertThat(versions(store, BUCKET)).isEqualTo(versions(old, BUCKET)));
            assertThat(contents(store)).isEqualTo(contents(old));
        }
    }

    @Test
    void aMinioGetsEachVersionOnceAlthoughAnAnswerIsLost() throws Exception {
        try (Minio minio = new Minio(directory);
                Forwarder line = new Forwarder()) {
            Store other = minio.store();
            line.to(List.of(other.endpoint().getPort()));
            lockable(other, BUCKET);
            fill(store);
            line.loseAnswerTo("PUT /photos/folder1/");

            String remote = remote(store, other, URI.create("http://127.0.0.1:" + line.port()));
            replicate(store, BUCKET, allowingUnencrypted(store, remote) + "/photos");
            work(store, 0, 30);
            awaitState(store, BUCKET, "current");

            assertThat(line.hasLostAnswer()).isTrue();
            List<String> all = contents(store);
            assertThat(contents(other)).containsExactlyElementsOf(all);
            assertThat(findings(store, BUCKET)).isEmpty();
            String oldest = store.s3()
                    .listObjectVersions(list -> list.bucket(BUCKET).prefix("folder1/key 10"))
                    .versions()
                    .getLast()
                    .versionId();
            store.s3()
                    .deleteObject(delete ->
                            delete.bucket(BUCKET).key("folder1/key 10").versionId(oldest));
            awaitState(store, BUCKET, "current");
            assertThat(contents(other)).containsExactlyElementsOf(all);
        }
    }

    @Test
    void aMinioGetsAHeldVersionOnceAndItCountsAsFailedUntilItsRelease() throws Exception {
        try (Minio minio = Minio.withKms(directory, "minio")) {
            Store other = minio.store();
            lockable(other, BUCKET);
            lockable(store, BUCKET);
            String held = store.s3()
                    .putObject(
                            put -> put.bucket(BUCKET)
                                    .key("k")
                                    .objectLockMode(ObjectLockMode.GOVERNANCE)
                                    .objectLockEventHold("ON")
                                    .objectLockEventHoldDurationDays(30),
                            RequestBody.fromString("held"))
                    .versionId();
            put(store, BUCKET, "k", "newer");

            replicate(store, BUCKET, remote(store, other) + "/photos");

            awaitState(store, BUCKET, "failing");
            assertThat(ReplicationSetup.status(store, BUCKET).toString()).contains("event hold");
            assertThat(findings(store, BUCKET)).singleElement().asString().contains("its lock is weaker");
            store.s3()
                    .putObjectRetention(put -> put.bucket(BUCKET)
                            .key("k")
                            .versionId(held)
                            .retention(now -> now.mode("GOVERNANCE").eventHold("OFF")));
            awaitState(store, BUCKET, "current");
            assertThat(findings(store, BUCKET)).isEmpty();
            assertThat(versions(other, BUCKET)).hasSize(2);
        }
    }

    @Test
    void aChangeBringsNoDeletedVersionBackToAMinio() throws Exception {
        try (Minio minio = new Minio(directory)) {
            Store other = minio.store();
            lockable(other, BUCKET);
            lockable(store, BUCKET);
            String late = put(store, BUCKET, "key", "late");
            put(store, BUCKET, "key", "kept");
            String withdrawn = put(store, BUCKET, "key", "withdrawn");
            store.s3().listObjectVersions(list -> list.bucket(BUCKET)).versions().stream()
                    .filter(one -> !one.versionId().equals(late))
                    .forEach(one -> tag(store, BUCKET, "key", one.versionId(), "sent"));
            ok(configure(
                    store,
                    BUCKET,
                    rule(
                            allowingUnencrypted(store, remote(store, other)) + "/" + BUCKET,
                            "<Filter><Tag><Key>t</Key><Value>sent</Value></Tag></Filter>" + markers("Disabled"))));
            awaitState(store, BUCKET, "current");
            delete(
                    other,
                    BUCKET,
                    "key",
                    other.request("HEAD", "/photos/key").send().header("x-amz-version-id"));

            store.s3()
                    .putObjectLegalHold(put -> put.bucket(BUCKET)
                            .key("key")
                            .versionId(withdrawn)
                            .legalHold(hold -> hold.status(ObjectLockLegalHoldStatus.ON)));
            tag(store, BUCKET, "key", late, "sent");
            awaitState(store, BUCKET, "current");

            assertThat(texts(other, BUCKET)).containsExactly("key kept", "key late", "key kept");
            assertThat(findings(store, BUCKET)).containsExactly("different key it is missing");
            command(store, 0, "replication resync " + BUCKET);
            awaitState(store, BUCKET, "current");
            assertThat(text(other, BUCKET, "key")).isEqualTo("withdrawn");
        }
    }

    @Test
    void aWipedBucketAdoptsItsReplicaFromAMinio() throws Exception {
        try (Minio minio = Minio.withKms(directory, "minio")) {
            Store other = minio.store();
            String remote = remote(store, other);
            String replica = versioned(other);
            String bucket = versioned(store);
            put(store, bucket, "key", "first");
            put(store, bucket, "key", "second");
            replicate(store, bucket, remote + "/" + replica);
            awaitState(store, bucket, "current");
            command(store, 0, "replication stop " + bucket);
            wipe(store, bucket);

            command(store, 0, "adopt start --one-way " + remote + "/" + replica + " " + bucket);
            command(store, 0, "adopt finish " + bucket);

            assertThat(texts(store, bucket)).isEqualTo(texts(other, replica)).startsWith("key second");
        }
    }

    @Test
    void aGarageIsAdoptedAcrossAKillAndGetsTheNewWrites() throws Exception {
        try (Garage garage = new Garage(directory)) {
            Store old = garage.store();
            old.s3().createBucket(create -> create.bucket(BUCKET));
            for (int i = 0; i < 40; i++) {
                ok(old.request("PUT", "/photos/folder" + i % 3 + "/key" + i)
                        .body("content " + i)
                        .send());
            }
            // Garage refuses the chunked uploads of the SDK.
            ok(old.request("PUT", "/photos/locked").body("locked").send());
            multipart(old, BUCKET, "parts", Map.of(), 1, 5 * MIB, 6 * MIB, 1000);
            List<String> before = objects(old);
            store.s3().createBucket(create -> create.bucket(BUCKET));
            String remote = adopt(store, BUCKET, old, BUCKET, MIB);
            assertThat(objects(store)).isEqualTo(before);
            work(store, 0, 20);
            kill();
            start();
            work(store, 20, 40);

            limit(store, remote, 0);
            awaitState(store, BUCKET, "current");
            command(store, 0, "adopt finish " + BUCKET);

            List<String> expected = objects(old);
            garage.close();
            assertThat(objects(store)).isEqualTo(expected);
        }
    }

    private static List<String> objects(Store store) {
        return store.s3().listObjectsV2Paginator(list -> list.bucket(BUCKET)).contents().stream()
                .map(one -> one.key() + " " + one.eTag() + " "
                        + Arrays.hashCode(store.s3()
                                .getObjectAsBytes(get -> get.bucket(BUCKET).key(one.key()))
                                .asByteArrayUnsafe()))
                .toList();
    }
}
