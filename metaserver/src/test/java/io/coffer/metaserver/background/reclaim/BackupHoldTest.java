package io.coffer.metaserver.background.reclaim;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Sites;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskClass;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.VersionId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.ProtectionCommand;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.cluster.BackupMarks;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.metadata.encryption.Seal;
import io.coffer.common.metadata.object.ByteSelection;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.Packing;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.reclaim.ReclaimCommand;
import io.coffer.common.metadata.reclaim.ReclaimQuery;
import io.coffer.common.metadata.rewrite.FindRuns;
import io.coffer.common.metadata.rewrite.FoundRun;
import io.coffer.common.metadata.rewrite.RewriteCommand;
import io.coffer.common.metadata.rewrite.RunReplacement;
import io.coffer.common.metadata.tier.ClassChange;
import io.coffer.common.metadata.tier.ClassMark;
import io.coffer.common.metadata.tier.TierCommand;
import io.coffer.common.time.ManualTime;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.memory.Interceptor;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class BackupHoldTest extends BackupHoldFixture {
    @Test
    void replacedBytesStayUntilANewerBackupIsComplete() throws Exception {
        ExtentId named = put();
        backUp();
        ExtentId current = put();
        pass(Duration.ofDays(6));
        assertThat(stored()).containsOnly(named, current);
        assertBytes(LENGTH, 0);

        Map<GroupId, Long> newer = backups.beginKeeping();
        pass(GRACE);
        assertThat(stored()).containsOnly(named, current);
        assertBytes(LENGTH, 0);

        backups.finishKeeping(newer);
        pass(Duration.ZERO);
        pass(Duration.ZERO);
        assertThat(stored()).containsOnly(current);
        assertBytes(0, 0);
    }

    @Test
    void theFirstBackupKeepsItsBytesWhileItRuns() throws Exception {
        ExtentId named = put();
        backups.beginKeeping();
        put();
        pass(Duration.ofHours(1));
        assertThat(stored()).contains(named);
    }

    @Test
    void aBackupThatBeginsDuringAStepOfTheReclaimerKeepsItsBytes() throws Exception {
        ExtentId named = put();
        long later = time.millis() + Duration.ofHours(1).toMillis();
        metadata.intercept(Interceptor.before(call -> {
                    metadata.given()
                            .document(
                                    ValueNames.BACKUP_MARKS,
                                    BackupMarks.NONE
                                            .begin(Map.of(ONE, time.millis()))
                                            .encode());
                    put();
                    time.advance(Duration.ofMinutes(20));
                    metadata.execute(ONE, new ReclaimCommand.ReleaseParts(10));
                })
                .times(1)
                .when(call -> call.message() instanceof ReclaimQuery.DueExtents));

        new Reclaimer(
                        calls,
                        new Chunks(cluster, Runnable::run, Duration.ZERO),
                        cluster.groups,
                        new ManualTime(later),
                        hold,
                        List::of)
                .run();

        assertThat(cluster.released(ONE)).containsExactly(named);
        assertThat(stored()).contains(named);
    }

    @Test
    void nothingIsKeptForABackupThatIsTooOld() throws Exception {
        put();
        backUp();
        put();
        pass(Duration.ofDays(7));
        assertThat(stored()).hasSize(1);

        ExtentId current = put();
        pass(GRACE);
        assertThat(stored()).containsOnly(current);
    }

    @Test
    void nothingIsKeptIfTheSettingIsZero() throws Exception {
        hold = new BackupHold(calls, new BackupRetention(Duration.ZERO, 10));
        put();
        backUp();
        ExtentId current = put();
        pass(GRACE);
        assertThat(stored()).containsOnly(current);
    }

    @Test
    void keptBytesAreGivenUpOnlyWhenNoVolumeOfAKindHasRoom() throws Exception {
        metadata.given().volume(volume(2, SECOND));
        ExtentId named = put();
        backUp();
        ExtentId current = put();
        cluster.report(FIRST, Disk.State.HEALTHY, 99);
        cluster.report(SECOND, Disk.State.HEALTHY, 100);
        pass(GRACE);
        assertThat(stored()).containsOnly(named, current);

        cluster.report(SECOND, Disk.State.READ_ONLY, 0);
        pass(Duration.ZERO);
        assertThat(stored()).containsOnly(current);
        assertBytes(0, LENGTH);
    }

    @Test
    void aShortageCostsOnlyTheOldestBytesThatEndIt() throws Exception {
        List<ExtentId> extents = new ArrayList<>(List.of(put()));
        backUp();
        for (int i = 0; i < 5; i++) {
            time.advance(Duration.ofSeconds(1));
            extents.add(put());
        }
        pass(GRACE);
        cluster.report(FIRST, Disk.State.READ_ONLY, 0);
        reclaim();
        reclaim();
        assertThat(stored()).as("before the disk is reported again").hasSameElementsAs(extents.subList(2, 6));

        cluster.report(FIRST, Disk.State.HEALTHY, 2 * LENGTH);
        pass(ReclaimLimits.FREED_SPACE_REPORTED);
        assertThat(stored()).hasSameElementsAs(extents.subList(2, 6));

        cluster.report(FIRST, Disk.State.HEALTHY, 50);
        reclaim();
        assertThat(stored()).hasSameElementsAs(extents.subList(3, 6));
        pass(ReclaimLimits.FREED_SPACE_REPORTED);
        assertThat(stored()).as("writes have taken the space").hasSameElementsAs(extents.subList(4, 6));
    }

    private ExtentSlice extent(GroupId group, Volume volume) {
        ExtentId extent = ExtentId.create(metadata.birthMillis(time.millis()), random);
        cluster.write(volume, extent);
        return new ExtentSlice(extent, volume.id(), group, LENGTH, 0, LENGTH);
    }

    private ExtentSlice put(GroupId group, String key, Volume volume) {
        ExtentSlice slice = extent(group, volume);
        metadata.execute(
                group,
                TestGroup.put(
                        key, LENGTH, new Payload.Extents(List.of(slice)), WriteCondition.NONE, Versioning.UNVERSIONED));
        return slice;
    }

    /** Replaces an object with an inline one. */
    private void discard(String key) {
        metadata.execute(ONE, TestGroup.put(key, "x"));
        time.advance(Duration.ofSeconds(1));
    }

    /** Moves the runs of some keys with one command. */
    private void move(GroupId group, Map<String, ExtentSlice> successors) {
        List<RunReplacement> replacements = new ArrayList<>();
        successors.forEach((key, successor) -> {
            FoundRun run = metadata.ask(
                            group,
                            new FindRuns(TestGroup.PARTITION, key, ByteBuffer.allocate(0), Long.MAX_VALUE, false, 1))
                    .runs()
                    .getFirst();
            replacements.add(
                    new RunReplacement(run.position(), RunReplacement.fingerprint(run.stored()), successor, false));
        });
        assertThat(metadata.execute(group, new RewriteCommand.ReplaceRuns(TestGroup.PARTITION, true, replacements))
                        .count())
                .isEqualTo(successors.size());
    }

    private ExtentSlice copyOf(ExtentSlice slice, VolumeId volume) {
        ExtentId id = new ExtentId(
                ExtentId.create(metadata.birthMillis(time.millis()), random).high(), slice.origin());
        return new ExtentSlice(id, volume, slice.owner(), LENGTH, 0, LENGTH);
    }

    /** Puts the objects NAME0 and NAME1 into one pack, and returns their slices. */
    private List<ExtentSlice> pack(String name) {
        ExtentId pack = extent(ONE, VOLUME).extent();
        List<ExtentSlice> slices = IntStream.range(0, 2)
                .mapToObj(i -> new ExtentSlice(
                        pack,
                        VOLUME.id(),
                        ONE,
                        LENGTH,
                        0,
                        LENGTH,
                        Seal.NONE,
                        null,
                        0,
                        new Packing(
                                3 * LENGTH,
                                (i + 1) * LENGTH,
                                put(ONE, name + i, VOLUME).origin())))
                .toList();
        move(ONE, Map.of(name + 0, slices.get(0), name + 1, slices.get(1)));
        return slices;
    }

    /** Makes the first disk short by less than one extent. */
    private void giveUpOne() throws Exception {
        time.advance(ReclaimLimits.FREED_SPACE_REPORTED);
        cluster.report(FIRST, Disk.State.HEALTHY, 50);
        reclaim();
    }

    @Test
    void aClassThatOverflowsDropsOnlyItsReplacedCopies() throws Exception {
        DiskClass flash = new DiskClass("flash");
        Volume small = onSecondDisk("replica-1~flash");
        metadata.execute(new NodeCommand.SetDiskClass(SECOND, flash));
        metadata.given().volume(small);
        define("mixed", DiskClass.DEFAULT, flash);
        ExtentSlice large = put(ONE, "large", VOLUME);
        ExtentSlice deleted = put(ONE, "deleted", small);
        ExtentSlice packed = put(ONE, "packed", small);
        backUp();
        List.of("large", "deleted").forEach(this::discard);
        move(ONE, Map.of("packed", copyOf(packed, VOLUME.id())));
        pass(GRACE);
        assertThat(cluster.released(ONE)).hasSize(3);

        for (long free : new long[] {300, 0}) {
            cluster.report(SECOND, Disk.State.HEALTHY, free);
            reclaim();
            assertThat(cluster.released(ONE)).containsOnly(large.extent(), deleted.extent());
            assertBytes(2 * LENGTH, 0);
        }

        define("fast", flash, flash);
        reclaim();
        assertThat(cluster.released(ONE)).containsOnly(large.extent());
    }

    private static Volume onSecondDisk(String kind) {
        return new Volume(
                new VolumeId(2), 1, kind, VOLUME.scheme(), Volume.State.OPEN, List.of(new Member(NODE, SECOND)));
    }

    private void define(String name, DiskClass large, DiskClass small) {
        metadata.execute(new ProtectionCommand.CreatePolicy(new ProtectionPolicy(
                name, VOLUME.scheme(), VOLUME.scheme(), 1 << 18, null, Sites.ANY, false, large, small)));
    }

    @Test
    void aShortageCostsNothingInATierOrOnOtherDisks() throws Exception {
        Volume elsewhere = onSecondDisk("replica-2");
        metadata.given().volume(elsewhere);
        ExtentSlice tiered = put(ONE, "tiered", VOLUME);
        ClassMark cold = new ClassMark(VolumeId.ofTier(1).value(), false);
        VersionId version = metadata.ask(
                        ONE,
                        new ObjectQuery.GetObject(
                                TestGroup.PARTITION, "tiered", VersionSelector.LATEST, ByteSelection.NONE))
                .version()
                .version();
        metadata.execute(
                ONE,
                new TierCommand.SetClasses(
                        TestGroup.PARTITION, List.of(new ClassChange("tiered", version, 0, cold, "COLD"))));
        ExtentSlice remote = copyOf(tiered, VolumeId.ofTier(1));
        move(ONE, Map.of("tiered", remote));
        ExtentSlice other = put(ONE, "other", elsewhere);
        put(ONE, "here", VOLUME);
        pass(GRACE);
        backUp();
        List.of("tiered", "other", "here").forEach(this::discard);
        pass(GRACE);

        giveUpOne();
        giveUpOne();

        assertThat(stored()).isEmpty();
        assertThat(cluster.released(ONE)).containsExactlyInAnyOrder(remote.extent(), other.extent());
        assertBytes(2 * LENGTH, LENGTH);
    }

    @Test
    void theReplacedCopiesOfAllGroupsGoBeforeAnOlderDeletedObject() throws Exception {
        metadata.execute(
                TWO,
                TestValues.openPartition(
                        TestGroup.BUCKET, new Partition(TestGroup.PARTITION.partition(), "", "", TWO, 1)));
        ExtentSlice deleted = put(ONE, "deleted", VOLUME);
        ExtentSlice near = put(ONE, "converted", VOLUME);
        ExtentSlice far = put(TWO, "converted", VOLUME);
        backUp();
        discard("deleted");
        pass(GRACE);
        move(ONE, Map.of("converted", copyOf(near, VOLUME.id())));
        move(TWO, Map.of("converted", copyOf(far, VOLUME.id())));
        pass(GRACE);

        cluster.leads = ONE::equals;
        giveUpOne();
        giveUpOne();
        assertThat(stored()).containsOnly(deleted.extent(), far.extent());

        cluster.leads = _ -> true;
        giveUpOne();
        assertThat(stored()).containsOnly(deleted.extent());

        giveUpOne();
        assertThat(stored()).isEmpty();
    }

    /** Deletes an object after a backup, and then replaces the copy of another one in a second group. */
    private List<ExtentId> deleteAndConvert() throws Exception {
        metadata.execute(
                TWO,
                TestValues.openPartition(
                        TestGroup.BUCKET, new Partition(TestGroup.PARTITION.partition(), "", "", TWO, 1)));
        ExtentSlice deleted = put(ONE, "deleted", VOLUME);
        ExtentSlice converted = put(TWO, "converted", VOLUME);
        backUp();
        discard("deleted");
        pass(GRACE);
        move(TWO, Map.of("converted", copyOf(converted, VOLUME.id())));
        return List.of(deleted.extent(), converted.extent());
    }

    @Test
    void deletedObjectsStayWhileTheReplacedCopiesThatEndAShortageAreInTheirGracePeriod() throws Exception {
        List<ExtentId> both = deleteAndConvert();

        giveUpOne();
        assertThat(stored()).hasSameElementsAs(both);
        time.advance(GRACE);
        giveUpOne();
        assertThat(stored()).as("before their release").hasSameElementsAs(both);
        pass(Duration.ZERO);
        assertThat(stored()).containsOnly(both.getFirst());

        giveUpOne();
        assertThat(stored()).as("no further space is expected").isEmpty();
    }

    @Test
    void deletedObjectsStayUntilTheMapShowsTheSpaceThatAnotherServerHasFreed() throws Exception {
        List<ExtentId> both = deleteAndConvert();
        giveUpOne();
        BackupHold waiting = hold;
        hold = new BackupHold(calls, new BackupRetention());
        pass(GRACE);

        hold = waiting;
        reclaim();
        assertThat(stored()).containsOnly(both.getFirst());

        giveUpOne();
        assertThat(stored()).as("the shortage has lasted").isEmpty();
    }

    @Test
    void aDiskThatRefusesWritesDoesNotWaitForReplacedCopies() throws Exception {
        List<ExtentId> both = deleteAndConvert();

        cluster.report(FIRST, Disk.State.READ_ONLY, 0);
        reclaim();

        assertThat(stored()).containsOnly(both.getLast());
    }

    @Test
    void deletedObjectsDoNotWaitForTooFewReplacedCopies() throws Exception {
        hold = new BackupHold(calls, new BackupRetention(Duration.ofDays(7), 16));
        List<ExtentId> both = deleteAndConvert();

        giveUpOne();

        assertThat(stored()).containsOnly(both.getLast());
    }

    @Test
    void aRepackedPackCountsAsDeletedIfItHoldsAnObjectThatWasDeletedSinceTheBackup() throws Exception {
        List<ExtentSlice> needed = pack("needed");
        List<ExtentSlice> spare = pack("spare");
        discard("spare0");
        pass(GRACE);
        backUp();
        discard("needed0");
        move(ONE, Map.of("needed1", copyOf(needed.get(1), VOLUME.id())));
        pass(GRACE);
        move(ONE, Map.of("spare1", copyOf(spare.get(1), VOLUME.id())));
        pass(GRACE);

        giveUpOne();

        assertThat(stored()).containsOnly(needed.getFirst().extent());
    }

    @Test
    void aDiskThatIsMountedReadOnlyIsNoShortage() throws Exception {
        ExtentId named = put();
        backUp();
        ExtentId current = put();
        cluster.report(FIRST, Disk.State.READ_ONLY, 900);
        pass(GRACE);
        assertThat(stored()).containsOnly(named, current);
    }

    @Test
    void fullVolumesOfAFormerPolicyAreNoShortage() throws Exception {
        metadata.given()
                .volume(new Volume(
                        new VolumeId(2),
                        1,
                        "replica-2",
                        new ProtectionScheme.Replicated(2),
                        Volume.State.OPEN,
                        List.of(new Member(NODE, FIRST), new Member(NODE, SECOND))));
        ExtentId named = put();
        backUp();
        ExtentId current = put();
        cluster.report(SECOND, Disk.State.READ_ONLY, 0);
        pass(GRACE);
        assertThat(stored()).containsOnly(named, current);
    }

    @Test
    void backupsKeepAndReleaseBytesWhileTheGroupsTimeStandsStill() throws Exception {
        time.advance(Duration.ofDays(365));
        put();
        time.setWallMillis(time.millis() - Duration.ofDays(365).toMillis());
        ExtentId named = put();
        pass(GRACE);
        assertThat(stored()).containsOnly(named);

        backUp();
        ExtentId current = put();
        pass(Duration.ofDays(1));
        assertThat(stored()).containsOnly(named, current);

        backUp();
        pass(Duration.ZERO);
        assertThat(stored()).containsOnly(current);
    }

    private void assertBytes(long kept, long givenUp) {
        assertThat(hold.metrics().value("coffer.backup.kept.bytes")).isEqualTo(kept);
        assertThat(hold.metrics().value("coffer.backup.given.up.bytes")).isEqualTo(givenUp);
    }

    @Test
    void keptBytesAreNotLateButAnOmittedReleaseIs() throws Exception {
        put();
        backUp();
        put();
        time.advance(Duration.ofHours(2));
        assertThat(new PartReleaser(calls, cluster.groups).lateness()).isPositive();
        release(Duration.ZERO);
        Reclaimer paused = new Reclaimer(
                calls, new Chunks(cluster, Runnable::run, Duration.ZERO), cluster.groups, time, hold, List::of);
        time.advance(Duration.ofDays(6));
        assertThat(paused.lateness()).isNegative();
        time.advance(Duration.ofDays(2));
        backUp();
        assertThat(paused.lateness()).isPositive();
    }
}
