package io.coffer.gateway.feature.rewrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.concurrent.Signal;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.GroupId;
import io.coffer.common.job.Scheduler;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.encryption.FindSeals;
import io.coffer.common.metadata.encryption.GroupRewrap;
import io.coffer.common.metadata.encryption.KeyRewrap;
import io.coffer.common.metadata.encryption.MasterKey;
import io.coffer.common.metadata.encryption.RewrapCodec;
import io.coffer.common.metadata.encryption.Seal;
import io.coffer.common.metadata.encryption.SealTable;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.recovery.WindowCommand;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.time.WallClock;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.bucket.RecoveryWindows;
import io.coffer.gateway.store.kms.KeyStore;
import io.coffer.gateway.store.kms.KeyStoreException;
import io.coffer.gateway.store.kms.LocalRootKey;
import io.coffer.gateway.store.kms.RootKeys;
import io.coffer.gateway.store.metadata.BucketCache;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.RandomSplits;
import io.coffer.gateway.store.payload.BodySealer;
import io.coffer.gateway.store.payload.WrappingKey;
import io.coffer.metaserver.memory.Interceptor;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class RewrapperTest {
    private static final String CONTEXT = "{\"a\":\"b\"}";
    private static final UUID OTHER = new UUID(7, 7);

    private final SecureRandom secure = new SecureRandom();
    private final Random random = new Random(1);

    @AutoClose
    private final MemoryMetadata groups = new MemoryMetadata(WallClock.SYSTEM).upgraded();

    private final SealedBucket bucket = new SealedBucket(groups);
    private final InstantSource clock = InstantSource.system();
    private final MetadataService metadata = new MetadataService(groups, clock, () -> random, Duration.ofSeconds(1));
    private final KeyStore keys = new KeyStore(
            metadata,
            new RootKeys(List.of(new LocalRootKey(ClusterKey.make(secure), secure)), RootKeys.Origin.OPERATOR),
            "us-east-1",
            clock,
            secure);
    private final KeyRewraps.Dependencies dependencies = new KeyRewraps.Dependencies(
            metadata, new ClusterMapCache(metadata, clock, () -> ClusterMap.EMPTY), keys, clock, secure, 1_000_000);
    private final KeyRewraps rewraps = new KeyRewraps(dependencies);
    private final AtomicLong nanos = new AtomicLong();
    private final Signal asked = new Signal();
    private final Scheduler scheduler = new Scheduler(System::nanoTime, WallClock.SYSTEM);
    private final MasterKey key = create();

    private MasterKey create() {
        try {
            return keys.create(new AccountId("000123456789"), "k", "");
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    private Seal seal(String context) throws Exception {
        BodySealer sealer = keys.newest(key.id(), context).sealer(secure, null);
        return sealer.run(1).seal();
    }

    private Encryption in(String context) {
        return new Encryption(Encryption.Method.MANAGED_KEY, key.arn(), context, false, ByteBuffer.allocate(0));
    }

    private List<KeyRewrap> storedRewraps() {
        return groups.document("key-rewraps")
                .map(document -> RewrapCodec.decode(document.value()))
                .orElse(List.of());
    }

    /** Changes the document as another gateway would. */
    private void storeRewraps(List<KeyRewrap> all) {
        groups.given().document("key-rewraps", RewrapCodec.encode(all));
    }

    private void beforeEachSearch(Consumer<SealTable> action) {
        groups.intercept(Interceptor.before(call -> {
            if (call.message() instanceof FindSeals find) {
                action.accept(find.table());
            }
        }));
    }

    private Scheduler.Running start() {
        return scheduler.start(Rewrapper.job(
                dependencies,
                new RewrapDocument(metadata),
                new Rewrapper.Self(new UUID(1, 1), asked, new LongAdder(), new LongAdder()),
                nanos::get));
    }

    private KeyRewrap await(KeyRewrap.State state) {
        Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .until(() -> storedRewraps().stream().anyMatch(rewrap -> rewrap.state() == state));
        return storedRewraps().getFirst();
    }

    private void assertAllOpenWith(int version) {
        assertThat(bucket.seals(key.id()))
                .isNotEmpty()
                .allSatisfy(seal -> assertThat(seal.wrapper()).isEqualTo(new Seal.Wrapper(key.id(), version)));
    }

    @Test
    void everythingThatIsFoundIsWrappedAnewInTheContextOfItsObject() throws Exception {
        bucket.put("plain", seal(""), in(""));
        bucket.put("context", seal(CONTEXT), in(CONTEXT));
        bucket.cover("context");
        bucket.upload("u1", in(""), seal(""));
        bucket.put("grown", seal(""), in(""));
        bucket.append("grown", seal(""), in(""));
        // Parts say nothing of their context: what they belong to does.
        bucket.upload("u2", in(CONTEXT), seal(CONTEXT), seal(CONTEXT));
        assertThat(List.of(SealTable.OBJECTS, SealTable.VERSIONS, SealTable.PARTS, SealTable.PIECES))
                .noneMatch(table -> bucket.rows(key.id(), table).isEmpty());
        int seals = bucket.seals(key.id()).size();
        keys.rotate(key.id());
        rewraps.begin(key.id());
        try (Scheduler.Running rewrapper = start()) {
            assertThat(rewrapper).isNotNull();
            KeyRewrap done = await(KeyRewrap.State.DONE);
            assertThat(done.renewed()).isEqualTo(seals);
            assertThat(done.groups()).hasSize(1);
            assertThat(done.groups().getFirst().pass()).isEqualTo(2);
            assertThat(done.groups().getFirst().left()).isZero();
        }
        assertAllOpenWith(2);
        assertThat(keys.find(key.id()).neededFrom()).isEqualTo(2);
    }

    @Test
    void theKeptVersionsOfADeletedBucketAreWrappedAnewInTheirContexts() throws Exception {
        BucketService buckets = new BucketService(metadata, new BucketCache(metadata, clock));
        Bucket sealed = new RecoveryWindows(metadata, buckets)
                .change(new WindowCommand.SetWindow(
                        groups.bucket("sealed").id(), Duration.ofDays(1).toMillis()));
        bucket.put("grown", seal(CONTEXT), in(CONTEXT));
        bucket.append("grown", seal(CONTEXT), in(CONTEXT));
        groups.execute(
                GroupId.ONLY_BUCKETS,
                new ObjectCommand.PurgePartition(
                        sealed.id(), sealed.partitions().getFirst().id(), ByteBuffer.allocate(0), 100, 0));
        buckets.delete(sealed);
        keys.rotate(key.id());
        rewraps.begin(key.id());

        try (Scheduler.Running _ = start()) {
            assertThat(await(KeyRewrap.State.DONE).renewed()).isEqualTo(3);
        }

        assertAllOpenWith(2);
    }

    @Test
    void whatMovesPastItIsFoundByAnotherPass() throws Exception {
        bucket.put("k", seal(""), in(""));
        keys.rotate(key.id());
        rewraps.begin(key.id());
        AtomicInteger questions = new AtomicInteger();
        // Always in the table that isn't asked for, until it has had enough of that.
        beforeEachSearch(table -> {
            boolean hides = questions.incrementAndGet() < 50;
            if (hides && table == SealTable.OBJECTS) {
                bucket.cover("k");
            } else if (hides && table == SealTable.VERSIONS) {
                bucket.uncover("k");
            }
        });
        try (Scheduler.Running rewrapper = start()) {
            assertThat(rewrapper).isNotNull();
            await(KeyRewrap.State.DONE);
        }
        assertAllOpenWith(2);
        assertThat(questions.get()).isGreaterThan(50);
    }

    @Test
    void noOldSealSurvivesInGroupsThatForkMeanwhile() throws Exception {
        List<String> names = List.of("a", "b", "c", "d");
        for (String name : names) {
            bucket.put(name, seal(CONTEXT), in(CONTEXT));
            bucket.upload(name, in(""), seal(""));
        }
        keys.rotate(key.id());
        rewraps.begin(key.id());
        groups.intercept(new RandomSplits(groups, "sealed", names, new Random(3)).before(3, 6));
        try (Scheduler.Running rewrapper = start()) {
            assertThat(rewrapper).isNotNull();
            assertThat(await(KeyRewrap.State.DONE).groups()).hasSize(7);
        }
        assertAllOpenWith(2);
    }

    @Test
    void theFinishedRewrapsOfManyGroupsMakeRoom() throws Exception {
        keys.rotate(key.id());
        List<GroupRewrap> many = IntStream.rangeClosed(1, Limits.MAX_GROUP_ENTRIES)
                .mapToObj(id -> GroupRewrap.none(new GroupId(id)))
                .toList();
        storeRewraps(List.of(KeyRewrap.begun(OTHER, 2, 0).withGroups(many).with(KeyRewrap.State.STOPPED, "")));
        rewraps.begin(key.id());
        try (Scheduler.Running rewrapper = start()) {
            assertThat(rewrapper).isNotNull();
            Awaitility.await().until(() -> storedRewraps().size() == 1);
        }
        assertThat(storedRewraps().getFirst().key()).isEqualTo(key.id());
    }

    @Test
    void theFinishedGroupsOfALargeClusterTakeLittleSpace() throws Exception {
        keys.rotate(key.id());
        List<GroupRewrap> many = IntStream.range(100, 7100)
                .mapToObj(id -> GroupRewrap.none(new GroupId(id))
                        .nextPass(1000)
                        .plus(70_000_000, 70_000_000, 0, 0)
                        .cleaned())
                .toList();
        storeRewraps(List.of(rewraps.begin(key.id()).withGroups(many)));
        try (Scheduler.Running rewrapper = start()) {
            assertThat(rewrapper).isNotNull();
            KeyRewrap done = await(KeyRewrap.State.DONE);
            assertThat(RewrapCodec.encode(List.of(done)).remaining()).isLessThan(12 * many.size());
            assertThat(done.groups().stream().mapToLong(GroupRewrap::scanned).sum())
                    .isEqualTo(7000 * 70_000_000L);
        }
    }

    @Test
    void aDisabledKeyEndsItInAStateThatSaysSo() throws Exception {
        bucket.put("k", seal(""), in(""));
        keys.rotate(key.id());
        rewraps.begin(key.id());
        keys.setEnabled(key.id(), false);
        try (Scheduler.Running rewrapper = start()) {
            assertThat(rewrapper).isNotNull();
            assertThat(await(KeyRewrap.State.STOPPED).reason()).contains("disabled");
            assertThat(keys.keys().getFirst().neededFrom()).isEqualTo(1);
            assertThatThrownBy(() -> rewraps.begin(key.id()))
                    .isInstanceOf(KeyStoreException.class)
                    .hasMessageContaining("disabled");
            keys.setEnabled(key.id(), true);
            rewraps.begin(key.id());
            asked.raise();
            await(KeyRewrap.State.DONE);
        }
        assertAllOpenWith(2);
    }

    @Test
    void whatAnotherDoesIsLeftToItAsLongAsItIsAlive() throws Exception {
        bucket.put("k", seal(""), in(""));
        keys.rotate(key.id());
        KeyRewrap begun = rewraps.begin(key.id()).beat(OTHER, 0);
        storeRewraps(List.of(begun));
        try (Scheduler.Running rewrapper = start()) {
            assertThat(rewrapper).isNotNull();
            Awaitility.await().until(() -> steps() > 0);
            KeyRewrap beaten = begun;
            for (int i = 0; i < 5; i++) {
                look();
                nanos.addAndGet(Limits.LEASE.toNanos() - 1);
                beaten = beaten.beat(OTHER, 0);
                storeRewraps(List.of(beaten));
            }
            look();
            assertThat(storedRewraps()).containsExactly(beaten);
            nanos.addAndGet(Limits.LEASE.toNanos() + 1);
            asked.raise();
            assertThat(await(KeyRewrap.State.DONE).driver()).isEqualTo(new UUID(1, 1));
        }
        assertAllOpenWith(2);
    }

    /** Wakes the job, and waits for its next step. */
    private void look() {
        double before = steps();
        asked.raise();
        Awaitility.await().pollInterval(Duration.ofMillis(2)).until(() -> steps() > before);
    }

    private double steps() {
        return scheduler.metrics().value("coffer.job.runs", "name", "rewrap");
    }

    @Test
    void oneThatIsBegunAnewElsewhereIsGivenUp() throws Exception {
        bucket.put("k", seal(""), in(""));
        keys.rotate(key.id());
        KeyRewrap begun = rewraps.begin(key.id());
        KeyRewrap others = begun.beat(OTHER, 0).beat(OTHER, 0);
        AtomicInteger questions = new AtomicInteger();
        beforeEachSearch(table -> {
            if (questions.incrementAndGet() == 3) {
                storeRewraps(List.of(others));
            }
        });
        try (Scheduler.Running rewrapper = start()) {
            assertThat(rewrapper).isNotNull();
            Awaitility.await().until(() -> questions.get() >= 3);
            for (int step = 0; step < 30; step++) {
                look();
            }
            assertThat(storedRewraps()).containsExactly(others);
        }
    }

    @Test
    void itGoesOnWhereItWas() throws Exception {
        for (int i = 0; i < 10; i++) {
            bucket.put("k" + i, seal(""), in(""));
        }
        keys.rotate(key.id());
        KeyRewrap begun = rewraps.begin(key.id());
        GroupRewrap half = GroupRewrap.none(GroupId.ONLY_BUCKETS)
                .nextPass(0)
                .at(
                        SealTable.OBJECTS,
                        bucket.rows(key.id(), SealTable.OBJECTS).get(4).row());
        storeRewraps(List.of(begun.withGroups(List.of(half)).beat(new UUID(1, 1), 0)));
        try (Scheduler.Running rewrapper = start()) {
            assertThat(rewrapper).isNotNull();
            KeyRewrap done = await(KeyRewrap.State.DONE);
            // The rest in this pass, the first ones in the next.
            assertThat(done.renewed()).isEqualTo(10);
            assertThat(done.groups().getFirst().pass()).isEqualTo(3);
        }
        assertAllOpenWith(2);
    }

    @Test
    void onlyAKeyWithEarlierVersionsCanBeRewrappedAndOneThatRunsGoesOn() throws Exception {
        assertThatThrownBy(() -> rewraps.begin(key.id()))
                .isInstanceOfSatisfying(
                        KeyStoreException.class,
                        e -> assertThat(e.reason()).isEqualTo(KeyStoreException.Reason.INVALID));
        assertThatThrownBy(() -> rewraps.begin(OTHER))
                .isInstanceOfSatisfying(
                        KeyStoreException.class,
                        e -> assertThat(e.reason()).isEqualTo(KeyStoreException.Reason.NO_SUCH_KEY));
        keys.rotate(key.id());
        KeyRewrap first = rewraps.begin(key.id());
        assertThat(rewraps.begin(key.id())).isEqualTo(first);
        keys.rotate(key.id());
        assertThat(rewraps.begin(key.id()).below()).isEqualTo(3);
        assertThat(storedRewraps()).hasSize(1);
        WrappingKey newest = keys.newest(key.id(), "");
        assertThat(newest.name().version()).isEqualTo(3);
    }
}
