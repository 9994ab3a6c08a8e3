package io.coffer.gateway.feature.delivery.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.VersionId;
import io.coffer.common.io.fault.Attempt;
import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.common.io.fault.Fault;
import io.coffer.common.io.fault.FaultyFileSystem;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.seal.Sealer;
import io.coffer.common.time.ManualTime;
import io.coffer.gateway.core.response.S3Response;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ObjectCacheTest {
    private static final int MIB = 1 << 20;
    private static final Bucket BUCKET = TestValues.bucket(
            new BucketId(1),
            "b",
            new AccountId("000000000001"),
            "",
            0,
            Bucket.State.ACTIVE,
            Versioning.UNVERSIONED,
            "",
            List.<Partition>of());

    private final ManualTime time = new ManualTime(1);
    private final CrashableFileSystem sound = new CrashableFileSystem();
    private final FaultyFileSystem disk = new FaultyFileSystem(sound);
    private final Map<String, FoundObject> stored = new ConcurrentHashMap<>();
    private final AtomicInteger reads = new AtomicInteger();
    private final List<ObjectCache> opened = new ArrayList<>();
    private volatile CompletableFuture<Boolean> mayRead = CompletableFuture.completedFuture(true);

    /** The bytes of a version follow from its id. */
    private final ObjectSource origin = new ObjectSource() {
        @Override
        public @Nullable FoundObject find(Bucket bucket, String key) {
            return stored.get(key);
        }

        @Override
        public S3Response.Body open(Bucket bucket, FoundObject object, long offset, long length) {
            reads.incrementAndGet();
            mayRead.join();
            return sink -> {
                sink.write(ByteBuffer.wrap(bytesOf(object), (int) offset, (int) length));
                sink.finish();
            };
        }
    };

    private Sealer key = new Sealer(new byte[32], new SecureRandom());
    private long sequence;

    @AfterEach
    void allMemoryIsGivenBack() {
        for (ObjectCache cache : opened) {
            cache.close();
            Awaitility.await()
                    .pollDelay(Duration.ZERO)
                    .until(() -> cache.metrics().value("coffer.cache.memory.bytes") == 0);
        }
    }

    @Test
    void everyRangeHasTheRightBytesWhileBlocksAreEvicted() throws Exception {
        ObjectCache cache = cache(2 * MIB, 24 * MIB);
        Random random = new Random(1);
        for (int i = 0; i < 12; i++) {
            store("k" + i, 1 + random.nextInt(3 * MIB), null);
        }

        for (int i = 0; i < 60; i++) {
            FoundObject object = Objects.requireNonNull(stored.get("k" + random.nextInt(12)));
            int offset = random.nextInt((int) object.version().size());
            check(
                    cache,
                    object,
                    offset,
                    1 + random.nextInt((int) object.version().size() - offset));
            assertThat(cache.metrics().value("coffer.cache.memory.bytes")).isLessThanOrEqualTo(2 * MIB);
            assertThat(cache.metrics().value("coffer.cache.disk.bytes")).isLessThanOrEqualTo(24 * MIB);
        }
        assertThat(cache.metrics().value("coffer.cache.disk.hits")).isPositive();
    }

    @Test
    void manyWhoMissAtOnceShareOneRead() throws Exception {
        ObjectCache cache = cache(MIB, 0);
        FoundObject object = store("k", 1000, null);
        mayRead = new CompletableFuture<>();
        List<Throwable> failures = new CopyOnWriteArrayList<>();
        List<Thread> visitors = IntStream.range(0, 20)
                .mapToObj(_ -> Thread.startVirtualThread(() -> {
                    try {
                        check(cache, object);
                    } catch (Exception | AssertionError e) {
                        failures.add(e);
                    }
                }))
                .toList();

        Awaitility.await().until(() -> visitors.stream().allMatch(thread -> thread.getState() == Thread.State.WAITING));
        mayRead.complete(true);
        for (Thread visitor : visitors) {
            visitor.join();
        }

        assertThat(failures).isEmpty();
        assertThat(reads).hasValue(1);
    }

    @Test
    void blocksThatSlowClientsHoldStayWholeAndCountAsMemory() throws Exception {
        ObjectCache cache = cache(8 * 4096, 0);
        Map<FoundObject, S3Response.Body> slow = new HashMap<>();
        for (int i = 0; i < 20; i++) {
            FoundObject object = store("k" + i, 4096, null);
            slow.put(object, cache.open(BUCKET, object, 0, 4096));
        }

        assertThat(cache.metrics().value("coffer.cache.memory.bytes")).isEqualTo(8 * 4096);
        for (var held : slow.entrySet()) {
            assertThat(sent(held.getValue(), 4096)).isEqualTo(bytesOf(held.getKey()));
        }
    }

    @Test
    void aLargeObjectPassesTheCache() throws Exception {
        ObjectCache cache = cache(8 * 4096, 0);

        check(cache, store("k", 4097, null));

        assertThat(cache.metrics().value("coffer.cache.memory.bytes")).isZero();
    }

    @Test
    void theDiskIsUsedAfterARestartAndHoldsNoPlaintext() throws Exception {
        FoundObject object = store("k", 100_000, Encryption.STORE_KEY);
        fillDisk(object, store("kept off", 5000, null));
        assertThat(sound.list("blocks")).hasSize(1);
        assertThat(HexFormat.of()
                        .formatHex(
                                sound.readSmall("blocks/" + sound.list("blocks").getFirst(), MIB)))
                .doesNotContain(
                        HexFormat.of().formatHex(bytesOf(object), 0, 16),
                        HexFormat.of().formatHex(bytesOf(object), 99_984, 100_000));

        ObjectCache cache = cache(MIB, MIB);
        check(cache, object);
        assertThat(reads).hasValue(0);
        check(cache, store("k", 5000, null));
        assertThat(reads).hasValue(1);
    }

    @Test
    void blocksOfEarlierReleasesAreDeleted() throws Exception {
        sound.createDirectories("blocks");
        sound.replace(
                "blocks/0000000000000007-297bf4bfd3139362a0742007f2179921",
                HexFormat.of().parseHex("43444301e2a405a40024"));

        cache(MIB, MIB);

        assertThat(sound.list("blocks")).isEmpty();
    }

    @Test
    void aBlockUnderAFormerKeyIsAMissAndNoFailure() throws Exception {
        FoundObject object = store("k", 5000, Encryption.STORE_KEY);
        fillDisk(object);
        key = key.subkey("rotated");

        ObjectCache cache = cache(MIB, MIB);
        check(cache, object);

        assertThat(reads).hasValue(1);
        assertThat(cache.metrics().value("coffer.cache.disk.failures")).isZero();
    }

    @Test
    void aFileThatIsDamagedCutOrSwappedIsFetchedAgain() throws Exception {
        FoundObject[] objects =
                IntStream.range(0, 4).mapToObj(i -> store("k" + i, 5000, null)).toArray(FoundObject[]::new);
        fillDisk(objects);
        List<String> files =
                sound.list("blocks").stream().map(name -> "blocks/" + name).toList();
        byte[] first = sound.readSmall(files.get(0), MIB);
        sound.replace(files.get(1), first);
        sound.replace(files.get(2), Arrays.copyOf(sound.readSmall(files.get(2), MIB), 4000));
        sound.replace(files.get(3), new byte[0]);
        first[3000] ^= 1;
        sound.replace(files.get(0), first);

        ObjectCache cache = cache(MIB, MIB);
        for (FoundObject object : objects) {
            check(cache, object);
        }

        assertThat(reads).hasValue(4);
        assertThat(cache.metrics().value("coffer.cache.disk.failures"))
                .as("all but the empty file, which the start deletes")
                .isEqualTo(3);
    }

    @Test
    void aDiskThatFailsIsLeftAloneAndUsedAgainLater() throws Exception {
        ObjectCache cache = cache(MIB, MIB);
        disk.inject(Attempt.Operation.WRITE, new Fault.NoSpace());

        check(cache, store("full", 5000, null));
        cache.purge(Purges.NONE);
        assertThat(cache.metrics().value("coffer.cache.disk.failures")).isEqualTo(1);
        assertThat(sound.list("blocks")).isEmpty();

        disk.clear();
        time.advance(Duration.ofMinutes(1));
        check(cache, store("later", 5000, null));
        cache.purge(Purges.NONE);
        assertThat(sound.list("blocks")).hasSize(1);
    }

    @Test
    void purgesThatCameWhileTheGatewayWasAwayReachItsDisk() throws Exception {
        FoundObject purged = store("a/1", 5000, null);
        FoundObject kept = store("b/1", 5000, null);
        fillDisk(purged, kept);
        Purges purges = Purges.NONE.with(BUCKET.id(), "a/").with(new BucketId(2), "");

        ObjectCache cache = cache(MIB, MIB);
        cache.purge(purges);
        check(cache, kept);
        assertThat(reads).hasValue(0);
        assertThat(sound.list("blocks")).hasSize(1);

        for (int i = 0; i <= Purges.MAX_KEPT; i++) {
            purges = purges.with(new BucketId(2), "");
        }
        cache.purge(purges);
        assertThat(sound.list("blocks")).as("after more purges than are kept").isEmpty();
        assertThat(cache.metrics().value("coffer.cache.memory.bytes")).isZero();
    }

    private void fillDisk(FoundObject... objects) throws Exception {
        ObjectCache earlier = cache(MIB, MIB);
        for (FoundObject object : objects) {
            check(earlier, object);
        }
        earlier.purge(Purges.NONE);
        earlier.close();
        reads.set(0);
    }

    /** A purge waits for all that the disk was given before, so here it waits until the directory is loaded. */
    private ObjectCache cache(long memoryBytes, long diskBytes) {
        ObjectCache cache = new ObjectCache(
                origin,
                object -> object.version().key().equals("kept off") ? null : key,
                new CacheSettings(memoryBytes, diskBytes == 0 ? null : disk, diskBytes),
                () -> Instant.ofEpochMilli(time.millis()),
                time);
        opened.add(cache);
        cache.purge(Purges.NONE);
        return cache;
    }

    private FoundObject store(String key, int size, @Nullable Encryption encryption) {
        FoundObject object = new FoundObject(
                BUCKET.id(),
                TestValues.objectVersion(
                        key,
                        new VersionId(++sequence),
                        true,
                        true,
                        false,
                        BUCKET.owner(),
                        "etag",
                        size,
                        0,
                        0,
                        null,
                        ObjectAttributes.EMPTY.withEncryption(encryption)));
        stored.put(key, object);
        return object;
    }

    private static byte[] bytesOf(FoundObject object) {
        byte[] bytes = new byte[(int) object.version().size()];
        new SplittableRandom(object.version().version().sequence()).nextBytes(bytes);
        return bytes;
    }

    private static void check(ObjectCache cache, FoundObject object) throws Exception {
        check(cache, object, 0, (int) object.version().size());
    }

    private static void check(ObjectCache cache, FoundObject object, int offset, int length) throws Exception {
        byte[] sent = sent(cache.open(BUCKET, object, offset, length), length);
        assertThat(Arrays.mismatch(sent, 0, length, bytesOf(object), offset, offset + length))
                .isEqualTo(-1);
    }

    private static byte[] sent(S3Response.Body body, int length) throws Exception {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        try (body) {
            FillingSink.fill(bytes, body);
        }
        return bytes.array();
    }
}
