package io.coffer.gateway.feature.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.chunk.ChunkError;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.erasure.Striping;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.VersionId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.standin.ReplaceStandIn;
import io.coffer.common.time.Ticker;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.verify.ChunkFault.State;
import io.coffer.gateway.feature.verify.Report.Count;
import io.coffer.gateway.feature.verify.Report.DiskFinding;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Verdicts on replicated and coded objects. Every page is one step long, so that each test also goes through all kinds of cursor. */
class VerifierTest extends ShelvedObjects {

    private static final VerifyScope EVERYTHING = new VerifyScope("", "", false, null);
    private static final int TWO_ROWS = 2 * Striping.CELL_BYTES + 1001;

    private final List<Report> pages = new ArrayList<>();
    private int stepsPerPage = 1;

    @Test
    void everyByteOfEveryVersionAndPartIsReadAndASharedExtentOnce() throws Exception {
        group.given().object(bucket, "empty", 0);
        group.given().object(bucket, "inline", 10);
        put("versions", extent(copies, 1000));
        put("versions", extent(coded, TWO_ROWS), extent(coded, 1));
        delete("versions", null);
        VersionId source = put("source", extent(copies, 500));
        put(bucket, "copy", 500, new Payload.Shared(ref(bucket), "source", source, 0, 500));
        upload("without parts");
        upload("open", extent(copies, 100), extent(coded, 10));
        put(bucket(2, "other", Versioning.UNVERSIONED), "k", 7, new Payload.Extents(List.of(extent(copies, 7))));

        for (int steps : List.of(1, 2, 1000)) {
            stepsPerPage = steps;
            assertThat(verify(EVERYTHING)).isEmpty();
            assertThat(List.of(count(Count.VERSIONS), count(Count.PARTS), count(Count.WHOLE)))
                    .containsExactly(7L, 2L, 9L);
            assertThat(store.bytesRead.sumThenReset())
                    .isEqualTo(store.bytes.values().stream()
                            .mapToLong(chunk -> chunk.length)
                            .sum())
                    .isEqualTo(count(Count.READ_BYTES));
            assertThat(count(Count.LISTED_CHUNKS)).isEqualTo(store.bytes.size());
            assertThat(onDisks()).isEmpty();
        }
    }

    @Test
    void everyCombinationOfMissingChunksGetsItsVerdictAndIsReportedForRepair() throws Exception {
        Set<ShelvedChunks.Place> removed = new HashSet<>();
        for (int mask = 1; mask < 16; mask++) {
            ExtentSlice slice = extent(coded, 999);
            put("" + mask, slice);
            for (int index = 0; index < 4; index++) {
                if ((mask >> index & 1) != 0) {
                    removed.add(remove(slice, index));
                }
            }
        }
        for (boolean quick : List.of(false, true)) {
            store.bytesRead.reset();
            store.reported.clear();
            assertThat(verify(new VerifyScope("bucket", "", quick, null)))
                    .hasSize(15)
                    .allSatisfy(affected -> {
                        int mask = Integer.parseInt(affected.subject().key());
                        ExtentHealth health = affected.damage().worst();
                        assertThat(health.spare()).isEqualTo(2 - Integer.bitCount(mask));
                        assertThat(health.verdict())
                                .isEqualTo(Integer.bitCount(mask) > 2 ? Verdict.LOST : Verdict.DEGRADED);
                        assertThat(health.mayReturn()).isFalse();
                        assertThat(health.chunks().stream()
                                        .mapToInt(chunk -> 1 << chunk.index())
                                        .sum())
                                .isEqualTo(mask);
                    });
            assertThat(store.reported).isEqualTo(removed);
            assertThat(store.bytesRead.sum() == 0).isEqualTo(quick);
        }
    }

    @Test
    void onlyADiskThatAnswersProvesALoss() throws Exception {
        ExtentSlice hope = extent(coded, 10);
        ExtentSlice none = extent(coded, 10);
        put("hope", hope);
        put("none", none);
        List.of(1, 2).forEach(index -> remove(hope, index));
        List.of(1, 2, 3).forEach(index -> remove(none, index));
        store.refusing.put(coded.members().getFirst().disk(), ChunkError.UNAVAILABLE);

        assertThat(worst())
                .extracting(
                        ExtentHealth::verdict,
                        ExtentHealth::mayReturn,
                        health -> health.chunks().getFirst().state())
                .containsExactly(
                        tuple(Verdict.LOST, true, State.NO_ANSWER), tuple(Verdict.LOST, false, State.NO_ANSWER));
        assertThat(store.reported).noneMatch(place -> place.index() == 0);
        assertThat(onDisks()).extracting(DiskFinding::kind).containsExactly(DiskFinding.Kind.UNLISTED);
    }

    @Test
    void copiesThatAreDamagedInDifferentPlacesCanStillBeRead() throws Exception {
        ExtentSlice slice = extent(copies, TWO_ROWS);
        put("k", slice);
        store.damaged.put(place(slice, 0), 0);
        store.damaged.put(place(slice, 1), TWO_ROWS - 1);
        store.bytes.compute(place(slice, 2), (_, bytes) -> Arrays.copyOf(bytes, TWO_ROWS - 1));

        ExtentHealth health = worst().getFirst();
        assertThat(health.verdict()).isEqualTo(Verdict.DEGRADED);
        assertThat(health.spare()).isZero();
        assertThat(health.chunks())
                .extracting(ChunkFault::state)
                .containsExactly(State.DAMAGED, State.DAMAGED, State.DAMAGED);
    }

    @Test
    void aChunkThatContradictsTheOthersIsNamed() throws Exception {
        for (Volume volume : List.of(copies, coded)) {
            for (int index = 0; index < volume.members().size(); index++) {
                ExtentSlice slice = extent(volume, TWO_ROWS);
                put(volume.id().value() + "/" + index, slice);
                store.bytes.get(place(slice, index))[Striping.CELL_BYTES + 7] ^= 1;
            }
        }
        assertThat(verify(EVERYTHING)).hasSize(7).allSatisfy(affected -> {
            assertThat(affected.damage().worst().verdict()).isEqualTo(Verdict.INCONSISTENT);
            assertThat(affected.damage().worst().chunks())
                    .extracting(ChunkFault::index, ChunkFault::state)
                    .containsExactly(
                            tuple(Integer.valueOf(affected.subject().key().substring(2)), State.DIFFERS));
        });
    }

    @Test
    void paddingMustBeZerosEvenIfTheParityCoversIt() throws Exception {
        put("k", shelve(coded, new byte[] {1, 2, 3, 4}, 3, System.currentTimeMillis()));
        assertThat(worst()).extracting(ExtentHealth::problem).containsExactly("the padding is not zeros");
    }

    @Test
    void theWorstExtentOfAnOldVersionOrPartDecidesWithinAPrefix() throws Exception {
        List<ExtentSlice> slices =
                Stream.generate(() -> extent(copies, 10)).limit(6).toList();
        VersionId old = put("in/k", slices.subList(0, 4).toArray(ExtentSlice[]::new));
        put("in/k", extent(copies, 10));
        upload("in/open", extent(copies, 10), slices.get(4));
        put("out", slices.get(5));
        List.of(0, 3, 4, 5).forEach(i -> remove(slices.get(i), 1));
        List.of(0, 1, 2).forEach(index -> remove(slices.get(2), index));

        assertThat(verify(new VerifyScope("bucket", "in/", false, null)))
                .extracting(
                        a -> a.subject().version(),
                        a -> a.subject().part(),
                        a -> a.damage().worst().verdict(),
                        a -> a.damage().offset(),
                        a -> a.damage().bytes())
                .containsExactly(tuple(old, 0, Verdict.LOST, 20L, 30L), tuple(null, 2, Verdict.DEGRADED, 0L, 10L));
        assertThat(count(Count.LISTED_CHUNKS)).isZero();
    }

    @Test
    void whatIsDeletedOrOverwrittenMeanwhileIsNotLost() throws Exception {
        ExtentSlice deleted = extent(copies, 10);
        VersionId version = put("k", deleted);
        store.beforeNextRead(() -> {
            delete("k", new VersionSelector.Exact(version));
            store.bytes.clear();
        });
        assertThat(verify(EVERYTHING)).isEmpty();
        assertThat(count(Count.VANISHED)).isOne();

        Bucket plain = bucket(2, "plain", Versioning.UNVERSIONED);
        put(plain, "k", 10, new Payload.Extents(List.of(extent(copies, 10))));
        store.beforeNextRead(() -> {
            store.bytes.clear();
            put(plain, "k", 10, new Payload.Extents(List.of(extent(coded, 10))));
        });
        assertThat(verify(EVERYTHING)).isEmpty();
        assertThat(count(Count.WHOLE)).isOne();
        assertThat(store.reported).isEmpty();
    }

    @Test
    void aVersionWithBytesInARemovedTierIsLost() throws Exception {
        ExtentSlice remote = new ExtentSlice(
                ExtentId.create(System.currentTimeMillis(), random), VolumeId.ofTier(1), GROUP, 100, 0, 100);
        put("tiered", remote, extent(copies, 10));
        put("whole", extent(copies, 1));

        assertThat(verify(EVERYTHING))
                .singleElement()
                .satisfies(affected ->
                        assertThat(affected.damage().worst().problem()).isEqualTo("its remote tier was removed"));

        assertThat(List.of(count(Count.WHOLE), count(Count.LOST))).containsExactly(1L, 1L);
    }

    @Test
    void aStandInThatIsCodedMeanwhileIsCheckedInItsNewExtent() throws Exception {
        ExtentSlice standIn = extent(copies, 10);
        put("k", standIn.asStandInFor(VolumeKind.of(coded.scheme())));
        store.beforeNextRead(() -> {
            store.bytes.clear();
            ExtentId successor = standIn.extent().successor(System.currentTimeMillis(), random);
            shelve(coded, new byte[10], 10, successor);
            group.execute(GROUP, new ReplaceStandIn(standIn.extent(), successor, coded.id()));
        });
        assertThat(verify(EVERYTHING)).isEmpty();
        assertThat(count(Count.WHOLE)).isOne();
        assertThat(count(Count.READ_BYTES)).isEqualTo(20);
    }

    @Test
    void aChunkIsFoundOnThePreviousDiskAndAfterItsMemberMoved() throws Exception {
        Volume single = volume(new ProtectionScheme.Replicated(1));
        ExtentSlice slice = extent(single, 10);
        put("k", slice);
        Member next = member();
        Member behind = new Member(
                next.node(),
                next.disk(),
                Member.BEHIND_FROM_THE_START,
                single.members().getFirst().location(),
                true);
        group.given().volume(new Volume(single.id(), 2, "p", single.scheme(), single.state(), List.of(behind)));
        assertThat(verify(EVERYTHING)).isEmpty();
        assertThat(onDisks()).isEmpty();

        Member last = member();
        store.beforeNextRead(() -> {
            Volume moved = new Volume(single.id(), 3, "p", single.scheme(), single.state(), List.of(last));
            store.bytes.clear();
            store.put(descriptor(moved, slice, 0, 10), new byte[10]);
            group.given().volume(moved);
        });
        assertThat(verify(EVERYTHING)).isEmpty();
        assertThat(count(Count.WHOLE)).isOne();
    }

    @Test
    void chunksThatNoObjectNeedsAreSortedByWhy() throws Exception {
        Volume single = volume(new ProtectionScheme.Replicated(1));
        extent(single, 10);
        shelve(
                single,
                new byte[20],
                20,
                System.currentTimeMillis() - Duration.ofDays(2).toMillis());
        ExtentSlice named = extent(copies, 30);
        put("k", named);
        DiskId disk = single.members().getFirst().disk();
        store.put(
                new ChunkDescriptor(new ChunkAddress(disk, copies.id(), 1, named.extent(), 1), copies.scheme(), 30, 30),
                new byte[30]);

        assertThat(verify(EVERYTHING)).isEmpty();
        assertThat(onDisks())
                .extracting(DiskFinding::kind, DiskFinding::diskId, DiskFinding::bytes)
                .containsExactlyInAnyOrder(
                        tuple(DiskFinding.Kind.YOUNG, disk.toString(), 10L),
                        tuple(DiskFinding.Kind.UNNAMED, disk.toString(), 20L),
                        tuple(DiskFinding.Kind.MISPLACED, disk.toString(), 30L));
    }

    private List<Report.Affected> verify(VerifyScope scope) throws RequestException {
        Verifier verifier = new Verifier(
                metadata,
                new ClusterMapCache(metadata, InstantSource.system(), () -> ClusterMap.EMPTY),
                _ -> Optional.of(store),
                tiers.probe(),
                Ticker.SYSTEM,
                new Random(1),
                new Verifier.Budget(Duration.ofHours(1), stepsPerPage));
        pages.clear();
        for (Cursor cursor = verifier.begin(scope); cursor != null; ) {
            Verifier.Page page = verifier.page(cursor);
            pages.add(page.report());
            cursor = page.next();
        }
        return pages.stream().flatMap(page -> page.affected().stream()).toList();
    }

    private List<ExtentHealth> worst() throws RequestException {
        return verify(EVERYTHING).stream()
                .map(affected -> affected.damage().worst())
                .toList();
    }

    private long count(Count count) {
        return pages.stream().mapToLong(page -> page.count(count)).sum();
    }

    private List<DiskFinding> onDisks() {
        return pages.stream().flatMap(page -> page.disks().stream()).toList();
    }
}
