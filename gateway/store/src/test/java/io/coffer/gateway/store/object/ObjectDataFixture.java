package io.coffer.gateway.store.object;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.PartitionId;
import io.coffer.common.id.VersionId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.io.BufferPool;
import io.coffer.common.io.PooledBuffer;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.cluster.VolumeCommand.MarkBehind;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.time.ManualTime;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.ResponseSink;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.store.extent.ChunkPlaces;
import io.coffer.gateway.store.kms.KeyStore;
import io.coffer.gateway.store.kms.LocalRootKey;
import io.coffer.gateway.store.kms.RootKeys;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import io.coffer.gateway.store.metadata.DegradedWrites;
import io.coffer.gateway.store.metadata.MemberHealth;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.payload.BodySealer;
import io.coffer.gateway.store.payload.DataKeys;
import io.coffer.gateway.store.payload.DataSeal;
import io.coffer.gateway.store.payload.ObjectBody;
import io.coffer.gateway.store.payload.WrappingKey;
import io.coffer.gateway.store.tier.LockSettings;
import io.coffer.gateway.store.tier.MemoryTierBucket;
import io.coffer.gateway.store.tier.Tiers;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;

/** Objects written to and read from disks in memory, each of which can be made to fail. */
abstract class ObjectDataFixture {
    static final NodeId NODE = new NodeId(new UUID(1, 1));
    static final int EXTENT_LIMIT = 300_000;

    final Random random = new Random(7);
    final MemoryChunkStore store = new MemoryChunkStore();

    /** How far the clock of the metadata is ahead. */
    volatile Duration ahead = Duration.ZERO;

    @AutoClose
    final MemoryMetadata group =
            new MemoryMetadata(() -> System.currentTimeMillis() + ahead.toMillis()).upgradedTo(firstVersion());

    final List<String> repairs = new ArrayList<>();
    final BufferPool buffers = BufferPool.tracing(BufferPool.DEFAULT_BUFFER_BYTES, 4);
    final MetadataService metadata =
            new MetadataService(group, () -> Instant.now().plus(ahead), () -> random, Duration.ofSeconds(1));
    final ClusterMapCache maps = new ClusterMapCache(metadata, InstantSource.system(), () -> ClusterMap.EMPTY);
    final ManualTime time = new ManualTime(1);
    final MemberHealth health = new MemberHealth(time);
    final MemoryTierBucket remote = new MemoryTierBucket();
    final Tiers tiers = new Tiers(metadata, maps, _ -> remote, () -> random, time);
    final ChunkPlaces places = new ChunkPlaces(
            maps,
            node -> Optional.of(store),
            health,
            (volume, extent, index) -> repairs.add(volume.id().value() + "/" + index),
            "",
            new MetricSet(),
            tiers.reads());
    final KeyStore keyStore = new KeyStore(
            metadata,
            new RootKeys(
                    List.of(new LocalRootKey(ClusterKey.make(new SecureRandom()), new SecureRandom())),
                    RootKeys.Origin.CLUSTER),
            "us-east-1",
            InstantSource.system(),
            new SecureRandom());
    final ObjectReader reader = new ObjectReader(metadata, places, buffers);
    final ObjectWriter writer = new ObjectWriter(
            places,
            reader,
            new DegradedWrites(metadata),
            InstantSource.system(),
            () -> random,
            new ObjectWriter.Settings(1000, EXTENT_LIMIT, "replica-3"));

    @AfterEach
    void everyBufferIsGivenBack() {
        buffers.requireNoneInUse();
    }

    /** The cluster version with which the test begins. */
    int firstVersion() {
        return KnownVersions.OWN.newest();
    }

    static final WrappingKey KEY = new WrappingKey(DataSeal.Wrapper.CUSTOMER, new byte[32], "");

    static DataKeys keys() {
        return new DataKeys(name -> KEY);
    }

    static BodySealer sealer() {
        return KEY.sealer(new SecureRandom(), null);
    }

    static ObjectBody boundedBy(long bound, byte[] bytes) {
        ObjectBody whole = body(bytes, 7_000);
        return new ObjectBody() {
            @Override
            public long length() {
                return bound;
            }

            @Override
            public boolean mayBeShorter() {
                return true;
            }

            @Override
            public @Nullable ByteBuffer read() throws RequestException, IOException {
                return whole.read();
            }

            @Override
            public @Nullable String trailer(String name) {
                return null;
            }
        };
    }

    static byte[] bytes(ByteBuffer buffer) {
        byte[] copy = new byte[buffer.remaining()];
        buffer.duplicate().get(copy);
        return copy;
    }

    List<ExtentSlice> write(byte[] bytes, ByteArrayOutputStream hashed) throws Exception {
        return write(bytes, hashed, null);
    }

    List<ExtentSlice> write(byte[] bytes, ByteArrayOutputStream hashed, @Nullable BodySealer sealer) throws Exception {
        Consumer<ByteBuffer> digests = piece -> {
            byte[] copy = new byte[piece.remaining()];
            piece.get(copy);
            hashed.writeBytes(copy);
        };
        try (StoredBody stored = writer.write(bucket(), "k", body(bytes, 70_001), digests, sealer, false)) {
            return stored.commit(() -> ((Payload.Extents) stored.payload()).slices());
        }
    }

    byte[] read(List<ExtentSlice> slices, long offset, long length) throws Exception {
        return read(slices, offset, length, null);
    }

    byte[] read(List<ExtentSlice> slices, long offset, long length, @Nullable DataKeys keys) throws Exception {
        return send(found(slices, offset, length), keys);
    }

    byte[] send(ObjectReply found, @Nullable DataKeys keys) throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (S3Response.Body body = reader.body(bucket(), "k", found, keys)) {
            body.writeTo(new ResponseSink() {
                @Override
                public void write(PooledBuffer buffer) {
                    write(buffer.buffer());
                    buffer.close();
                }

                @Override
                public void write(ByteBuffer bytes) {
                    byte[] copy = new byte[bytes.remaining()];
                    bytes.get(copy);
                    out.writeBytes(copy);
                }

                @Override
                public void flush() {}

                @Override
                public void finish() {}

                @Override
                public void close() {}
            });
        }
        return out.toByteArray();
    }

    static ObjectReply found(List<ExtentSlice> slices, long offset, long length) {
        List<DataRun> runs = new ArrayList<>();
        long skip = offset;
        long left = length;
        for (ExtentSlice slice : slices) {
            if (skip < slice.length() && left > 0) {
                runs.add(new DataRun.ExtentRun(slice.cut(skip, Math.min(left, slice.length() - skip))));
                left -= runs.getLast().length();
            }
            skip = Math.max(0, skip - slice.length());
        }
        return new ObjectReply(version(offset + length), offset, length, runs);
    }

    static ObjectVersion version(long size) {
        return TestValues.objectVersion(
                "k",
                new VersionId(1),
                true,
                true,
                false,
                new AccountId("000000000001"),
                "",
                size,
                0,
                0,
                null,
                ObjectAttributes.EMPTY);
    }

    Volume volume(int copies, int newDisks) {
        group.given().node(new Node(NODE, "s/r/n", ""));
        List<Member> members = new ArrayList<>();
        for (int i = 0; i < newDisks; i++) {
            DiskId id = new DiskId(new UUID(2, group.map().disks().size()));
            group.given()
                    .disk(new Disk(id, NODE, "/d" + group.map().disks().size(), Disk.State.HEALTHY, 1 << 30, 1 << 30));
            members.add(new Member(NODE, id));
        }
        Volume volume = new Volume(
                new VolumeId(group.map().disks().size()),
                1,
                "replica-3",
                new ProtectionScheme.Replicated(copies),
                Volume.State.OPEN,
                members);
        group.given().volume(volume);
        try {
            maps.refresh();
        } catch (RequestException e) {
            throw new AssertionError(e);
        }
        return volume;
    }

    static Bucket bucket() {
        return TestValues.bucket(
                new BucketId(1),
                "bucket",
                new AccountId("000000000001"),
                "us-east-1",
                0,
                Bucket.State.ACTIVE,
                Versioning.UNVERSIONED,
                "",
                List.of(new Partition(new PartitionId(1), "", "", new GroupId(1), 1)));
    }

    byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    static ObjectBody body(byte[] bytes, int step) {
        return new ObjectBody() {
            private int position;

            @Override
            public long length() {
                return bytes.length;
            }

            @Override
            public @Nullable ByteBuffer read() {
                if (position == bytes.length) {
                    return null;
                }
                int take = Math.min(step, bytes.length - position);
                ByteBuffer piece = ByteBuffer.wrap(bytes, position, take);
                position += take;
                return piece;
            }

            @Override
            public @Nullable String trailer(String name) {
                return null;
            }
        };
    }

    /** The members that writers have reported as behind, each as volume/index. */
    List<String> behind() {
        return group.calls(MarkBehind.class).stream()
                .flatMap(mark -> mark.missed().stream())
                .map(missed -> missed.volume().value() + "/" + missed.index())
                .toList();
    }

    /** The rules of a store without an encryption key, in which plaintext stays plaintext. */
    ObjectService.Rules keylessRules() {
        return new ObjectService.Rules(
                new LockSettings(),
                null,
                new KeyStore(metadata, RootKeys.NONE, "us-east-1", InstantSource.system(), new SecureRandom()));
    }
}
