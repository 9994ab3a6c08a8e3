package io.coffer.gateway.store.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.job.JobException;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.tier.ClassChange;
import io.coffer.common.metadata.tier.Retrieval;
import io.coffer.common.metadata.tier.StorageClass;
import io.coffer.common.metadata.tier.TierCommand;
import io.coffer.common.metadata.tier.TierQuery;
import io.coffer.common.metadata.tier.TierUsage;
import io.coffer.common.metadata.tier.VersionRestore;
import io.coffer.gateway.feature.verify.Cursor;
import io.coffer.gateway.feature.verify.Report;
import io.coffer.gateway.feature.verify.Report.Count;
import io.coffer.gateway.feature.verify.Verifier;
import io.coffer.gateway.feature.verify.VerifyScope;
import io.coffer.gateway.store.tier.Restores;
import io.coffer.gateway.store.tier.TierObject;
import io.coffer.gateway.store.tier.TierState;
import io.coffer.metaserver.memory.Interceptor;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Verifications, sweeps and reads when a tier or the disks lose the bytes of tiered objects. */
class TierLossesTest extends RewriteFixture {

    private final Step mover = rewrites.moves(() -> hash -> true);
    private final Step restorer = rewrites.restores(() -> hash -> true);
    private final Step upkeep = rewrites.upkeep(() -> hash -> true);
    private final Restores restores = new Restores(metadata);
    private final Verifier verifier = new Verifier(
            metadata,
            maps,
            _ -> Optional.of(store),
            tiers.probe(),
            time,
            random,
            new Verifier.Budget(Duration.ofHours(1), 2));
    private final List<Report> pages = new ArrayList<>();

    private Bucket bucket;
    private StorageClass cold;

    @BeforeEach
    void define() throws Exception {
        bucket = newBucket("bucket");
        cold = tiers.define("COLD", "", new StorageClass.Tier("r", "b", "", "", true), false);
    }

    private ObjectVersion head(String key) {
        return find(bucket, key, VersionSelector.LATEST).version();
    }

    private byte[] queue(String key, int length) throws Exception {
        byte[] bytes = put(bucket, key, length);
        group.execute(GROUP, new TierCommand.SetClasses(ref(bucket), List.of(ClassChange.of(head(key), cold))));
        return bytes;
    }

    /** Returns the name of the remote object. */
    private String putCold(String key) throws Exception {
        queue(key, 100_000);
        finish(mover);
        reclaim();
        return TierObject.of(slices(bucket, key).getFirst()).name();
    }

    private void restore(String key) throws Exception {
        restores.begin(bucket, head(key), 1, Retrieval.STANDARD);
        finish(restorer);
    }

    private void lose(ExtentSlice copy) {
        assertThat(copy.volume()).isEqualTo(COPIES);
        for (int index = 0; index < 3; index++) {
            store.delete(new ChunkAddress(members.get(3 + index).disk(), COPIES, 1, copy.extent(), index));
        }
    }

    /** The verdict and the problem of each affected key. */
    private Map<String, String> verify(boolean readTiers) throws Exception {
        pages.clear();
        for (Cursor cursor = verifier.begin(new VerifyScope("bucket", "", false, readTiers)); cursor != null; ) {
            Verifier.Page page = verifier.page(cursor);
            pages.add(page.report());
            cursor = page.next();
        }
        return pages.stream()
                .flatMap(page -> page.affected().stream())
                .collect(Collectors.toMap(
                        one -> one.subject().key(),
                        one -> one.damage().worst().verdict() + ": "
                                + one.damage().worst().problem()));
    }

    private long count(Count count) {
        return pages.stream().mapToLong(page -> page.count(count)).sum();
    }

    private Map<String, TierState.Losses> sweep() throws Exception {
        ahead = ahead.plusDays(1);
        finish(upkeep);
        return tiers.losses();
    }

    @Test
    void aVerificationNamesTheVersionsThatATierHasLostDamagedOrArchived() throws Exception {
        putCold("whole");
        remote.objects.remove(putCold("lost"));
        remote.archived.add(putCold("archived"));
        remote.objects.compute(putCold("cut"), (_, bytes) -> Arrays.copyOf(bytes, 70_000));
        remote.objects.get(putCold("damaged"))[0] ^= 1;
        remote.reads.set(0);

        Map<String, String> found = verify(false);

        assertThat(found).containsOnlyKeys("lost", "archived", "cut");
        assertThat(found.get("lost")).startsWith("LOST: the tier COLD has lost");
        assertThat(found.get("archived")).startsWith("LOST: the tier COLD has archived");
        assertThat(remote.reads).hasValue(5);
        assertThat(verify(true)).containsOnlyKeys("lost", "archived", "cut", "damaged");
        assertThat(List.of(count(Count.WHOLE), count(Count.LOST), count(Count.TIERED), count(Count.REMOTE_OBJECTS)))
                .containsExactly(1L, 4L, 0L, 5L);
    }

    @Test
    void aSilentTierIsAskedOnceAndItsObjectsAreNeitherWholeNorLost() throws Exception {
        putCold("a");
        remote.objects.remove(putCold("b"));
        putCold("c");
        AtomicInteger calls = new AtomicInteger();
        remote.fails = () -> calls.incrementAndGet() > 0;

        assertThat(verify(false)).isEmpty();

        assertThat(List.of(count(Count.WHOLE), count(Count.TIERED))).containsExactly(0L, 3L);
        assertThat(calls).hasValue(1);
        remote.fails = () -> false;
        assertThat(verify(false)).containsOnlyKeys("b");
    }

    @Test
    void aSweepCountsLostAndArchivedObjectsWithOneReadForEachPage() throws Exception {
        List<String> names = new ArrayList<>();
        for (int i = 0; i < 14; i++) {
            names.add(putCold("k" + i));
        }
        remote.reads.set(0);
        assertThat(sweep()).isEmpty();
        assertThat(remote.reads).as("three pages, and the owner").hasValueLessThanOrEqualTo(4);

        remote.objects.remove(names.get(0));
        remote.objects.compute(names.get(1), (_, bytes) -> Arrays.copyOf(bytes, 70_000));
        remote.archived.add(names.get(2));
        assertThat(sweep()).isEqualTo(Map.of("COLD", new TierState.Losses(2, 1)));

        remote.fails = () -> true;
        assertThatThrownBy(this::sweep).hasMessageContaining("the line was cut");
        assertThat(tiers.losses()).as("a failed sweep proves nothing").hasSize(1);

        remote.fails = () -> false;
        remote.archived.clear();
        delete(bucket, "k0");
        delete(bucket, "k1");
        reclaim();
        finish(upkeep);
        assertThat(sweep()).isEmpty();
    }

    @Test
    void aSweepNoticesAnArchiveThatTheListingDoesNotShow() throws Exception {
        remote.archivedUnlisted.addAll(List.of(putCold("a"), putCold("b")));

        assertThat(sweep()).isEqualTo(Map.of("COLD", new TierState.Losses(0, 1)));
    }

    @Test
    void aReadThatMeetsAnArchivedObjectRaisesTheAlarmAtOnce() throws Exception {
        remote.archivedUnlisted.add(putCold("k"));

        assertThatThrownBy(() -> send(find(bucket, "k", VersionSelector.LATEST), null))
                .hasMessageContaining("archived in a remote tier");

        assertThat(tiers.losses()).isEqualTo(Map.of("COLD", new TierState.Losses(0, 1)));
        remote.archivedUnlisted.clear();
        assertThat(sweep()).isEmpty();
    }

    @Test
    void theLossesAreCountedAlthoughTheOwnerObjectHasGoneWithThem() throws Exception {
        putCold("a");
        putCold("b");
        remote.objects.clear();
        time.advance(Duration.ofMinutes(1));

        assertThatThrownBy(this::sweep).hasMessageContaining("lacks its object");

        assertThat(tiers.losses()).isEqualTo(Map.of("COLD", new TierState.Losses(2, 0)));
    }

    @Test
    void anObjectThatArrivesBehindTheListingIsNotLost() throws Exception {
        String name = putCold("k");
        byte[] bytes = remote.objects.remove(name);
        group.intercept(Interceptor.before(_ -> remote.objects.put(name, bytes))
                .when(call -> call.message() instanceof TierQuery.ListTierExtents));

        assertThat(sweep()).isEmpty();
        assertThat(remote.extents()).containsExactly(name);
    }

    @Test
    void aReadGetsTheBytesOfLostCopiesFromTheTierAndHasThemFetchedAgain() throws Exception {
        byte[] bytes = queue("k", 3 * LARGE);
        finish(mover);
        reclaim();
        restore("k");
        Optional<VersionRestore> before = restores.of(bucket, head("k"));
        List<ExtentSlice> copies = slices(bucket, "k");
        lose(copies.get(0));
        lose(copies.get(2));

        assertHas(bucket, "k", bytes);
        finish(restorer);

        remote.reads.set(0);
        assertHas(bucket, "k", bytes);
        assertThat(remote.reads).hasValue(0);
        assertThat(slices(bucket, "k")).as("the intact copy stays").contains(copies.get(1));
        assertThat(restores.of(bucket, head("k"))).isEqualTo(before);
        ahead = ahead.plusDays(2);
        reclaim();
        assertThat(store.chunks()).isZero();
        restores.repair(bucket, "k", head("k").version());
        assertThat(tiers.usage(0)).as("a repair begins no restore").isEqualTo(TierUsage.NONE);
    }

    @Test
    void aFailedReadOfStoredBytesHasTheLostCopyFetchedAgain() throws Exception {
        putCold("k");
        restore("k");
        lose(slices(bucket, "k").getFirst());
        assertThatThrownBy(() -> storedBytes("k")).isInstanceOf(IOException.class);

        finish(restorer);

        assertThat(storedBytes("k")).hasSize(100_000);
    }

    /** As replication reads a version under a customer's key. */
    private byte[] storedBytes(String key) throws Exception {
        StoredVersions versions = new StoredVersions(metadata, reader);
        ObjectVersion version = head(key);
        try (InputStream bytes =
                versions.openSealed(bucket, version, versions.runs(bucket, version, 0, version.size()))) {
            return bytes.readAllBytes();
        }
    }

    @Test
    void aVersionIsDegradedWhileOnlyItsTierOrOnlyItsCopyHasItsBytes() throws Exception {
        putCold("without copy");
        String name = putCold("without remote");
        restore("without copy");
        restore("without remote");
        lose(slices(bucket, "without copy").getFirst());
        remote.objects.remove(name);

        Map<String, String> found = verify(false);

        assertThat(found.get("without copy")).startsWith("DEGRADED: its restored copy is lost");
        assertThat(found.get("without remote")).startsWith("DEGRADED: the tier COLD has lost");
        finish(restorer);
        assertThat(verify(false)).containsOnlyKeys("without remote");
    }

    @Test
    void moreThanAPageOfRestoresThatAlwaysFailHoldsUpNoOtherRestore() throws Exception {
        for (int i = 0; i < 17; i++) {
            remote.objects.remove(putCold("lost" + i));
            restores.begin(bucket, head("lost" + i), 1, Retrieval.STANDARD);
        }
        List<String> whole = List.of("a", "b", "c", "d");
        for (String key : whole) {
            putCold(key);
            restores.begin(bucket, head(key), 1, Retrieval.STANDARD);
        }

        assertThatThrownBy(() -> finish(restorer)).hasMessageContaining("could not be restored");

        for (String key : whole) {
            restores.requireReadable(bucket, head(key));
        }
        assertThat(tiers.usage(0).pendingRestores()).isEqualTo(17);
    }

    @Test
    void aClassShowsItsFailingMovesUntilTheyWork() throws Exception {
        queue("k", LARGE);
        remote.fails = () -> true;
        assertThatThrownBy(() -> finish(mover)).isInstanceOf(JobException.class);
        remote.fails = () -> false;
        time.advance(Duration.ofMinutes(1));
        finish(upkeep);
        assertThat(tiers.stateOf(cold).failedMove().problem()).isEqualTo("bucket bucket: the line was cut");

        finish(mover);
        finish(upkeep);
        assertThat(tiers.stateOf(cold).failedMove()).isNull();

        remote.objects.remove(remote.extents().getFirst());
        tiers.setState(cold, StorageClass.State.RECALLING);
        finish(upkeep);
        assertThatThrownBy(() -> finish(mover)).isInstanceOf(JobException.class);
        assertThat(tiers.stateOf(cold).failedMove().problem()).contains("'k' could not be copied", "NoSuchKey");
    }
}
