package io.coffer.metaserver.background.reclaim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.chunk.ChunkError;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.job.Job;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.account.AccountQuery;
import io.coffer.common.metadata.cluster.HeldOrphans;
import io.coffer.common.metadata.cluster.HeldOrphans.Reason;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.reclaim.ReclaimQuery;
import io.coffer.common.time.ManualTime;
import io.coffer.metaserver.background.MemoryCluster;
import io.coffer.metaserver.background.step.Calls;
import io.coffer.metaserver.memory.Interceptor;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class OrphanCollectorTest {
    private static final NodeId NODE = new NodeId(new UUID(1, 1));
    private static final DiskId FIRST = new DiskId(new UUID(2, 1));
    private static final DiskId SECOND = new DiskId(new UUID(2, 2));
    private static final Volume VOLUME = new Volume(
            new VolumeId(1),
            3,
            "replica-2",
            new ProtectionScheme.Replicated(2),
            Volume.State.OPEN,
            List.of(new Member(NODE, FIRST), new Member(NODE, SECOND)));
    private static final GroupId ONE = new GroupId(1);
    private static final GroupId TWO = new GroupId(2);
    private static final Duration MIN_AGE = ReclaimLimits.COMMIT_LIMIT.plusHours(1);

    private final ManualTime time = new ManualTime(1_800_000_000_000L);

    @AutoClose
    private final MemoryCluster cluster = new MemoryCluster(time, 2);

    private final MemoryMetadata metadata = cluster.metadata;
    private final Chunks chunks = new Chunks(cluster, Runnable::run, Duration.ZERO);
    private final Random random = new Random(3);
    private OrphanCollector collector = collector();

    private OrphanCollector collector() {
        Calls calls = cluster.calls();
        return OrphanCollector.ofAll(calls, chunks, cluster.groups, time, MIN_AGE, new OrphanNotes(calls));
    }

    @BeforeEach
    void addVolume() {
        cluster.found();
        cluster.addDisk(NODE, FIRST);
        cluster.addDisk(NODE, SECOND);
        metadata.given().volume(VOLUME);
    }

    private ExtentId orphan() {
        ExtentId extent = ExtentId.create(time.millis(), random);
        cluster.write(VOLUME, extent);
        return extent;
    }

    private ExtentId committed(GroupId group) {
        ExtentId extent = orphan();
        metadata.given().usedExtent(new ExtentSlice(extent, VOLUME.id(), group, 1, 0, 1));
        return extent;
    }

    private void committed(int count) {
        for (int i = 0; i < count; i++) {
            committed(i % 2 == 0 ? ONE : TWO);
        }
    }

    private int pass() throws Exception {
        int steps = 1;
        while (collector.run() == Step.Progress.MORE) {
            steps++;
        }
        return steps;
    }

    private Set<ExtentId> on(DiskId disk) {
        return Set.copyOf(cluster.chunks.get(disk).keySet());
    }

    @Test
    void chunksThatNothingNamesAreDeletedOnceTheyAreOld() throws Exception {
        ExtentId orphan = orphan();
        ExtentId committed = committed(ONE);
        ExtentId elsewhere = committed(TWO);
        time.advance(ReclaimLimits.COMMIT_LIMIT);
        pass();
        assertThat(on(FIRST)).containsOnly(orphan, committed, elsewhere);
        time.advance(Duration.ofHours(2));
        pass();
        assertThat(on(FIRST)).containsOnly(committed, elsewhere);
        assertThat(on(SECOND)).containsOnly(committed, elsewhere);
        assertThat(cluster.heldOrphans()).isEqualTo(HeldOrphans.NONE);
    }

    @Test
    void chunksAboutToBeReclaimedAreLeftToTheReclaimer() throws Exception {
        committed(2);
        ExtentId extent = orphan();
        metadata.given().releasedExtent(new ExtentSlice(extent, VOLUME.id(), TWO, 1, 0, 1), time.millis());
        time.advance(Duration.ofHours(26));
        pass();
        assertThat(on(FIRST)).hasSize(3).contains(extent);
    }

    @Test
    void disksAdvanceTogetherAndOnlyOrphansAreLookedUpByName() throws Exception {
        cluster.listGroups();
        committed(2 * ReclaimLimits.COMPARED_PER_STEP);
        time.advance(Duration.ofSeconds(1));
        ExtentId orphan = orphan();
        time.advance(Duration.ofHours(26));

        assertThat(pass())
                .as("three pages to count, the last one to delete, and the end")
                .isEqualTo(3 + 1 + 1);

        assertThat(on(FIRST)).hasSize(2 * ReclaimLimits.COMPARED_PER_STEP).isEqualTo(on(SECOND));
        assertThat(metadata.calls(ReclaimQuery.FindUnreferenced.class))
                .hasSize(2 * 2)
                .containsOnly(new ReclaimQuery.FindUnreferenced(List.of(orphan)));
        assertThat(metadata.calls(AccountQuery.ListAccounts.class)).hasSize(1);
        assertThat(pass()).as("with nothing to delete").isEqualTo(3 + 1);
    }

    private void changeLeader() {
        String cursor = collector.cursor(GroupId.SYSTEM);
        collector = collector();
        collector.resume(GroupId.SYSTEM, cursor);
    }

    private void oldOrphans(int count) {
        for (int i = 0; i < count; i++) {
            orphan();
        }
        time.advance(Duration.ofHours(26));
    }

    @Test
    void theNextLeaderContinuesWithinTheDisksAndKeepsTheirCounts() throws Exception {
        oldOrphans(1500);
        collector.run();
        assertThat(collector.progress()).isEqualTo(new Job.Amount(1, 2));
        ExtentId position = List.copyOf(cluster.chunks.get(FIRST).keySet()).get(999);
        String line = " 1800093600000 " + position + " 1000 1800000000000 0 0 1000 1000 0 0\n";
        assertThat(collector.cursor(GroupId.SYSTEM))
                .isEqualTo("1800093600000 " + SECOND + "\n" + FIRST + line + SECOND + line);

        changeLeader();

        assertThat(pass()).isEqualTo(2);
        assertThat(on(FIRST)).as("the last 500 alone would be within the limit").hasSize(1500);
        assertThat(cluster.heldOrphans().items()).contains(new HeldOrphans.Item(FIRST, Reason.MANY, 1500, 1500, false));
    }

    @Test
    void theNextLeaderCountsAgainBeforeItDeletes() throws Exception {
        committed(10);
        oldOrphans(1);
        collector.run();
        changeLeader();
        cluster.groups.all().forEach(metadata::lose);
        pass();
        assertThat(on(FIRST)).hasSize(11);
    }

    @Test
    void aDiskIsCountedAgainAfterAnOutageOfTheMetadata() throws Exception {
        committed(10);
        oldOrphans(3);
        collector.run();
        metadata.intercept(Interceptor.unavailable().times(1));
        assertThatThrownBy(collector::run).isInstanceOf(MetadataUnavailableException.class);
        cluster.groups.all().forEach(metadata::lose);
        pass();
        assertThat(on(FIRST)).hasSize(13);
    }

    @Test
    void aDiskThatWasAbsentSinceItsCountIsCountedAgainBeforeItDeletes() throws Exception {
        committed(10);
        oldOrphans(3);
        collector.run();
        cluster.broken.put(FIRST, ChunkError.UNAVAILABLE);
        pass();
        cluster.groups.all().forEach(metadata::lose);
        cluster.broken.clear();
        pass();
        assertThat(on(FIRST)).hasSize(13);
        assertThat(cluster.heldOrphans().items()).contains(new HeldOrphans.Item(FIRST, Reason.MANY, 13, 13, false));
    }

    @Test
    void aRestoreThatIsNoticedAfterTheCountStopsTheDeletion() throws Exception {
        committed(10);
        oldOrphans(1);
        collector.run();
        cluster.obeyedRevision = 1_000_000;
        pass();
        assertThat(on(FIRST)).hasSize(11);
    }

    @Test
    void aSilentDiskKeepsItsPositionAndMakesTheScanLate() throws Exception {
        committed(2500);
        time.advance(Duration.ofHours(26));
        collector.run();
        cluster.broken.put(FIRST, ChunkError.UNAVAILABLE);
        pass();
        time.advance(Duration.ofDays(9));
        pass();
        changeLeader();
        assertThat(collector.lateness()).isEqualTo(Duration.ofDays(2));

        cluster.broken.clear();
        cluster.report(SECOND, Disk.State.FAILED, 1000);
        assertThat(pass()).as("two of three pages, and the end").isEqualTo(3);
        assertThat(collector.lateness()).isNegative();
        time.advance(Duration.ofDays(8));
        changeLeader();
        assertThat(collector.lateness()).as("without a further step").isEqualTo(Duration.ofDays(1));
    }

    @Test
    void moreDisksThanOneBatchAreAllScannedAlthoughLeadersChange() throws Exception {
        for (int i = 3; i <= ReclaimLimits.SCANNED_DISKS + 5; i++) {
            cluster.addDisk(NODE, new DiskId(new UUID(2, i)));
        }
        List<DiskId> listed = new ArrayList<>();
        cluster.hang = listed::add;
        collector.run();
        assertThat(listed).hasSize(ReclaimLimits.SCANNED_DISKS);
        changeLeader();
        pass();
        assertThat(listed).containsExactlyInAnyOrderElementsOf(cluster.chunks.keySet());
    }

    @Test
    void aDiskThatDoesNotAnswerIsPassedOver() throws Exception {
        committed(2);
        orphan();
        cluster.broken.put(FIRST, ChunkError.UNAVAILABLE);
        time.advance(Duration.ofHours(26));
        pass();
        assertThat(on(FIRST)).hasSize(3);
        assertThat(on(SECOND)).hasSize(2);
    }

    @Test
    void aDiskThatWasPassedOverIsSoonScannedAlone() throws Exception {
        Duration retry = Duration.ofSeconds(5);
        collector.paced(retry, Duration.ofHours(12));
        committed(2);
        orphan();
        cluster.broken.put(FIRST, ChunkError.UNAVAILABLE);
        time.advance(Duration.ofHours(26));
        pass();
        assertThat(collector.rest()).isEqualTo(retry);
        pass();
        assertThat(collector.rest()).isEqualTo(retry.multipliedBy(2));

        time.advance(Duration.ofHours(1));
        cluster.broken.clear();
        List<DiskId> listed = new ArrayList<>();
        cluster.hang = listed::add;
        pass();
        assertThat(listed).containsOnly(FIRST);
        assertThat(on(FIRST)).hasSize(2);
        assertThat(collector.rest()).isEqualTo(Duration.ofHours(11));
    }

    @Test
    void aDiskThatStaysSilentDoesNotPostponeTheScanOfTheOthers() throws Exception {
        collector.paced(Duration.ofSeconds(5), Duration.ofHours(12));
        committed(2);
        cluster.broken.put(FIRST, ChunkError.UNAVAILABLE);
        time.advance(Duration.ofHours(26));
        orphan();
        for (int run = 0; run < 500 && on(SECOND).size() > 2; run++) {
            pass();
            time.advance(collector.rest());
        }
        assertThat(on(SECOND)).hasSize(2);
    }

    @Test
    void extentsThatMayStillBeCommittedAreNeverLookedAt() {
        Calls calls = cluster.calls();
        assertThatThrownBy(() -> OrphanCollector.ofAll(
                        calls, chunks, cluster.groups, time, ReclaimLimits.COMMIT_LIMIT, new OrphanNotes(calls)))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aDiskThatReturnsCarriesOutTheDeletionsThatItMissedHoweverManyTheyAre() throws Exception {
        Calls calls = cluster.calls();
        collector = OrphanCollector.ofReturned(calls, chunks, cluster.groups, time, MIN_AGE, new OrphanNotes(calls));
        ExtentId committed = committed(ONE);
        for (int i = 0; i < 20; i++) {
            cluster.chunks.get(FIRST).remove(orphan());
        }
        cluster.report(SECOND, Disk.State.FAILED, 1000);
        time.advance(Duration.ofHours(26));
        pass();
        assertThat(on(SECOND)).hasSize(21);

        cluster.report(SECOND, Disk.State.HEALTHY, 1000);
        pass();

        assertThat(on(SECOND)).containsOnly(committed);
        assertThat(cluster.heldOrphans()).isEqualTo(HeldOrphans.NONE);
    }

    @Test
    void aDiskWithManyOtherOrphansKeepsThoseThatLookLikeMissedDeletions() throws Exception {
        for (int i = 0; i < 3; i++) {
            orphan();
        }
        cluster.chunks.get(SECOND).remove(orphan());
        time.advance(Duration.ofHours(26));

        pass();

        assertThat(on(FIRST)).hasSize(4);
        assertThat(cluster.heldOrphans().items()).contains(new HeldOrphans.Item(FIRST, Reason.MANY, 4, 4, false));
    }

    @Test
    void orphansThatOneDiskDeletesWithinItsLimitAreNoMissedDeletionsOfAnother() throws Exception {
        for (int i = 0; i < 10; i++) {
            cluster.chunks.get(SECOND).remove(committed(ONE));
        }
        for (int i = 0; i < 3; i++) {
            orphan();
        }
        time.advance(Duration.ofHours(26));

        pass();
        pass();

        assertThat(on(FIRST)).hasSize(10);
        assertThat(on(SECOND)).hasSize(3);
        assertThat(cluster.heldOrphans().items())
                .containsExactly(new HeldOrphans.Item(SECOND, Reason.MANY, 3, 3, false));
    }

    @Test
    void manyChunksOfAVolumeThatTheMapLacksWaitForAnOperator() throws Exception {
        Volume deleted =
                new Volume(new VolumeId(99), 1, VOLUME.policy(), VOLUME.scheme(), VOLUME.state(), VOLUME.members());
        for (int i = 0; i < 3; i++) {
            cluster.write(deleted, ExtentId.create(time.millis(), new Random(i)));
        }
        time.advance(Duration.ofHours(26));

        pass();

        assertThat(on(FIRST)).hasSize(3);
        assertThat(cluster.heldOrphans().items()).contains(new HeldOrphans.Item(FIRST, Reason.MANY, 3, 3, false));
    }

    @Test
    void anOperatorsWordForOneDiskDoesNotDeleteTheCopiesOnAnother() throws Exception {
        committed(10);
        time.advance(Duration.ofHours(26));
        cluster.groups.all().forEach(metadata::lose);
        pass();
        metadata.given()
                .document(
                        ValueNames.HELD_ORPHANS,
                        cluster.heldOrphans().allow(FIRST).encode());

        pass();
        pass();

        assertThat(on(FIRST)).isEmpty();
        assertThat(on(SECOND)).hasSize(10);
        assertThat(cluster.heldOrphans().items())
                .containsExactly(new HeldOrphans.Item(SECOND, Reason.MANY, 10, 10, false));
    }

    @Test
    void aMemberThatIsBeingFilledIsNoWitnessOfADeletion() throws Exception {
        Member empty = new Member(NODE, FIRST).behindSince(Member.BEHIND_FROM_THE_START);
        metadata.given()
                .volume(new Volume(
                        VOLUME.id(),
                        3,
                        "replica-2",
                        VOLUME.scheme(),
                        VOLUME.state(),
                        List.of(empty, new Member(NODE, SECOND))));
        cluster.chunks.get(FIRST).remove(orphan());
        time.advance(Duration.ofHours(26));

        pass();

        assertThat(on(SECOND)).hasSize(1);
    }

    @Test
    void afterARestoreNoMemberIsAWitnessOfADeletion() throws Exception {
        cluster.chunks.get(FIRST).remove(orphan());
        time.advance(Duration.ofHours(26));
        metadata.given()
                .document(
                        ValueNames.HELD_ORPHANS,
                        HeldOrphans.NONE.restoredAt(time.millis()).encode());

        pass();

        assertThat(on(SECOND)).hasSize(1);
    }

    // Deletions that need an operator's consent

    @Test
    void moreThanBrokenUploadsLeaveWaitsForAnOperatorsWordWhichIsForOnce() throws Exception {
        committed(2);
        for (int i = 0; i < 3; i++) {
            orphan();
        }
        time.advance(Duration.ofHours(26));
        pass();
        pass();
        assertThat(on(FIRST)).hasSize(5);
        assertThat(cluster.heldOrphans().items())
                .containsExactlyInAnyOrder(
                        new HeldOrphans.Item(FIRST, Reason.MANY, 3, 3, false),
                        new HeldOrphans.Item(SECOND, Reason.MANY, 3, 3, false));

        cluster.allowOrphans();
        Calls calls = cluster.calls();
        collector = OrphanCollector.ofAllowed(calls, chunks, cluster.groups, time, MIN_AGE, new OrphanNotes(calls));
        pass();
        assertThat(on(FIRST)).hasSize(2);
        assertThat(on(SECOND)).hasSize(2);
        assertThat(cluster.heldOrphans().items()).isEmpty();

        for (int i = 0; i < 3; i++) {
            orphan();
        }
        time.advance(Duration.ofHours(26));
        pass();
        assertThat(on(FIRST)).as("nobody has allowed these").hasSize(5);
    }

    @Test
    void anOperatorsWordIsForAsMuchAsHeWasShown() throws Exception {
        committed(2);
        for (int i = 0; i < 3; i++) {
            orphan();
        }
        time.advance(Duration.ofHours(26));
        pass();
        cluster.allowOrphans();
        cluster.groups.all().forEach(metadata::lose);
        for (int i = 0; i < 20; i++) {
            orphan();
        }
        time.advance(Duration.ofHours(26));
        pass();
        assertThat(on(FIRST)).hasSize(25);
        assertThat(cluster.heldOrphans().items()).contains(new HeldOrphans.Item(FIRST, Reason.MANY, 25, 25, false));
    }

    /** A disk of a terabyte has more than the few chunks that are always let go. */
    @Test
    void theLimitIsAPartOfWhatTheDiskHoldsButForAFewChunks() {
        assertThat(ReclaimLimits.orphansPerPass(1L << 40)).isEqualTo((1L << 40) / 20);
        assertThat(ReclaimLimits.orphansPerPass(1L << 30)).isEqualTo(256L << 20);
        assertThat(ReclaimLimits.orphansPerPass(100)).isEqualTo(50);
        assertThat(ReclaimLimits.orphansPerPass(0)).isZero();
    }

    // Metadata that can't know

    @Test
    void metadataThatWereLostAndFoundedAgainDeleteNothing() throws Exception {
        committed(10);
        time.advance(Duration.ofHours(30));
        loseMetadata();
        cluster.found();
        // Most chunks are newer, so the older ones alone would not be too many.
        committed(100);
        ExtentId orphan = orphan();
        time.advance(Duration.ofHours(30));
        pass();
        assertThat(on(FIRST)).hasSize(110).doesNotContain(orphan);
        assertThat(cluster.heldOrphans().items()).contains(new HeldOrphans.Item(FIRST, Reason.OLDER, 10, 10, false));
        cluster.allowOrphans();
        pass();
        assertThat(on(FIRST)).as("not on anybody's word").hasSize(110);
    }

    @Test
    void metadataThatWereLostAndNotFoundedDeleteNothing() throws Exception {
        committed(10);
        time.advance(Duration.ofHours(30));
        loseMetadata();
        pass();
        cluster.allowOrphans();
        pass();
        assertThat(on(FIRST)).hasSize(10);
    }

    @Test
    void metadataRestoredFromAnOldCopyDeleteNothing() throws Exception {
        committed(100);
        metadata.given().mapRevision(50); // the copy
        orphan(); // committed after the copy was made
        cluster.obeyedRevision = 70;
        time.advance(Duration.ofHours(30));
        pass();
        // By now the restored metadata have overtaken what the disks had seen.
        metadata.given().mapRevision(100);
        time.advance(Duration.ofHours(30));
        collector = collector();
        pass();
        assertThat(on(FIRST)).hasSize(101);
        assertThat(cluster.heldOrphans().items()).contains(new HeldOrphans.Item(FIRST, Reason.RESTORED, 1, 1, false));

        ExtentId later = orphan();
        cluster.allowOrphans();
        pass();
        assertThat(on(FIRST)).as("an operator gave it up").hasSize(101).contains(later);
        time.advance(Duration.ofHours(30));
        pass();
        assertThat(on(FIRST)).as("what is newer than the restored metadata").hasSize(100);
    }

    /** The disks register again afterwards. */
    private void loseMetadata() {
        ClusterMap map = metadata.map();
        cluster.loseMetadata();
        metadata.given().map(map);
    }

    @Test
    void aSiteWithMostOfTheCopiesCarriesOutTheDeletionsThatItMissed() throws Exception {
        DiskId third = new DiskId(new UUID(2, 3));
        cluster.addDisk(NODE, third);
        ProtectionScheme scheme = ProtectionScheme.parseWithSites("a:1,b:2:async");
        Volume volume = new Volume(
                new VolumeId(2),
                1,
                scheme.toString(),
                scheme,
                Volume.State.OPEN,
                List.of(new Member(NODE, FIRST), new Member(NODE, SECOND), new Member(NODE, third)));
        metadata.given().volume(volume);
        for (int i = 0; i < 20; i++) {
            ExtentId deleted = ExtentId.create(time.millis(), random);
            cluster.write(volume, deleted);
            cluster.chunks.get(FIRST).remove(deleted);
        }
        time.advance(Duration.ofHours(26));

        pass();

        assertThat(on(SECOND)).isEmpty();
        assertThat(on(third)).isEmpty();
        assertThat(cluster.heldOrphans()).isEqualTo(HeldOrphans.NONE);
    }
}
