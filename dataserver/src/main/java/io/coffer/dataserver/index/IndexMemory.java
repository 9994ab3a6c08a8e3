package io.coffer.dataserver.index;

import java.util.concurrent.atomic.AtomicInteger;
import org.rocksdb.Cache;
import org.rocksdb.Env;
import org.rocksdb.LRUCache;
import org.rocksdb.Priority;
import org.rocksdb.RocksDB;
import org.rocksdb.WriteBufferManager;

/** The memory that the indexes of all disks share: a block cache, to which the write buffers are charged too. */
public final class IndexMemory implements AutoCloseable {
    static {
        RocksDB.loadLibrary();
    }

    private static final long MIN_BYTES = 4L << 20;

    private static final long UNLIMITED_BYTES = 1L << 40;

    /** Background threads of each priority that are left to the other databases of the process. */
    private static final int SPARE_THREADS = 2;

    private final AtomicInteger indexes = new AtomicInteger();
    private final long bytes;
    private final Cache cache;
    private final WriteBufferManager writeBuffers;
    private final WriteBufferManager unlimitedWriteBuffers;
    private final AtomicInteger stamped = new AtomicInteger();

    public IndexMemory(long bytes) {
        if (bytes < MIN_BYTES) {
            throw new IllegalArgumentException("index memory of " + bytes + " bytes, less than " + MIN_BYTES);
        }
        this.bytes = bytes;
        cache = new LRUCache(bytes);
        writeBuffers = new WriteBufferManager(bytes / 2, cache);
        unlimitedWriteBuffers = new WriteBufferManager(UNLIMITED_BYTES, cache);
    }

    public long bytes() {
        return bytes;
    }

    /** Counts the open {@link StampedTable}s, which limit their write buffers themselves. */
    void countStamped(int change) {
        stamped.addAndGet(change);
    }

    long stampedBufferBytes() {
        return Math.min(writeBufferBytes(), bytes / 2 / Math.max(1, stamped.get()));
    }

    /** At most so much per disk waits to be flushed. */
    long writeBufferBytes() {
        return Math.clamp(bytes / 8, 1L << 20, 16L << 20);
    }

    /**
     * Gives RocksDB a thread for the flushes and one for the compactions of one more index. All databases of a process share these threads,
     * and a disk that hangs keeps those that work for it.
     */
    void addBackgroundThreads() {
        int threads = SPARE_THREADS + indexes.incrementAndGet();
        Env.getDefault().incBackgroundThreadsIfNeeded(threads, Priority.HIGH);
        Env.getDefault().incBackgroundThreadsIfNeeded(threads, Priority.LOW);
    }

    /** RocksDB keeps its threads, so those of a closed index serve the next one. */
    void releaseBackgroundThreads() {
        indexes.decrementAndGet();
    }

    Cache cache() {
        return cache;
    }

    WriteBufferManager writeBuffers(boolean limited) {
        return limited ? writeBuffers : unlimitedWriteBuffers;
    }

    /** Bytes that blocks and write buffers take now. */
    public long usedBytes() {
        return cache.getUsage();
    }

    /** After the last index is closed. */
    @Override
    public void close() {
        writeBuffers.close();
        unlimitedWriteBuffers.close();
        cache.close();
    }
}
