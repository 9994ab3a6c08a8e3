package io.coffer.gateway.store.object;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.Member;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.UploadId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.encryption.FindSeals;
import io.coffer.common.metadata.encryption.MasterKey;
import io.coffer.common.metadata.encryption.RenewSeals;
import io.coffer.common.metadata.encryption.Seal;
import io.coffer.common.metadata.encryption.SealRenewal;
import io.coffer.common.metadata.encryption.SealTable;
import io.coffer.common.metadata.encryption.SealedLayout;
import io.coffer.common.metadata.encryption.SealedRow;
import io.coffer.common.metadata.object.ByteSelection;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectCondition;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.reclaim.ReclaimCommand;
import io.coffer.common.metadata.reclaim.ReclaimQuery;
import io.coffer.common.metadata.recovery.WindowCommand;
import io.coffer.common.metadata.rewrite.EncryptionProgress;
import io.coffer.common.metadata.rewrite.ReencryptionProgress;
import io.coffer.common.metadata.tier.StorageClass;
import io.coffer.common.renewal.RenewalStep;
import io.coffer.gateway.store.bucket.RecoveryWindows;
import io.coffer.gateway.store.kms.BuiltInKey;
import io.coffer.gateway.store.payload.BodySealer;
import io.coffer.gateway.store.payload.SealRenewer;
import io.coffer.gateway.store.payload.WrappingKey;
import io.coffer.gateway.store.placement.BackgroundRoom;
import io.coffer.gateway.store.rewrite.Reencryption;
import io.coffer.metaserver.memory.Interceptor;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Encrypting the objects of a store that has always encrypted again, after a renewal. */
class ReencryptionTest extends ReencryptionFixture {
    private final Map<String, byte[]> objects = new TreeMap<>();
    private final Reencryption reencryption = rewrites.reencryption();

    @Override
    int firstVersion() {
        return KnownVersions.RELEASE_0_6;
    }

    @BeforeEach
    void encryptNewObjects() {
        encryption = Encryption.STORE_KEY;
    }

    private void assertAllRead(Bucket in) throws Exception {
        for (String key : objects.keySet()) {
            assertThat(Arrays.mismatch(read(in, key, VersionSelector.LATEST), objects.get(key)))
                    .as(key)
                    .isEqualTo(-1);
        }
    }

    private List<ObjectVersion> heads() {
        return objects.keySet().stream().map(this::head).toList();
    }

    private MasterKey useOwnKey() throws Exception {
        MasterKey key = keyStore.create(OWNER, "own", "");
        encryption = new Encryption(
                Encryption.Method.MANAGED_KEY, key.arn(), "{\"a\":\"b\"}", false, ByteBuffer.allocate(0));
        return key;
    }

    private void putRange(String key, String source, int offset, int length) {
        put(
                bucket,
                key,
                length,
                new Payload.Shared(ref(bucket), source, head(source).version(), offset, length));
        objects.put(key, Arrays.copyOfRange(objects.get(source), offset, offset + length));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void everyKindOfContentGetsANewDataKeyAndNothingElseChanges(boolean withOwnKey) throws Exception {
        UUID master = withOwnKey
                ? useOwnKey().id()
                : keyStore.builtIn(BuiltInKey.STORE).id();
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
        putRange("range", "plain", 70_000, BLOCK);
        putRange("inline range", "inline", 7, 100);
        Bucket other = newBucket("other");
        objects.keySet().forEach(key -> share(bucket, key, other, key));
        byte[] part = bytes(LARGE);
        UploadId open = upload(bucket, "open", part);
        List<ObjectVersion> before = heads();
        int chunks = store.chunks();

        renew();
        finish(encryptor);
        assertThat(exposedRuns()).as("nothing happens unasked").isPositive();
        assertThat(reencryption.progress()).isEqualTo(ReencryptionProgress.NOT_ASKED);
        reencryptAll();

        assertThat(exposedRuns()).isZero();
        assertAllRead(bucket);
        assertAllRead(other);
        assertThat(read(bucket, "plain", olderVersion)).isEqualTo(older);
        assertThat(heads()).isEqualTo(before);
        assertThat(store.chunks()).as("shared extents stay shared").isEqualTo(chunks);
        assertThat(slices(bucket, "plain"))
                .extracting(slice -> slice.seal().wrapper())
                .containsOnly(new Seal.Wrapper(master, 2));
        assertThat(reencryption.progress().doneBytes())
                .isPositive()
                .isEqualTo(reencryption.progress().totalBytes());
        assertThat(rewrites.encryptionProgress()).isEqualTo(EncryptionProgress.NOT_NEEDED);
        complete(bucket, "open", open);
        assertThat(read(bucket, "open", VersionSelector.LATEST)).isEqualTo(part);
        assertThat(isDone()).isTrue();
    }

    @Test
    void packsAndCodedExtentsKeepTheirLayoutAndGetNewOrigins() throws Exception {
        convert("ec-4+2", converter);
        for (int i = 0; i < 12; i++) {
            objects.put("k" + i, put(bucket, "k" + i, SMALL + i));
        }
        objects.put("large", put(bucket, "large", 2 * LARGE));
        share(bucket, "k0", bucket, "copy");
        objects.put("copy", objects.get("k0"));
        ahead = ahead.plusMinutes(1);
        finish(rewrites.packing(() -> _ -> true, Duration.ZERO));
        List<Long> origins = allSlices().stream().map(ExtentSlice::origin).toList();
        List<VolumeId> volumes = allSlices().stream().map(ExtentSlice::volume).toList();

        renew();
        reencryptAll();

        assertThat(exposedRuns()).isZero();
        assertAllRead(bucket);
        assertThat(slices(bucket, "k5").getFirst().packing()).isNotNull();
        assertThat(allSlices()).extracting(ExtentSlice::origin).doesNotContainAnyElementsOf(origins);
        assertThat(allSlices())
                .extracting(ExtentSlice::volume)
                .isEqualTo(volumes)
                .contains(CODED);
    }

    private List<ExtentSlice> allSlices() {
        return objects.keySet().stream()
                .flatMap(key -> slices(bucket, key).stream())
                .toList();
    }

    @Test
    void theFormerExtentsAreKeptForABackupLikeDeletedOnes() throws Exception {
        put(bucket, "k", BLOCK);
        ExtentId former = slices(bucket, "k").getFirst().extent();
        renew();
        reencryptAll();
        ahead = ahead.plusMinutes(16);
        group.execute(GROUP, new ReclaimCommand.ReleaseParts(1000));

        assertThat(kept(false)).extracting(ExtentSlice::extent).containsExactly(former);
        assertThat(kept(true)).as("a restore cannot do without it").isEmpty();
    }

    private List<ExtentSlice> kept(boolean onlyReplaced) {
        return group.ask(GROUP, new ReclaimQuery.FindKept(1, 0, List.of(COPIES), onlyReplaced, 10))
                .extents();
    }

    @Test
    void aRunDoesNotFollowACopyThatIsGone() throws Exception {
        objects.put("k", put(bucket, "k", BLOCK));
        Bucket other = newBucket("other");
        share(bucket, "k", other, "k");
        renew();
        assertThat(reencryption.request()).isTrue();
        finish(rewrites.encryption(() -> hash -> hash == bucket.id().value() + GROUP.value()));
        ExtentSlice copy = slices(bucket, "k").getFirst();
        assertThat(copy.extent()).isNotEqualTo(slices(other, "k").getFirst().extent());
        List<Member> holders = group.map().volumes().get(copy.volume()).members();
        for (int index = 0; index < holders.size(); index++) {
            store.delete(new ChunkAddress(holders.get(index).disk(), copy.volume(), 1, copy.extent(), index));
        }

        reencryptAll();
        assertAllRead(other);
    }

    @Test
    void keptVersionsOfARecoveryWindowGetNewDataKeys() throws Exception {
        RecoveryWindows windows = new RecoveryWindows(metadata, buckets);
        bucket = windows.change(new WindowCommand.SetWindow(
                newBucket("kept").id(), Duration.ofDays(1).toMillis()));
        byte[] bytes = put(bucket, "k", LARGE);
        Bucket view = bucket.at(windows.history(bucket).clockMicros());
        delete(bucket, "k");
        renew();
        assertThat(exposedRuns()).isPositive();
        reencryptAll();

        assertThat(exposedRuns()).isZero();
        ObjectReply past = group.ask(
                GROUP,
                new ObjectQuery.GetObject(ref(view), "k", VersionSelector.LATEST, new ByteSelection.Range(0, LARGE)));
        assertThat(send(past, keyStore.opening(null))).isEqualTo(bytes);
    }

    @Test
    void aRewrapHidesNoRun() throws Exception {
        objects.put("k", put(bucket, "k", BLOCK));
        renew();
        UUID key = keyStore.builtIn(BuiltInKey.STORE).id();
        rewrap(key);
        keyStore.rotate(key);
        rewrap(key);
        assertThat(slices(bucket, "k").getFirst().seal().wrapper()).isEqualTo(new Seal.Wrapper(key, 3));
        assertAllRead(bucket);

        reencryptAll();
        assertThat(exposedRuns()).isZero();

        keyStore.rotate(key);
        rewrap(key);
        assertThat(slices(bucket, "k").getFirst().seal().hasExposedKey()).isFalse();
        assertAllRead(bucket);
    }

    private void rewrap(UUID key) throws Exception {
        WrappingKey newest = keyStore.newest(key, "");
        SealRenewer renewer = new SealRenewer(keyStore.opening(null), newest, new SecureRandom());
        ByteBuffer none = ByteBuffer.allocate(0);
        int below = newest.name().version();
        SealedRow row = group.ask(GROUP, new FindSeals(key, below, SealTable.OBJECTS, none, none, 10))
                .rows()
                .getFirst();
        SealRenewal.Pair pair = new SealRenewal.Pair(
                row.seals().getFirst(), renewer.renew(row.seals().getFirst()));
        group.execute(
                GROUP,
                new RenewSeals(key, below, List.of(new SealRenewal(SealTable.OBJECTS, row.row(), List.of(pair)))));
    }

    @Test
    void anUploadThatBeganBeforeTheRenewalStartsTheJobAgain() throws Exception {
        BodySealer early = keyStore.storeSealer();
        objects.put("late", bytes(BLOCK));
        Payload payload = stored(bucket, objects.get("late"), early, false);
        renew();
        reencryptAll();

        put(bucket, "new", BLOCK);
        assertThat(isDone()).isTrue();
        put(bucket, "late", BLOCK, early.renewed(payload));
        assertThat(isDone()).isFalse();
        reencryptAll();
        assertThat(slices(bucket, "late").getFirst().seal().hasExposedKey()).isFalse();
        assertAllRead(bucket);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9})
    void aRenameAndACopyAtAnyMomentEscapeNothing(int callsBefore) throws Exception {
        bucket = newBucket("moving");
        objects.put("a", bytes(BLOCK));
        complete(bucket, "z", upload(bucket, "z", objects.get("a")));
        objects.put("b", objects.get("a"));
        renew();
        assertThat(reencryption.request()).isTrue();
        int[] calls = {0};
        group.intercept(Interceptor.before(_ -> {
                    share(bucket, "z", bucket, "b");
                    group.execute(
                            GROUP,
                            new ObjectCommand.RenameObject(
                                    ref(bucket),
                                    "z",
                                    null,
                                    ObjectCondition.NONE,
                                    "a",
                                    ObjectCondition.NONE,
                                    bucket.versioning(),
                                    OWNER,
                                    null));
                })
                .when(call -> call.group().equals(GROUP) && calls[0]++ == callsBefore));
        finish(encryptor);
        finish(encryptor);
        assertThat(calls[0]).isGreaterThan(callsBefore);

        assertThat(isDone()).isTrue();
        assertThat(exposedRuns()).isZero();
        assertAllRead(bucket);
    }

    @Test
    void runsInATierAreReportedAndGetNewDataKeysWhenTheyReturn() throws Exception {
        StorageClass cold = tier(false);
        objects.put("k", put(bucket, "k", BLOCK));
        transition("k", cold);
        finish(mover);
        renew();
        reencryptAll();
        assertThat(reencryption.progress().tierBytes()).isEqualTo(SealedLayout.sealedLength(BLOCK));

        ahead = ahead.plusMinutes(1);
        tiers.setState(cold, StorageClass.State.RECALLING);
        finish(upkeep);
        finish(mover);
        assertThat(isDone()).isFalse();
        reencryptAll();

        assertThat(exposedRuns()).isZero();
        assertThat(reencryption.progress().tierBytes()).isZero();
        assertAllRead(bucket);
    }

    @Test
    void aDisabledKeyIsReportedAndHoldsUpOnlyItsObjects() throws Exception {
        objects.put("z", put(bucket, "z", BLOCK));
        MasterKey key = useOwnKey();
        objects.put("a", put(bucket, "a", INLINE));
        objects.put("b", put(bucket, "b", BLOCK));
        renew();
        keyStore.setEnabled(key.id(), false);
        assertThat(reencryption.request()).isTrue();
        finish(encryptor);
        assertThat(isDone()).isFalse();
        assertThat(reencryption.progress().problem()).contains("is disabled");

        keyStore.setEnabled(key.id(), true);
        assertThat(exposedRuns()).isEqualTo(2);
        reencryptAll();
        assertThat(exposedRuns()).isZero();
        assertAllRead(bucket);
    }

    @Test
    void bytesThatDoNotDecryptAreLeftAndReported() throws Exception {
        Payload.Extents good = (Payload.Extents) stored(bucket, bytes(BLOCK), null, false);
        Seal foreign = keyStore.storeSealer().run(BLOCK).seal();
        put(
                bucket,
                "k",
                BLOCK,
                new Payload.Extents(List.of(good.slices().getFirst().withSeal(foreign))));
        List<ExtentSlice> before = slices(bucket, "k");
        renew();
        assertThat(reencryption.request()).isTrue();
        finish(encryptor);

        assertThat(reencryption.progress().problem()).contains("does not decrypt");
        assertThat(slices(bucket, "k")).isEqualTo(before);
    }

    @Test
    void theJobStopsBeforeSpaceIsShort() throws Exception {
        put(bucket, "k", BLOCK);
        renew();
        Member member = members.getFirst();
        group.given().disk(new Disk(member.disk(), member.node(), "/d", Disk.State.HEALTHY, 1 << 30, 120 << 20));
        member = members.getLast();
        group.given().disk(new Disk(member.disk(), member.node(), "/d", Disk.State.HEALTHY, 1 << 30, 120 << 20));
        maps.refresh();
        assertThat(reencryption.request()).isTrue();
        finish(encryptor);
        assertThat(reencryption.progress().problem()).contains(BackgroundRoom.WAITS);
    }

    @Test
    void aRequestNeedsAFinishedRenewalAndCountsOnlyForThatOne() throws Exception {
        put(bucket, "k", BLOCK);
        assertThat(reencryption.request()).isFalse();
        renew();
        reencryptAll();

        noteRenewal(RenewalStep.MASTER_KEYS, 1);
        assertThat(reencryption.request()).isFalse();
        noteRenewal(RenewalStep.DONE, 2);
        assertThat(reencryption.progress()).isEqualTo(ReencryptionProgress.NOT_ASKED);
    }

    @Test
    void theJobCompletesARequestThatFailedHalfway() throws Exception {
        put(bucket, "k", BLOCK);
        finish(encryptor);
        renew();
        group.given()
                .document(
                        ValueNames.REENCRYPTION, ByteBuffer.allocate(Long.BYTES).putLong(0, 1));
        assertThat(isDone()).isFalse();
        finish(encryptor);
        assertThat(isDone()).isTrue();
        assertThat(exposedRuns()).isZero();
    }
}
