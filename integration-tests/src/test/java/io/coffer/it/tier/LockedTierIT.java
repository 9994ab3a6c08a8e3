package io.coffer.it.tier;

import static io.coffer.it.tier.TierSetup.PATIENCE;
import static io.coffer.it.tier.TierSetup.addRemote;
import static io.coffer.it.tier.TierSetup.assertHas;
import static io.coffer.it.tier.TierSetup.bytes;
import static io.coffer.it.tier.TierSetup.client;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.identity.Minio;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.ChecksumAlgorithm;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.ObjectVersion;
import tools.jackson.databind.json.JsonMapper;

/** Buckets with versioning and Object Lock in a real MinIO are the tiers of locked versions. It needs minio on the PATH. */
@OwnStore
@Tag(Suite.COUNTERPARTS)
class LockedTierIT {

    private static final String VAULT = "vault";
    private static final int SIZE = 200_000;
    private static final Instant UNTIL = Instant.now().plus(Duration.ofDays(30)).truncatedTo(ChronoUnit.SECONDS);

    @TempDir
    private Path directory;

    private StoreProcess process;
    private Store store;
    private Store there;

    /** Signatures allow the clock to be wrong by 15 minutes, and the bytes of a deleted version stay for as long. */
    private void start(int minutesAhead) throws Exception {
        process = StoreProcess.start(
                List.of(directory.resolve("coffer")),
                Map.of(
                        "JAVA_TOOL_OPTIONS",
                        "-Dcoffer.clock-error-millis="
                                + Duration.ofMinutes(minutesAhead).toMillis(),
                        "COFFER_LOCKS_TIERS",
                        "http://%1$s@%2$s/named,http://%1$s@%2$s/lockless"
                                .formatted(there.accessKey(), there.endpoint().getAuthority())));
        store = client(process);
    }

    @AfterEach
    void kill() {
        if (process != null) {
            store.close();
            process.close();
        }
    }

    @Test
    void onlyANamedTierTakesLockedVersionsAndLocksThemForAsLong() throws Exception {
        try (Minio minio = new Minio(directory)) {
            there = minio.store();
            for (String bucket : List.of("named", "other")) {
                there.s3().createBucket(create -> create.bucket(bucket).objectLockEnabledForBucket(true));
            }
            there.s3().createBucket(create -> create.bucket("lockless"));
            start(-14);
            addRemote(store, "minio", there);
            assertThat(order("tiers/NAMED", Map.of("place", "minio/named/t")).text())
                    .contains("\"takesLocked\":true");
            assertThat(order("tiers/OTHER", Map.of("place", "minio/other/t")).text())
                    .contains("\"versioned\":true", "\"takesLocked\":false");
            assertThat(order("tiers/THIRD", Map.of("place", "minio/lockless")).text())
                    .contains("has no Object Lock");
            store.s3().createBucket(create -> create.bucket(VAULT).objectLockEnabledForBucket(true));

            onlyATakeOverAcceptsABucketWhoseVersionsCannotBeDeleted();
            anotherTierTakesOnlyUnlockedVersions();
            theRemoteLockFollowsThatOfTheVersion();
            theWrittenVersionIsReadWhateverTheRemoteHasOnTop();
            deletionsFreeTheSpaceThatNoRetentionKeeps();
        }
    }

    private void onlyATakeOverAcceptsABucketWhoseVersionsCannotBeDeleted() {
        there.s3().createBucket(create -> create.bucket("retaining").objectLockEnabledForBucket(true));
        there.s3()
                .putObjectLockConfiguration(put -> put.bucket("retaining")
                        .objectLockConfiguration(lock -> lock.objectLockEnabled("Enabled")
                                .rule(rule -> rule.defaultRetention(retention ->
                                        retention.mode("COMPLIANCE").days(1)))));

        assertThat(order("tiers/KEPT", Map.of("place", "minio/retaining")).text())
                .contains("default retention");
        assertThat(order("tiers/KEPT", Map.of("place", "minio/retaining", "takeOver", true))
                        .text())
                .contains("\"versioned\":false");
        post("tiers/KEPT/take-over");
    }

    private void anotherTierTakesOnlyUnlockedVersions() {
        put("stays", "OTHER", "COMPLIANCE");
        TierSetup.put(store, VAULT, "open", bytes("open", SIZE), "OTHER");
        awaitMoves();

        assertThat(extents("other")).hasSize(1);
        assertThat(store.s3()
                        .headObject(head -> head.bucket(VAULT).key("stays"))
                        .storageClassAsString())
                .isNull();
        assertHas(store, VAULT, "open", bytes("open", SIZE));
    }

    private void theRemoteLockFollowsThatOfTheVersion() {
        put("k", "NAMED", "GOVERNANCE");
        awaitMoves();
        assertThat(remoteLock()).isEqualTo("GOVERNANCE " + UNTIL + " false");

        post("jobs/tier-moves/pause");
        Instant later = UNTIL.plus(Duration.ofDays(1));
        store.s3()
                .putObjectRetention(put -> put.bucket(VAULT)
                        .key("k")
                        .bypassGovernanceRetention(true)
                        .retention(retention -> retention.mode("COMPLIANCE").retainUntilDate(later)));
        setHold("k", "ON");
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(remoteLock()).isEqualTo("COMPLIANCE " + later + " true"));
        post("jobs/tier-moves/resume");
        awaitMoves();
    }

    private void theWrittenVersionIsReadWhateverTheRemoteHasOnTop() {
        String name = extents("named").getFirst().key();
        there.s3().putObject(put -> put.bucket("named").key(name), RequestBody.fromString("forged"));
        there.s3().deleteObject(delete -> delete.bucket("named").key(name));
        assertHas(store, VAULT, "k", bytes("k", SIZE));

        RawResponse moved = order(
                "remotes/minio",
                Map.of(
                        "endpoint",
                        store.endpoint().toString(),
                        "accessKey",
                        store.accessKey(),
                        "secretKey",
                        store.secretKey()));
        assertThat(moved.status()).isEqualTo(409);
        assertThat(moved.text()).contains("locks.tiers");

        // Another key may belong to a tenant that has a bucket of the same name.
        RawResponse rekeyed = order("remotes/minio", Map.of("accessKey", "OTHER", "secretKey", "other-secret"));
        assertThat(rekeyed.status()).isEqualTo(409);
        assertThat(rekeyed.text()).contains("http://OTHER@" + there.endpoint().getAuthority() + "/named");
    }

    private void deletionsFreeTheSpaceThatNoRetentionKeeps() throws Exception {
        String retained = extents("named").getFirst().key();
        put("governed", "NAMED", "GOVERNANCE");
        setHold("governed", "ON");
        awaitMoves();
        setHold("governed", "OFF");
        for (String key : List.of("governed", "open")) {
            String version =
                    store.s3().headObject(head -> head.bucket(VAULT).key(key)).versionId();
            store.s3()
                    .deleteObject(delete ->
                            delete.bucket(VAULT).key(key).versionId(version).bypassGovernanceRetention(true));
        }
        kill();
        start(-14);
        assertHas(store, VAULT, "k", bytes("k", SIZE));
        post("tiers/NAMED/recall");
        await().atMost(PATIENCE)
                .until(() -> store.s3()
                                .headObject(head -> head.bucket(VAULT).key("k"))
                                .storageClassAsString()
                        == null);
        awaitMoves();

        kill();
        start(4);
        await().atMost(PATIENCE).untilAsserted(() -> {
            for (String tier : List.of("NAMED", "OTHER")) {
                assertThat(TierSetup.tier(store, tier).toString())
                        .contains("\"storedBytes\":0", "\"deleting\":0", "\"problem\":\"\"");
            }
        });
        assertThat(extents("other")).isEmpty();
        assertThat(extents("named")).extracting(ObjectVersion::key).containsExactly(retained);
        assertThat(there.s3().listObjectVersions(list -> list.bucket("other")).deleteMarkers())
                .isEmpty();
        assertHas(store, VAULT, "k", bytes("k", SIZE));
    }

    private void post(String route) {
        RawResponse answer = store.admin("POST", "/v1/" + route).send();
        assertThat(answer.status()).as(answer.text()).isLessThan(300);
    }

    private RawResponse order(String route, Map<String, ?> document) {
        return store.admin("PUT", "/v1/" + route)
                .body(JsonMapper.shared().writeValueAsString(document))
                .send();
    }

    private void put(String key, String storageClass, String mode) {
        store.s3()
                .putObject(
                        put -> put.bucket(VAULT)
                                .key(key)
                                .storageClass(storageClass)
                                .objectLockMode(mode)
                                .objectLockRetainUntilDate(UNTIL)
                                .checksumAlgorithm(ChecksumAlgorithm.CRC32),
                        RequestBody.fromBytes(bytes(key, SIZE)));
    }

    private void setHold(String key, String status) {
        store.s3().putObjectLegalHold(put -> put.bucket(VAULT).key(key).legalHold(hold -> hold.status(status)));
    }

    private void awaitMoves() {
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(
                                store.admin("GET", "/v1/tier-backlog").send().text())
                        .as(() ->
                                store.admin("GET", "/v1/jobs/tier-moves").send().text())
                        .contains("\"queuedKeys\":0"));
    }

    private List<ObjectVersion> extents(String bucket) {
        return there.s3().listObjectVersions(list -> list.bucket(bucket)).versions().stream()
                .filter(version -> !version.key().endsWith("coffer-tier.json"))
                .toList();
    }

    private String remoteLock() {
        assertThat(extents("named")).hasSize(1);
        HeadObjectResponse head = there.s3()
                .headObject(get ->
                        get.bucket("named").key(extents("named").getFirst().key()));
        return head.objectLockModeAsString() + " " + head.objectLockRetainUntilDate() + " "
                + "ON".equals(head.objectLockLegalHoldStatusAsString());
    }
}
