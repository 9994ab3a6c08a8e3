package io.coffer.gateway.store.object;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.concurrent.Threads;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.io.BufferPool;
import io.coffer.common.io.PooledBuffer;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.object.ByteSelection;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.suite.Seeds;
import io.coffer.common.suite.Suite;
import io.coffer.common.time.ManualTime;
import io.coffer.common.time.WallClock;
import io.coffer.dataserver.chunk.ChunkDisk;
import io.coffer.dataserver.chunk.ChunkMemory;
import io.coffer.dataserver.chunk.LocalChunkStore;
import io.coffer.dataserver.disk.DiskDirectory;
import io.coffer.dataserver.disk.DiskOptions;
import io.coffer.dataserver.index.IndexMemory;
import io.coffer.dataserver.index.IndexPlaces;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.ResponseSink;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.store.extent.ChunkPlaces;
import io.coffer.gateway.store.extent.RemoteExtents;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import io.coffer.gateway.store.metadata.DegradedWrites;
import io.coffer.gateway.store.metadata.MemberHealth;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.payload.ObjectBody;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A small PUT replaces an object that is kept in an extent, and the power goes at each of its steps. Afterwards the key has the old or the
 * new bytes, all of them, and the new ones if the PUT was acknowledged.
 *
 * <p>The gateway's writer and reader, the storage engine and the metadata's rules are the real ones. A command is durable the moment it
 * arrives, which is the worst that the log can do to a chunk that is not durable yet.
 */
@Tag(Suite.STORAGE)
@Tag(Suite.QUICK)
final class SmallPutCrashTest {
    private static final long SEED = Seeds.one();
    private static final ClusterId CLUSTER = new ClusterId(new UUID(1, 1));
    private static final NodeId NODE = new NodeId(new UUID(2, 2));
    private static final AccountId OWNER = new AccountId("000000000001");
    private static final DiskOptions SMALL = new DiskOptions(256 << 10, 64 << 10, 0, 16 << 10, 16 << 10);
    private static final long MEMORY_BYTES = 4 << 20;
    private static final String KEY = "key";
    private static final byte[] OLD = bytes(1);
    private static final byte[] NEW = bytes(2);

    /** Crashes for each step, each of which keeps other parts of what was not synced. */
    private static final int REPETITIONS = 8;

    private final Random random = new Random(SEED);
    private final BufferPool buffers = BufferPool.ofCount(BufferPool.DEFAULT_BUFFER_BYTES, 4);

    @AutoClose
    private final MemoryMetadata group = new MemoryMetadata(WallClock.SYSTEM).upgraded();

    private final Bucket bucket = group.given().bucket("photos", OWNER);
    private final PartitionRef partition =
            MetadataService.ref(bucket, bucket.partitions().getFirst());
    private final MetadataService metadata =
            new MetadataService(group, InstantSource.system(), () -> random, Duration.ofSeconds(1));

    @Test
    void aPowerCutAtAnyStepLeavesTheOldObjectOrTheNewOne() throws Exception {
        int step = 1;
        while (!isAcknowledgedBefore(step)) {
            step++;
        }
        assertThat(step).as("the chunk's write and its sync were both cut").isGreaterThan(2);
    }

    /** The last step is the cut right after the command. */
    private boolean isAcknowledgedBefore(int step) throws Exception {
        boolean always = true;
        for (int repetition = 0; repetition < REPETITIONS; repetition++) {
            CrashableFileSystem files = new CrashableFileSystem();
            boolean acknowledged = overwrite(files, step);
            files.crash(random);
            try (Store store = new Store(files)) {
                assertThat(store.get())
                        .as("after a cut at step %d, seed %d", step, SEED)
                        .isEqualTo(acknowledged ? NEW : OLD);
            }
            always &= acknowledged;
        }
        return always;
    }

    /** Returns whether the second PUT was acknowledged. The power is off afterwards. */
    private boolean overwrite(CrashableFileSystem files, int step) throws Exception {
        try (Store store = new Store(files)) {
            store.put(OLD);
            store.awaitIndex();
            files.powerOffAtOperation(files.operations() + step);
            try {
                store.put(NEW);
                return true;
            } catch (RequestException e) {
                assertThat(files.isOff()).as("only the cut fails a PUT").isTrue();
                return false;
            } finally {
                files.powerOff();
            }
        }
    }

    /** The data path of a store with one disk. */
    private final class Store implements AutoCloseable {
        private final CrashableFileSystem files;
        private final IndexMemory indexMemory = new IndexMemory(MEMORY_BYTES);
        private final ChunkDisk disk;
        private final LocalChunkStore chunks;
        private final ObjectReader reader;
        private final ObjectWriter writer;

        Store(CrashableFileSystem files) throws Exception {
            this.files = files;
            Random ids = new Random(SEED);
            disk = ChunkDisk.open(
                    DiskDirectory.open(
                            files,
                            "disk",
                            new DiskDirectory.Owner(CLUSTER, NODE, null, ClusterMap.EMPTY, null),
                            1,
                            ids),
                    new ChunkDisk.Shared(
                            SMALL,
                            indexMemory,
                            new IndexPlaces(Optional.empty(), RealFileSystem::at),
                            ChunkMemory.of(MEMORY_BYTES),
                            ids,
                            (chunk, what) -> {},
                            Threads.PLATFORM));
            chunks = new LocalChunkStore(List.of(disk), (_, _) -> {});
            group.given().node(new Node(NODE, "s/r/n", ""));
            group.given().disk(new Disk(disk.id(), NODE, "disk", Disk.State.HEALTHY, 1 << 30, 1 << 30));
            group.given()
                    .volume(new Volume(
                            new VolumeId(1),
                            1,
                            "replica-1",
                            new ProtectionScheme.Replicated(1),
                            Volume.State.OPEN,
                            List.of(new Member(NODE, disk.id()))));
            ChunkPlaces places = new ChunkPlaces(
                    new ClusterMapCache(metadata, InstantSource.system(), () -> ClusterMap.EMPTY),
                    node -> Optional.of(chunks),
                    new MemberHealth(new ManualTime(1)),
                    (volume, extent, index) -> {},
                    "",
                    new MetricSet(),
                    RemoteExtents.NONE);
            reader = new ObjectReader(metadata, places, buffers);
            writer = new ObjectWriter(
                    places,
                    reader,
                    new DegradedWrites(metadata),
                    InstantSource.system(),
                    () -> random,
                    new ObjectWriter.Settings(0, 1 << 20, "replica-1"));
        }

        void put(byte[] bytes) throws Exception {
            try (StoredBody stored = writer.write(bucket, KEY, body(bytes), piece -> {}, null, false)) {
                stored.commit(() -> metadata.submit(
                        GroupId.ONLY_BUCKETS,
                        new ObjectCommand.PutObject(
                                partition,
                                KEY,
                                OWNER,
                                "0".repeat(32),
                                bytes.length,
                                null,
                                ObjectAttributes.EMPTY,
                                stored.payload(),
                                WriteCondition.NONE,
                                Versioning.UNVERSIONED)));
            }
        }

        /** A listing waits until the index has every chunk. After that the index writes nothing that would count as a step. */
        void awaitIndex() throws IOException {
            chunks.list(disk.id(), null, Long.MAX_VALUE, 1);
        }

        byte[] get() throws Exception {
            ObjectReply found = group.ask(
                    GroupId.ONLY_BUCKETS,
                    new ObjectQuery.GetObject(
                            partition, KEY, new VersionSelector.Latest(), new ByteSelection.Range(0, NEW.length)));
            Received received = new Received(ByteBuffer.allocate(NEW.length));
            try (S3Response.Body body = reader.body(bucket, KEY, found, null)) {
                body.writeTo(received);
            }
            return received.all().array();
        }

        @Override
        public void close() throws IOException {
            try (indexMemory) {
                disk.close();
            } catch (IOException e) {
                if (!files.isOff()) {
                    throw e;
                }
            }
        }
    }

    private record Received(ByteBuffer all) implements ResponseSink {
        @Override
        public void write(PooledBuffer buffer) {
            try (buffer) {
                write(buffer.buffer());
            }
        }

        @Override
        public void write(ByteBuffer bytes) {
            all.put(bytes);
        }

        @Override
        public void flush() {}

        @Override
        public void finish() {}

        @Override
        public void close() {}
    }

    private static byte[] bytes(long seed) {
        byte[] bytes = new byte[16 << 10];
        new Random(seed).nextBytes(bytes);
        return bytes;
    }

    private static ObjectBody body(byte[] bytes) {
        return new ObjectBody() {
            private boolean read;

            @Override
            public long length() {
                return bytes.length;
            }

            @Override
            public @Nullable ByteBuffer read() {
                ByteBuffer rest = read ? null : ByteBuffer.wrap(bytes);
                read = true;
                return rest;
            }

            @Override
            public @Nullable String trailer(String name) {
                return null;
            }
        };
    }
}
