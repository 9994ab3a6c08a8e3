package io.coffer.gateway.feature.delivery.cache;

import io.coffer.common.id.BucketId;
import io.coffer.common.io.CountedBytes;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.seal.Sealer;
import io.coffer.common.time.Ticker;
import io.coffer.gateway.core.cache.Recent;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.ResponseSink;
import io.coffer.gateway.core.response.S3Response;
import java.io.IOException;
import java.time.InstantSource;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Stands in front of the stored objects. Which version is current is remembered for a second, and the bytes of versions for as long as
 * there is room. On disk they are encrypted. Thread-safe.
 */
public final class ObjectCache implements ObjectSource, AutoCloseable, Measured {
    /** About what a remembered name takes of the heap without its characters. */
    private static final int NAME_BYTES = 150;

    private final MetricSet metrics = new MetricSet();
    private final ObjectSource origin;
    private final Keys keys;
    private final CacheSettings settings;
    private final Recent<Name, @Nullable FoundObject> current;
    private final MemoryBlocks memory;
    private final @Nullable DiskBlocks disk;
    private final Recent<BlockId, Boolean> loads;
    private final LongAdder memoryHits =
            metrics.counter("coffer.cache.memory.hits", "Blocks that delivery hosts and websites served from memory");
    private final LongAdder diskHits =
            metrics.counter("coffer.cache.disk.hits", "Blocks that the cache read from its disk");
    private final LongAdder misses = metrics.counter("coffer.cache.misses", "Blocks that the cache did not have");

    /** The number of the last purge that the memory has followed. Used by the thread that applies purges. */
    private long purged;

    private record Name(BucketId bucket, String key) {}

    /** Supplies the keys of the blocks on disk. */
    @FunctionalInterface
    public interface Keys {
        /** Null if the object must not be written to disk. */
        @Nullable
        Sealer of(FoundObject object) throws RequestException;
    }

    public ObjectCache(ObjectSource origin, Keys keys, CacheSettings settings, InstantSource clock, Ticker ticker) {
        this.keys = keys;
        this.origin = origin;
        this.settings = settings;
        this.current = new Recent<Name, @Nullable FoundObject>(
                clock, name -> NAME_BYTES + 2 * name.key().length(), ObjectCache::heapBytes);
        this.loads = new Recent<>(clock);
        this.memory = new MemoryBlocks(settings.memoryBytes());
        this.disk = settings.disk() == null ? null : new DiskBlocks(settings.disk(), settings.diskBytes(), ticker);
        metrics.gauge("coffer.cache.memory.bytes", "Bytes that the cache holds in memory", memory::bytes);
        metrics.gauge(
                "coffer.cache.disk.bytes", "Bytes that the cache holds on disk", () -> disk == null ? 0 : disk.bytes());
        metrics.counter(
                "coffer.cache.disk.failures",
                "Times that the cache's disk failed, hung or gave a damaged block",
                () -> disk == null ? 0 : disk.failures());
    }

    private static int heapBytes(@Nullable FoundObject found) {
        return found == null ? 0 : found.heapBytes();
    }

    @Override
    public @Nullable FoundObject find(Bucket bucket, String key) throws RequestException {
        return current.get(new Name(bucket.id(), key), () -> origin.find(bucket, key));
    }

    @Override
    public S3Response.Body open(Bucket bucket, FoundObject object, long offset, long length) throws RequestException {
        try {
            CountedBytes first = fits(object) ? block(bucket, object, offset / BlockId.BYTES) : null;
            return first == null
                    ? origin.open(bucket, object, offset, length)
                    : new Blocks(bucket, object, offset, length, first);
        } catch (RequestException e) {
            if (e.error() == RequestError.NO_SUCH_KEY) {
                current.forget(new Name(bucket.id(), object.version().key()));
            }
            throw e;
        }
    }

    private boolean fits(FoundObject object) throws RequestException {
        long size = object.version().size();
        return size <= settings.maxObjectBytes(false)
                || (size <= settings.maxObjectBytes(true) && keyOnDisk(object) != null);
    }

    private @Nullable Sealer keyOnDisk(FoundObject object) throws RequestException {
        return disk == null ? null : keys.of(object);
    }

    /** The block with a hold for the caller; null if the memory has no room for it. */
    private @Nullable CountedBytes block(Bucket bucket, FoundObject object, long index) throws RequestException {
        BlockId id = new BlockId(object.content(), index);
        CountedBytes kept = memory.get(id);
        if (kept != null) {
            memoryHits.increment();
            return kept;
        }
        return loads.share(id, () -> load(bucket, object, id)) ? memory.get(id) : null;
    }

    /** Brings a block into memory, and returns whether there was room for it. */
    private boolean load(Bucket bucket, FoundObject object, BlockId id) throws RequestException {
        CountedBytes meanwhile = memory.get(id);
        if (meanwhile != null) {
            meanwhile.release();
            return true;
        }
        Sealer key = keyOnDisk(object);
        BlockFile file = key == null ? null : new BlockFile(id, key);
        if (disk != null && file != null && disk.has(file) && loadFrom(disk, file, id)) {
            diskHits.increment();
            return true;
        }
        misses.increment();
        CountedBytes bytes = memory.allocate(id.length());
        if (bytes == null) {
            return false;
        }
        try (S3Response.Body body = origin.open(bucket, object, id.offset(), id.length())) {
            FillingSink.fill(bytes.slice(0, id.length()), body);
            memory.keep(id, bytes);
            if (disk != null && file != null) {
                disk.offer(file, bytes);
            }
            return true;
        } finally {
            bytes.release();
        }
    }

    private boolean loadFrom(DiskBlocks files, BlockFile file, BlockId id) {
        CountedBytes bytes = memory.allocate(id.length());
        if (bytes == null) {
            return false;
        }
        try {
            boolean read = files.read(file, bytes);
            if (read) {
                memory.keep(id, bytes);
            }
            return read;
        } finally {
            bytes.release();
        }
    }

    /** Follows the purges that are new to it. One thread calls this again and again, so what the disk fails to do is tried again. */
    public void purge(Purges purges) {
        for (Purges.Purge purge : purges.since(purged)) {
            BucketId bucket = purge.bucket();
            current.forgetAll(name -> bucket == null
                    || (name.bucket().equals(bucket) && name.key().startsWith(purge.prefix())));
            memory.remove(content -> bucket == null || content.isUnder(bucket, purge.prefix()));
        }
        purged = purges.last();
        if (disk != null) {
            disk.purge(purges);
        }
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }

    @Override
    public void close() {
        memory.remove(_ -> true);
        if (disk != null) {
            disk.close();
        }
    }

    /** Sends a range block by block. Where the memory has no room for the next block, the rest comes from the origin. */
    private final class Blocks implements S3Response.Body {
        private final Bucket bucket;
        private final FoundObject object;
        private final long offset;
        private final long end;
        private @Nullable CountedBytes first;

        Blocks(Bucket bucket, FoundObject object, long offset, long length, CountedBytes first) {
            this.bucket = bucket;
            this.object = object;
            this.offset = offset;
            this.end = offset + length;
            this.first = first;
        }

        @Override
        public void writeTo(ResponseSink sink) throws IOException {
            CountedBytes block = first;
            first = null;
            long at = offset;
            try {
                while (block != null) {
                    int from = (int) (at % BlockId.BYTES);
                    int length = (int) Math.min(block.length() - from, end - at);
                    sink.write(block, from, length);
                    at += length;
                    if (at == end) {
                        sink.finish();
                        return;
                    }
                    sink.awaitTaken(() -> BlockId.BYTES);
                    block = block(bucket, object, at / BlockId.BYTES);
                }
                try (S3Response.Body rest = origin.open(bucket, object, at, end - at)) {
                    rest.writeTo(sink);
                }
            } catch (RequestException e) {
                throw new IOException("the rest of the object cannot be read", e);
            }
        }

        @Override
        public void close() {
            CountedBytes unsent = first;
            first = null;
            if (unsent != null) {
                unsent.release();
            }
        }
    }
}
