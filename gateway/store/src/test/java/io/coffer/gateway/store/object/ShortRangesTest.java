package io.coffer.gateway.store.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.cluster.Node;
import io.coffer.common.id.DiskId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.tier.ClassChange;
import io.coffer.common.metadata.tier.StorageClass;
import io.coffer.common.metadata.tier.TierCommand;
import io.coffer.common.trace.Work;
import io.coffer.gateway.core.error.RequestException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Counts the reads of chunks and the requests to a tier that short ranges take, with and without encryption. */
class ShortRangesTest extends RewriteFixture {
    private static final int MIB = 1 << 20;
    private static final int RANGE = 4 << 10;

    private byte[] content = {};
    private List<ExtentSlice> slices = List.of();

    /** Reads within the process are not hedged, so the counts do not depend on time. */
    @BeforeEach
    void makeNodesLocal() throws Exception {
        for (int i = 0; i < members.size(); i++) {
            group.given().node(new Node(members.get(i).node(), "s/r/" + i, ""));
        }
        maps.refresh();
    }

    private Payload given(String policy, int length, boolean sealed, boolean compressed) throws Exception {
        content = compressed ? text(length) : bytes(length);
        try (StoredBody stored = writer(policy, 64 * MIB)
                .write(bucket(), "k", body(content, 70_001), _ -> {}, sealed ? sealer() : null, compressed)) {
            slices = stored.commit(() -> ((Payload.Extents) stored.payload()).slices());
            return stored.payload();
        }
    }

    /** The number of reads for each of some ranges, which are read in turn. */
    private List<Integer> readsAt(int... offsets) throws Exception {
        List<Integer> reads = new ArrayList<>();
        for (int offset : offsets) {
            store.disksRead.clear();
            remote.reads.set(0);
            assertThat(read(slices, offset, RANGE, keys()))
                    .isEqualTo(Arrays.copyOfRange(content, offset, offset + RANGE));
            reads.add(store.disksRead.size() + remote.reads.get());
        }
        return reads;
    }

    @ParameterizedTest
    @CsvSource({"replica-3,false,1", "replica-3,true,2", "ec-4+2,false,1", "ec-4+2,true,2"})
    void onlyTheFirstRangeOfAnExtentReadsTags(String policy, boolean sealed, int first) throws Exception {
        given(policy, 2 * MIB - BLOCK, sealed, false);
        assertThat(readsAt(MIB, 100, 5 * BLOCK + 7, MIB + BLOCK)).containsExactly(first, 1, 1, 1);
    }

    @Test
    void tagsThatFillARowOfACodeAreReadOneCellAtATime() throws Exception {
        given("ec-4+2", 2 * MIB, true, false);
        assertThat(readsAt(0, 7 * BLOCK, 8 * BLOCK, 2 * MIB - RANGE, 24 * BLOCK, BLOCK))
                .containsExactly(2, 1, 2, 2, 1, 1);
    }

    @Test
    void theLastBlockBringsItsTag() throws Exception {
        given("replica-3", MIB + 30_000, true, false);
        assertThat(readsAt(content.length - RANGE)).containsExactly(1);
    }

    @ParameterizedTest
    @CsvSource({"false,2", "true,3"})
    void aCompressedExtentAlsoTakesAReadOfItsTable(boolean sealed, int first) throws Exception {
        given("replica-3", 2 * MIB, sealed, true);
        assertThat(readsAt(MIB, 100)).containsExactly(first, 2);
    }

    @Test
    void aBlockAndItsTagsComeFromOneCopyButRequestsTakeDifferentOnes() throws Exception {
        Set<DiskId> all = new HashSet<>();
        given("replica-3", MIB, true, false);
        for (int request = 0; request < 3; request++) {
            try (Work.Scope _ = new Work("request-" + request).enter()) {
                readsAt(BLOCK);
            }
            assertThat(Set.copyOf(store.disksRead)).hasSize(1);
            all.addAll(store.disksRead);
        }
        assertThat(all).hasSize(3);
    }

    @Test
    void aPackedObjectComesWithItsTags() throws Exception {
        buckets.convert(newBucket("bucket"), "ec-4+2");
        finish(converter);
        Bucket bucket = group.bucket("bucket");
        content = bytes(100_000);
        for (int i = 0; i < 12; i++) {
            put(bucket, "small-" + (char) ('a' + i), content.length, stored(bucket, content, sealer(), false));
        }
        ahead = Duration.ofHours(2);
        finish(rewrites.packing(() -> _ -> true, Duration.ofHours(1)));
        slices = slices(bucket, "small-b");
        assertThat(slices).allMatch(slice -> slice.packing() != null);

        assertThat(readsAt(0, 90_000)).containsExactly(1, 1);
    }

    @ParameterizedTest
    @CsvSource({"false,1", "true,2"})
    void aTierIsAskedForTheTagsOfAnExtentOnce(boolean sealed, int first) throws Exception {
        Bucket bucket = newBucket("bucket");
        StorageClass cold = tiers.define("COLD", "", new StorageClass.Tier("r", "b", "", "", true), false);
        put(bucket, "k", MIB, given("replica-3", MIB, sealed, false));
        ClassChange change =
                ClassChange.of(find(bucket, "k", VersionSelector.LATEST).version(), cold);
        group.execute(GROUP, new TierCommand.SetClasses(ref(bucket), List.of(change)));
        finish(rewrites.moves(() -> _ -> true));
        slices = slices(bucket, "k");
        assertThat(slices).allMatch(slice -> slice.volume().isTier());

        assertThat(readsAt(BLOCK, 0, MIB - RANGE)).containsExactly(first, 1, 1);
    }

    @Test
    void cachedTagsRefuseAChangedBlockAndWrongOnesAreNotKept() throws Exception {
        given("replica-3", MIB, true, false);
        readsAt(BLOCK);
        for (int damaged : new int[] {BLOCK - 1, MIB}) {
            store.tamper(damaged);
            assertThatThrownBy(() -> readsAt(0)).isInstanceOf(RequestException.class);
            store.tamper(damaged);
        }
        assertThat(readsAt(0, 0)).containsExactly(2, 1);
    }

    @Test
    void aCopyReadsTheTagsOnTheDisks() throws Exception {
        given("replica-3", MIB, true, false);
        readsAt(0);
        store.tamper(MIB);
        try (SourceBody source = reader.source(bucket(), "k", found(slices, 0, RANGE), keys())) {
            assertThatThrownBy(source::read).hasMessageContaining("isn't what was sealed");
        }
    }
}
