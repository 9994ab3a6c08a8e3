package io.coffer.metaserver.background.reclaim;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.time.ManualTime;
import io.coffer.metaserver.background.MemoryCluster;
import io.coffer.metaserver.background.step.Calls;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The age of orphans after a start with a clock that is ahead. */
final class OrphanClockTest {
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

    private final ManualTime time = new ManualTime(1_800_000_000_000L);

    @AutoClose
    private final MemoryCluster cluster = new MemoryCluster(time, 1);

    private final Random random = new Random(3);

    private Set<ExtentId> afterSearch(Duration later) throws Exception {
        time.advance(later);
        Calls calls = cluster.calls();
        Chunks chunks = new Chunks(cluster, Runnable::run, Duration.ZERO);
        Duration age = ReclaimLimits.COMMIT_LIMIT.plusHours(1);
        OrphanCollector collector =
                OrphanCollector.ofAll(calls, chunks, cluster.groups, time, age, new OrphanNotes(calls));
        while (collector.run() == Step.Progress.MORE) {}
        return Set.copyOf(cluster.chunks.get(FIRST).keySet());
    }

    @Test
    void onlyMeasuredTimeAgesAChunk() throws Exception {
        cluster.found();
        cluster.addDisk(NODE, FIRST);
        cluster.addDisk(NODE, SECOND);
        cluster.metadata.given().volume(VOLUME);
        ExtentId committed = ExtentId.create(time.millis(), random);
        ExtentId uncommitted = ExtentId.create(time.millis(), random);
        cluster.write(VOLUME, committed);
        cluster.write(VOLUME, uncommitted);
        cluster.metadata.given().usedExtent(new ExtentSlice(committed, VOLUME.id(), new GroupId(1), 1, 0, 1));

        cluster.metadata.changeLeader(GroupId.SYSTEM);
        assertThat(afterSearch(Duration.ofDays(365))).containsOnly(committed, uncommitted);
        assertThat(afterSearch(Duration.ofHours(26))).containsOnly(committed);
    }
}
