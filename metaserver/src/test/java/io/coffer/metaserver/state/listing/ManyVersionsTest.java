package io.coffer.metaserver.state.listing;

import static io.coffer.metaserver.machine.TestGroup.OWNER;
import static io.coffer.metaserver.machine.TestGroup.PARTITION;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.Reply.Entry;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.bucket.RecoveryWindow;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.object.ByteSelection;
import io.coffer.common.metadata.object.DeleteTarget;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.VersionsPage;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.suite.Suite;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.state.recovery.WindowedGroup;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.rocksdb.PerfContext;
import org.rocksdb.PerfLevel;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * A key with many versions is read, listed in the middle and emptied from either end without a scan of its versions. The work of a call is the
 * number of keys that RocksDB compares for it. The times are only printed; {@code -Dversions=1000000} measures them for a larger key.
 */
@NullMarked
@Tag(Suite.STORAGE)
class ManyVersionsTest {
    private static final int VERSIONS = Integer.getInteger("versions", 30_000);
    private static final int BATCH = 1000;

    /** A seek compares some dozens of keys, and a scan at least one for each version. */
    private static final long FEW_COMPARISONS = 3000;

    /** It only gives access to RocksDB's counters, which belong to the thread and cover all databases. */
    @AutoClose
    private RocksDB counters;

    @TempDir
    Path directory;

    private interface Call {
        void run() throws RefusedException;
    }

    @BeforeEach
    void count(@TempDir Path other) throws RocksDBException {
        counters = RocksDB.open(other.toString());
        counters.setPerfLevel(PerfLevel.ENABLE_COUNT);
    }

    @AfterEach
    void stopCounting() {
        counters.setPerfLevel(PerfLevel.DISABLE);
    }

    private long comparisons(Call call) throws RefusedException {
        PerfContext context = counters.getPerfContext();
        context.reset();
        call.run();
        assertThat(context.getUserKeyComparisonCount()).isPositive();
        return context.getUserKeyComparisonCount();
    }

    private long medianComparisons(String what, int times, Call call) throws RefusedException {
        long[] micros = new long[times];
        long[] counts = new long[times];
        for (int i = 0; i < times; i++) {
            long start = System.nanoTime();
            counts[i] = comparisons(call);
            micros[i] = (System.nanoTime() - start) / 1000;
        }
        Arrays.sort(micros);
        Arrays.sort(counts);
        System.out.println("ManyVersionsTest: " + what + ": median " + counts[times / 2] + " comparisons and "
                + micros[times / 2] + " us, longest " + micros[times - 1] + " us");
        return counts[times / 2];
    }

    private static VersionsPage page(TestGroup group, @Nullable VersionSelector after, int limit)
            throws RefusedException {
        return group.ask(TestValues.listVersions(PARTITION, "", "", after == null ? "" : "key", after, limit));
    }

    @Test
    @Tag(Suite.CI)
    void aKeyWithManyVersionsHasNoSlowPath() throws RefusedException {
        try (TestGroup group = TestGroup.bucket(directory)) {
            List<VersionId> versions = new ArrayList<>(VERSIONS);
            versions.add(put(group, Versioning.UNVERSIONED));
            while (versions.size() < VERSIONS) {
                versions.add(put(group, Versioning.ENABLED));
            }
            VersionSelector middle = new VersionSelector.Exact(versions.get(VERSIONS / 2));
            check(group, middle);
            // From the newest on, as a client that goes through a listing does.
            int left = VERSIONS;
            for (; left > 2 * VERSIONS / 3; left -= BATCH) {
                delete(group, versions.subList(left - BATCH, left).reversed());
            }
            check(group, middle);
            for (int first = 0; first < VERSIONS / 3; first += BATCH) {
                delete(group, versions.subList(first, first + BATCH));
            }
            check(group, middle);
            long marker = medianComparisons(
                    "a delete marker", 50, () -> group.execute(TestGroup.delete("key", null, Versioning.ENABLED)));
            assertThat(marker).isLessThan(FEW_COMPARISONS);
        }
    }

    @ParameterizedTest
    @EnumSource(Versioning.class)
    void neitherAViewNorItsBucketScansTheHistoryOfAKey(Versioning versioning) throws RefusedException {
        try (TestGroup group = TestGroup.bucket(directory)) {
            WindowedGroup windowed = new WindowedGroup(group);
            windowed.set(versioning);
            windowed.set(RecoveryWindow.ofLength(Duration.ofDays(1).toMillis()));
            Map<PartitionRef, VersionId> expected = new LinkedHashMap<>();
            for (int i = 0; i < 100_000; i++) {
                VersionId version = put(group, versioning);
                expected.put(i % 49_000 == 0 ? WindowedGroup.at(windowed.now()) : PARTITION, version);
            }
            for (Map.Entry<PartitionRef, VersionId> view : expected.entrySet()) {
                ObjectQuery.ListObjects objects =
                        new ObjectQuery.ListObjects(view.getKey(), "", "", "", 10, false, null);
                assertThat(group.ask(objects).entries())
                        .singleElement()
                        .returns(
                                view.getValue(),
                                line -> ((Entry.Item<ObjectVersion>) line)
                                        .value()
                                        .version());
                assertThat(comparisons(() -> group.ask(objects))).isLessThan(FEW_COMPARISONS);
                // With versioning, a view's list of versions steps over those that were removed before its moment.
                if (versioning != Versioning.SUSPENDED || !view.getKey().isPast()) {
                    assertThat(comparisons(
                                    () -> group.ask(TestValues.listVersions(view.getKey(), "", "", "", null, 10))))
                            .isLessThan(FEW_COMPARISONS);
                }
            }
        }
    }

    private static VersionId put(TestGroup group, Versioning versioning) throws RefusedException {
        return group.execute(TestGroup.put("key", "x", WriteCondition.NONE, versioning))
                .version();
    }

    private void delete(TestGroup group, List<VersionId> versions) throws RefusedException {
        List<DeleteTarget> targets = versions.stream()
                .map(version -> TestGroup.target("key", new VersionSelector.Exact(version)))
                .toList();
        long all = comparisons(
                () -> group.execute(new ObjectCommand.DeleteObjects(PARTITION, targets, Versioning.ENABLED, OWNER)));
        assertThat(all / targets.size()).as("the comparisons of a delete").isLessThan(FEW_COMPARISONS);
    }

    private void check(TestGroup group, VersionSelector middle) throws RefusedException {
        assertThat(medianComparisons("the latest", 100, () -> group.get("key"))).isLessThan(FEW_COMPARISONS);
        assertThat(medianComparisons("one by its id", 100, () -> group.get("key", middle, ByteSelection.NONE)))
                .isLessThan(FEW_COMPARISONS);
        assertThat(medianComparisons("a page of ten in the middle", 100, () -> page(group, middle, 10)))
                .isLessThan(FEW_COMPARISONS);
        // Whoever begins at the beginning steps over what was deleted lately there, until RocksDB has cleared it away.
        assertThat(medianComparisons("the first page of ten", 20, () -> page(group, null, 10)))
                .isLessThan(10L * VERSIONS);
        assertThat(medianComparisons(
                        "a page of objects", 100, () -> group.ask(TestValues.listObjects(PARTITION, "", "", "", 10))))
                .isLessThan(FEW_COMPARISONS);
        assertThat(medianComparisons("one version more", 100, () -> put(group, Versioning.ENABLED)))
                .isLessThan(FEW_COMPARISONS);
        VersionsPage first = page(group, null, 1);
        ObjectVersion latest =
                ((Reply.Entry.Item<ObjectVersion>) first.entries().getFirst()).value();
        assertThat(latest.latest()).isTrue();
        assertThat(medianComparisons("delete of the newest", 100, () -> {
                    VersionId newest = group.get("key").version().version();
                    group.execute(TestGroup.delete("key", new VersionSelector.Exact(newest), Versioning.ENABLED));
                }))
                .isLessThan(FEW_COMPARISONS);
    }
}
