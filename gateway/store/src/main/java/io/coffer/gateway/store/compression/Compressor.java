package io.coffer.gateway.store.compression;

import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.unit.HeapPool;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shares out the memory in which uploads collect compressed extents, and counts what compression achieves. An extent has to be collected because
 * dataservers are told its length before its first byte. Nobody waits for this memory: an upload that gets none stores its bytes as they are.
 * Thread-safe.
 */
public final class Compressor implements Measured {
    private static final Logger LOG = LoggerFactory.getLogger(Compressor.class);

    /** The extents that are being collected may take the heap divided by this. */
    private static final int HEAP_SHARE = 4;

    /** The bytes that an extent may collect however short memory becomes. */
    private static final long ASSURED_BYTES = 1 << 20;

    /** A very long body is assured of more, so that the metadata never list many more extents of it than this. */
    private static final int EXTENTS_PER_BODY = 1000;

    private final MetricSet metrics = new MetricSet();
    private final long memoryBytes;
    private final HeapPool pool;
    private final AtomicLong held = new AtomicLong();
    private final LongAdder plain =
            metrics.counter("coffer.compression.plain.bytes", "The original size of data that were stored compressed");
    private final LongAdder stored =
            metrics.counter("coffer.compression.stored.bytes", "The size of the same data after compression");
    private final LongAdder incompressible = metrics.counter(
            "coffer.compression.incompressible.bytes",
            "Bytes that were stored as they are because a sample did not shrink");
    private final LongAdder untried = metrics.counter(
            "coffer.compression.untried.bytes",
            "Bytes that were stored as they are for lack of memory or of the library");

    /** Loads the native library when it is first needed, so that a store which compresses nothing never does. */
    private static final class Library {
        static final boolean LOADED = load();

        private static boolean load() {
            try {
                BlockCodec.borrow().close();
                return true;
            } catch (LinkageError e) {
                LOG.error("nothing is compressed, because the Zstandard library cannot be loaded", e);
                return false;
            }
        }
    }

    public Compressor() {
        this(Runtime.getRuntime().maxMemory() / HEAP_SHARE, HeapPool.PROCESS);
    }

    public Compressor(long memoryBytes, HeapPool pool) {
        this.pool = pool;
        this.memoryBytes = memoryBytes;
        metrics.gauge(
                "coffer.compression.memory.bytes",
                "Heap that is set aside for extents that are being compressed",
                held::get);
    }

    /**
     * Begins an extent; null if nothing can be compressed now.
     *
     * @param most the plain bytes that it may take
     * @param bodyLength the bytes of the whole body that it is a part of
     */
    public @Nullable CompressedExtent begin(long most, long bodyLength) {
        long assured =
                CompressedExtent.memoryFor(Math.min(most, Math.max(ASSURED_BYTES, bodyLength / EXTENTS_PER_BODY)));
        return Library.LOADED && take(assured, memoryBytes) ? new CompressedExtent(this, most, assured) : null;
    }

    /** Extents grow beyond what they are assured of only while half of the memory is free, which is kept for other uploads to begin. */
    boolean tryGrow(long bytes) {
        return take(bytes, memoryBytes / 2);
    }

    private boolean take(long bytes, long bound) {
        if (!pool.tryTake(HeapPool.Use.COMPRESSION, bytes)) {
            return false;
        }
        boolean taken = held.getAndUpdate(now -> now + bytes <= bound ? now + bytes : now) + bytes <= bound;
        if (!taken) {
            pool.add(-bytes);
        }
        return taken;
    }

    void release(long bytes) {
        held.addAndGet(-bytes);
        pool.add(-bytes);
    }

    public void countCompressed(long plainBytes, long storedBytes) {
        plain.add(plainBytes);
        stored.add(storedBytes);
    }

    public void countIncompressible(long bytes) {
        incompressible.add(bytes);
    }

    public void countUntried(long bytes) {
        untried.add(bytes);
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }
}
