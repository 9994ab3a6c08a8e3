package io.coffer.gateway.store.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.id.VolumeId;
import io.coffer.common.job.JobException;
import io.coffer.common.job.JobKind;
import io.coffer.common.job.Scheduler;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.rewrite.RewriteCommand;
import io.coffer.common.metadata.tier.ClassChange;
import io.coffer.common.metadata.tier.ClassMark;
import io.coffer.common.metadata.tier.Retrieval;
import io.coffer.common.metadata.tier.StorageClass;
import io.coffer.common.metadata.tier.TierCommand;
import io.coffer.common.metadata.tier.TierUsage;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.tier.Restores;
import io.coffer.metaserver.memory.Interceptor;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The moves, restores and recalls of storage classes, with a remote tier in memory. */
class TieringTest extends RewriteFixture {

    private final Step mover = rewrites.moves(() -> hash -> true);
    private final Step restorer = rewrites.restores(() -> hash -> true);
    private final Step upkeep = rewrites.upkeep(() -> hash -> true);
    private final Restores restores = new Restores(metadata);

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

    private void transition(ObjectVersion version, StorageClass to) {
        group.execute(GROUP, new TierCommand.SetClasses(ref(bucket), List.of(ClassChange.of(version, to))));
    }

    private byte[] putCold(String key) throws Exception {
        byte[] bytes = put(bucket, key, LARGE);
        transition(head(key), cold);
        finish(mover);
        reclaim();
        return bytes;
    }

    private List<VolumeId> volumes(String key) {
        return slices(bucket, key).stream().map(ExtentSlice::volume).distinct().toList();
    }

    private void setState(StorageClass.State state) throws Exception {
        tiers.setState(tiers.classes().all().getFirst(), state);
    }

    private void settle() throws Exception {
        finish(upkeep);
        finish(mover);
        reclaim();
        finish(upkeep);
    }

    private Map<String, byte[]> everyKindOfContent() throws Exception {
        Map<String, byte[]> objects = new TreeMap<>();
        objects.put("plain", put(bucket, "plain", 3 * LARGE + 1));
        objects.put("appended", joined(append(bucket, "appended", LARGE), append(bucket, "appended", LARGE)));
        objects.put("assembled", bytes(2 * LARGE));
        complete(bucket, "assembled", upload(bucket, "assembled", objects.get("assembled")));
        compose(bucket, "composed", "plain", "assembled", "appended");
        objects.put("composed", joined(objects.get("plain"), objects.get("assembled"), objects.get("appended")));
        objects.put("sealed", text(LARGE));
        put(bucket, "sealed", LARGE, stored(bucket, objects.get("sealed"), sealer(), true));
        return objects;
    }

    private void assertHasAll(Map<String, byte[]> objects) throws Exception {
        for (String key : objects.keySet()) {
            assertHas(bucket, key, objects.get(key));
        }
    }

    @Test
    void everyKindOfContentGoesToATierAndComesBackUnchanged() throws Exception {
        Map<String, byte[]> objects = everyKindOfContent();
        List<ObjectVersion> before = objects.keySet().stream().map(this::head).toList();
        int chunks = store.chunks();

        before.forEach(version -> transition(version, cold));
        settle();

        assertThat(objects.keySet()).allSatisfy(key -> assertThat(volumes(key)).containsExactly(cold.id()));
        assertThat(remote.extents()).as("each extent once").hasSize(chunks / 3);
        assertThat(remote.objects.values())
                .noneMatch(bytes -> new String(bytes, StandardCharsets.ISO_8859_1).contains("GET /photos/"));
        assertThat(remote.notes.values()).anyMatch(notes -> "sealed".equals(notes.get("coffer-key")));
        assertHasAll(objects);

        setState(StorageClass.State.RECALLING);
        setState(StorageClass.State.REMOVING);
        settle();

        assertThat(objects.keySet().stream().map(this::head)).isEqualTo(before);
        assertHasAll(objects);
        assertThat(store.chunks())
                .as("the older version of the appended object has kept its extent")
                .isEqualTo(chunks + 3);
        assertThat(remote.objects).isEmpty();
        assertThat(tiers.classes().all()).isEmpty();
    }

    /** The jobs' clock never reaches their first regular round. */
    @Test
    void anUploadWithAClassIsMovedWithoutWaitingForTheNextRound() throws Exception {
        time.advance(Duration.ofMinutes(1));
        Scheduler scheduler = new Scheduler(time, time);
        try (var _ = scheduler.start(rewrites.jobs(() -> hash -> true, Duration.ofDays(1)))) {
            tiers.classes().assign(bucket, ClassMark.NONE.onto(ObjectAttributes.EMPTY, "COLD"));
            await().until(() -> scheduler.statuses().stream()
                    .anyMatch(job -> job.kind() == JobKind.TIER_MOVES && job.lastRunMillis() > 0));
            put(bucket, "k", LARGE);
            transition(head("k"), cold);

            await().untilAsserted(() -> {
                time.advance(Duration.ofMillis(15));
                assertThat(volumes("k")).containsExactly(cold.id());
            });
        }
    }

    @Test
    void copiesAndLaterVersionsKeepTheirOwnClass() throws Exception {
        byte[] first = joined(append(bucket, "log", LARGE), append(bucket, "log", LARGE));
        ObjectVersion older = head("log");
        byte[] log = joined(first, append(bucket, "log", LARGE));
        transition(older, cold);
        byte[] bytes = putCold("k");
        share(bucket, "k", bucket, "copy");
        compose(bucket, "composed", "k");
        settle();

        assertThat(List.of("log", "copy", "composed"))
                .allSatisfy(key -> assertThat(volumes(key)).containsExactly(COPIES));
        assertThat(volumes("k")).containsExactly(cold.id());
        assertThat(remote.extents()).hasSize(3);
        assertHasAll(Map.of("log", log, "copy", bytes));
        assertThat(send(find(bucket, "log", new VersionSelector.Exact(older.version())), null))
                .isEqualTo(first);
        assertThat(tiers.usage(0)).isEqualTo(TierUsage.NONE);
    }

    @Test
    void aConversionLeavesTheObjectsOfClassesWhereTheyAre() throws Exception {
        putCold("remote");
        put(bucket, "copies", LARGE);
        put(bucket, "standard", LARGE);
        transition(head("copies"), tiers.define("FAST", "replica-3", null, false));

        bucket = buckets.convert(bucket, "ec-4+2");
        finish(converter);
        byte[] late = put(bucket, "late", LARGE);
        transition(head("late"), tiers.classes().require(bucket, "FAST"));
        finish(mover);

        assertThat(Stream.of("remote", "copies", "standard", "late").flatMap(key -> volumes(key).stream()))
                .containsExactly(cold.id(), COPIES, CODED, COPIES);
        assertHas(bucket, "late", late);
    }

    @Test
    void onlyTheLocalCopyGoesWhenARestoreExpires() throws Exception {
        byte[] bytes = putCold("k");
        ObjectVersion version = head("k");
        assertThatThrownBy(() -> restores.requireReadable(bucket, version))
                .hasMessageContaining("not valid for the object's storage class");

        assertThat(restores.begin(bucket, version, 1, Retrieval.STANDARD)).isFalse();
        assertThatThrownBy(() -> restores.begin(bucket, version, 1, Retrieval.STANDARD))
                .hasMessageContaining("already in progress");
        finish(restorer);
        assertThat(restores.begin(bucket, version, 3, Retrieval.STANDARD)).isTrue();
        finish(restorer);
        ahead = ahead.plusDays(2);
        reclaim();

        restores.requireReadable(bucket, version);
        remote.reads.set(0);
        assertHas(bucket, "k", bytes);
        assertThat(remote.reads).hasValue(0);
        ObjectReply download = find(bucket, "k", VersionSelector.LATEST);

        ahead = ahead.plusDays(2);
        settle();

        assertThat(restores.of(bucket, version)).isEmpty();
        assertThat(store.chunks()).isZero();
        assertThat(head("k")).isEqualTo(version);
        assertThat(send(download, null)).isEqualTo(bytes);
    }

    @Test
    void aDeletionFreesTheRemoteBytesAndTheRestoredCopy() throws Exception {
        putCold("k");
        restores.begin(bucket, head("k"), 30, Retrieval.STANDARD);
        finish(restorer);

        delete(bucket, "k");
        settle();

        assertThat(remote.extents()).isEmpty();
        assertThat(store.chunks()).isZero();
        assertThat(tiers.usage(cold.id().value())).isEqualTo(TierUsage.NONE);
    }

    @Test
    void moreShortObjectsThanLongOnesAreUploadedAtATime() throws Exception {
        assertThat(workersThatMove("long", LARGE)).isEqualTo(4);
        assertThat(workersThatMove("short", SMALL)).isEqualTo(32);
    }

    private int workersThatMove(String key, int length) throws Exception {
        byte[] bytes = put(bucket, key, length);
        transition(head(key), cold);
        workers.set(0);
        finish(mover);
        int started = workers.get();
        assertThat(volumes(key)).containsExactly(cold.id());
        assertHas(bucket, key, bytes);
        return started;
    }

    @Test
    void aVersionThatIsRecalledDuringItsUploadStaysInTheCluster() throws Exception {
        put(bucket, "k", LARGE);
        transition(head("k"), cold);
        remote.afterPut = () ->
                group.execute(GROUP, new TierCommand.SetClasses(ref(bucket), List.of(ClassChange.of(head("k"), null))));

        finish(mover);

        assertThat(tiers.usage(cold.id().value())).isEqualTo(TierUsage.NONE);
        assertThat(remote.extents()).isEmpty();
    }

    @Test
    void damagedOrExchangedRemoteBytesAreNeverSent() throws Exception {
        putCold("a");
        putCold("b");
        List<String> names = remote.extents();
        byte[] first = remote.objects.get(names.getFirst());
        remote.objects.put(names.getLast(), first.clone());
        first[70_000] ^= 1;

        for (String key : List.of("a", "b")) {
            assertThatThrownBy(() -> send(find(bucket, key, VersionSelector.LATEST), null))
                    .isInstanceOf(RequestException.class);
        }
    }

    @Test
    void aLongReadAsksTheRemoteForFewRanges() throws Exception {
        byte[] bytes = bytes(9 << 20);
        try (StoredBody stored =
                writer("replica-3", 16 << 20).write(bucket, "k", body(bytes, 70_001), piece -> {}, null, false)) {
            put(bucket, "k", bytes.length, stored.commit(stored::payload));
        }
        transition(head("k"), cold);
        finish(mover);
        remote.reads.set(0);

        assertSame(readAhead(find(bucket, "k", VersionSelector.LATEST)), bytes, 0, bytes.length);

        assertThat(remote.reads.get()).isBetween(3, 6);
    }

    @Test
    void aClusterThatHasLostItsTierOnlyReadsIt() throws Exception {
        byte[] bytes = putCold("kept");
        putCold("deleted");
        remote.objects.put(
                "coffer-tier.json", "{\"cluster\":\"other\",\"claim\":\"x\"}".getBytes(StandardCharsets.UTF_8));
        time.advance(Duration.ofMinutes(1));
        delete(bucket, "deleted");
        reclaim();
        put(bucket, "new", LARGE);
        transition(head("new"), cold);

        assertThatThrownBy(() -> finish(mover)).hasMessageContaining("taken over");
        assertThatThrownBy(() -> finish(upkeep)).hasMessageContaining("taken over");

        assertThat(remote.extents()).hasSize(2);
        assertHas(bucket, "kept", bytes);
    }

    @Test
    void aTakeOverFindsLostBytesAndHoldsTheObjectsThatNothingNames() throws Exception {
        byte[] bytes = put(bucket, "k", LARGE);
        transition(head("k"), cold);
        group.intercept(Interceptor.unavailable().when(call -> call.message() instanceof RewriteCommand.ReplaceRuns));
        assertThatThrownBy(() -> finish(mover)).isInstanceOf(JobException.class);
        group.intercept(Interceptor.NONE);
        ExtentSlice lost = slices(bucket, "k").getFirst();
        for (int index = 0; index < 3; index++) {
            store.delete(new ChunkAddress(members.get(3 + index).disk(), COPIES, 1, lost.extent(), index));
        }

        tiers.claim(cold, true);
        finish(upkeep);

        assertHas(bucket, "k", bytes);
        ahead = ahead.plusDays(2);
        finish(upkeep);
        assertThat(tiers.stateOf(cold).sweep().heldObjects()).isEqualTo(1);
        assertThat(remote.extents()).hasSize(1);
    }

    /** Every call to the remote may fail before or after it has taken effect, and so may every command. Jobs start anew at random. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void nothingIsLostAndNothingIsLeftWhenCallsFailHalfway(long seed) throws Exception {
        Random faults = new Random(seed);
        Map<String, byte[]> objects = everyKindOfContent();
        List<String> keys = new ArrayList<>(objects.keySet());
        Interceptor failing = (call, proceed) -> {
            int fault = call.message() instanceof Command<?> ? faults.nextInt(12) : -1;
            if (fault == 0) {
                var _ = proceed.get();
            }
            // The sender cannot tell from this refusal whether the command was applied.
            return fault == 0 || fault == 1
                    ? CompletableFuture.failedFuture(new RefusedException(Refusal.NODE_REMOVED))
                    : proceed.get();
        };
        List<Supplier<Step>> jobs = List.of(
                () -> rewrites.moves(() -> hash -> true),
                () -> rewrites.restores(() -> hash -> true),
                () -> rewrites.upkeep(() -> hash -> true));
        for (int round = 0; round < 40; round++) {
            String key = keys.get(faults.nextInt(keys.size()));
            switch (faults.nextInt(6)) {
                case 0 -> setState(round % 2 == 0 ? StorageClass.State.RECALLING : StorageClass.State.ACTIVE);
                case 1 -> {
                    share(bucket, key, bucket, "copy" + round);
                    objects.put("copy" + round, objects.get(key));
                    keys.add("copy" + round);
                }
                case 2 -> {
                    transition(head(key), cold);
                    if (restores.of(bucket, head(key)).isEmpty()) {
                        restores.begin(bucket, head(key), 1, Retrieval.STANDARD);
                    }
                }
                default -> transition(head(key), cold);
            }
            remote.fails = () -> faults.nextInt(12) == 0;
            group.intercept(failing);
            for (Supplier<Step> started : jobs) {
                Step job = started.get();
                for (int steps = faults.nextInt(12); steps > 0; steps--) {
                    Throwable failure = catchThrowable(job::run);
                    assertThat(failure instanceof RuntimeException || failure instanceof Error)
                            .as("%s", failure)
                            .isFalse();
                }
            }
            remote.fails = () -> false;
            group.intercept(Interceptor.NONE);
            time.advance(Duration.ofMinutes(1));
            reclaim();
            assertHasAll(objects);
        }
        assertThat(remote.notes).as("objects were uploaded").hasSizeGreaterThan(5);

        keys.forEach(key -> delete(bucket, key));
        delete(bucket, "appended");
        settle();
        finish(restorer);
        ahead = ahead.plusDays(2);
        settle();

        assertThat(remote.extents()).isEmpty();
        assertThat(tiers.usage(cold.id().value())).isEqualTo(TierUsage.NONE);
    }
}
