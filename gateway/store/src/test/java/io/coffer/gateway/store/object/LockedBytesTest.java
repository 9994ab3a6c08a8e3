package io.coffer.gateway.store.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Sites;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.VolumeId;
import io.coffer.common.job.JobKind;
import io.coffer.common.metadata.bucket.BucketCommand;
import io.coffer.common.metadata.bucket.HoldDuration;
import io.coffer.common.metadata.bucket.ProtectionCommand;
import io.coffer.common.metadata.bucket.RetentionMode;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.EventHold;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.VersionChange;
import io.coffer.common.metadata.rewrite.ConversionProgress;
import io.coffer.common.metadata.rewrite.FindRuns;
import io.coffer.common.metadata.rewrite.FoundRun;
import io.coffer.common.metadata.rewrite.RewriteCommand;
import io.coffer.common.metadata.rewrite.RunReplacement;
import io.coffer.common.metadata.tier.StorageClass;
import io.coffer.common.metadata.tier.TierUsage;
import io.coffer.gateway.store.rewrite.Rewrites;
import io.coffer.gateway.store.tier.LockSettings;
import io.coffer.gateway.store.tier.TierLock;
import io.coffer.gateway.store.tier.TierLocks;
import io.coffer.gateway.store.tier.TierObject;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** The bytes of locked versions under conversions and storage classes. */
class LockedBytesTest extends LockFixture {

    /** Ends with the rescue, because the sweep after it reads objects at random. */
    private void takeOver(StorageClass tier) throws Exception {
        tiers.claim(tier, true);
        for (int steps = 0; tiers.stateOf(tier).claim().rescuing(); steps++) {
            assertThat(steps).as("the rescue ends").isLessThan(1000);
            upkeep.run();
        }
    }

    @Test
    void theRulesMoveNoLockedRunForASenderThatHasNotCheckedThePlace() throws Exception {
        putLocked("k");
        FoundRun run = group.ask(
                        GROUP, new FindRuns(ref(bucket), "k", ByteBuffer.allocate(0), Long.MAX_VALUE, false, 1))
                .runs()
                .getFirst();
        ExtentSlice stored = ((DataRun.ExtentRun) run.stored()).slice();
        RunReplacement unchecked = new RunReplacement(
                run.position(),
                RunReplacement.fingerprint(run.stored()),
                stored.codedAs(stored.extent().successor(System.currentTimeMillis(), random), ONE_COPY),
                false);

        assertThat(group.execute(GROUP, new RewriteCommand.ReplaceRuns(ref(bucket), true, List.of(unchecked)))
                        .count())
                .isZero();
        assertThat(volumes(head("k"))).containsExactly(COPIES);
    }

    @Test
    void aLockedVersionLosesTheClassOfATierThatTheHostsDoNotName() throws Exception {
        byte[] bytes = putLocked("k");
        transition("k", tier(false));
        finish(mover);

        assertThat(remote.notes).containsOnlyKeys("coffer-tier.json");
        assertStaysInCluster("k", bytes);
    }

    @Test
    void aVersionThatIsLockedWhileItMovesStays() throws Exception {
        byte[] bytes = put(bucket, "k", LARGE);
        transition("k", tier(false));
        remote.afterPut = () -> change(head("k"), new VersionChange.LegalHold(true));
        finish(mover);

        assertThat(remote.reads.get()).as("it was uploaded").isPositive();
        assertStaysInCluster("k", bytes);
    }

    @Test
    void aVersionThatIsLockedInATierComesBackToNoLessThanTheStoresOwnProtection() throws Exception {
        byte[] bytes = put(bucket, "k", LARGE);
        transition("k", tier(false));
        finish(mover);
        convert("replica-1", converter);

        change(head("k"), RETENTION);
        finish(mover);

        assertStaysInCluster("k", bytes);
    }

    @Test
    void aNamedTierLocksItsCopyForAsLongAsAnyVersionThatSharesIt() throws Exception {
        StorageClass vault = tier(true);
        putLocked("k");
        share(bucket, "k", bucket, "copy");
        transition("k", vault);
        finish(mover);
        assertThat(volumes(head("k"))).containsExactly(vault.id());
        assertThat(remote.locks.values()).containsOnly(new TierLock(true, UNTIL, false));

        change(head("k"), new VersionChange.LegalHold(true));
        finish(mover);
        assertThat(remote.locks.values()).containsOnly(new TierLock(true, UNTIL, true));

        change(head("copy"), retention(UNTIL + 1));
        transition("copy", vault);
        finish(mover);
        assertThat(slices(bucket, "copy")).isEqualTo(slices(bucket, "k"));
        assertThat(remote.locks.values()).containsOnly(new TierLock(true, UNTIL + 1000, true));
        assertThat(remote.locks.keySet()).containsExactlyInAnyOrderElementsOf(remote.extents());
    }

    @Test
    void aTieredVersionComesBackForItsLockWhileOtherMovesArePaused() throws Exception {
        StorageClass cold = tier(false);
        byte[] bytes = put(bucket, "k", LARGE);
        transition("k", cold);
        finish(mover);
        put(bucket, "waiting", LARGE);
        transition("waiting", cold);

        change(head("k"), RETENTION);
        finish(locker);
        remote.objects.keySet().removeAll(remote.extents());

        assertHas(bucket, "k", bytes);
        assertThat(volumes(head("waiting"))).containsExactly(COPIES);
        finish(mover);
        assertThat(volumes(head("waiting"))).containsExactly(cold.id());
    }

    @Test
    void aNamedTierFollowsEachLockWhileOtherMovesArePausedOrTheJobFails() throws Exception {
        put(bucket, "k", LARGE);
        transition("k", tier(true));
        finish(mover);

        change(head("k"), RETENTION);
        finish(locker);
        assertThat(remote.locks.values()).containsOnly(new TierLock(true, UNTIL, false));

        change(head("k"), retention(UNTIL + 1000));
        remote.fails = () -> true;
        assertThatThrownBy(() -> finish(locker)).hasMessageContaining("bucket vault");
        remote.fails = () -> false;
        tiers.claim(tiers.classes().all().getFirst(), false);
        finish(locker);
        assertThat(remote.locks.values()).containsOnly(new TierLock(true, UNTIL + 1000, false));
    }

    @Test
    void anEventHoldInComplianceModeKeepsItsVersionOutOfANamedTierUntilItsRelease() throws Exception {
        StorageClass vault = tier(true);
        EventHold hold = EventHold.on(new HoldDuration(30, 0));
        byte[] bytes = put(bucket, "k", LARGE);
        transition("k", vault);
        finish(mover);

        change(head("k"), new VersionChange.Retention(RetentionMode.COMPLIANCE, 0, hold, false));
        finish(mover);
        assertStaysInCluster("k", bytes);

        change(head("k"), new VersionChange.Retention(RetentionMode.COMPLIANCE, 0, EventHold.OFF, false));
        transition("k", vault);
        finish(mover);
        assertThat(volumes(head("k"))).containsExactly(vault.id());
        assertThat(remote.locks.values()).singleElement().satisfies(lock -> {
            assertThat(lock.compliance()).isTrue();
            assertThat(lock.untilMillis())
                    .isGreaterThanOrEqualTo(head("k").attributes().lock().untilMillis());
        });
    }

    @Test
    void anEventHoldInGovernanceModeBecomesALegalHoldInANamedTier() throws Exception {
        put(bucket, "k", LARGE);
        EventHold hold = EventHold.on(new HoldDuration(30, 0));
        change(head("k"), new VersionChange.Retention(RetentionMode.GOVERNANCE, UNTIL, hold, false));
        transition("k", tier(true));
        finish(mover);

        assertThat(remote.locks.values()).containsOnly(new TierLock(false, UNTIL, true));
    }

    @Test
    void aConversionToAWeakPolicyWithSitesGivesLockedBytesFromATierTheStoresOwnAndEnds() throws Exception {
        byte[] bytes = put(bucket, "k", LARGE);
        transition("k", tier(false));
        finish(mover);
        ProtectionScheme one = new ProtectionScheme.Replicated(1);
        ProtectionPolicy here = new ProtectionPolicy("here", one, one, 0, null, Sites.parse("s"));
        group.execute(new ProtectionCommand.CreatePolicy(here));
        group.given()
                .volume(new Volume(
                        new VolumeId(4),
                        1,
                        here.kindFor(LARGE).toString(),
                        one,
                        Volume.State.OPEN,
                        members.subList(0, 1)));
        maps.refresh();
        change(head("k"), RETENTION);

        convert("here", converter);

        assertThat(progress().stage()).isEqualTo(ConversionProgress.Stage.CONVERTED);
        assertThat(progress().lockedBytes()).isEqualTo(LARGE);
        assertThat(volumes(head("k"))).containsExactly(COPIES);
        finish(locker);
        assertThat(waitingLocks()).isEmpty();
        assertHas(bucket, "k", bytes);
    }

    @Test
    void aTakeOverReplacesLockedBytesOnlyIfTheRemoteLacksThem() throws Exception {
        StorageClass vault = tier(true);
        byte[] bytes = putLocked("k");
        transition("k", vault);
        finish(mover);
        List<ExtentSlice> before = slices(bucket, "k");
        ExtentSlice slice = before.getFirst();
        TierObject written = TierObject.of(slice);
        TierObject added =
                new TierObject(slice.extent().successor(System.currentTimeMillis(), random), written.length());
        remote.objects.put(added.name(), remote.objects.get(written.name()));

        remote.denied.add(written.name());
        Logger rescue = (Logger) LoggerFactory.getLogger("io.coffer.gateway.store.rewrite.Rescue");
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        rescue.addAppender(log);
        try {
            takeOver(vault);
        } finally {
            rescue.detachAppender(log);
        }
        assertThat(slices(bucket, "k")).isEqualTo(before);
        assertThat(log.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .anyMatch(line -> line.contains("a locked version of vault/k cannot be read"));

        remote.denied.clear();
        remote.objects.remove(written.name());
        takeOver(vault);
        assertHas(bucket, "k", bytes);
    }

    @Test
    void onlyATakeOverAcceptsABucketWhoseVersionsCannotBeUsed() throws Exception {
        StorageClass.Tier place = new StorageClass.Tier("r", "b", "", "", false);
        remote.hasObjectLock = true;
        remote.isNamedInSettings = true;
        remote.obstacleToVersions = "its key may not delete versions";
        assertThatThrownBy(() -> tiers.define("COLD", "", place, false)).hasMessage(remote.obstacleToVersions);

        StorageClass cold = tiers.define("COLD", "", place, true);
        tiers.claim(cold, true);
        assertThat(tiers.classes().all()).singleElement().satisfies(defined -> {
            assertThat(defined.tier()).isEqualTo(place);
            assertThat(defined.takesLocked()).isFalse();
        });
        assertThat(tiers.own(cold).id()).isEqualTo(cold.id());

        remote.obstacleToVersions = "";
        tiers.claim(cold, true);
        assertThat(tiers.classes().all()).allMatch(StorageClass::takesLocked);
    }

    @Test
    void theFirstSearchForLockedVersionsIsRepeatedSoon() throws Exception {
        put(bucket, "k", LARGE);
        transition("k", tier(false));
        finish(mover);
        finish(search);
        assertThat(TierLocks.stored(metadata).read().value().values())
                .singleElement()
                .matches(found -> !found.exposes());

        // A group that has only now reached the cluster's version shows its locks in the same way.
        change(head("k"), RETENTION);
        ahead = ahead.plusMinutes(2);
        finish(search);
        assertThat(TierLocks.stored(metadata).read().value().values())
                .singleElement()
                .matches(TierLocks::exposes);
    }

    @Test
    void neitherAPauseNorAForcedDeletionHidesLockedVersionsFromTheSearch() throws Exception {
        StorageClass cold = tier(false);
        put(bucket, "k", LARGE);
        transition("k", cold);
        finish(mover);
        change(head("k"), RETENTION);
        group.execute(new BucketCommand.BeginPurge(bucket.id()));
        group.execute(
                GROUP,
                new ObjectCommand.PurgePartition(
                        bucket.id(), bucket.partitions().getFirst().id(), ByteBuffer.allocate(0), 1, 0));

        finish(search);

        assertThat(TierLocks.stored(metadata).read().value().values())
                .singleElement()
                .matches(TierLocks::exposes);
        assertThat(JobKind.LOCK_SEARCH.isPausable()).isFalse();
        tiers.forget(cold);
        finish(search);
        assertThat(TierLocks.stored(metadata).read().value())
                .as("the result ends with its class")
                .isEmpty();
    }

    @Test
    void aTierThatCannotLockGetsNoLockedVersionAndTheMoveFails() throws Exception {
        putLocked("k");
        transition("k", tier(true));
        remote.hasObjectLock = false;

        assertThatThrownBy(() -> finish(mover)).hasMessageContaining("cannot be locked");
        assertThat(volumes(head("k"))).containsExactly(COPIES);
        assertThat(remote.extents()).isEmpty();
    }

    @Test
    void lockedVersionsInATierAreReportedUntilTheHostsNameIt() throws Exception {
        StorageClass vault = tier(true);
        byte[] bytes = putLocked("k");
        put(bucket, "open", LARGE);
        transition("k", vault);
        transition("open", vault);
        finish(mover);
        finish(locker);
        // An earlier release has left the same.
        remote.locks.clear();
        remote.isNamedInSettings = false;

        finish(search);
        assertThat(TierLocks.stored(metadata).read().value().values())
                .singleElement()
                .satisfies(found -> {
                    assertThat(found.exposes()).isTrue();
                    assertThat(found.versions()).isEqualTo(1);
                    assertThat(found.examples()).containsExactly("vault/k");
                });
        assertThat(tiers.mayMove(tiers.classes().all().getFirst(), "https://elsewhere", "KEY"))
                .isFalse();
        assertHas(bucket, "k", bytes);

        remote.isNamedInSettings = true;
        finish(search);
        finish(locker);
        assertThat(TierLocks.stored(metadata).read().value().values()).noneMatch(TierLocks::exposes);
        assertThat(remote.locks).hasSize(slices(bucket, "k").size());
    }

    @Test
    void aWeakerPolicyTakesOnlyTheUnlockedOfTheVersionsThatShareBytes() throws Exception {
        byte[] bytes = putLocked("k");
        share(bucket, "k", bucket, "copy");
        append(bucket, "log", LARGE);
        append(bucket, "log", LARGE);
        ObjectVersion older = head("log");
        change(older, RETENTION);
        append(bucket, "log", LARGE);

        convert("replica-1", converter);

        assertThat(List.of(head("k"), older))
                .allSatisfy(version -> assertThat(volumes(version)).containsExactly(COPIES));
        assertThat(List.of(head("copy"), head("log")))
                .allSatisfy(version -> assertThat(volumes(version)).containsExactly(ONE_COPY));
        assertThat(progress().stage()).isEqualTo(ConversionProgress.Stage.CONVERTED);
        assertThat(progress().lockedBytes()).isGreaterThanOrEqualTo(3L * LARGE);
        reclaim();
        assertHas(bucket, "k", bytes);
    }

    @Test
    void aWeakerClassLeavesLockedBytesInPlace() throws Exception {
        putLocked("k");
        transition("k", tiers.define("THIN", "replica-1", null, false));
        finish(mover);

        assertThat(volumes(head("k"))).containsExactly(COPIES);
        assertThat(tiers.usage(0)).isEqualTo(TierUsage.NONE);
        assertThat(rewrites.metrics().value("coffer.locked.kept.bytes")).isEqualTo(LARGE);
    }

    @Test
    void anEqualProtectionTakesLockedVersionsAlsoIntoPacks() throws Exception {
        putLocked("large");
        for (int i = 0; i < 8; i++) {
            put(bucket, "small" + i, SMALL);
            change(head("small" + i), RETENTION);
        }

        convert("ec-4+2", converter);
        ahead = ahead.plusHours(2);
        finish(rewrites.packing(() -> hash -> true, Duration.ofHours(1)));

        assertThat(List.of("large", "small0"))
                .allSatisfy(key -> assertThat(volumes(head(key))).containsExactly(CODED));
        assertThat(progress().lockedBytes()).isZero();
    }

    @Test
    void theHostsCanAllowAWeakerProtection() throws Exception {
        putLocked("k");
        Rewrites allowing = new Rewrites(
                metadata,
                maps,
                buckets,
                writer,
                tiers,
                keyStore,
                new LockSettings(List.of(), true, new LockSettings().longestWindow(), Optional.empty(), true, ""),
                Runnable::run,
                InstantSource.system());

        convert("replica-1", allowing.conversion(() -> hash -> true));

        assertThat(volumes(head("k"))).containsExactly(ONE_COPY);
        assertThat(progress().lockedBytes()).isZero();
    }
}
