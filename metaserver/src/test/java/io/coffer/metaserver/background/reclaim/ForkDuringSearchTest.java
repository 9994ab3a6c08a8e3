package io.coffer.metaserver.background.reclaim;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.cluster.HeldOrphans;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.reclaim.ReclaimCommand;
import io.coffer.common.time.ManualTime;
import io.coffer.metaserver.background.MemoryCluster;
import io.coffer.metaserver.background.group.SplitClients;
import io.coffer.metaserver.background.volume.UnusedVolumes;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.memory.Interceptor;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** A group forks and forgets an extent before each call of a job that searches all groups, so that only the child still names the extent. */
final class ForkDuringSearchTest {
    private static final GroupId PARENT = GroupId.ONLY_BUCKETS;
    private static final Member MEMBER = new Member(new NodeId(new UUID(1, 1)), new DiskId(new UUID(2, 1)));
    private static final Volume VOLUME = new Volume(
            new VolumeId(1),
            1,
            "replica-1/rack",
            new ProtectionScheme.Replicated(1),
            Volume.State.OPEN,
            List.of(MEMBER));

    private final ManualTime time = new ManualTime(1_800_000_000_000L);

    @Test
    void itsChunksAreNoOrphans() throws Exception {
        forkBeforeEachCall(cluster -> OrphanCollector.ofAll(
                cluster.calls(),
                new Chunks(cluster, Runnable::run, Duration.ZERO),
                cluster.groups,
                time,
                ReclaimLimits.COMMIT_LIMIT.plusHours(1),
                new OrphanNotes(cluster.calls())));
    }

    @Test
    void itsVolumeIsInUse() throws Exception {
        forkBeforeEachCall(
                cluster -> new UnusedVolumes(cluster.calls(), cluster.groups, () -> List.of("replica-1"), time));
    }

    private void forkBeforeEachCall(Function<MemoryCluster, Step> jobs) throws Exception {
        int call = 0;
        while (forksBefore(call, jobs)) {
            call++;
        }
        assertThat(call).isGreaterThan(2);
    }

    private boolean forksBefore(int call, Function<MemoryCluster, Step> jobs) throws Exception {
        try (MemoryCluster cluster = new MemoryCluster(time, 1)) {
            MemoryMetadata metadata = cluster.metadata;
            cluster.found();
            cluster.listGroups();
            cluster.addDisk(MEMBER.node(), MEMBER.disk());
            metadata.given().volume(VOLUME);
            metadata.given().bucket("photos", TestGroup.OWNER);
            NodeId server = metadata.map().groups().get(PARENT).members().getFirst();
            metadata.given()
                    .node(new Node(
                            server,
                            Node.Role.METASERVER,
                            "",
                            "site/rack/host",
                            "host:1",
                            "host:2",
                            Node.State.UP,
                            false));
            ExtentId extent = store(cluster);
            time.advance(Duration.ofDays(2));
            AtomicInteger calls = new AtomicInteger();
            metadata.intercept(Interceptor.before(_ -> {
                if (calls.getAndIncrement() == call) {
                    metadata.splits().cut("photos", "a");
                    metadata.splits().dropLeftovers();
                    metadata.execute(PARENT, new ReclaimCommand.ForgetExtents(List.of(extent)));
                }
            }));

            Step job = jobs.apply(cluster);
            while (job.run() == Step.Progress.MORE) {}

            assertThat(cluster.chunks.get(MEMBER.disk())).as("call %s", call).containsKey(extent);
            assertThat(cluster.heldOrphans()).as("call %s", call).isEqualTo(HeldOrphans.NONE);
            assertThat(metadata.map().volumes()).as("call %s", call).containsEntry(VOLUME.id(), VOLUME);
            return calls.get() > call;
        }
    }

    private ExtentId store(MemoryCluster cluster) {
        ExtentId extent = ExtentId.create(time.millis(), new Random(1));
        cluster.write(VOLUME, extent);
        Bucket bucket = cluster.metadata.bucket("photos");
        cluster.metadata.execute(
                PARENT,
                new ObjectCommand.PutObject(
                        SplitClients.ref(bucket, bucket.partitions().getFirst()),
                        "key",
                        TestGroup.OWNER,
                        TestGroup.ETAG,
                        1,
                        null,
                        ObjectAttributes.EMPTY,
                        new Payload.Extents(List.of(new ExtentSlice(extent, VOLUME.id(), PARENT, 1, 0, 1))),
                        WriteCondition.NONE,
                        Versioning.UNVERSIONED));
        return extent;
    }
}
