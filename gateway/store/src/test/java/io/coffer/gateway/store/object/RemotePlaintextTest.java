package io.coffer.gateway.store.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.job.JobException;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.encryption.Seal;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.reclaim.ReclaimQuery;
import io.coffer.common.metadata.reclaim.TraceReply;
import io.coffer.common.metadata.tier.Retrieval;
import io.coffer.common.metadata.tier.StorageClass;
import io.coffer.common.metadata.tier.TierQuery;
import io.coffer.gateway.store.payload.BodySealer;
import io.coffer.gateway.store.tier.Restores;
import io.coffer.gateway.store.tier.TierLock;
import io.coffer.gateway.store.tier.TierObject;
import io.coffer.metaserver.memory.Interceptor;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plaintext of an earlier release and remote tiers: its restored copies, and its rescue after a restore of the metadata. */
class RemotePlaintextTest extends PlaintextFixture {
    private static final int LENGTH = 60_000;

    private StorageClass define(String name, String remoteClass) throws Exception {
        StorageClass defined =
                tiers.define(name, "", new StorageClass.Tier("r", "b", name + "/", remoteClass, true), false);
        time.advance(Duration.ofMinutes(1));
        return defined;
    }

    private void assertSealed(byte[] bytes, long origin) throws Exception {
        assertThat(slices(bucket, "k")).extracting(ExtentSlice::seal).containsExactly(Seal.derived(origin, LENGTH));
        assertThat(read(bucket, "k", VersionSelector.LATEST)).isEqualTo(bytes);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestoredCopyIsEncryptedAndCanBeTheSourceOfAMove(boolean toOtherTier) throws Exception {
        StorageClass deep = define("DEEP", "DEEP_ARCHIVE");
        byte[] bytes = put(bucket, "k", LENGTH);
        long origin = slices(bucket, "k").getFirst().origin();
        transition("k", deep);
        finish(mover);
        group.upgraded();

        restore();
        assertSealed(bytes, origin);

        // Both tiers have the same remote here, which has one owner.
        remote.objects.remove("coffer-tier.json");
        StorageClass other = define("OTHER", "");
        transition("k", toOtherTier ? other : null);
        finish(mover);
        ahead = ahead.plusDays(5);
        reclaim();
        assertThat(volumes(head("k"))).containsExactly(toOtherTier ? other.id() : COPIES);
        assertSealed(bytes, origin);
    }

    @Test
    void aMoveThatBeganBeforeTheUpgradeDoesNotTakeAnEncryptedCopyForPlaintext() throws Exception {
        convert("ec-4+2", converter);
        byte[] bytes = put(bucket, "k", 2 * LARGE + 1000);
        share(bucket, "k", bucket, "twin");
        StorageClass deep = define("DEEP", "DEEP_ARCHIVE");
        transition("k", deep);
        transition("twin", deep);
        finish(mover);
        Step restorer = rewrites.restores(() -> _ -> true);
        new Restores(metadata).begin(bucket, head("twin"), 1, Retrieval.STANDARD);
        finish(restorer);
        remote.finishRestores();
        ahead = ahead.plusMinutes(31);
        transition("k", null);
        FutureTask<Void> meanwhile = new FutureTask<>(() -> {
            group.upgraded();
            finish(restorer);
            assertThat(volumes(head("twin"))).doesNotContain(deep.id());
            return null;
        });
        group.intercept(Interceptor.before(_ -> meanwhile.run())
                .times(1)
                .when(call -> call.message() instanceof TierQuery.GetCopy));

        finish(mover);

        meanwhile.get(0, TimeUnit.SECONDS);
        assertThat(volumes(head("k"))).doesNotContain(deep.id());
        assertThat(read(bucket, "k", VersionSelector.LATEST)).isEqualTo(bytes);
    }

    @ParameterizedTest
    @ValueSource(ints = {LENGTH, 4 * BLOCK, 4 * BLOCK - 20, 2 * LARGE})
    void aTransitionEncryptsPlaintextThatTheJobHasNotReached(int length) throws Exception {
        StorageClass cold = define("COLD", "");
        byte[] bytes = put(bucket, "k", length);
        group.upgraded();
        int chunks = store.chunks();
        store.bytesRead.reset();

        transition("k", cold);
        finish(mover);

        assertThat(store.bytesRead.sum())
                .as("a second pass verifies the encryption")
                .isGreaterThanOrEqualTo(2L * length);
        assertThat(volumes(head("k"))).containsExactly(cold.id());
        assertThat(store.chunks()).as("it needs no space on the drives").isEqualTo(chunks);
        assertNoRemotePlaintext(bytes);
        encryptAll();
        reclaim();
        assertEncrypted(bucket, "k", bytes);
        assertThat(rewrites.encryptionProgress().inTiers()).isEmpty();
    }

    private void assertNoRemotePlaintext(byte[] bytes) {
        assertThat(remote.extents())
                .isNotEmpty()
                .noneMatch(name -> Arrays.equals(remote.objects.get(name), 0, 16, bytes, 0, 16));
    }

    @Test
    void sharedPlaintextDoesNotFollowItsUnencryptedCopyIntoATier() throws Exception {
        StorageClass cold = define("COLD", "");
        byte[] bytes = put(bucket, "first", LENGTH);
        share(bucket, "first", bucket, "k");
        long origin = slices(bucket, "k").getFirst().origin();
        transition("first", cold);
        finish(mover);
        group.upgraded();

        transition("k", cold);
        finish(mover);

        assertThat(volumes(head("k"))).containsExactly(cold.id());
        assertSealed(bytes, origin);
    }

    @Test
    void remotePlaintextIsEncryptedOnItsWayToAnotherTier() throws Exception {
        byte[] bytes = put(bucket, "k", LENGTH);
        transition("k", define("COLD", ""));
        finish(mover);
        group.upgraded();
        encryptAll();

        remote.objects.remove("coffer-tier.json");
        transition("k", define("OTHER", ""));
        finish(mover);
        encryptAll();
        reclaim();

        assertEncrypted(bucket, "k", bytes);
        assertThat(rewrites.encryptionProgress().inTiers()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void remotePlaintextCanReachNewDrivesOnlyWhileAnEarlierRestoreLasts(boolean isEarlier) throws Exception {
        complete(bucket, "k", upload(bucket, "k", bytes(LENGTH)));
        transition("k", define("DEEP", "DEEP_ARCHIVE"));
        finish(mover);
        reclaim();
        if (!isEarlier) {
            group.upgraded();
        }
        restore();
        group.upgraded();
        encryptAll();
        assertThat(volumes(head("k"))).containsExactly(COPIES);
        assertThat(hasTrace()).isEqualTo(isEarlier);

        ahead = ahead.plusDays(5);
        reclaim();
        assertThat(hasTrace()).isFalse();
        assertThat(rewrites.encryptionProgress().tierBytes()).isEqualTo(LENGTH);
    }

    private void restore() throws Exception {
        Step restorer = rewrites.restores(() -> _ -> true);
        new Restores(metadata).begin(bucket, head("k"), 1, Retrieval.STANDARD);
        finish(restorer);
        remote.finishRestores();
        ahead = ahead.plusMinutes(31);
        finish(restorer);
        remote.expireRestores();
    }

    private boolean hasTrace() {
        TraceReply page = new TraceReply(ByteBuffer.allocate(0), false);
        do {
            page = group.ask(GROUP, new ReclaimQuery.FindTrace(page.next(), Long.MAX_VALUE));
        } while (!page.found() && page.next().hasRemaining());
        return page.found();
    }

    @Test
    void lostPlaintextIsRescuedFromItsEncryptedCopyOnceTheUpgradeIsFinished() throws Exception {
        StorageClass cold = define("COLD", "");
        byte[] bytes = put(bucket, "k", LENGTH);
        ExtentSlice lost = slices(bucket, "k").getFirst();
        for (int index = 0; index < 3; index++) {
            store.delete(new ChunkAddress(members.get(3 + index).disk(), COPIES, 1, lost.extent(), index));
        }
        BodySealer.Run run = keyStore.converted().sealer(lost.origin(), LENGTH).run(LENGTH);
        TierObject copy = new TierObject(lost.extent().successor(0, random), lost.encryptedLength());
        ByteBuffer sealed = ByteBuffer.allocate((int) copy.length())
                .put(Objects.requireNonNull(run.next(ByteBuffer.wrap(bytes))))
                .put(run.tags());
        tiers.own(cold)
                .store(
                        copy,
                        (position, into) -> into.put(sealed.slice((int) position, into.remaining())),
                        Map.of(),
                        TierLock.NONE,
                        () -> true);

        tiers.claim(cold, true);
        assertThatThrownBy(() -> finish(upkeep))
                .isInstanceOf(JobException.class)
                .hasMessageContaining("upgrade finish");
        assertThat(tiers.stateOf(cold).claim().rescuing()).isTrue();

        group.upgraded();
        finish(upkeep);
        assertThat(tiers.stateOf(cold).claim().rescuing()).isFalse();
        assertSealed(bytes, lost.origin());
    }
}
