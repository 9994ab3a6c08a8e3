package io.coffer.harddisk;

import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.chunk.ChunkStores;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.id.GroupId;
import io.coffer.common.io.BufferPool;
import io.coffer.common.io.PooledBuffer;
import io.coffer.common.metadata.RefusedException;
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
import io.coffer.common.sim.Simulation;
import io.coffer.common.unit.MemoryBudget;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.ResponseSink;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.store.extent.ChunkPlaces;
import io.coffer.gateway.store.extent.MissingChunks;
import io.coffer.gateway.store.extent.RemoteExtents;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import io.coffer.gateway.store.metadata.DegradedWrites;
import io.coffer.gateway.store.metadata.MemberHealth;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.object.ObjectReader;
import io.coffer.gateway.store.object.ObjectWriter;
import io.coffer.gateway.store.object.StoredBody;
import io.coffer.gateway.store.payload.ObjectBody;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/** A gateway's real writer and reader of objects, with the default settings. Objects consist of zeros, and clients are infinitely fast. */
public final class RackGateway {
    private static final int INLINE_LIMIT = 8 << 10;
    private static final long BUFFER_BYTES = MemoryBudget.PROCESS.buffers(64L << 20);

    private final ByteBuffer zeros = ByteBuffer.allocateDirect(64 << 10);
    private final MemoryMetadata metadata;
    private final Bucket bucket;
    private final PartitionRef partition;
    private final MetricSet metrics = new MetricSet();
    private final ObjectReader reader;
    private final ObjectWriter writer;

    RackGateway(Simulation simulation, MemoryMetadata metadata, ChunkStores stores, Bucket bucket, String policy) {
        this.metadata = metadata;
        this.bucket = bucket;
        this.partition = MetadataService.ref(bucket, bucket.partitions().getFirst());
        InstantSource clock = () -> Instant.ofEpochMilli(simulation.millis());
        MetadataService service = new MetadataService(metadata, clock, simulation::random, Duration.ofSeconds(10));
        ChunkPlaces places = new ChunkPlaces(
                new ClusterMapCache(service, clock, () -> ClusterMap.EMPTY),
                stores,
                new MemberHealth(simulation),
                new MissingChunks(stores),
                "",
                metrics,
                RemoteExtents.NONE);
        reader = new ObjectReader(
                service, places, BufferPool.ofTotalBytes(BufferPool.DEFAULT_BUFFER_BYTES, BUFFER_BYTES));
        writer = new ObjectWriter(
                places,
                reader,
                new DegradedWrites(service),
                clock,
                simulation::random,
                new ObjectWriter.Settings(INLINE_LIMIT, ChunkDescriptor.MAX_WRITTEN_LENGTH, policy));
    }

    public MetricSet metrics() {
        return metrics;
    }

    public void put(String key, long length) throws IOException, RequestException, RefusedException {
        try (StoredBody stored = writer.write(bucket, key, new Upload(length), _ -> {}, null, false)) {
            stored.commit(() -> metadata.attempt(
                    GroupId.ONLY_BUCKETS,
                    new ObjectCommand.PutObject(
                            partition,
                            key,
                            HardDiskRack.OWNER,
                            "0".repeat(32),
                            length,
                            null,
                            ObjectAttributes.EMPTY,
                            stored.payload(),
                            WriteCondition.NONE,
                            Versioning.UNVERSIONED)));
        }
    }

    public void get(String key, long offset, long length) throws IOException, RequestException {
        ObjectReply found = metadata.ask(
                GroupId.ONLY_BUCKETS,
                new ObjectQuery.GetObject(
                        partition, key, new VersionSelector.Latest(), new ByteSelection.Range(offset, length)));
        Download download = new Download();
        try (S3Response.Body body = reader.body(bucket, key, found, null)) {
            body.writeTo(download);
        }
        if (download.received != length) {
            throw new AssertionError("%d of %d bytes of %s arrived".formatted(download.received, length, key));
        }
    }

    private final class Upload implements ObjectBody {
        private final long length;
        private long sent;

        Upload(long length) {
            this.length = length;
        }

        @Override
        public long length() {
            return length;
        }

        @Override
        public @Nullable ByteBuffer read() {
            int count = (int) Math.min(zeros.capacity(), length - sent);
            sent += count;
            return count == 0 ? null : zeros.slice(0, count);
        }

        @Override
        public @Nullable String trailer(String name) {
            return null;
        }
    }

    private static final class Download implements ResponseSink {
        private long received;

        @Override
        public void write(PooledBuffer buffer) {
            try (buffer) {
                write(buffer.buffer());
            }
        }

        @Override
        public void write(ByteBuffer bytes) {
            received += bytes.remaining();
        }

        @Override
        public void flush() {}

        @Override
        public void finish() {}

        @Override
        public void close() {}
    }
}
