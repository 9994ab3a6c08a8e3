package io.coffer.metaserver.background.volume;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.MemberBytes;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.metadata.cluster.VolumeCommand;
import io.coffer.common.time.ManualTime;
import io.coffer.metaserver.background.MemoryCluster;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Closing volumes at their size, opening them again, and keeping writes away from them before a move. */
final class VolumeKeeperTest {
    private static final long DISK_BYTES = 128L << 30;
    private static final long CLOSING_BYTES = 1L << 30;
    private static final NodeId NODE = new NodeId(new UUID(1, 1));

    private final ManualTime time = new ManualTime(1_800_000_000_000L);

    @AutoClose
    private final MemoryCluster cluster = new MemoryCluster(time, 1);

    private final Map<VolumeId, MemberBytes> sizes = new HashMap<>();
    private final VolumeKeeper keeper =
            new VolumeKeeper(cluster.calls(), cluster.groups, this::statuses, time, () -> List.of("replica-3"), false);

    @BeforeEach
    void open() throws Exception {
        for (int number = 1; number <= 3; number++) {
            cluster.addDisk(NODE, Topology.disk(number));
            report(number, Disk.State.HEALTHY);
        }
        settle();
    }

    private void report(int number, Disk.State state) {
        Disk disk = cluster.metadata.map().disks().get(Topology.disk(number));
        cluster.metadata.given().disk(disk.withReport(state, DISK_BYTES, DISK_BYTES / 2));
    }

    private List<DiskStatus> statuses(Node node) {
        return cluster.metadata.map().disks().values().stream()
                .map(disk -> TestValues.diskStatus(disk.id(), "", disk.state(), DISK_BYTES, DISK_BYTES / 2, 0, 1, "")
                        .withMembers(sizesOn(disk)))
                .toList();
    }

    private Map<VolumeId, MemberBytes> sizesOn(Disk disk) {
        Map<VolumeId, Volume> volumes = cluster.metadata.map().volumes();
        Map<VolumeId, MemberBytes> held = new HashMap<>(sizes);
        held.keySet().removeIf(id -> !volumes.get(id).disks().contains(disk.id()));
        return held;
    }

    private void settle() throws Exception {
        while (keeper.run() == Step.Progress.MORE) {}
    }

    private List<Volume> volumes(Volume.State state) {
        return cluster.metadata.map().volumes().values().stream()
                .filter(volume -> volume.state() == state)
                .toList();
    }

    private void resize(Volume volume, long bytes) throws Exception {
        sizes.put(volume.id(), new MemberBytes(bytes, bytes));
        settle();
    }

    @Test
    void aVolumeClosesAtItsSizeUnderTheSameEpochAndAnotherOneOpens() throws Exception {
        List<Volume> open = volumes(Volume.State.OPEN);
        resize(open.get(0), CLOSING_BYTES);
        resize(open.get(1), CLOSING_BYTES - 1);

        assertThat(volumes(Volume.State.CLOSED)).containsExactly(open.get(0).with(Volume.State.CLOSED));
        assertThat(volumes(Volume.State.OPEN)).hasSameSizeAs(open);
    }

    @Test
    void aVolumeThatTwoJobsCloseKeepsItsEpoch() throws Exception {
        Volume closed = volumes(Volume.State.OPEN).getFirst().with(Volume.State.CLOSED);
        WantedVolumes.update(cluster.calls(), closed);
        WantedVolumes.update(cluster.calls(), closed);
        assertThat(volumes(Volume.State.CLOSED)).containsExactly(closed);
    }

    @Test
    void aPlanFromBeforeADrainIsDroppedWithoutFailingTheJob() throws Exception {
        ClusterMap before = cluster.metadata.map();
        Volume full = volumes(Volume.State.OPEN).getFirst();
        cluster.metadata.execute(new NodeCommand.SetDiskDraining(Topology.disk(1), true));

        WantedVolumes.renew(cluster.calls(), before, VolumeKind.of(full), List.of(full), List.of());

        assertThat(cluster.metadata.calls()).anyMatch(call -> call.message() instanceof VolumeCommand.CreateVolume);
        assertThat(cluster.metadata.map().volumes().keySet())
                .isEqualTo(before.volumes().keySet());
    }

    @Test
    void aDrainLetsWritersTurnToOtherVolumesBeforeMembersMove() throws Exception {
        cluster.addDisk(NODE, Topology.disk(4));
        cluster.metadata.execute(new NodeCommand.SetDiskDraining(Topology.disk(1), true));
        MemberReplacer replacer = new MemberReplacer(cluster.calls(), cluster.groups, this::statuses, time);
        replacer.run();
        assertThat(volumes(Volume.State.OPEN)).allMatch(Volume::isOnTrack);

        time.advance(VolumeJobLimits.QUIET_BEFORE_MOVE);
        replacer.run();
        assertThat(volumes(Volume.State.OPEN)).anyMatch(volume -> !volume.isOnTrack());
    }

    @Test
    void aVolumeWithDataIsClosedForAWhileBeforeItIsSpreadFurther() throws Exception {
        List<Volume> before = volumes(Volume.State.OPEN);
        before.forEach(volume -> sizes.put(volume.id(), new MemberBytes(1000, 1000)));
        cluster.addDisk(new NodeId(new UUID(1, 2)), Topology.disk(4));
        report(4, Disk.State.HEALTHY);
        Rebalancer rebalancer =
                new Rebalancer(cluster.calls(), cluster.groups, this::statuses, time, () -> List.of("replica-3"));
        rebalancer.run();
        rebalancer.run();
        assertThat(cluster.metadata.map().volumes().values()).allMatch(volume -> volume.epoch() == 1);

        time.advance(VolumeJobLimits.QUIET_BEFORE_MOVE);
        rebalancer.run();
        assertThat(volumes(Volume.State.CLOSED))
                .anyMatch(volume -> volume.disks().contains(Topology.disk(4)));
    }

    @Test
    void aVolumeStaysOpenWhileNoOtherCanBeCreated() throws Exception {
        report(3, Disk.State.FAILED);
        resize(volumes(Volume.State.OPEN).getFirst(), 10 * CLOSING_BYTES);
        assertThat(volumes(Volume.State.CLOSED)).isEmpty();
    }

    @Test
    void writingAndDeletingForALongTimeDoesNotGrowTheMap() throws Exception {
        int open = volumes(Volume.State.OPEN).size();
        UnusedVolumes unused = new UnusedVolumes(cluster.calls(), cluster.groups, () -> List.of("replica-3"), time);
        for (int round = 0; round < 20; round++) {
            Volume volume = volumes(Volume.State.OPEN).getFirst();
            resize(volume, CLOSING_BYTES);
            resize(volume, round % 2 * CLOSING_BYTES / 3);
            while (unused.run() == Step.Progress.MORE) {}
            time.advance(VolumeJobLimits.REOPENED_AFTER);
        }
        assertThat(volumes(Volume.State.OPEN)).hasSize(open);
        assertThat(cluster.metadata.map().volumes()).hasSize(open + 1);
    }
}
