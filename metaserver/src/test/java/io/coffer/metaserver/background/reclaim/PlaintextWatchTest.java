package io.coffer.metaserver.background.reclaim;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.chunk.ChunkError;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.reclaim.PlaintextTraces;
import io.coffer.common.metadata.reclaim.PlaintextTraces.Stage;
import io.coffer.common.metadata.reclaim.ReclaimQuery;
import io.coffer.common.metadata.rewrite.PlaintextQuery;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.time.ManualTime;
import io.coffer.metaserver.background.MemoryCluster;
import io.coffer.metaserver.background.step.Calls;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A single node with two disks, which was founded by release 0.5.0. */
final class PlaintextWatchTest {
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
    private static final GroupId GROUP = GroupId.ONLY_BUCKETS;

    private final ManualTime time = new ManualTime(1_800_000_000_000L);

    @AutoClose
    private final MemoryCluster cluster = MemoryCluster.atFirstVersion(time, 1);

    private final MemoryMetadata metadata = cluster.metadata;
    private final Calls calls = cluster.calls();
    private final Chunks chunks = new Chunks(cluster, Runnable::run, Duration.ZERO);
    private final PlaintextWatch watch = new PlaintextWatch(calls, chunks, cluster.groups);
    private final NamedValue<PlaintextTraces, MetadataUnavailableException> traces =
            PlaintextTraces.in(calls.systemGroup());
    private final Random random = new Random(3);

    private void found(int version) {
        metadata.upgradedTo(version);
        cluster.addDisk(NODE, FIRST);
        cluster.addDisk(NODE, SECOND);
        metadata.given().volume(VOLUME);
        metadata.execute(
                GROUP,
                TestValues.openPartition(
                        TestGroup.BUCKET, new Partition(TestGroup.PARTITION.partition(), "", "", GROUP, 1)));
    }

    private ExtentId written() {
        ExtentId extent = ExtentId.create(time.millis(), random);
        cluster.write(VOLUME, extent);
        return extent;
    }

    private void putPlaintext() {
        Payload content = new Payload.Extents(List.of(new ExtentSlice(written(), VOLUME.id(), GROUP, 1, 0, 1)));
        metadata.execute(GROUP, TestGroup.put("k", 1, content, WriteCondition.NONE, Versioning.UNVERSIONED));
    }

    private void delete() {
        metadata.execute(GROUP, TestGroup.delete("k", null, Versioning.UNVERSIONED));
    }

    private void upgrade() {
        time.advance(Duration.ofSeconds(1));
        metadata.upgraded();
    }

    private void release() throws Exception {
        time.advance(Duration.ofMinutes(16));
        assertThat(new PartReleaser(calls, cluster.groups).run()).isEqualTo(Step.Progress.DONE);
    }

    private void reclaim() throws Exception {
        Reclaimer reclaimer = new Reclaimer(
                calls,
                chunks,
                cluster.groups,
                time,
                new BackupHold(calls, new BackupRetention()),
                () -> List.of("replica-2"));
        assertThat(reclaimer.run()).isEqualTo(Step.Progress.DONE);
    }

    private void purge() throws Exception {
        var _ = traces.update(now -> now.withPurged(NODE, true));
    }

    private Stage stage() throws Exception {
        while (watch.run() == Step.Progress.MORE) {
            time.advance(Duration.ofMillis(1));
        }
        return traces.read().value().stage();
    }

    @Test
    void plaintextIsGoneOnlyWhenItHasLeftEveryPlace() throws Exception {
        found(KnownVersions.RELEASE_0_5);
        putPlaintext();
        delete();
        ExtentId orphan = written();
        assertThat(stage()).isEqualTo(Stage.OBJECTS);
        assertThat(metadata.document(ValueNames.PLAINTEXT_TRACES))
                .as("release 0.5.0 gets no new value")
                .isEmpty();

        upgrade();
        assertThat(stage()).as("the deleted object is kept for its readers").isEqualTo(Stage.REFERENCES);
        release();
        assertThat(stage()).isEqualTo(Stage.DELETIONS);
        reclaim();
        assertThat(stage()).isEqualTo(Stage.ORPHANS);
        cluster.chunks.get(FIRST).remove(orphan);
        assertThat(stage()).as("the other disk has it too").isEqualTo(Stage.ORPHANS);
        cluster.chunks.get(SECOND).remove(orphan);
        time.advance(Duration.ofHours(1));
        var _ = written();
        assertThat(stage()).as("a later orphan is encrypted").isEqualTo(Stage.METADATA);
        assertThat(traces.read().value().goneMillis()).isZero();

        purge();
        assertThat(stage()).isEqualTo(Stage.GONE);
        long gone = traces.read().value().goneMillis();
        assertThat(gone).isBetween(time.millis() - 10, time.millis());
        time.advance(Duration.ofDays(1));
        assertThat(stage()).isEqualTo(Stage.GONE);
        assertThat(traces.read().value().goneMillis()).isEqualTo(gone);
    }

    @Test
    void anAbsentDiskKeepsItsPlaintext() throws Exception {
        found(KnownVersions.RELEASE_0_5);
        putPlaintext();
        delete();
        upgrade();
        release();
        cluster.broken.put(SECOND, ChunkError.UNAVAILABLE);
        reclaim();
        assertThat(cluster.postponed(GROUP)).isEqualTo(1);
        assertThat(stage()).isEqualTo(Stage.DELETIONS);

        cluster.broken.clear();
        reclaim();
        cluster.broken.put(SECOND, ChunkError.UNAVAILABLE);
        assertThat(stage()).isEqualTo(Stage.ORPHANS);
        cluster.broken.clear();
        assertThat(stage()).isEqualTo(Stage.METADATA);
    }

    @Test
    void aPackOfTheEarlierReleaseCountsWhileItIsInUse() throws Exception {
        found(KnownVersions.RELEASE_0_5);
        ExtentId pack = written();
        metadata.given().pack(GROUP, pack, VOLUME.id(), 1);
        upgrade();
        assertThat(stage()).isEqualTo(Stage.REFERENCES);
        assertThat(traces.read().value().packsBeforeMillis()).isGreaterThan(pack.birthMillis());

        metadata.given().pack(GROUP, pack, VOLUME.id(), 0);
        metadata.given().pack(GROUP, written(), VOLUME.id(), 1);
        assertThat(stage()).isEqualTo(Stage.METADATA);
    }

    @Test
    void aLateWriteOfPlaintextStartsEverythingAgain() throws Exception {
        found(KnownVersions.RELEASE_0_5);
        upgrade();
        assertThat(stage()).isEqualTo(Stage.METADATA);
        purge();
        assertThat(stage()).isEqualTo(Stage.GONE);

        putPlaintext();
        assertThat(stage()).isEqualTo(Stage.OBJECTS);
        assertThat(traces.read().value().goneMillis()).isZero();
    }

    @Test
    void aStoreThatHasAlwaysEncryptedIsAskedOnce() throws Exception {
        found(KnownVersions.RELEASE_0_6);
        assertThat(watch.run()).isEqualTo(Step.Progress.DONE);
        metadata.forgetCalls();
        assertThat(watch.run()).isEqualTo(Step.Progress.DONE);
        assertThat(metadata.calls()).isEmpty();
        assertThat(metadata.document(ValueNames.PLAINTEXT_TRACES)).isEmpty();
    }

    @Test
    void thePagesOfASearchDoNotReadAllBucketsAgain() throws Exception {
        found(KnownVersions.RELEASE_0_5);
        upgrade();
        assertThat(watch.run()).isEqualTo(Step.Progress.MORE);
        metadata.forgetCalls();

        for (int page = 0; page < 5; page++) {
            assertThat(watch.run()).isEqualTo(Step.Progress.MORE);
        }
        assertThat(metadata.calls(ReclaimQuery.FindTrace.class)).hasSize(5);
        assertThat(metadata.calls(PlaintextQuery.GetEncryptionProgress.class)).hasSize(1);

        putPlaintext();
        assertThat(stage()).as("a write during the search").isEqualTo(Stage.OBJECTS);
    }
}
