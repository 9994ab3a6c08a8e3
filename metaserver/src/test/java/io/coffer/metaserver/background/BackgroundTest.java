package io.coffer.metaserver.background;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.job.Scheduler;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.metadata.cluster.VolumeCommand.UpdateVolume;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.time.ManualTime;
import io.coffer.metaserver.background.lifecycle.LifecyclePace;
import io.coffer.metaserver.background.reclaim.BackupRetention;
import io.coffer.metaserver.background.volume.Topology;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The tasks beside each other, on their own threads. */
final class BackgroundTest {
    private static final Duration SOON = Duration.ofMillis(1);
    private static final Duration LATER = Duration.ofMillis(20);
    private static final Background.Pace PACE =
            new Background.Pace(LATER, LATER, LATER, SOON, Duration.ofHours(25), LATER, LATER, LATER);

    private final ManualTime time = new ManualTime(1_800_000_000_000L);

    @AutoClose
    private final MemoryCluster cluster = new MemoryCluster(time, 1);

    private final MemoryMetadata metadata = cluster.metadata;

    @Test
    void membersAreReplacedWhileADiskHangsOnWhichChunksAreDeleted() {

        cluster.found();
        Topology topology = Topology.racks(4, 4, 1);
        Volume volume = topology.volume(10, 20, 30);
        for (int disk : List.of(10, 20, 30, 40)) {
            cluster.addDisk(topology.member(disk).node(), Topology.disk(disk));
        }
        topology.disks.values().forEach(disk -> metadata.given().disk(disk));
        topology.nodes.values().forEach(node -> metadata.given().node(node));
        metadata.given().volume(volume);
        ExtentId extent = ExtentId.create(time.millis(), new Random(1));
        cluster.write(volume, extent);
        GroupId group = new GroupId(1);
        metadata.given().releasedExtent(new ExtentSlice(extent, volume.id(), group, 1, 0, 1), time.millis());
        CountDownLatch hangs = new CountDownLatch(1);
        CountDownLatch end = new CountDownLatch(1);
        cluster.hang = disk -> {
            if (disk.equals(Topology.disk(10))) {
                hangs.countDown();
                MemoryCluster.hangUntil(end);
            }
        };
        try (Background background = Background.start(
                new Scheduler(System::nanoTime, time),
                metadata,
                cluster,
                cluster.groups,
                time,
                System::nanoTime,
                new Random(1),
                List::of,
                Optional.empty(),
                PACE,
                LifecyclePace.DEFAULT,
                new BackupRetention())) {
            try {
                await().until(() -> hangs.getCount() == 0);
                metadata.execute(new NodeCommand.ReportDisk(Topology.disk(20), Disk.State.FAILED, 1000, 900, 0));
                await().until(() -> !metadata.calls(UpdateVolume.class).isEmpty());
            } finally {
                end.countDown();
            }
            assertThat(background.metrics().value("coffer.orphans.held.bytes")).isZero();
            assertThat(metadata.document(ValueNames.HELD_ORPHANS)).isEmpty();
        }
    }
}
