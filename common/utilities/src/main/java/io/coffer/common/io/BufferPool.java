package io.coffer.common.io;

import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A bounded set of equally sized, page-aligned direct buffers: it limits the object data that the process holds in
 * memory.
 *
 * <p>Buffers are allocated when first needed and kept. The one released last is handed out first, because it is still
 * in the cache. Waiters are served in the order they came. Thread-safe; {@code acquire} may block, all else doesn't.
 *
 * <p>A permit of {@code free} is the right to take one buffer off the stack or, when that is empty, to allocate one; a
 * buffer goes back onto the stack before its permit does. So at most {@code count} buffers ever exist.
 */
public final class BufferPool implements Measured {
    /** The data capacity of a buffer, which is the checksum block size times a power of two. */
    public static final int DEFAULT_DATA_BYTES = 256 * 1024;

    /** Room behind the data for a record's header or a checksum table, so that they leave in the same write. */
    public static final int DEFAULT_SLACK_BYTES = 4 * 1024;

    public static final int DEFAULT_BUFFER_BYTES = DEFAULT_DATA_BYTES + DEFAULT_SLACK_BYTES;

    /** The alignment that direct I/O and the page cache need. No supported Linux machine has smaller pages. */
    public static final int ALIGNMENT_BYTES = 4096;

    private final MetricSet metrics = new MetricSet();
    private final int bufferBytes;
    private final int count;
    private final Semaphore free;

    /** The unused buffers. The array's lock guards it and the number of buffers in it. */
    private final @Nullable ByteBuffer[] stack;

    private int stacked;
    private int allocated;

    /** The buffers that are in use; null unless the pool traces them. */
    private final @Nullable Set<PooledBuffer> traced;

    private BufferPool(int bufferBytes, int count, boolean tracing) {
        if (bufferBytes <= 0 || count <= 0) {
            throw new IllegalArgumentException("pool of " + count + " buffers of " + bufferBytes + " bytes");
        }
        this.bufferBytes = bufferBytes;
        this.count = count;
        this.free = new Semaphore(count, true);
        this.stack = new ByteBuffer[count];
        this.traced = tracing ? ConcurrentHashMap.newKeySet() : null;
        metrics.gauge("coffer.buffers.in.use", "Buffers of object data that are held now", this::inUse);
    }

    /** As many buffers as fit {@code totalBytes}, which must be enough for one. */
    public static BufferPool ofTotalBytes(int bufferBytes, long totalBytes) {
        return new BufferPool(bufferBytes, Math.toIntExact(totalBytes / bufferBytes), false);
    }

    public static BufferPool ofCount(int bufferBytes, int count) {
        return new BufferPool(bufferBytes, count, false);
    }

    /** Remembers where each buffer was acquired; for tests, it costs microseconds per buffer. */
    public static BufferPool tracing(int bufferBytes, int count) {
        return new BufferPool(bufferBytes, count, true);
    }

    /** Waits its turn for a buffer, at most {@code timeout}. */
    public PooledBuffer acquire(Duration timeout) throws BuffersExhaustedException, InterruptedException {
        if (!free.tryAcquire(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
            throw new BuffersExhaustedException(count, timeout.toMillis());
        }
        return take();
    }

    /** Waits its turn for several buffers, at most {@code timeout}. It gets all of them or none, so callers can't block one another halfway. */
    public List<PooledBuffer> acquire(int buffers, Duration timeout)
            throws BuffersExhaustedException, InterruptedException {
        if (!free.tryAcquire(buffers, timeout.toNanos(), TimeUnit.NANOSECONDS)) {
            throw new BuffersExhaustedException(count, timeout.toMillis());
        }
        return buffers == 1 ? List.of(take()) : take(buffers);
    }

    /** Several buffers, if so many are free and nobody waits. */
    public Optional<List<PooledBuffer>> tryAcquire(int buffers) {
        return !free.hasQueuedThreads() && free.tryAcquire(buffers) ? Optional.of(take(buffers)) : Optional.empty();
    }

    private List<PooledBuffer> take(int buffers) {
        List<PooledBuffer> taken = new ArrayList<>(buffers);
        try {
            while (taken.size() < buffers) {
                taken.add(take());
            }
            return taken;
        } finally {
            if (taken.size() < buffers) { // out of direct memory; the failed attempt has returned its own permit
                free.release(buffers - taken.size() - 1);
                taken.forEach(PooledBuffer::close);
            }
        }
    }

    /** A buffer, if one is free and nobody waits for it. */
    public Optional<PooledBuffer> tryAcquire() {
        return !free.hasQueuedThreads() && free.tryAcquire() ? Optional.of(take()) : Optional.empty();
    }

    private PooledBuffer take() {
        ByteBuffer buffer = null;
        synchronized (stack) {
            if (stacked > 0) {
                stacked--;
                buffer = stack[stacked];
                stack[stacked] = null;
            } else {
                allocated++;
            }
        }
        if (buffer == null) {
            buffer = allocate();
        }
        PooledBuffer acquired = new PooledBuffer(this, buffer, traced == null ? null : new Throwable("acquired here"));
        if (traced != null) {
            traced.add(acquired);
        }
        return acquired;
    }

    private ByteBuffer allocate() {
        boolean done = false;
        try {
            ByteBuffer buffer = ByteBuffer.allocateDirect(
                            Math.ceilDiv(bufferBytes, ALIGNMENT_BYTES) * ALIGNMENT_BYTES + ALIGNMENT_BYTES)
                    .alignedSlice(ALIGNMENT_BYTES)
                    .slice(0, bufferBytes);
            done = true;
            return buffer;
        } finally {
            if (!done) { // out of direct memory
                synchronized (stack) {
                    allocated--;
                }
                free.release();
            }
        }
    }

    void release(PooledBuffer acquired, ByteBuffer buffer) {
        if (traced != null) {
            traced.remove(acquired);
        }
        buffer.clear().order(ByteOrder.BIG_ENDIAN);
        synchronized (stack) {
            stack[stacked] = buffer;
            stacked++;
        }
        free.release();
    }

    public int bufferBytes() {
        return bufferBytes;
    }

    /** The most bytes its users can hold. */
    public long maxBytes() {
        return (long) bufferBytes * count;
    }

    /** The size of all allocated buffers, whether in use or not. */
    public long allocatedBytes() {
        synchronized (stack) {
            return (long) allocated * bufferBytes;
        }
    }

    public int inUse() {
        return count - free.availablePermits();
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }

    /** The most buffers that its users can hold. */
    public int count() {
        return count;
    }

    /** Buffers that can be had without waiting. */
    public int free() {
        return free.availablePermits();
    }

    /** The approximate number of threads that wait for a buffer. */
    public int waiting() {
        return free.getQueueLength();
    }

    /** Throws, with the places that acquired them when tracing, if buffers are still in use. */
    public void requireNoneInUse() {
        int leaked = inUse();
        if (leaked > 0) {
            var failure = new IllegalStateException(leaked + " buffers were never closed");
            if (traced != null) {
                traced.stream().map(PooledBuffer::origin).forEach(failure::addSuppressed);
            }
            throw failure;
        }
    }
}
