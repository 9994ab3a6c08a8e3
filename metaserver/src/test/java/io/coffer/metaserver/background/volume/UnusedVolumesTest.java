package io.coffer.metaserver.background.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.cluster.VolumeCommand;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.reclaim.ReclaimCommand;
import io.coffer.common.metadata.standin.ReplaceStandIn;
import io.coffer.common.time.ManualTime;
import io.coffer.metaserver.background.MemoryCluster;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.memory.Interceptor;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class UnusedVolumesTest {
    private static final NodeId NODE = new NodeId(new UUID(1, 1));
    private static final DiskId FIRST = new DiskId(new UUID(2, 1));
    private static final DiskId SECOND = new DiskId(new UUID(2, 2));
    private static final GroupId ONE = new GroupId(1);
    private static final GroupId TWO = new GroupId(2);
    private static final Volume WANTED = volume(1, "replica-2");
    private static final Volume UNUSED = volume(2, "replica-2/rack");

    private final ManualTime time = new ManualTime(1_800_000_000_000L);

    @AutoClose
    private final MemoryCluster cluster = new MemoryCluster(time, 2);

    private final MemoryMetadata metadata = cluster.metadata;
    private final Random random = new Random(3);
    private final UnusedVolumes unused =
            new UnusedVolumes(cluster.calls(), cluster.groups, () -> List.of("replica-2"), time);

    private static Volume volume(long id, String kind) {
        return new Volume(
                new VolumeId(id),
                1,
                kind,
                new ProtectionScheme.Replicated(2),
                Volume.State.OPEN,
                List.of(new Member(NODE, FIRST), new Member(NODE, SECOND)));
    }

    @BeforeEach
    void open() {
        cluster.addDisk(NODE, FIRST);
        cluster.addDisk(NODE, SECOND);
        metadata.given().volume(WANTED);
        metadata.given().volume(UNUSED);
        metadata.execute(ONE, TestGroup.openPartition("", ""));
    }

    private void settle() throws Exception {
        while (unused.run() == Step.Progress.MORE) {}
    }

    private ExtentSlice slice(Volume volume, GroupId group) {
        return new ExtentSlice(ExtentId.create(time.millis(), random), volume.id(), group, 1, 0, 1);
    }

    private static ObjectCommand.PutObject put(ExtentSlice slice) {
        return TestGroup.put("k", 1, new Payload.Extents(List.of(slice)), WriteCondition.NONE, Versioning.UNVERSIONED);
    }

    private Set<VolumeId> volumes() {
        return metadata.map().volumes().keySet();
    }

    @Test
    void anEmptyVolumeThatNoPolicyAsksForIsDeleted() throws Exception {
        settle();
        assertThat(volumes()).containsOnly(WANTED.id());
    }

    @Test
    void aWriterWithAnOldMapIsRefused() throws Exception {
        cluster.listGroups();
        settle();
        ExtentSlice standIn = slice(WANTED, ONE).asStandInFor(TestGroup.CODED_KIND);
        metadata.execute(ONE, put(standIn));
        ReplaceStandIn coded =
                new ReplaceStandIn(standIn.extent(), standIn.extent().successor(time.millis(), random), UNUSED.id());

        assertThat(TestGroup.refusal(() -> metadata.attempt(ONE, put(slice(UNUSED, ONE)))))
                .isEqualTo(Refusal.NO_SUCH_VOLUME);
        assertThat(TestGroup.refusal(() -> metadata.attempt(ONE, coded))).isEqualTo(Refusal.NO_SUCH_VOLUME);
    }

    @Test
    void anExtentThatIsCommittedJustBeforeTheFenceKeepsItsVolume() throws Exception {
        cluster.listGroups();
        metadata.intercept(Interceptor.before(call -> metadata.execute(ONE, put(slice(UNUSED, ONE))))
                .times(1)
                .when(call -> call.message() instanceof ReclaimCommand.FenceVolumes));

        settle();

        assertThat(metadata.map().volumes().get(UNUSED.id()).state()).isEqualTo(Volume.State.READ_ONLY);
    }

    @Test
    void aVolumeStaysUntilItsLastExtentIsReclaimed() throws Exception {
        cluster.listGroups();
        ExtentSlice queued = slice(UNUSED, TWO);
        metadata.given().releasedExtent(queued, time.millis());
        settle();
        assertThat(metadata.map().volumes()).containsEntry(UNUSED.id(), UNUSED);

        metadata.execute(TWO, new ReclaimCommand.ForgetExtents(List.of(queued.extent())));
        time.advance(VolumeJobLimits.USED_VOLUMES_EVERY);
        settle();
        assertThat(volumes()).containsOnly(WANTED.id());
    }

    @Test
    void aVolumeStaysOpenWhileAStandInWaitsForItsKind() throws Exception {
        cluster.listGroups();
        Volume coded = new Volume(
                UNUSED.id(),
                1,
                "ec-2+1",
                ProtectionScheme.parse("ec-2+1"),
                Volume.State.OPEN,
                Collections.nCopies(3, new Member(NODE, FIRST)));
        metadata.given().volume(coded);
        metadata.execute(ONE, put(slice(WANTED, ONE).asStandInFor(VolumeKind.of(coded))));

        settle();

        assertThat(metadata.map().volumes()).containsEntry(coded.id(), coded);
    }

    @Test
    void aFenceThatOneGroupMissedIsRepeatedBeforeTheDeletion() throws Exception {
        cluster.listGroups();
        metadata.intercept(Interceptor.unavailable().when(call -> call.group().equals(TWO) && call.isCommand()));
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(this::settle).isInstanceOf(MetadataUnavailableException.class);
        }
        assertThat(volumes()).contains(UNUSED.id());

        metadata.intercept(Interceptor.NONE);
        settle();
        assertThat(volumes()).containsOnly(WANTED.id());
    }

    @Test
    void theRulesDeleteNeitherAnOpenVolumeNorOneThatHasChanged() {
        assertThat(refusal(UNUSED.id(), 1)).isEqualTo(Refusal.INVALID_ARGUMENT);
        assertThat(refusal(UNUSED.id(), 2)).isEqualTo(Refusal.STALE_EPOCH);
        assertThat(refusal(new VolumeId(3), 1)).isEqualTo(Refusal.NO_SUCH_VOLUME);
        assertThat(volumes()).hasSize(2);
    }

    private Refusal refusal(VolumeId volume, long epoch) {
        return TestGroup.refusal(() -> metadata.attempt(GroupId.SYSTEM, new VolumeCommand.DeleteVolume(volume, epoch)));
    }
}
