package io.coffer.gateway.feature.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.chunk.ChunkError;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.id.VersionId;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.recovery.WindowCommand;
import io.coffer.common.time.Ticker;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.bucket.RecoveryWindows;
import io.coffer.gateway.store.metadata.BucketCache;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The versions that a recovery window keeps. Every page is one step long, so that each walk passes through all its cursors. */
class KeptVerifyTest extends ShelvedObjects {
    private static final VerifyScope EVERYTHING = new VerifyScope("", "", false, null);

    private final Verifier verifier = new Verifier(
            metadata,
            new ClusterMapCache(metadata, InstantSource.system(), () -> ClusterMap.EMPTY),
            _ -> Optional.of(store),
            tiers.probe(),
            Ticker.SYSTEM,
            random,
            new Verifier.Budget(Duration.ofHours(1), 1));
    private final BucketService buckets =
            new BucketService(metadata, new BucketCache(metadata, InstantSource.system()));
    private final RecoveryWindows windows = new RecoveryWindows(metadata, buckets);

    @BeforeEach
    void switchOn() throws Exception {
        windows.change(
                new WindowCommand.SetWindow(bucket.id(), Duration.ofDays(1).toMillis()));
    }

    private ExtentSlice damaged() {
        ExtentSlice slice = extent(copies, 10);
        remove(slice, 0);
        return slice;
    }

    private void keep(String key, ExtentSlice slice) {
        delete(key, new VersionSelector.Exact(put(key, slice)));
    }

    private static String name(String bucket, Subject subject) {
        return bucket + "/" + subject.key() + (subject.removedMicros() == null ? "" : " kept");
    }

    private List<String> verify(Cursor from) throws Exception {
        List<String> found = new ArrayList<>();
        for (Cursor next = from; next != null; ) {
            Verifier.Page page = verifier.page(next);
            page.report().affected().forEach(one -> found.add(name(one.bucket(), one.subject())));
            next = page.next();
        }
        return found;
    }

    @Test
    void keptVersionsFollowTheLiveOnesAndTheUploads() throws Exception {
        keep("a", damaged());
        keep("a", extent(coded, 10));
        keep("a", damaged());
        keep("b", damaged());
        put("live", damaged());
        upload("open", damaged());

        assertThat(verify(verifier.begin(EVERYTHING)))
                .containsExactly("bucket/live", "bucket/open", "bucket/a kept", "bucket/a kept", "bucket/b kept");
        assertThat(verify(verifier.begin(new VerifyScope("bucket", "b", false, null))))
                .containsExactly("bucket/b kept");
    }

    @Test
    void anOverwrittenObjectIsNotTakenForItsSuccessor() throws Exception {
        Bucket plain = bucket(2, "plain", Versioning.UNVERSIONED);
        windows.change(
                new WindowCommand.SetWindow(plain.id(), Duration.ofDays(1).toMillis()));
        put(plain, "k", 10, new Payload.Extents(List.of(damaged())));
        put(plain, "k", 10, new Payload.Extents(List.of(extent(copies, 10))));

        assertThat(verify(verifier.begin(EVERYTHING))).containsExactly("plain/k kept");
    }

    @Test
    void aDeletedBucketIsVerifiedEvenIfItComesBackMeanwhile() throws Exception {
        keep("k", damaged());
        buckets.delete(bucket);
        assertThat(verify(verifier.begin(EVERYTHING))).containsExactly("bucket~1/k kept");
        assertThatThrownBy(() -> verifier.begin(new VerifyScope("other~1", "", false, null)))
                .isInstanceOfSatisfying(
                        RequestException.class, e -> assertThat(e.error()).isEqualTo(RequestError.NO_SUCH_BUCKET));

        Cursor begun = verifier.begin(new VerifyScope("bucket~1", "", false, null));
        windows.change(new WindowCommand.UndeleteBucket(bucket.id()));

        assertThat(verify(begun)).containsExactly("bucket/k kept");
    }

    @Test
    void eachPartitionOfACutBucketShowsItsOwnKeptVersions() throws Exception {
        Stream.of("a", "z").forEach(key -> keep(key, damaged()));
        group.splits().cut("bucket", "m");

        assertThat(verify(verifier.begin(EVERYTHING))).containsExactly("bucket/a kept", "bucket/z kept");
    }

    @Test
    void aProbeTellsLostBytesFromThoseOnDisksThatDoNotAnswer() throws Exception {
        ExtentSlice lost = extent(copies, 10);
        IntStream.range(0, copies.members().size()).forEach(index -> remove(lost, index));
        VersionId gone = put("lost", lost);
        VersionId degraded = put("degraded", damaged());
        VersionProbe probe = verifier.probe(1, true);
        assertThat(probe.probe(bucket, "lost", gone, 10)).isEqualTo(VersionProbe.Finding.LOST);
        assertThat(probe.probe(bucket, "degraded", degraded, 10)).isEqualTo(VersionProbe.Finding.READABLE);

        copies.members().forEach(member -> store.refusing.put(member.disk(), ChunkError.UNAVAILABLE));
        assertThat(verifier.probe(2, true).probe(bucket, "degraded", degraded, 10))
                .isEqualTo(VersionProbe.Finding.AWAY);
    }

    @Test
    void aViewIsVerifiedThroughItsBucket() throws Exception {
        windows.change(new WindowCommand.CreateView(
                bucket.id(), "past", windows.history(bucket).clockMicros(), 60_000));

        assertThatThrownBy(() -> verifier.begin(new VerifyScope("past", "", false, null)))
                .hasMessageContaining("Verify its bucket");
    }

    @Test
    void theBackgroundVerificationFindsEachOnce() throws Exception {
        keep("a", damaged());
        keep("b", damaged());
        buckets.delete(bucket);
        Verifications background = verifier.background();
        background.start(verifier.begin(EVERYTHING), 1, Duration.ofDays(1));

        for (int steps = 0; background.step(_ -> true) == Step.Progress.MORE; steps++) {
            assertThat(steps).isLessThan(1000);
        }

        assertThat(background.status().orElseThrow().objects())
                .extracting(one -> name(one.bucket(), one.subject()))
                .containsExactlyInAnyOrder("bucket~1/a kept", "bucket~1/b kept");
    }

    @Test
    void aVolumeWithALostKeptVersionCanBeGivenUpAndTheLossStaysVisible() throws Exception {
        keep("k", extent(copies, 10));
        buckets.delete(bucket);
        for (Member member : copies.members()) {
            group.execute(new NodeCommand.RegisterDisk(
                    new Disk(member.disk(), member.node(), "", Disk.State.FAILED, 1, 1), 0));
            store.refusing.put(member.disk(), ChunkError.DISK_FAILED);
        }
        LostVolumes volumes = verifier.lostVolumes();

        LostVolumes.Page page = volumes.first();
        while (page.next() != null) {
            page = volumes.page(page.next());
        }

        assertThat(volumes.giveUp(copies.id(), false).lost()).isOne();
        assertThat(verify(verifier.begin(EVERYTHING))).containsExactly("bucket~1/k kept");
    }
}
