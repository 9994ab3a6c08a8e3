package io.coffer.gateway.store.object;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.reclaim.ReclaimCommand;
import io.coffer.common.metadata.reclaim.ReclaimQuery;
import io.coffer.common.metadata.rewrite.ConversionProgress;
import io.coffer.common.metadata.rewrite.RewriteCommand;
import io.coffer.common.metadata.tier.ClassChange;
import io.coffer.common.metadata.tier.ClassMark;
import io.coffer.common.metadata.tier.Retrieval;
import io.coffer.common.metadata.tier.StorageClass;
import io.coffer.common.metadata.tier.TierCommand;
import io.coffer.common.metadata.tier.TierUsage;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import io.coffer.gateway.store.metadata.RandomSplits;
import io.coffer.gateway.store.rewrite.Rewrites;
import io.coffer.gateway.store.tier.LockSettings;
import io.coffer.gateway.store.tier.Restores;
import io.coffer.gateway.store.tier.Tiers;
import io.coffer.metaserver.memory.Interceptor;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Conversions, packing and the jobs of storage classes while groups split. A job that reports a failure fails the test. */
class SplitRewritesTest extends RewriteFixture {
    private static final List<String> KEYS = List.of("a", "b", "c", "d", "e", "f", "g", "h");

    private final Step mover = rewrites.moves(() -> _ -> true);
    private final Step restorer = rewrites.restores(() -> _ -> true);
    private final Step upkeep = rewrites.upkeep(() -> _ -> true);
    private final Restores restores = new Restores(metadata);
    private final Map<String, byte[]> objects = new TreeMap<>();
    private Bucket bucket;
    private StorageClass cold;

    @BeforeEach
    void define() throws Exception {
        bucket = newBucket("bucket");
        cold = tiers.define("COLD", "", new StorageClass.Tier("r", "b", "", "", true), false);
    }

    private void fill(int length) throws Exception {
        for (String key : KEYS) {
            objects.put(key, put(bucket, key, length));
        }
    }

    private ObjectVersion head(String key) {
        return find(bucket, key, VersionSelector.LATEST).version();
    }

    private void transition(String key) throws Exception {
        metadata.submit(
                group.bucket("bucket"),
                key,
                ref -> new TierCommand.SetClasses(ref, List.of(ClassChange.of(head(key), cold))));
    }

    private void splitAtRandom(Random splits) {
        group.intercept(new RandomSplits(group, "bucket", KEYS, splits).before(4, 3));
    }

    private void once(Class<?> message, Runnable action) {
        group.intercept(
                Interceptor.before(_ -> action.run()).times(1).when(call -> message.isInstance(call.message())));
    }

    /** The jobs learn of new groups between their passes. */
    private void complete(Step job) throws Exception {
        for (int i = 0; i < 3; i++) {
            finish(job);
            maps.refresh();
        }
    }

    private void assertAllIn(VolumeId volume) throws Exception {
        for (String key : objects.keySet()) {
            assertThat(slices(bucket, key))
                    .as(key)
                    .extracting(ExtentSlice::volume)
                    .containsOnly(volume);
            assertHas(bucket, key, objects.get(key));
        }
    }

    /** Makes a group forget its unused extents, as it does with those that another group needs. */
    private void forgetUnused(GroupId of) {
        group.splits().dropLeftovers();
        ahead = ahead.plusMinutes(16);
        group.execute(of, new ReclaimCommand.ReleaseParts(1000));
        group.execute(
                of,
                new ReclaimCommand.ForgetExtents(
                        group.ask(of, new ReclaimQuery.DueExtents(Long.MAX_VALUE, 1000)).extents().stream()
                                .map(ExtentSlice::extent)
                                .toList()));
    }

    private ConversionProgress.Stage stage() throws Exception {
        return buckets.conversions(false).getFirst().progress().stage();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void aConversionEndsOnlyWhenEveryPartitionIsConverted(long seed) throws Exception {
        fill(LARGE);
        group.splits().cut("bucket", "e");
        buckets.convert(bucket, "ec-4+2");
        splitAtRandom(new Random(seed));
        for (int steps = 0; stage() != ConversionProgress.Stage.CONVERTED; steps++) {
            assertThat(steps).isLessThan(500);
            converter.run();
            maps.refresh();
        }
        assertAllIn(CODED);
    }

    @Test
    void aKeyThatIsQueuedInTheParentAfterItsMoveHoldsUpTheConversion() throws Exception {
        put(bucket, "k", LARGE);
        buckets.convert(bucket, "ec-4+2");
        store.faults.put(members.getFirst().disk(), Set.of(MemoryChunkStore.Fault.COMMIT));
        once(RewriteCommand.QueueRevisit.class, () -> group.splits().move("bucket", "k"));
        complete(converter);
        assertThat(group.calls(RewriteCommand.QueueRevisit.class)).isNotEmpty();
        assertThat(stage()).isNotEqualTo(ConversionProgress.Stage.CONVERTED);
    }

    @Test
    void aSplitDoesNotFailThePacker() throws Exception {
        bucket = buckets.convert(bucket, "ec-4+2");
        finish(converter);
        bucket = group.bucket("bucket");
        fill(SMALL);
        ahead = ahead.plusMinutes(1);
        once(RewriteCommand.ReplaceRuns.class, () -> group.splits().cut("bucket", "e"));
        complete(rewrites.packing(() -> _ -> true, Duration.ZERO));
        assertThat(group.bucket("bucket").partitions()).hasSize(2);
        assertAllIn(CODED);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void objectsGoToATierAreRestoredAndComeBack(long seed) throws Exception {
        Random splits = new Random(seed);
        fill(SMALL);
        for (String key : KEYS) {
            transition(key);
        }
        splitAtRandom(splits);
        complete(mover);
        group.intercept(Interceptor.NONE);
        assertAllIn(cold.id());

        for (String key : KEYS) {
            restores.begin(group.bucket("bucket"), head(key), 1, Retrieval.STANDARD);
        }
        splitAtRandom(splits);
        complete(restorer);
        group.intercept(Interceptor.NONE);
        for (String key : KEYS) {
            restores.requireReadable(group.bucket("bucket"), head(key));
        }
        assertThat(tiers.usage(0)).isEqualTo(TierUsage.NONE);

        tiers.setState(cold, StorageClass.State.RECALLING);
        group.intercept(Interceptor.before(_ -> new RandomSplits(group, "bucket", KEYS, splits).split())
                .times(4)
                .when(call -> (call.message() instanceof ObjectQuery.ListVersions
                                || call.message() instanceof TierCommand.SetClasses)
                        && splits.nextInt(3) == 0));
        complete(upkeep);
        complete(mover);
        assertAllIn(COPIES);
        assertThat(KEYS).allMatch(key -> ClassMark.of(head(key).attributes()).id() == 0);
    }

    @Test
    void theSearchForOrphansAsksAGroupThatForksMeanwhile() throws Exception {
        objects.put("k", put(bucket, "k", SMALL));
        transition("k");
        finish(mover);
        ahead = ahead.plusDays(2);
        once(ReclaimQuery.FindUnreferenced.class, () -> {
            group.splits().move("bucket", "k");
            forgetUnused(GROUP);
        });
        finish(upkeep);
        assertThat(group.map().bucketGroups()).hasSize(2);
        assertAllIn(cold.id());
    }

    @Test
    void aClassIsNotRemovedWhileAGroupThatTheGatewayDoesNotKnowUsesIt() throws Exception {
        put(bucket, "k", SMALL);
        transition("k");
        finish(mover);
        ClusterMapCache stale =
                new ClusterMapCache(metadata, InstantSource.fixed(Instant.now()), () -> ClusterMap.EMPTY);
        stale.refresh();
        GroupId child = group.splits().move("bucket", "k");
        forgetUnused(GROUP);
        tiers.setState(cold, StorageClass.State.REMOVING);
        Tiers unaware = new Tiers(metadata, stale, _ -> remote, () -> random, time);
        finish(new Rewrites(
                        metadata,
                        stale,
                        buckets,
                        writer,
                        unaware,
                        keyStore,
                        new LockSettings(),
                        Runnable::run,
                        InstantSource.system())
                .upkeep(() -> _ -> true));
        assertThat(tiers.classes().all()).hasSize(1);
        assertThat(group.calls())
                .anyMatch(call -> call.group().equals(child) && call.message() instanceof ReclaimCommand.FenceVolumes);
    }
}
