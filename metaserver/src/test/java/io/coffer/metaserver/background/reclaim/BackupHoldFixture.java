package io.coffer.metaserver.background.reclaim;

import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.job.BackupJobs;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.time.ManualTime;
import io.coffer.metaserver.background.MemoryCluster;
import io.coffer.metaserver.background.step.Calls;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;

/** Objects are deleted through the real rules, and backups begin and end through their real jobs. */
abstract class BackupHoldFixture {
    static final NodeId NODE = new NodeId(new UUID(1, 1));
    static final DiskId FIRST = new DiskId(new UUID(2, 1));
    static final DiskId SECOND = new DiskId(new UUID(2, 2));
    static final GroupId ONE = new GroupId(1);

    static final GroupId TWO = new GroupId(2);

    static final Volume VOLUME = volume(1, FIRST);
    static final Duration GRACE = io.coffer.metaserver.state.StateLimits.RETIRE_GRACE;
    static final int LENGTH = 100;

    final ManualTime time = new ManualTime(1_800_000_000_000L);

    @AutoClose
    final MemoryCluster cluster = new MemoryCluster(time, 2);

    final MemoryMetadata metadata = cluster.metadata;
    final Calls calls = cluster.calls();
    final BackupJobs backups = cluster.backups();
    final Random random = new Random(3);
    BackupHold hold = new BackupHold(calls, new BackupRetention());

    static Volume volume(long id, DiskId disk) {
        return new Volume(
                new VolumeId(id),
                1,
                "replica-1",
                new ProtectionScheme.Replicated(1),
                Volume.State.OPEN,
                List.of(new Member(NODE, disk)));
    }

    @BeforeEach
    void open() {
        cluster.listGroups();
        cluster.addDisk(NODE, FIRST);
        cluster.addDisk(NODE, SECOND);
        metadata.given().volume(VOLUME);
        metadata.execute(ONE, TestGroup.openPartition("", ""));
    }

    /** Writes the only key, which replaces the extent before. */
    ExtentId put() {
        ExtentId extent = ExtentId.create(metadata.birthMillis(time.millis()), random);
        cluster.write(VOLUME, extent);
        Payload content = new Payload.Extents(List.of(new ExtentSlice(extent, VOLUME.id(), ONE, LENGTH, 0, LENGTH)));
        metadata.execute(ONE, TestGroup.put("k", LENGTH, content, WriteCondition.NONE, Versioning.UNVERSIONED));
        return extent;
    }

    void backUp() throws BackupException {
        backups.finishKeeping(backups.beginKeeping());
    }

    void release(Duration after) throws Exception {
        time.advance(after.plusSeconds(1));
        new PartReleaser(calls, cluster.groups).run();
    }

    void reclaim() throws Exception {
        Reclaimer reclaimer = new Reclaimer(
                calls,
                new Chunks(cluster, Runnable::run, Duration.ZERO),
                cluster.groups,
                time,
                hold,
                () -> List.of(VOLUME.policy()));
        while (reclaimer.run() == Step.Progress.MORE) {}
    }

    void pass(Duration duration) throws Exception {
        release(duration);
        release(Duration.ZERO);
        reclaim();
    }

    Set<ExtentId> stored() {
        return cluster.chunks.get(FIRST).keySet();
    }
}
