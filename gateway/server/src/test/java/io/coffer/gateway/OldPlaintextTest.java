package io.coffer.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.object.ByteSelection;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.rewrite.EncryptionProgress;
import io.coffer.common.metadata.rewrite.PlaintextCommand;
import io.coffer.common.metadata.rewrite.PlaintextQuery;
import io.coffer.common.metadata.upload.UploadCommand;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.object.SealedRun;
import io.coffer.gateway.store.rewrite.Rewrites;
import io.coffer.metaserver.memory.Interceptor;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The requests of clients about objects that release 0.5.0 has stored in plaintext, before and while they are encrypted. */
class OldPlaintextTest {
    private static final String ENCRYPTION = "x-amz-server-side-encryption";
    private static final String OFFSET = "x-amz-write-offset-bytes";

    @AutoClose
    private final MemoryGateways store = new MemoryGateways(KnownVersions.RELEASE_0_5);

    private final MemoryGateways.Client s3 = store.newAccount("lab");
    private final Rewrites rewrites = Wiring.find(store.gateway, Rewrites.class);

    @BeforeEach
    void writePlaintext() {
        s3.ok("PUT", "/box", "");
        s3.ok("PUT", "/box/old", "old");
    }

    private void encryptAll() throws Exception {
        Step job = rewrites.encryption(() -> _ -> true);
        for (int steps = 0; rewrites.encryptionProgress().state() != EncryptionProgress.State.DONE; steps++) {
            assertThat(steps).isLessThan(100);
            job.run();
        }
        // Further walks may only give versions their encryption.
        for (int rounds = 0; rounds < 2; ) {
            rounds += job.run() == Step.Progress.DONE ? 1 : 0;
        }
    }

    private void assertHas(String key, String text, @Nullable String encryption) {
        FakeExchange got = s3.ok("GET", "/box/" + key, "");
        assertThat(got.text()).isEqualTo(text);
        assertThat(got.headers().first(ENCRYPTION)).as(key).isEqualTo(encryption);
    }

    private List<Boolean> sealed(String key) {
        Bucket bucket = store.metadata.bucket("box");
        Partition partition = MetadataService.partitionOf(bucket, key);
        return store
                .metadata
                .ask(
                        partition.group(),
                        new ObjectQuery.GetObject(
                                MetadataService.ref(bucket, partition),
                                key,
                                VersionSelector.LATEST,
                                new ByteSelection.Range(0, 100)))
                .runs()
                .stream()
                .map(run -> !SealedRun.of(run).seal().isNone())
                .toList();
    }

    private void compose(String key, String first, String second) {
        s3.ok(
                "PUT",
                "/box/" + key + "?compose",
                "<ComposeRequest><Component><Name>%s</Name></Component><Component><Name>%s</Name></Component></ComposeRequest>"
                        .formatted(first, second));
    }

    @Test
    void newBytesBesidePlaintextAreEncryptedAndTheObjectClaimsNothingUntilAllAre() throws Exception {
        store.metadata.upgraded();
        s3.ok("PUT", "/box/new", "new");
        compose("composed", "new", "old");
        s3.ok("PUT", "/box/shared", "", "x-amz-copy-source", "/box/old");
        s3.ok("PUT", "/box/asked", "", "x-amz-copy-source", "/box/old", ENCRYPTION, "AES256");
        s3.ok("PUT", "/box/old", "er", OFFSET, "3");

        assertHas("composed", "newold", null);
        assertHas("shared", "old", null);
        assertHas("asked", "old", "AES256");
        assertHas("old", "older", null);
        assertThat(sealed("asked")).containsExactly(true);
        assertThat(sealed("old")).containsExactly(false, true);

        encryptAll();
        assertHas("composed", "newold", "AES256");
        assertHas("shared", "old", "AES256");
        s3.ok("PUT", "/box/old", "!", OFFSET, "5");
        assertHas("old", "older!", "AES256");
        assertThat(sealed("old")).containsOnly(true);
    }

    @Test
    void anOldUploadTakesEncryptedParts() throws Exception {
        String created = s3.ok("POST", "/box/parts?uploads", "").text();
        String upload = "/box/parts?uploadId=" + created.replaceAll("(?s).*<UploadId>(.*)</UploadId>.*", "$1");
        store.metadata.upgraded();
        encryptAll();

        String etag = s3.ok("PUT", upload + "&partNumber=1", "part").headers().first("ETag");
        s3.ok(
                "POST",
                upload,
                "<CompleteMultipartUpload><Part><PartNumber>1</PartNumber><ETag>%s</ETag></Part></CompleteMultipartUpload>"
                        .formatted(etag));

        assertThat(sealed("parts")).containsExactly(true);
        assertHas("parts", "part", null);
        encryptAll();
        assertHas("parts", "part", "AES256");
    }

    @Test
    void aPartThatBeganBeforeTheUpgradeIsFoundAfterTheWalk() throws Exception {
        String created = s3.ok("POST", "/box/parts?uploads", "").text();
        store.metadata.intercept(Interceptor.before(_ -> upgradeAndEncrypt())
                .times(1)
                .when(call -> call.message() instanceof UploadCommand.PutPart));

        s3.ok(
                "PUT",
                "/box/parts?partNumber=1&uploadId=" + created.replaceAll("(?s).*<UploadId>(.*)</UploadId>.*", "$1"),
                "part");

        assertThat(rewrites.encryptionProgress().state()).isEqualTo(EncryptionProgress.State.RUNNING);
        store.metadata.forgetCalls();
        encryptAll();
        assertThat(store.metadata.calls(PlaintextCommand.EncryptInline.class)).hasSize(1);
    }

    @Test
    void anAppendThatBeganBeforeTheUpgradeTakesTheClaimAway() throws Exception {
        store.metadata.intercept(Interceptor.before(_ -> upgradeAndEncrypt())
                .times(1)
                .when(call -> call.message() instanceof ObjectCommand.AppendObject));

        s3.ok("PUT", "/box/old", "er", OFFSET, "3");

        assertThat(sealed("old")).containsExactly(true, false);
        assertHas("old", "older", null);
        encryptAll();
        assertHas("old", "older", "AES256");
    }

    private void upgradeAndEncrypt() {
        store.metadata.upgraded();
        try {
            encryptAll();
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void anAppendWaitsForAGroupThatHasNotHeardOfTheUpgrade() {
        store.metadata.execute(new ClusterCommand.RaiseClusterVersion(KnownVersions.RELEASE_0_6));
        store.metadata.intercept(Interceptor.before(_ -> store.metadata.upgraded())
                .when(call -> call.message() instanceof PlaintextCommand.ConfirmEncryption));

        s3.ok("PUT", "/box/old", "er", OFFSET, "3");

        assertHas("old", "older", null);
    }

    @Test
    void plaintextIsEncryptedOnItsWayToAnotherPartition() {
        store.metadata.splits().cut("box", "p");
        store.metadata.upgraded();

        compose("x", "old", "old");
        s3.ok("PUT", "/box/y?renameObject", "", "x-amz-rename-source", "/box/old");

        assertHas("x", "oldold", "AES256");
        assertHas("y", "old", "AES256");
        assertThat(sealed("x")).containsOnly(true);
        assertThat(sealed("y")).containsOnly(true);
    }

    @Test
    void aNewStoreHasNothingToDoAndAsksOnlyOnce() throws Exception {
        try (MemoryGateways fresh = new MemoryGateways()) {
            fresh.newAccount("lab").ok("PUT", "/box", "");
            Rewrites its = Wiring.find(fresh.gateway, Rewrites.class);
            Step job = its.encryption(() -> _ -> true);
            for (int i = 0; i < 3; i++) {
                job.run();
                assertThat(its.encryptionProgress()).isEqualTo(EncryptionProgress.NOT_NEEDED);
            }
            assertThat(fresh.metadata.calls(PlaintextQuery.class)).hasSize(2);
        }
    }
}
