package io.coffer.metaserver.background.reclaim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.chunk.ChunkError;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.reclaim.ReclaimCommand.ForgetExtents;
import io.coffer.common.metadata.reclaim.ReclaimQuery;
import io.coffer.common.time.ManualTime;
import io.coffer.metaserver.background.MemoryCluster;
import io.coffer.metaserver.background.step.Calls;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class ReclaimTest {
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

    private final ManualTime time = new ManualTime(1_800_000_000_000L);

    @AutoClose
    private final MemoryCluster cluster = new MemoryCluster(time, 2);

    private final MemoryMetadata metadata = cluster.metadata;
    private final Chunks chunks = new Chunks(cluster, Runnable::run, Duration.ZERO);
    private final Reclaimer reclaimer = reclaimer(chunks);
    private final Random random = new Random(3);

    @BeforeEach
    void addVolume() {
        cluster.addDisk(NODE, FIRST);
        cluster.addDisk(NODE, SECOND);
        metadata.given().volume(VOLUME);
    }

    private Reclaimer reclaimer(Chunks through) {
        Calls calls = cluster.calls();
        return new Reclaimer(
                calls,
                through,
                cluster.groups,
                time,
                new BackupHold(calls, new BackupRetention()),
                () -> List.of("replica-2"));
    }

    private ExtentId written() {
        ExtentId extent = ExtentId.create(time.millis(), random);
        cluster.write(VOLUME, extent);
        return extent;
    }

    private ExtentId removed(GroupId group) {
        ExtentId extent = written();
        metadata.given()
                .releasedExtent(
                        new ExtentSlice(extent, VOLUME.id(), group, 1, 0, 1),
                        time.millis() + Duration.ofMinutes(15).toMillis());
        return extent;
    }

    @Test
    void aRemovedExtentIsDeletedEverywhereOnceItIsDueAndThenForgotten() throws Exception {
        ExtentId extent = removed(ONE);
        assertThat(reclaimer.run()).isEqualTo(Step.Progress.DONE);
        assertThat(cluster.isComplete(VOLUME, extent)).isTrue();
        time.advance(Duration.ofMinutes(16));
        reclaimer.run();
        assertThat(cluster.chunks.get(FIRST)).isEmpty();
        assertThat(cluster.chunks.get(SECOND)).isEmpty();
        assertThat(undeleted()).isZero();
        assertThat(metadata.commands()).containsExactly(new ForgetExtents(List.of(extent)));
    }

    @Test
    void onlyTheLeaderReclaims() throws Exception {
        removed(ONE);
        removed(TWO);
        time.advance(Duration.ofMinutes(16));
        cluster.leads = TWO::equals;
        reclaimer.run();
        assertThat(cluster.released(ONE)).hasSize(1);
        assertThat(cluster.released(TWO)).isEmpty();
    }

    @Test
    void aStepHasABudgetAndSaysThatThereIsMore() throws Exception {
        for (int i = 0; i < ReclaimLimits.RECLAIMED_PER_STEP + 5; i++) {
            removed(ONE);
        }
        time.advance(Duration.ofMinutes(16));
        assertThat(reclaimer.run()).isEqualTo(Step.Progress.MORE);
        assertThat(cluster.released(ONE)).hasSize(5);
        assertThat(reclaimer.run()).isEqualTo(Step.Progress.DONE);
        assertThat(undeleted()).isZero();
    }

    @Test
    void manyExtentsAreDeletedWithOneCallToEachDisk() throws Exception {
        for (int i = 0; i < ReclaimLimits.RECLAIMED_PER_STEP; i++) {
            removed(ONE);
        }
        time.advance(Duration.ofMinutes(16));
        reclaimer.run();
        assertThat(cluster.deletions).containsExactly(FIRST, SECOND);
        assertThat(cluster.chunks.get(FIRST)).isEmpty();
        assertThat(cluster.chunks.get(SECOND)).isEmpty();
    }

    @Test
    void aDiskThatHangsKeepsNoOtherAndIsLeftAloneUntilItAnswers() throws Exception {
        CountDownLatch end = new CountDownLatch(1);
        cluster.hang = disk -> {
            if (disk.equals(SECOND)) {
                MemoryCluster.hangUntil(end);
            }
        };
        removed(ONE);
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            try {
                Reclaimer patient = reclaimer(new Chunks(cluster, threads, Duration.ofMillis(200)));
                time.advance(Duration.ofMinutes(16));
                patient.run();
                assertThat(cluster.chunks.get(FIRST)).isEmpty();
                assertThat(cluster.postponed(ONE)).isOne();
                removed(ONE);
                time.advance(Duration.ofMinutes(16));
                while (patient.run() == Step.Progress.MORE) {}
                assertThat(cluster.deletions).containsOnlyOnce(SECOND);
                assertThat(cluster.chunks.get(FIRST)).isEmpty();
                assertThat(cluster.postponed(ONE)).isEqualTo(2);
            } finally {
                end.countDown();
            }
            await().until(() -> {
                time.advance(Duration.ofMinutes(11));
                reclaimer.run();
                return undeleted() == 0;
            });
        }
        assertThat(cluster.chunks.get(SECOND)).isEmpty();
    }

    @Test
    void anExtentWithAnAbsentMemberWaitsAndKeepsNobodyElse() throws Exception {
        cluster.broken.put(SECOND, ChunkError.UNAVAILABLE);
        for (int i = 0; i < ReclaimLimits.RECLAIMED_PER_STEP; i++) {
            removed(ONE);
        }
        time.advance(Duration.ofMinutes(16));
        reclaimer.run();
        assertThat(cluster.postponed(ONE)).isEqualTo(ReclaimLimits.RECLAIMED_PER_STEP);
        cluster.broken.clear();
        removed(ONE);
        time.advance(Duration.ofMinutes(16));
        while (reclaimer.run() == Step.Progress.MORE) {
            time.advance(Duration.ofMillis(1));
        }
        assertThat(undeleted()).isZero();
        assertThat(cluster.chunks.get(SECOND)).isEmpty();
    }

    @Test
    void aRestartThatTheMapNeverShowsDelaysDeletionsOnlyBriefly() throws Exception {
        cluster.broken.put(SECOND, ChunkError.UNAVAILABLE);
        removed(ONE);
        time.advance(Duration.ofMinutes(16));
        reclaimer.run();

        cluster.broken.clear();
        time.advance(Duration.ofSeconds(30));
        reclaimer.run();

        assertThat(cluster.chunks.get(SECOND)).isEmpty();
    }

    @Test
    void aPostponedExtentIsNotTriedAgainAtOnce() throws Exception {
        cluster.broken.put(SECOND, ChunkError.UNAVAILABLE);
        removed(ONE);
        time.advance(Duration.ofMinutes(16));
        reclaimer.run();
        cluster.broken.clear();
        ExtentId other = removed(ONE);
        time.advance(Duration.ofSeconds(20));
        reclaimer.run();
        assertThat(cluster.postponed(ONE)).isOne();
        assertThat(undeleted()).isEqualTo(2);
        time.advance(Duration.ofMinutes(16));
        reclaimer.run();
        assertThat(undeleted()).isZero();
        assertThat(cluster.chunks.get(FIRST)).doesNotContainKey(other);
    }

    @Test
    void aFailedDiskKeepsNoOtherAndCatchesUpWithDeletionsAsSoonAsItReturns() throws Exception {
        cluster.broken.put(SECOND, ChunkError.DISK_FAILED);
        cluster.report(SECOND, Disk.State.FAILED, 1000);
        removed(ONE);
        time.advance(Duration.ofMinutes(16));
        reclaimer.run();
        assertThat(cluster.chunks.get(FIRST)).isEmpty();

        cluster.broken.clear();
        cluster.report(SECOND, Disk.State.HEALTHY, 1000);
        reclaimer.run();

        assertThat(cluster.chunks.get(SECOND)).isEmpty();
        assertThat(undeleted()).isZero();
    }

    @Test
    void aFailedDiskDoesNotKeepAnExtentOfAVolumeThatIsNoLongerNeeded() throws Exception {
        metadata.given()
                .volume(new Volume(
                        VOLUME.id(), 3, "replica-2/rack", VOLUME.scheme(), VOLUME.state(), VOLUME.members()));
        cluster.broken.put(SECOND, ChunkError.DISK_FAILED);
        cluster.report(SECOND, Disk.State.FAILED, 1000);
        removed(ONE);
        time.advance(Duration.ofMinutes(16));

        reclaimer.run();

        assertThat(undeleted()).isZero();
        assertThat(cluster.chunks.get(FIRST)).isEmpty();
    }

    @Test
    void anExtentOfADeletedVolumeIsForgotten() throws Exception {
        removed(ONE);
        metadata.given().noVolumes();
        time.advance(Duration.ofMinutes(16));

        reclaimer.run();

        assertThat(undeleted()).isZero();
    }

    @Test
    void partsAreReleasedWhileThereAreAny() throws Exception {
        PartReleaser releaser = new PartReleaser(cluster.calls(), cluster.groups);
        Partition partition = new Partition(TestGroup.PARTITION.partition(), "", "", TWO, 1);
        metadata.execute(TWO, TestValues.openPartition(TestGroup.BUCKET, partition));
        for (int i = 0; i <= ReclaimLimits.RELEASED_PER_STEP; i++) {
            Payload content = new Payload.Extents(List.of(new ExtentSlice(written(), VOLUME.id(), TWO, 1, 0, 1)));
            metadata.execute(TWO, TestGroup.put("k", 1, content, WriteCondition.NONE, Versioning.UNVERSIONED));
            metadata.execute(TWO, TestGroup.delete("k", null, Versioning.UNVERSIONED));
        }
        time.advance(Duration.ofMinutes(16));
        assertThat(releaser.run()).isEqualTo(Step.Progress.MORE);
        assertThat(releaser.run()).isEqualTo(Step.Progress.DONE);
        assertThat(cluster.released(TWO)).hasSize(ReclaimLimits.RELEASED_PER_STEP + 1);
    }

    /** The extents of the first group that are queued or postponed. */
    private long undeleted() {
        return cluster.released(ONE).size() + cluster.postponed(ONE);
    }

    private void remove(int count) {
        for (int i = 0; i < count; i++) {
            removed(ONE);
        }
        time.advance(Duration.ofMinutes(16));
    }

    private static void finish(Reclaimer job) throws Exception {
        while (job.run() == Step.Progress.MORE) {}
    }

    @Test
    void aBacklogBehindAnAbsentDiskIsNotReadAndSurvivesARestart() throws Exception {
        cluster.report(SECOND, Disk.State.FAILED, 1000);
        remove(9500);
        finish(reclaimer);
        time.advance(Duration.ofDays(1));
        finish(reclaimer);
        assertThat(cluster.chunks.get(FIRST)).isEmpty();
        assertThat(reclaimer.metrics().value("coffer.reclaim.postponed.extents"))
                .isEqualTo(9500);
        assertThat(reclaimer.lateness()).isNegative();
        assertThat(metadata.calls(ReclaimQuery.ListPostponed.class)).isEmpty();
        assertThat(metadata.calls(ReclaimQuery.DueExtents.class))
                .allMatch(query -> query.limit() == ReclaimLimits.RECLAIMED_PER_STEP);

        cluster.report(SECOND, Disk.State.HEALTHY, 1000);
        finish(reclaimer(chunks));

        assertThat(cluster.chunks.get(SECOND)).isEmpty();
        assertThat(cluster.postponed(ONE)).isZero();
    }

    @Test
    void aDiskThatReturnsCatchesUpWhileAnotherMemberStaysAway() throws Exception {
        cluster.report(SECOND, Disk.State.FAILED, 1000);
        remove(600);
        finish(reclaimer);
        cluster.report(FIRST, Disk.State.FAILED, 1000);
        remove(600);
        finish(reclaimer);

        cluster.report(FIRST, Disk.State.HEALTHY, 1000);
        finish(reclaimer);
        assertThat(cluster.chunks.get(FIRST)).isEmpty();
        assertThat(cluster.postponed(ONE)).isEqualTo(1200);

        DiskId spare = new DiskId(new UUID(2, 3));
        cluster.addDisk(NODE, spare);
        metadata.given()
                .volume(new Volume(
                        VOLUME.id(),
                        4,
                        VOLUME.policy(),
                        VOLUME.scheme(),
                        VOLUME.state(),
                        List.of(new Member(NODE, FIRST), new Member(NODE, spare))));
        finish(reclaimer);
        assertThat(cluster.postponed(ONE)).as("after the member was replaced").isZero();
    }

    @Test
    void aDiskThatFailsUnknownToTheMapIsProbedWithOnePage() throws Exception {
        cluster.broken.put(SECOND, ChunkError.UNAVAILABLE);
        remove(1200);
        finish(reclaimer);
        time.advance(ReclaimLimits.BRIEFLY_POSTPONED_FOR);
        finish(reclaimer);
        assertThat(metadata.calls(ReclaimQuery.ListPostponed.class)).hasSize(1);

        cluster.broken.clear();
        time.advance(ReclaimLimits.BRIEFLY_POSTPONED_FOR);
        finish(reclaimer);
        assertThat(cluster.chunks.get(SECOND)).isEmpty();
    }

    @Test
    void aStepGrowsWithTheDisksButACommandDoesNot() throws Exception {
        for (int i = 3; i <= 64; i++) {
            cluster.addDisk(NODE, new DiskId(new UUID(2, i)));
        }
        remove(1600);
        reclaimer.run();
        reclaimer.run();
        assertThat(metadata.calls(ForgetExtents.class))
                .extracting(command -> command.extents().size())
                .containsExactly(512, 512, 512);
    }

    @Test
    void aReclaimerThatNeverRunsBecomesLate() throws Exception {
        remove(1);
        time.advance(Duration.ofHours(3));
        assertThat(reclaimer.lateness()).isEqualTo(Duration.ofMinutes(121));
        finish(reclaimer);
        assertThat(reclaimer.lateness()).isNegative();
    }
}
