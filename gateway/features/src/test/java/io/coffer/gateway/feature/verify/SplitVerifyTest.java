package io.coffer.gateway.feature.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.chunk.ChunkError;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.reclaim.ReclaimCommand;
import io.coffer.common.metadata.standin.ListStandIns;
import io.coffer.common.time.Ticker;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.memory.Interceptor;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Verifications and listings of lost objects whose cluster map lacks a group. */
class SplitVerifyTest extends ShelvedObjects {
    private final Verifier verifier = new Verifier(
            metadata,
            new ClusterMapCache(metadata, InstantSource.system(), () -> ClusterMap.EMPTY),
            _ -> Optional.of(store),
            tiers.probe(),
            Ticker.SYSTEM,
            random,
            new Verifier.Budget(Duration.ofHours(1), 1000));

    private void once(Class<?> message, Runnable action) {
        group.intercept(
                Interceptor.before(_ -> action.run()).times(1).when(call -> message.isInstance(call.message())));
    }

    /** The slice names the parent, as that of a write which began before the fork does. */
    private GroupId putInLastPartition(String key, ExtentSlice slice) {
        Partition last = group.bucket("bucket").partitions().getLast();
        group.execute(
                last.group(),
                new ObjectCommand.PutObject(
                        MetadataService.ref(bucket, last),
                        key,
                        OWNER,
                        TestGroup.ETAG,
                        slice.length(),
                        null,
                        ObjectAttributes.EMPTY,
                        new Payload.Extents(List.of(slice)),
                        WriteCondition.NONE,
                        bucket.versioning()));
        return last.group();
    }

    @Test
    void theExtentsOfAGroupThatForksDuringAPageAreCounted() throws Exception {
        put("a", extent(copies, 10));
        put("x", extent(coded, 10));
        upload("y", extent(copies, 10));
        once(ObjectQuery.ListVersions.class, () -> {
            group.splits().cut("bucket", "m");
            group.splits().dropLeftovers();
            putInLastPartition("z", extent(copies, 10));
        });
        Verifier.Page page = verifier.page(verifier.begin(new VerifyScope("", "", false, null)));
        assertThat(page.next()).isNull();
        assertThat(page.report().count(Report.Count.WHOLE)).isEqualTo(4);
        assertThat(page.report().disks()).isEmpty();
    }

    @Test
    void aLostVolumeIsFencedInAGroupThatForksMeanwhile() throws Exception {
        put("x", extent(copies, 10));
        for (Member member : copies.members()) {
            group.execute(new NodeCommand.RegisterDisk(
                    new Disk(member.disk(), member.node(), "", Disk.State.FAILED, 1, 1), 0));
            store.refusing.put(member.disk(), ChunkError.DISK_FAILED);
        }
        once(ReclaimCommand.FenceVolumes.class, () -> group.splits().cut("bucket", "m"));
        assertThat(verifier.lostVolumes().first().objects()).hasSize(1);
        assertThatThrownBy(() -> putInLastPartition("z", extent(copies, 10)))
                .hasStackTraceContaining("takes no new extents");
    }

    @Test
    void aStandInIsReplacedInTheGroupThatHasCommittedIt() {
        group.splits().cut("bucket", "m");
        GroupId child = putInLastPartition("z", extent(copies, 10).asStandInFor(VolumeKind.of(coded.scheme())));
        assertThat(group.ask(child, new ListStandIns(null, 10)).extents())
                .extracting(ExtentSlice::owner)
                .containsExactly(child);
    }
}
