package io.coffer.gateway.store.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketCommand;
import io.coffer.common.metadata.bucket.BucketQuery;
import io.coffer.common.metadata.bucket.BucketSetting;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionCommand;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.change.ChangeCommand;
import io.coffer.common.metadata.change.Subscription;
import io.coffer.common.metadata.quota.QuotaLimits;
import io.coffer.common.metadata.replica.SourceEntry;
import io.coffer.common.metadata.upload.Upload;
import io.coffer.common.suite.Seeds;
import io.coffer.common.suite.Suite;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.store.metadata.BucketCache;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.metaserver.memory.Interceptor;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests must do in a bucket that is split what they do in one that is not. */
final class SplitRequestsTest extends SplitFixture {
    @FunctionalInterface
    private interface Request {
        Object to(Bucket bucket) throws Exception;
    }

    private Request request(String name) {
        return switch (name) {
            case "put" -> bucket -> write(bucket, "m/3", 5000, plain);
            case "append" -> bucket -> appendTo(bucket, "m/2", 2000);
            case "parts" -> bucket -> writeInParts(bucket, "m/3", plain);
            case "copy down" -> bucket -> copy(bucket, "m/2", "a/0");
            case "copy up" -> bucket -> copy(bucket, "a/1", "z");
            case "copy part" -> this::copyPart;
            case "rename" -> bucket -> rename(renaming(bucket, "m/2", "a/1")).nullVersion();
            case "rename parts" ->
                bucket -> rename(renaming(bucket, "a/2", "z")).nullVersion();
            case "compose" -> bucket -> join(bucket, "m/1", plain, "m/1", "a/2", "m/2");
            case "delete" -> bucket -> deleteAll(bucket, "m/2", "a/1", "none", "m/1", "a/1");
            case "list" -> bucket -> List.of(versions(bucket, "", "/", 1), versions(bucket, "m", "", 1));
            case "usage" -> this::usage;
            case "settings" ->
                bucket -> {
                    buckets.set(bucket, new BucketSetting.Versions(Versioning.ENABLED));
                    return List.of(write(bucket, "a/1", 1, plain), write(bucket, "m/2", 1, plain));
                };
            case "quota" -> this::fillQuota;
            case "delete bucket" ->
                bucket -> {
                    deleteAll(bucket, "a/1", "a/2", "m/1");
                    return List.of(outcome(() -> deleted(bucket)), write(bucket, "a/0", 1, plain));
                };
            default -> throw new IllegalArgumentException(name);
        };
    }

    private boolean deleted(Bucket bucket) throws RequestException {
        buckets.delete(bucket);
        return true;
    }

    private Object copyPart(Bucket bucket) throws Exception {
        Upload upload = objects.uploads().create(object(bucket, "a/0", plain), OWNER, null, null);
        Replan<PartCopy> plan = () -> new PartCopy(
                new SourceRange(source(bucket, "m/2"), 10, 2000),
                null,
                new NewPart(bucket, upload, 1, plain, Switches.DEFAULT));
        objects.uploads().copyPart(plan.again(), plan);
        return objects.uploads()
                .completeWithAllParts(bucket, "a/0", upload.id())
                .etag();
    }

    private Object fillQuota(Bucket unlimited) throws Exception {
        Bucket bucket = limit(unlimited, QuotaLimits.UNLIMITED, 7);
        List<Object> outcomes = new ArrayList<>();
        for (String key : List.of("z", "b", "y")) {
            outcomes.add(outcome(() -> write(bucket, key, 1, plain)));
        }
        outcomes.add(metadata.allowances().uses(bucket).getFirst().used());
        return outcomes;
    }

    private Bucket filled() throws Exception {
        Bucket bucket = unversioned();
        write(bucket, "a/1", 10, plain);
        writeInParts(bucket, "a/2", plain);
        write(bucket, "m/1", 1500, plain);
        write(bucket, "m/2", 3000, plain);
        objects.uploads().create(object(bucket, "b", plain), OWNER, null, null);
        return bucket;
    }

    @Tag(Suite.STORAGE)
    @ParameterizedTest
    @ValueSource(
            strings = {
                "put",
                "append",
                "parts",
                "copy down",
                "copy up",
                "copy part",
                "rename",
                "rename parts",
                "compose",
                "delete",
                "list",
                "usage",
                "settings",
                "quota",
                "delete bucket"
            })
    void aSplitBeforeAnyCallChangesNothing(String name) throws Exception {
        Request request = request(name);
        Bucket whole = filled();
        Object expected = request.to(whole);
        List<String> state = state(whole);
        for (boolean splitBefore : new boolean[] {false, true}) {
            AtomicBoolean happened = new AtomicBoolean(true);
            for (int calls = 0; happened.getAndSet(false); calls++) {
                Bucket bucket = filled();
                if (splitBefore) {
                    split(bucket, "m/");
                    split(bucket, "m/");
                }
                group.intercept(Interceptor.before(_ -> {
                            happened.set(true);
                            split(bucket, "m/2");
                            if (splitBefore) {
                                split(bucket, "a/2");
                            }
                        })
                        .onceAfter(calls));
                Object result = outcome(() -> request.to(bucket));
                group.intercept(Interceptor.NONE);

                assertThat(result).as("a split after %d calls", calls).isEqualTo(expected);
                assertThat(state(bucket)).as("a split after %d calls", calls).isEqualTo(state);
            }
        }
    }

    static LongStream seeds() {
        return Seeds.some(2);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void randomRequestsAndSplitsAgreeWithAWholeBucket(long seed) throws Exception {
        Random choice = new Random(seed);
        boolean versions = choice.nextBoolean();
        Bucket whole = versions ? versioned() : unversioned();
        Bucket bucket = versions ? versioned() : unversioned();
        for (int step = 0; step < 150; step++) {
            Request request = anyRequest(choice);
            Object expected = outcome(() -> request.to(whole));
            group.intercept(
                    Interceptor.before(_ -> split(bucket, anyKey(choice))).when(_ -> choice.nextInt(25) == 0));
            Object result = outcome(() -> request.to(bucket));
            group.intercept(Interceptor.NONE);
            assertThat(result).as("step %d", step).isEqualTo(expected);
            if (step % 50 == 25) {
                group.splits().dropLeftovers();
            }
        }
        assertThat(state(bucket)).isEqualTo(state(whole));
    }

    private static String anyKey(Random choice) {
        return List.of("a", "a/", "a/b/", "m/").get(choice.nextInt(4))
                + List.of("", "1", "2", "\uffff", "\ud83d\ude00").get(choice.nextInt(5));
    }

    private Request anyRequest(Random choice) {
        String key = anyKey(choice);
        String other = anyKey(choice);
        int length = choice.nextInt(3000);
        int limit = choice.nextInt(1, 5);
        String prefix = key.substring(0, choice.nextInt(2));
        return switch (choice.nextInt(11)) {
            case 0 -> bucket -> appendTo(bucket, key, length + 1);
            case 1 -> bucket -> writeInParts(bucket, key, plain);
            case 2 ->
                bucket -> key.equals(other)
                        || rename(renaming(bucket, other, key)).nullVersion();
            case 3 -> bucket -> join(bucket, key, plain, other, key);
            case 4 -> bucket -> deleteAll(bucket, key, other);
            case 5 -> bucket -> versions(bucket, prefix, "", limit);
            case 6 -> bucket -> versions(bucket, limit == 1 ? "a/" : prefix, "/", limit);
            case 7 ->
                bucket -> {
                    objects.uploads().create(object(bucket, key, plain), OWNER, null, null);
                    return uploads(bucket, limit);
                };
            default -> bucket -> write(bucket, key, length, plain);
        };
    }

    @Test
    void anEmptyBucketIsDeletedWheneverItIsSplit() throws Exception {
        for (int calls = 0; calls < 5; calls++) {
            Bucket bucket = unversioned();
            split(bucket, "g");
            group.intercept(Interceptor.before(_ -> split(bucket, "m")).onceAfter(calls));
            buckets.delete(bucket);
            group.intercept(Interceptor.NONE);
            assertThat(outcome(() -> write(bucket, "z", 1, plain))).isEqualTo(RequestError.NO_SUCH_BUCKET);
        }
    }

    @Test
    void anObjectThatArrivesDuringADeletionLeavesAllPartitionsOpen() throws Exception {
        Bucket bucket = unversioned();
        split(bucket, "g");
        group.intercept(Interceptor.before(_ -> {
                    split(bucket, "m");
                    group.given().object(group.bucket(bucket.name()), "z", 1);
                })
                .onceAfter(1)
                .when(call -> call.message() instanceof PartitionCommand.ClosePartition
                                && !call.group().equals(GROUP)
                        || call.message() instanceof BucketCommand.BeginBucketDeletion));

        assertThat(outcome(() -> deleted(bucket))).isEqualTo(RequestError.BUCKET_NOT_EMPTY);
        write(bucket, "a", 1, plain);
        write(bucket, "h", 1, plain);
        assertThat(group.bucket(bucket.name()).state()).isEqualTo(Bucket.State.ACTIVE);
    }

    @Test
    void aDeletionCannotFinishAfterAnotherHasReopenedAPartition() throws Exception {
        Bucket bucket = unversioned();
        split(bucket, "g");
        Bucket seen = group.bucket(bucket.name());
        Partition lower = seen.partitions().getFirst();
        Partition upper = seen.partitions().getLast();
        group.execute(new BucketCommand.BeginBucketDeletion(bucket.id()));
        group.execute(
                lower.group(), new PartitionCommand.ClosePartition(bucket.id(), lower.id(), seen.deletionFence()));
        group.given().object(seen, "z", 1);

        // A second deletion finds the object and gives up. A third begins, and the upper partition is emptied.
        assertThat(outcome(() -> deleted(seen))).isEqualTo(RequestError.BUCKET_NOT_EMPTY);
        write(bucket, "a", 1, plain);
        deleteAll(bucket, "z");
        group.execute(new BucketCommand.BeginBucketDeletion(bucket.id()));

        assertThatThrownBy(() -> metadata.submit(
                        upper.group(),
                        new PartitionCommand.ClosePartition(bucket.id(), upper.id(), seen.deletionFence())))
                .hasMessageContaining("given up");
        assertThatThrownBy(() ->
                        metadata.submit(new BucketCommand.FinishBucketDeletion(bucket.id(), seen.deletionFence())))
                .isInstanceOf(RefusedException.class);
        deleteAll(bucket, "a");
        assertThat(deleted(group.bucket(bucket.name()))).isTrue();
    }

    @Test
    void theLateReopeningOfAnEarlierDeletionLeavesAPartitionClosed() throws Exception {
        Bucket bucket = unversioned();
        split(bucket, "g");
        Bucket fenced =
                group.execute(new BucketCommand.FenceDeletions(bucket.id())).bucket();
        Partition lower = fenced.partitions().getFirst();
        group.execute(
                lower.group(), new PartitionCommand.ClosePartition(bucket.id(), lower.id(), fenced.deletionFence()));

        group.execute(
                lower.group(),
                new PartitionCommand.ReopenPartition(bucket.id(), lower.id(), 0, fenced.deletionFence()));

        assertThat(outcome(() -> write(bucket, "a", 1, plain))).isEqualTo(RequestError.NO_SUCH_BUCKET);
    }

    @Test
    void aPageCostsTheSameInManyPartitions() throws Exception {
        Bucket bucket = unversioned();
        for (int i = 100; i < 164; i++) {
            write(bucket, "a/" + i + "x", 1, plain);
            write(bucket, "a/" + i + "y", 1, plain);
            split(bucket, "a/" + i);
        }
        write(bucket, "b", 1, plain);
        group.forgetCalls();

        assertThat(objects.list().objects(bucket, "", "", "a/130", 1).entries()).hasSize(1);
        assertThat(objects.list().objects(bucket, "a/140", "", "", 9).entries()).hasSize(2);
        assertThat(objects.list().objects(bucket, "", "/", "a/", 9).entries()).hasSize(1);
        assertThat(group.calls()).hasSize(3);
        assertThat(objects.list().objects(bucket, "", "/", "", 9).entries()).hasSize(2);
        assertThat(group.calls()).hasSize(6);
    }

    @Test
    void aSplitCostsOneLookupAndAnOlderAnswerDoesNotUndoIt() throws Exception {
        BucketCache cache = new BucketCache(metadata, () -> Instant.EPOCH);
        Bucket bucket = cache.fetch(unversioned().name());
        split(bucket, "m");
        group.forgetCalls();
        for (String key : List.of("a", "z", "b")) {
            write(bucket, key, 1, plain);
        }
        assertThat(cache.getCached(bucket.name()).partitions()).hasSize(2);
        assertThat(group.calls(BucketQuery.GetBucket.class)).hasSize(1);

        split(bucket, "t");
        cache.fetch(bucket.name());
        cache.put(bucket);
        assertThat(cache.getCached(bucket.name()).partitions()).hasSize(3);
    }

    @Test
    void aPartitionThatStaysWrongIsNoMissingBucket() {
        Bucket bucket = unversioned();
        group.lose(GROUP);
        assertThatThrownBy(() -> write(bucket, "k", 1, plain))
                .isInstanceOfSatisfying(
                        RequestException.class, e -> assertThat(e.error()).isEqualTo(RequestError.SERVICE_UNAVAILABLE));
    }

    @Test
    void entriesOfAnAdoptedStoreAreNotedAndFoundInTheirOwnPartitions() throws Exception {
        Bucket bucket = unversioned();
        group.execute(
                GROUP,
                new ChangeCommand.SetSubscriptions(
                        bucket.id(),
                        bucket.partitions().getFirst().id(),
                        1,
                        List.of(new Subscription(SourceEntry.CONSUMER, ByteBuffer.allocate(0)))));
        split(bucket, "m");
        List<SourceEntry> entries = List.of(new SourceEntry("a", "1"), new SourceEntry("z", "1"));
        objects.replicas().note(bucket, List.of(), entries);

        MetadataService stale = new MetadataService(group, InstantSource.system(), () -> random, Duration.ofSeconds(1));
        assertThat(new ObjectService(stale, reader, writer, tiers.classes(), keylessRules(), () -> random)
                        .replicas()
                        .seen(bucket, entries))
                .containsOnlyKeys(entries);
    }
}
