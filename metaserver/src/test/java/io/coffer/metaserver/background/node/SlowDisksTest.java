package io.coffer.metaserver.background.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.DiskClass;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.time.ManualTime;
import io.coffer.metaserver.background.step.Calls;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class SlowDisksTest {
    private final ManualTime time = new ManualTime(1_800_000_000_000L);

    @AutoClose
    private final MemoryMetadata metadata = new MemoryMetadata(time).upgraded();

    private final SlowDisks judge = new SlowDisks(new Calls(metadata, time, new Random(1)), time);

    private void found(int nodes, int disksEach) {
        metadata.execute(new ClusterCommand.InitializeCluster(new ClusterId(new UUID(3, 1))));
        for (int number = 0; number < nodes * disksEach; number++) {
            NodeId node = new NodeId(new UUID(1, number / disksEach));
            metadata.execute(new NodeCommand.RegisterNode(new Node(node, "s/r/" + number / disksEach, "")));
            metadata.execute(
                    new NodeCommand.RegisterDisk(new Disk(disk(number), node, "/d", Disk.State.HEALTHY, 100, 50), 0));
        }
    }

    private static DiskId disk(int number) {
        return new DiskId(new UUID(2, number));
    }

    /** Reports these access times for a while, 0 for an idle disk, and returns the numbers of the slow disks. */
    private List<Integer> after(int seconds, int... millis) throws Exception {
        List<DiskStatus> statuses = IntStream.range(0, millis.length)
                .mapToObj(i -> TestValues.diskStatus(disk(i), "/d", Disk.State.HEALTHY, 100, 50, 0, 0, "")
                        .withAccessMicros(1000L * millis[i]))
                .toList();
        for (int passed = 0; passed < seconds; passed += 2) {
            time.advance(Duration.ofSeconds(2));
            judge.review(metadata.map(), statuses);
        }
        return IntStream.range(0, millis.length)
                .filter(i -> metadata.map().isSlow(disk(i)))
                .boxed()
                .toList();
    }

    @Test
    void aDiskIsMarkedAfterHalfAMinuteAndRecoversWhileItsPeersAreIdle() throws Exception {
        found(1, 4);
        assertThat(after(28, 200, 8, 8, 8)).isEmpty();
        assertThat(after(2, 200, 8, 8, 8)).containsExactly(0);
        assertThat(after(600, 25, 0, 0, 0)).containsExactly(0);
        assertThat(after(58, 16, 0, 0, 0)).containsExactly(0);
        assertThat(after(2, 16, 0, 0, 0)).isEmpty();
    }

    @Test
    void shortEpisodesChangeNothingAndARelapseDoublesTheWait() throws Exception {
        found(4, 1);
        for (int episode = 0; episode < 5; episode++) {
            assertThat(after(20, 200, 8, 8, 8)).isEmpty();
            after(2, 8, 8, 8, 8);
        }
        after(30, 200, 8, 8, 8);
        assertThat(after(60, 8, 8, 8, 8)).isEmpty();
        after(30, 200, 8, 8, 8);
        assertThat(after(118, 8, 8, 8, 8)).containsExactly(0);
        assertThat(after(2, 8, 8, 8, 8)).isEmpty();
    }

    @Test
    void hardDisksBesideOneOrTwoSolidStateDisksAreNotSlow() throws Exception {
        found(1, 6);
        assertThat(after(120, 40, 1)).isEmpty();
        assertThat(after(120, 40, 1, 1)).isEmpty();
        assertThat(after(120, 40, 40, 40, 40, 1, 1)).isEmpty();
        assertThat(after(120, 400, 40, 40, 40, 1, 1)).containsExactly(0);
    }

    @Test
    void aSlowMachineAndADiskWithoutWorkingPeersAreNotMarked() throws Exception {
        found(4, 2);
        assertThat(after(120, 300, 300, 8, 8, 8, 8, 8, 8)).isEmpty();
        assertThat(after(120, 300, 0, 0, 0, 0, 0, 0, 0)).isEmpty();
        assertThat(after(120, 300, 300, 300, 300, 300, 300, 300, 300)).isEmpty();
    }

    @Test
    void theMarkOutlastsARestart() throws Exception {
        found(4, 1);
        after(30, 200, 8, 8, 8);
        metadata.execute(
                new NodeCommand.RegisterDisk(metadata.map().disks().get(disk(0)).withSlow(false), 0));
        assertThat(after(0, 0)).containsExactly(0);
    }

    @Test
    void aDiskIsComparedOnlyWithItsClass() throws Exception {
        found(1, 12);
        IntStream.range(0, 4)
                .forEach(i -> metadata.execute(new NodeCommand.SetDiskClass(disk(i), new DiskClass("flash"))));
        assertThat(after(120, 1, 1, 1, 1, 40)).isEmpty();
        assertThat(after(120, 40, 1, 1, 1, 40, 40, 40, 40, 40, 40, 40, 40)).containsExactly(0);

        metadata.execute(new NodeCommand.SetDiskClass(disk(0), DiskClass.DEFAULT));
        assertThat(metadata.map().isSlow(disk(0))).isFalse();
    }
}
