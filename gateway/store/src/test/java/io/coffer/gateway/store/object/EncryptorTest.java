package io.coffer.gateway.store.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.UploadId;
import io.coffer.common.io.PooledBuffer;
import io.coffer.common.job.JobException;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.account.AccountCommand;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.encryption.SealedLayout;
import io.coffer.common.metadata.identity.IdentityCommand;
import io.coffer.common.metadata.identity.Tenant;
import io.coffer.common.metadata.object.ByteSelection;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.reclaim.PlaintextTraces;
import io.coffer.common.metadata.recovery.WindowCommand;
import io.coffer.common.metadata.rewrite.EncryptionProgress;
import io.coffer.common.metadata.rewrite.FindRuns;
import io.coffer.common.metadata.rewrite.FoundRun;
import io.coffer.common.metadata.rewrite.PlaintextCommand;
import io.coffer.common.metadata.rewrite.PlaintextQuery;
import io.coffer.common.metadata.rewrite.PlaintextWalk;
import io.coffer.common.metadata.rewrite.RewriteCommand;
import io.coffer.common.metadata.rewrite.RunReplacement;
import io.coffer.common.metadata.rewrite.TierPlaintext;
import io.coffer.common.metadata.tier.StorageClass;
import io.coffer.gateway.store.bucket.RecoveryWindows;
import io.coffer.gateway.store.metadata.RandomSplits;
import io.coffer.gateway.store.placement.BackgroundRoom;
import io.coffer.gateway.store.rewrite.Encryptor;
import io.coffer.metaserver.memory.Interceptor;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The encryption of the objects that release 0.5.0 has stored in plaintext. */
class EncryptorTest extends PlaintextFixture {
    private final Map<String, byte[]> objects = new TreeMap<>();

    private void assertAllEncrypted() throws Exception {
        assertThat(plaintext(bucket)).isEmpty();
        for (String key : objects.keySet()) {
            assertEncrypted(bucket, key, objects.get(key));
        }
    }

    private List<ObjectVersion> headsWithoutEncryption() {
        return objects.keySet().stream()
                .map(key -> Shipments.withEncryption(head(key), null))
                .toList();
    }

    @Test
    void everyKindOfContentIsEncryptedAndNothingElseChanges() throws Exception {
        byte[] older = put(bucket, "plain", LARGE);
        VersionSelector olderVersion = new VersionSelector.Exact(head("plain").version());
        objects.put("plain", put(bucket, "plain", 3 * LARGE + 1));
        objects.put("empty", put(bucket, "empty", 0));
        objects.put("inline", put(bucket, "inline", INLINE));
        objects.put("block", put(bucket, "block", BLOCK));
        objects.put("locked", putLocked("locked"));
        objects.put("compressed", text(2 * LARGE));
        put(bucket, "compressed", 2 * LARGE, stored(bucket, objects.get("compressed"), null, true));
        objects.put("appended", joined(append(bucket, "appended", INLINE), append(bucket, "appended", LARGE)));
        objects.put("assembled", bytes(2 * LARGE));
        complete(bucket, "assembled", upload(bucket, "assembled", objects.get("assembled")));
        compose(bucket, "composed", "plain", "assembled", "appended");
        objects.put("composed", joined(objects.get("plain"), objects.get("assembled"), objects.get("appended")));
        put(
                bucket,
                "range",
                BLOCK,
                new Payload.Shared(ref(bucket), "plain", head("plain").version(), 70_000, BLOCK));
        objects.put("range", Arrays.copyOfRange(objects.get("plain"), 70_000, 70_000 + BLOCK));
        Bucket other = newBucket("other");
        objects.keySet().forEach(key -> share(bucket, key, other, key));
        byte[] part = bytes(LARGE);
        UploadId open = upload(bucket, "open", part);
        List<ObjectVersion> before = headsWithoutEncryption();
        int chunks = store.chunks();
        assertThat(slices(bucket, "compressed")).anyMatch(ExtentSlice::isCompressed);

        finish(encryptor);
        assertThat(state()).isEqualTo(EncryptionProgress.State.WAITING_FOR_UPGRADE);
        assertThat(store.chunks()).isEqualTo(chunks);

        group.upgraded();
        EncryptionProgress start = rewrites.encryptionProgress();
        assertThat(start.state()).isEqualTo(EncryptionProgress.State.RUNNING);
        assertThat(start.doneBytes()).isZero();
        encryptAll();
        reclaim();

        assertAllEncrypted();
        assertThat(headsWithoutEncryption()).isEqualTo(before);
        assertThat(store.chunks()).as("shared extents stay shared").isEqualTo(chunks);
        assertThat(read(bucket, "plain", olderVersion)).isEqualTo(older);
        for (String key : objects.keySet()) {
            assertEncrypted(other, key, objects.get(key));
        }
        assertThat(find(bucket, "inline", VersionSelector.LATEST).runs())
                .singleElement()
                .isInstanceOf(DataRun.InlineRun.class);
        assertThat(rewrites.encryptionProgress().doneBytes()).isPositive().isEqualTo(start.totalBytes());
        assertThat(rewrites.encryptionProgress().finishedMillis()).isPositive();

        complete(bucket, "open", open);
        encryptAll();
        assertEncrypted(bucket, "open", part);
    }

    @Test
    void theCompletionOfAnUploadWithEncryptedPartsBringsNoPlaintextBack() throws Exception {
        byte[] part = bytes(LARGE);
        UploadId open = upload(bucket, "open", part);
        group.upgraded();
        encryptAll();
        PlaintextTraces gone = gone();

        ahead = ahead.plusMinutes(1);
        complete(bucket, "open", open);
        assertThat(gone.restsOn(rewrites.encryptionProgress())).isTrue();
        encryptAll();
        assertThat(gone.restsOn(rewrites.encryptionProgress())).isTrue();
        assertEncrypted(bucket, "open", part);

        put(bucket, "late", SMALL);
        assertThat(state()).isEqualTo(EncryptionProgress.State.RUNNING);
        encryptAll();
        assertThat(gone.restsOn(rewrites.encryptionProgress())).isFalse();
    }

    private PlaintextTraces gone() throws Exception {
        return new PlaintextTraces(
                PlaintextTraces.Stage.GONE, 1, rewrites.encryptionProgress().finishedMillis(), 1, Set.of());
    }

    @Test
    void packsStayPacks() throws Exception {
        convert("ec-4+2", converter);
        for (int i = 0; i < 12; i++) {
            objects.put("k" + i, put(bucket, "k" + i, SMALL + i));
        }
        ahead = ahead.plusMinutes(1);
        finish(rewrites.packing(() -> _ -> true, Duration.ZERO));
        assertThat(slices(bucket, "k0").getFirst().packing()).isNotNull();

        group.upgraded();
        encryptAll();
        reclaim();

        assertAllEncrypted();
        assertThat(objects.keySet())
                .allMatch(key -> slices(bucket, key).getFirst().packing() != null);
    }

    @Test
    void anExtentOfTheGreatestLengthHasRoomForItsTags() {
        assertThat(SealedLayout.sealedLength(ChunkDescriptor.MAX_WRITTEN_LENGTH))
                .isEqualTo(ChunkDescriptor.MAX_LENGTH);
    }

    @Test
    void lockedBytesKeepTheLayoutThatProtectsThemBetterThanThePolicy() throws Exception {
        objects.put("k", putLocked("k"));
        convert("replica-1", converter);

        group.upgraded();
        encryptAll();

        assertAllEncrypted();
        assertThat(volumes(head("k"))).containsExactly(COPIES);
    }

    @Test
    void keptVersionsOfADeletedBucketAreEncrypted() throws Exception {
        RecoveryWindows windows = new RecoveryWindows(metadata, buckets);
        bucket = windows.change(new WindowCommand.SetWindow(
                newBucket("kept").id(), Duration.ofDays(1).toMillis()));
        byte[] bytes = put(bucket, "k", LARGE);
        Bucket view = bucket.at(windows.history(bucket).clockMicros());
        delete(bucket, "k");
        buckets.delete(bucket);

        group.upgraded();
        assertThat(plaintext(bucket)).isNotEmpty();
        encryptAll();
        reclaim();

        ObjectReply past = group.ask(
                GROUP,
                new ObjectQuery.GetObject(ref(view), "k", VersionSelector.LATEST, new ByteSelection.Range(0, LARGE)));
        assertThat(plaintext(bucket)).isEmpty();
        assertThat(past.version().attributes().encryption()).isEqualTo(Encryption.STORE_KEY);
        assertThat(send(past, keyStore.opening(null))).isEqualTo(bytes);
    }

    @Test
    void aBucketThatIsDeletedMeanwhileHoldsNothingUp() throws Exception {
        Bucket gone = newBucket("gone");
        put(gone, "k", LARGE);
        group.upgraded();
        delete(gone, "k");
        buckets.delete(gone);

        encryptAll();

        assertThat(group.calls(PlaintextCommand.DropPlaintextWalks.class)).isNotEmpty();
    }

    @Test
    void oneCommandSkipsAllDeletedBucketsAndNoOther() throws Exception {
        Bucket first = newBucket("first");
        Bucket kept = newBucket("kept");
        Bucket last = newBucket("last");
        for (Bucket each : List.of(first, kept, last)) {
            put(each, "k", INLINE);
        }
        group.upgraded();
        for (Bucket gone : List.of(first, last)) {
            delete(gone, "k");
            buckets.delete(gone);
        }

        group.execute(GroupId.ONLY_BUCKETS, new PlaintextCommand.DropPlaintextWalks(first.id()));

        assertThat(group.ask(GroupId.ONLY_BUCKETS, new PlaintextQuery.ListPlaintextWalks(null, 10))
                        .walks())
                .extracting(PlaintextWalk::bucket)
                .containsExactly(kept.id());
    }

    @Test
    void plaintextInATierIsCountedAndComesBackEncrypted() throws Exception {
        StorageClass cold = tier(false);
        objects.put("k", put(bucket, "k", LARGE));
        transition("k", cold);
        finish(mover);

        group.upgraded();
        encryptAll();
        assertThat(rewrites.encryptionProgress().inTiers()).containsExactly(new TierPlaintext(cold.id(), LARGE));
        assertThat(head("k").attributes().encryption()).isNull();
        PlaintextTraces gone = gone();
        assertThat(gone.restsOn(rewrites.encryptionProgress())).isTrue();

        ahead = ahead.plusMinutes(1);
        tiers.setState(cold, StorageClass.State.RECALLING);
        finish(upkeep);
        finish(mover);
        assertThat(volumes(head("k"))).containsExactly(COPIES);
        assertThat(plaintext(bucket)).as("no plaintext has reached a drive").isEmpty();
        encryptAll();
        reclaim();

        assertAllEncrypted();
        assertThat(rewrites.encryptionProgress().inTiers()).isEmpty();
        assertThat(gone.restsOn(rewrites.encryptionProgress())).isTrue();
    }

    @Test
    void aCopyThatFailsIsReportedAndRepeated() throws Exception {
        objects.put("k", put(bucket, "k", LARGE));
        group.upgraded();
        store.faults.put(members.getLast().disk(), Set.of(MemoryChunkStore.Fault.COMMIT));

        finish(encryptor);
        assertThat(state()).isEqualTo(EncryptionProgress.State.RUNNING);
        assertThat(rewrites.encryptionProgress().problem()).startsWith("bucket vault: ");
        assertThat(head("k").attributes().encryption()).isNull();

        store.faults.clear();
        time.advance(Duration.ofHours(1));
        encryptAll();
        assertAllEncrypted();
    }

    @Test
    void anUnexpectedRefusalIsReportedUntilItEnds() throws Exception {
        objects.put("k", put(bucket, "k", INLINE));
        group.upgraded();
        group.intercept(Interceptor.failing(new RefusedException(Refusal.INVALID_ARGUMENT, "not this run"))
                .when(call -> call.message() instanceof PlaintextCommand.EncryptInline));

        assertThatThrownBy(() -> finish(encryptor)).isInstanceOf(JobException.class);
        assertThat(rewrites.encryptionProgress().problem())
                .startsWith("bucket vault: ")
                .contains("not this run");

        group.intercept(Interceptor.NONE);
        encryptAll();
        assertThat(rewrites.encryptionProgress().problem()).isEmpty();
        assertAllEncrypted();
    }

    @Test
    void aStepThatHangsMakesTheJobLate() throws Exception {
        group.upgraded();
        Encryptor job = rewrites.encryption(() -> _ -> true);
        List<Duration> seen = new ArrayList<>();
        group.intercept(Interceptor.before(_ -> {
                    ahead = ahead.plusHours(2);
                    seen.add(job.lateness());
                })
                .times(1));

        finish(job);

        assertThat(seen.getFirst()).isGreaterThan(Duration.ofHours(1));
        assertThat(job.lateness()).isZero();
    }

    @Test
    void theJobWaitsForRoom() throws Exception {
        objects.put("k", put(bucket, "k", LARGE));
        group.upgraded();
        Member member = members.getLast();
        group.given().disk(new Disk(member.disk(), member.node(), "/d", Disk.State.HEALTHY, 1 << 30, 80 << 20));
        maps.refresh();

        finish(encryptor);
        assertThat(rewrites.encryptionProgress().problem()).contains(BackgroundRoom.WAITS);
        assertThat(plaintext(bucket)).isNotEmpty();
        assertThat(store.chunks()).as("the job has taken no space").isEqualTo(3);
        assertHas(bucket, "k", objects.get("k"));
        objects.put("client", put(bucket, "client", LARGE));

        group.given().disk(new Disk(member.disk(), member.node(), "/d", Disk.State.HEALTHY, 1 << 30, 1 << 30));
        encryptAll();
        assertAllEncrypted();
    }

    @Test
    void theJobWaitsForMemoryAndNeedsOneBuffer() throws Exception {
        objects.put("k", put(bucket, "k", 3 * LARGE));
        group.upgraded();
        List<PooledBuffer> taken = buffers.tryAcquire(buffers.count()).orElseThrow();
        FutureTask<Void> job = new FutureTask<>(() -> {
            encryptAll();
            return null;
        });
        Thread.ofVirtual().start(job);

        await().pollInterval(Duration.ofMillis(5)).until(() -> buffers.waiting() > 0);
        assertThat(state()).isEqualTo(EncryptionProgress.State.RUNNING);
        taken.getFirst().close();
        job.get();

        taken.subList(1, taken.size()).forEach(PooledBuffer::close);
        assertAllEncrypted();
    }

    @Test
    void theObjectsOfASuspendedTenantAreEncrypted() throws Exception {
        group.execute(new IdentityCommand.PutTenant(new Tenant("lab", "", true, 0), true));
        AccountId tenant = new AccountId("000000000002");
        group.given().account(new Account(tenant, "a".repeat(64), "ann", "", false, true, 0));
        group.execute(new IdentityCommand.SetAccountTenant(tenant, "lab"));
        bucket = group.given().bucket("theirs", tenant);
        objects.put("k", put(bucket, "k", LARGE));
        objects.put("inline", put(bucket, "inline", INLINE));
        group.execute(new AccountCommand.SetAccountEnabled(tenant, false));
        group.execute(new IdentityCommand.PutTenant(new Tenant("lab", "", false, 0), false));

        group.upgraded();
        encryptAll();

        assertAllEncrypted();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void noSplitAndNoRestartLeavesPlaintextBehind(long seed) throws Exception {
        for (String key : List.of("a", "b", "c", "d", "e", "f")) {
            put(bucket, key, SMALL);
            objects.put(key, put(bucket, key, key.equals("c") ? INLINE : SMALL));
        }
        group.upgraded();
        Random chance = new Random(seed);
        group.intercept(new RandomSplits(group, "vault", List.copyOf(objects.keySet()), chance).before(3, 4));

        Step job = encryptor;
        for (int steps = 0; state() != EncryptionProgress.State.DONE; steps++) {
            assertThat(steps).isLessThan(2000);
            job = chance.nextInt(20) == 0 ? rewrites.encryption(() -> _ -> true) : job;
            job.run();
        }

        group.intercept(Interceptor.NONE);
        assertThat(group.map().bucketGroups()).hasSizeGreaterThan(1);
        assertAllEncrypted();
    }

    @Test
    void aDownloadContinuesWhenItsPlaintextIsGone() throws Exception {
        byte[] bytes = put(bucket, "k", LARGE);
        ObjectReply found = find(bucket, "k", VersionSelector.LATEST);
        group.upgraded();
        encryptAll();
        reclaim();

        ByteBuffer read = ByteBuffer.allocate(LARGE);
        try (SourceBody body = reader.source(bucket, "k", found, keyStore.opening(null))) {
            for (ByteBuffer piece = body.read(); piece != null; piece = body.read()) {
                read.put(piece);
            }
        }
        assertThat(read.array()).isEqualTo(bytes);
    }

    @Test
    void beforeTheUpgradeNoRunMovesToAnEncryptedCopy() throws Exception {
        put(bucket, "k", SMALL);
        FoundRun run = group.ask(
                        GROUP, new FindRuns(ref(bucket), "k", ByteBuffer.allocate(0), Long.MAX_VALUE, false, 1))
                .runs()
                .getFirst();
        ExtentSlice plain = slices(bucket, "k").getFirst();
        long length = plain.encryptedLength();
        ExtentSlice copy = new ExtentSlice(
                plain.extent().successor(System.currentTimeMillis(), random), COPIES, GROUP, length, 0, length);

        assertThatThrownBy(() -> group.attempt(
                        GROUP,
                        new RewriteCommand.ReplaceRuns(
                                ref(bucket),
                                true,
                                List.of(new RunReplacement(
                                        run.position(), RunReplacement.fingerprint(run.stored()), copy, false)))))
                .hasMessageContaining("has other bytes");
    }
}
