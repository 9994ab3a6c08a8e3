package io.coffer.it.replication;

import static io.coffer.it.replication.ReplicationSetup.PATIENCE;
import static io.coffer.it.replication.ReplicationSetup.awaitState;
import static io.coffer.it.replication.ReplicationSetup.command;
import static io.coffer.it.replication.ReplicationSetup.configure;
import static io.coffer.it.replication.ReplicationSetup.findings;
import static io.coffer.it.replication.ReplicationSetup.lockable;
import static io.coffer.it.replication.ReplicationSetup.markers;
import static io.coffer.it.replication.ReplicationSetup.ok;
import static io.coffer.it.replication.ReplicationSetup.put;
import static io.coffer.it.replication.ReplicationSetup.remote;
import static io.coffer.it.replication.ReplicationSetup.replicate;
import static io.coffer.it.replication.ReplicationSetup.rule;
import static io.coffer.it.replication.ReplicationSetup.text;
import static io.coffer.it.replication.ReplicationSetup.texts;
import static io.coffer.it.replication.ReplicationSetup.tryAdmin;
import static io.coffer.it.replication.ReplicationSetup.versioned;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.core.sync.RequestBody;

/** No copy at another kind of store is destroyed, and only a whole one counts. A stand-in makes the store itself look like such a store. */
@ExtendWith(StoreExtension.class)
@Tag(Suite.FEATURES)
class ForeignCopiesIT {
    private static final String ENCRYPTION = "x-amz-server-side-encryption";

    private Store store;
    private CloudStandIn.Plain other;
    private String remote;
    private String source;

    @BeforeEach
    void start(Store shared) throws IOException {
        store = shared;
        other = new CloudStandIn.Plain(store);
        remote = remote(store, store, URI.create("http://127.0.0.1:" + other.start())) + "/";
        source = versioned(store);
    }

    /** The store is shared, and a failing replication would raise its alarms. */
    @AfterEach
    void stop() throws IOException {
        store.s3().deleteBucketReplication(delete -> delete.bucket(source));
        other.close();
    }

    private void setVersioning(String bucket, String status) {
        store.s3().putBucketVersioning(put -> put.bucket(bucket).versioningConfiguration(to -> to.status(status)));
    }

    private String statusOf(String key, String version) {
        return String.valueOf(store.request("HEAD", "/" + source + "/" + key + "?versionId=" + version)
                .send()
                .header("x-amz-replication-status"));
    }

    private void assertRefusedEitherWay(String copy, String cause) {
        for (RawResponse answer : List.of(
                tryAdmin(store, "PUT", "buckets/" + source + "/replication", Map.of("destination", remote + copy)),
                configure(store, source, rule(remote + copy, "<Filter/>" + markers("Enabled"))))) {
            assertThat(answer.status()).isEqualTo(400);
            assertThat(answer.text()).contains(cause);
        }
        assertThat(ReplicationSetup.status(store, source).isMissingNode()).isTrue();
    }

    @Test
    @Tag(Suite.CI)
    void aBucketThatHasNotEnabledItsVersioningIsRefused() {
        String copy = store.newBucket();
        assertRefusedEitherWay(copy, "must have versioning enabled");
        setVersioning(copy, "Suspended");
        assertRefusedEitherWay(copy, "is suspended");
    }

    @Test
    @Tag(Suite.CI)
    void withoutVersioningNoCopyIsReplacedOrDeleted() {
        other.listsVersions = false;
        String copy = store.newBucket();
        String outdated = put(store, source, "existing", "outdated");
        put(store, source, "existing", "good");
        put(store, source, "deleted", "good");
        String kept = put(store, source, "overwritten", "good");
        replicate(store, source, remote + copy);
        await().atMost(PATIENCE)
                .until(() -> findings(store, source).equals(List.of("different existing it is missing")));

        store.s3().deleteObject(delete -> delete.bucket(source).key("deleted"));
        String ransom = put(store, source, "overwritten", "ransom");
        awaitState(store, source, "failing");

        assertThat(texts(store, copy)).containsExactly("deleted good", "existing good", "overwritten good");
        assertThat(List.of(
                        statusOf("existing", outdated), statusOf("overwritten", ransom), statusOf("overwritten", kept)))
                .containsExactly("FAILED", "FAILED", "COMPLETED");
        assertThat(findings(store, source))
                .containsExactly(
                        "different deleted it is missing",
                        "different existing it is missing",
                        "different overwritten it is missing");
    }

    @Test
    void aReplacedCopyIsFoundAndSentAgainOnceVersioningIsEnabled() {
        other.listsVersions = false;
        String copy = store.newBucket();
        replicate(store, source, remote + copy);
        String first = put(store, source, "key", "first");
        awaitState(store, source, "current");
        put(store, source, "key", "later");
        awaitState(store, source, "failing");

        put(store, copy, "key", "other");
        assertThat(findings(store, source))
                .containsExactly("different key it is missing", "different key it is another object");
        command(store, 0, "replication resync " + source);
        await().atMost(PATIENCE).until(() -> statusOf("key", first).equals("FAILED"));

        setVersioning(copy, "Enabled");
        awaitState(store, source, "current");
        assertThat(findings(store, source)).isEmpty();
        assertThat(texts(store, copy)).contains("key first");
        assertThat(text(store, copy, "key")).isEqualTo("later");
    }

    @Test
    void whileTheVersioningIsSuspendedAllChangesWait() {
        String copy = versioned(store);
        replicate(store, source, remote + copy);
        setVersioning(copy, "Suspended");
        String first = put(store, source, "key", "first");
        put(store, source, "key", "second");
        store.s3().deleteObject(delete -> delete.bucket(source).key("key"));

        awaitState(store, source, "interrupted");
        assertThat(command(store, 0, "replication status " + source)).contains("is suspended");
        assertThat(texts(store, copy)).isEmpty();
        assertThat(statusOf("key", first)).isEqualTo("PENDING");

        setVersioning(copy, "Enabled");
        awaitState(store, source, "current");
        assertThat(texts(store, copy)).containsExactly("key second", "key first");
        assertThat(findings(store, source)).isEmpty();
    }

    private String putEncrypted(String key, String method) {
        return store.s3()
                .putObject(put -> put.bucket(source).key(key).serverSideEncryption(method), RequestBody.fromString("1"))
                .versionId();
    }

    @Test
    @Tag(Suite.CI)
    void anEncryptedVersionGoesOnlyToAStoreThatEncrypts() {
        String copy = versioned(store);
        putEncrypted("first", "AES256");
        other.ignored = ENCRYPTION;
        assertRefusedEitherWay(copy, "does not encrypt");

        other.ignored = "x-amz-none";
        replicate(store, source, remote + copy);
        putEncrypted("named", "aws:kms");
        awaitState(store, source, "current");
        for (String key : List.of("first", "named")) {
            assertThat(store.request("HEAD", "/" + copy + "/" + key).send().header(ENCRYPTION))
                    .isEqualTo("AES256");
        }

        other.ignored = ENCRYPTION;
        String withheld = putEncrypted("withheld", "AES256");
        awaitState(store, source, "failing");
        assertThat(statusOf("withheld", withheld)).isEqualTo("FAILED");
        assertThat(findings(store, source))
                .startsWith("different first it is not encrypted", "different named it is not encrypted")
                .hasSize(3);
    }

    @Test
    @Tag(Suite.CI)
    void aStoreThatDoesNotEncryptGetsCopiesOnlyWhileTheOperatorAllowsIt() {
        String copy = versioned(store);
        String set = "remote set " + remote.replace("/", "");
        other.ignored = ENCRYPTION;
        assertRefusedEitherWay(copy, "enable server-side encryption there, or allow unencrypted copies");

        command(store, 0, set + " --allow-unencrypted");
        command(store, 0, set + " --bandwidth 1GiB");
        ok(configure(store, source, rule(remote + copy, "<Filter/>" + markers("Enabled"))));
        assertThat(command(store, 0, "replication status " + source)).contains("copies are unencrypted");
        put(store, source, "allowed", "1");
        awaitState(store, source, "current");
        assertThat(findings(store, source)).isEmpty();

        command(store, 0, set + " --no-allow-unencrypted");
        replicate(store, source, remote + copy);
        put(store, source, "withheld", "1");
        awaitState(store, source, "failing");
        assertThat(command(store, 0, "replication status " + source)).contains(set + " --allow-unencrypted");
        assertThat(texts(store, copy)).containsExactly("allowed 1");
    }

    @Test
    void aKeyThatMayOnlyWriteMakesOneCopyOfAProtectedVersion() {
        source = lockable(store);
        String copy = lockable(store);
        other.readsObjects = false;
        replicate(store, source, remote + copy);
        putEncrypted("encrypted", "AES256");
        awaitState(store, source, "current");

        store.s3()
                .putObject(
                        put -> put.bucket(source).key("held").objectLockLegalHoldStatus("ON"),
                        RequestBody.fromString("1"));
        awaitState(store, source, "failing");
        assertThat(command(store, 0, "replication status " + source)).contains("let the key read locks");

        other.readsObjects = true;
        awaitState(store, source, "current");
        assertThat(texts(store, copy)).containsExactly("encrypted 1", "held 1");
    }

    @Test
    void aCopyIsRecognisedBehindAProxyThatCapitalisesHeaders() {
        other.capitalises = true;
        replicate(store, source, remote + versioned(store));
        put(store, source, "key", "good");
        awaitState(store, source, "current");

        assertThat(findings(store, source)).isEmpty();
    }

    @Test
    void aCopyWithoutItsLockCountsAsFailed() {
        source = lockable(store);
        other.ignored = "x-amz-object-lock";
        replicate(store, source, remote + lockable(store));
        String held = store.s3()
                .putObject(
                        put -> put.bucket(source).key("held").objectLockLegalHoldStatus("ON"),
                        RequestBody.fromString("1"))
                .versionId();

        awaitState(store, source, "failing");
        assertThat(statusOf("held", held)).isEqualTo("FAILED");
        assertThat(command(store, 0, "replication status " + source)).contains("without its lock");
    }
}
