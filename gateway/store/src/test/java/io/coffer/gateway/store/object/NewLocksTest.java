package io.coffer.gateway.store.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.id.UploadId;
import io.coffer.common.job.Job;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.bucket.BucketSetting;
import io.coffer.common.metadata.bucket.ObjectLock;
import io.coffer.common.metadata.bucket.RetentionMode;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.common.metadata.rewrite.FindRuns;
import io.coffer.common.metadata.rewrite.ListRevisits;
import io.coffer.common.metadata.rewrite.Revisit;
import io.coffer.common.metadata.tier.ClassMark;
import io.coffer.common.metadata.tier.StorageClass;
import io.coffer.common.metadata.tier.TierCommand;
import io.coffer.common.metadata.tier.TierQuery;
import io.coffer.common.metadata.upload.UploadCommand;
import io.coffer.gateway.store.tier.TierLock;
import org.junit.jupiter.api.Test;

/** The time between a lock on bytes in a tier and their safety. No test runs the other moves after the lock, because any key can pause them. */
class NewLocksTest extends LockFixture {

    private byte[] putIn(StorageClass tier, String key) throws Exception {
        byte[] bytes = put(bucket, key, LARGE);
        transition(key, tier);
        finish(mover);
        return bytes;
    }

    private void lockNewVersions() throws Exception {
        ObjectLock.DefaultRetention day = new ObjectLock.DefaultRetention(RetentionMode.COMPLIANCE, 1, 0);
        buckets.set(bucket, new BucketSetting.Locks(new ObjectLock(true, day)));
        bucket = group.bucket("vault");
    }

    private void assertAllAreSafe(String... keys) throws Exception {
        finish(locker);
        assertThat(keys).allSatisfy(key -> assertThat(volumes(head(key))).containsExactly(COPIES));
        assertThat(waitingLocks()).isEmpty();
    }

    private static void onePass(Step job) throws Exception {
        for (int steps = 0; job.run() == Step.Progress.MORE; steps++) {
            assertThat(steps).as("the pass ends").isLessThan(1000);
        }
    }

    /** Acts once, when the remote has taken an object. */
    private void duringTheNextUpload(Job.Pass action) {
        remote.afterPut = () -> {
            remote.afterPut = () -> {};
            assertThatCode(action::run).doesNotThrowAnyException();
        };
    }

    @Test
    void aLockThatIsExtendedDuringTheUploadOfItsVersionReachesTheRemoteCopy() throws Exception {
        putLocked("k");
        transition("k", tier(true));
        duringTheNextUpload(() -> {
            change(head("k"), retention(UNTIL + 1000));
            finish(locker);
        });
        onePass(mover);
        assertThat(remote.locks.values()).containsOnly(new TierLock(true, UNTIL, false));

        finish(locker);

        assertThat(remote.locks.values()).containsOnly(new TierLock(true, UNTIL + 1000, false));
    }

    @Test
    void aLockDuringAPausedRecallBringsTheBytesBack() throws Exception {
        StorageClass cold = tier(false);
        putIn(cold, "k");
        tiers.setState(cold, StorageClass.State.RECALLING);
        finish(upkeep);
        finish(locker);
        assertThat(ClassMark.of(head("k").attributes())).isEqualTo(ClassMark.NONE);
        assertThat(volumes(head("k"))).containsExactly(cold.id());

        change(head("k"), RETENTION);

        assertAllAreSafe("k");
    }

    @Test
    void versionsThatAreBornLockedWithBytesOfATierGetThemBack() throws Exception {
        StorageClass cold = tier(false);
        putIn(cold, "source");
        putIn(cold, "log");
        UploadId copied = upload(bucket, "parts", bytes(LARGE));
        Payload shared =
                new Payload.Shared(ref(bucket), "source", head("source").version(), 0, LARGE);
        group.execute(
                GROUP, new UploadCommand.PutPart(ref(bucket), "parts", copied, 3, "0".repeat(32), LARGE, null, shared));
        lockNewVersions();

        put(bucket, "fresh", LARGE);
        complete(bucket, "fresh parts", upload(bucket, "fresh parts", bytes(LARGE)));
        complete(bucket, "parts", copied);
        share(bucket, "source", bucket, "copy");
        compose(bucket, "composed", "source", "log");
        append(bucket, "log", LARGE);

        assertThat(waitingLocks()).containsExactly("parts", "copy", "composed", "log");
        assertAllAreSafe("parts", "copy", "composed", "log");
    }

    /** The job would read the pieces of every earlier version after each append, and other locks would wait for that. */
    @Test
    void anAppendWaitsForTheJobOnlyIfItsKeyMayHaveBytesInATier() throws Exception {
        StorageClass cold = tier(false);
        putIn(cold, "recalled");
        tiers.setState(cold, StorageClass.State.RECALLING);
        finish(upkeep);
        assertThat(ClassMark.of(head("recalled").attributes())).isEqualTo(ClassMark.NONE);
        lockNewVersions();

        for (int i = 0; i < 3; i++) {
            append(bucket, "log", LARGE);
        }
        append(bucket, "recalled", LARGE);

        assertThat(waitingLocks()).containsExactly("recalled");
        assertAllAreSafe("recalled");
    }

    @Test
    void anUnfinishedUploadWithPartsInATierKeepsNoLockOfItsKeyWaiting() throws Exception {
        StorageClass cold = tier(false);
        putIn(cold, "k");
        ObjectAttributes locked =
                head("k").attributes().withLock(new VersionLock(RetentionMode.COMPLIANCE, UNTIL, false));
        UploadId copy = UploadId.create(System.currentTimeMillis(), random);
        Payload shared = new Payload.Shared(ref(bucket), "k", head("k").version(), 0, LARGE);
        group.execute(GROUP, new UploadCommand.CreateUpload(ref(bucket), "k", copy, OWNER, OWNER, locked, null, null));
        group.execute(GROUP, new UploadCommand.PutPart(ref(bucket), "k", copy, 1, "0".repeat(32), LARGE, null, shared));

        change(head("k"), RETENTION);
        assertAllAreSafe("k");

        complete(bucket, "k", copy);
        assertThat(waitingLocks()).containsExactly("k");
        assertAllAreSafe("k");
    }

    @Test
    void aLockWaitsUntilItsBytesAreBackAlthoughANewVersionSpoilsTheirMove() throws Exception {
        putIn(tier(false), "k");
        ObjectVersion locked = head("k");
        change(locked, RETENTION);
        onePass(locker);
        Payload newer = stored(bucket, bytes(LARGE), null, false);
        remote.fails = () -> {
            remote.fails = () -> false;
            put(bucket, "k", LARGE, newer);
            return false;
        };

        onePass(locker);
        assertThat(waitingLocks()).containsExactly("k");

        assertAllAreSafe();
        assertThat(volumes(locked)).containsExactly(COPIES);
    }

    @Test
    void aBacklogOfOtherMovesCostsTheJobNothing() throws Exception {
        StorageClass cold = tier(false);
        for (int i = 0; i < 5; i++) {
            put(bucket, "k" + i, SMALL);
            transition("k" + i, cold);
        }
        int before = group.calls().size();

        finish(locker);

        assertThat(group.calls().stream().skip(before)).noneMatch(call -> call.message() instanceof FindRuns);
    }

    @Test
    void aLockThatCannotBeFollowedKeepsItsAgeAndTheEndpointOfTheRemote() throws Exception {
        StorageClass cold = tier(false);
        putIn(cold, "k");
        putIn(cold, "open");
        assertThat(tiers.mayMove(cold, "https://elsewhere", "KEY")).isTrue();

        change(head("k"), RETENTION);
        long first = group.ask(GROUP, new TierQuery.ListNewLocks(new ListRevisits(null, 1)))
                .revisits()
                .getFirst()
                .sequence();
        assertThat(tiers.mayMove(cold, "https://elsewhere", "KEY")).isFalse();
        remote.denied.addAll(remote.extents());
        assertThatThrownBy(() -> finish(locker)).hasMessageContaining("'k' could not be copied");
        change(head("k"), retention(UNTIL + 1000));

        assertThat(group.ask(GROUP, new TierQuery.ListNewLocks(new ListRevisits(null, 1)))
                        .revisits())
                .containsExactly(new Revisit(bucket.id(), "k", first));
        assertThat(tiers.mayMove(cold, "https://elsewhere", "KEY")).isFalse();

        remote.denied.clear();
        assertAllAreSafe("k");
        assertThat(tiers.mayMove(cold, "https://elsewhere", "KEY")).isTrue();
    }

    @Test
    void locksThatKeepFailingHoldUpNoLaterOne() throws Exception {
        StorageClass cold = tier(false);
        putIn(cold, "lost");
        remote.objects.keySet().removeAll(remote.extents());
        putIn(cold, "k");
        for (int i = 0; i <= TierCommand.MAX_KEYS; i++) {
            change(head("lost"), retention(UNTIL + i));
        }
        change(head("k"), RETENTION);

        for (int round = 0; round < 3; round++) {
            assertThatThrownBy(() -> onePass(locker)).hasMessageContaining("'lost' could not be copied");
        }

        assertThat(volumes(head("k"))).containsExactly(COPIES);
        assertThat(waitingLocks()).containsOnly("lost");
    }
}
