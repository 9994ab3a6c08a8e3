package io.coffer.metaserver.store;

import java.util.Properties;
import org.rocksdb.Cache;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.Env;
import org.rocksdb.LRUCache;
import org.rocksdb.Priority;
import org.rocksdb.RocksDB;

/**
 * The memory that all groups of one server share: a cache of blocks, one of the bodies of small objects, and the rows that are not on disk
 * yet, which count against the first. Closed after every store that uses it.
 */
public final class StoreResources implements AutoCloseable {
    static {
        RocksDB.loadLibrary();
    }

    private static final int CACHE_SHARD_BITS = 4;

    /** The part of the cache that indexes and filters may claim before blocks. */
    private static final double INDEX_SHARE = 0.3;

    /** One in so many bytes that aren't for write buffers is for bodies, which live in files that the cache of blocks doesn't know. */
    private static final int BODIES_SHARE = 4;

    private final Cache cache;
    private final ColumnFamilyOptions bodies;
    private final WriteBuffers writeBuffers;

    /**
     * @param cacheBytes for blocks, indexes, filters, bodies
     * @param writeBufferBytes for rows that are not on disk yet; part of {@code cacheBytes}
     */
    public StoreResources(long cacheBytes, long writeBufferBytes) {
        if (writeBufferBytes <= 0 || writeBufferBytes > cacheBytes) {
            throw new IllegalArgumentException("write buffers of " + writeBufferBytes + " in " + cacheBytes + " bytes");
        }
        // RocksDB's default is one thread for the compactions of all groups.
        requireBackgroundThreads(Math.max(2, Runtime.getRuntime().availableProcessors() / 2));
        long bodiesBytes = (cacheBytes - writeBufferBytes) / BODIES_SHARE;
        bodies = bodies(bodiesBytes);
        cache = new LRUCache(cacheBytes - bodiesBytes, CACHE_SHARD_BITS, false, INDEX_SHARE);
        writeBuffers = WriteBuffers.start(writeBufferBytes, cache);
    }

    /** RocksDB's Java classes can't set a cache for blobs, its text options can; copies share it. */
    private static ColumnFamilyOptions bodies(long bytes) {
        Properties text = new Properties();
        text.setProperty("blob_cache", Long.toString(bytes));
        ColumnFamilyOptions options = ColumnFamilyOptions.getColumnFamilyOptionsFromProps(text);
        if (options == null) {
            throw new IllegalStateException("this RocksDB has no cache of blobs");
        }
        return options;
    }

    /** All databases of a process share RocksDB's background threads. This replaces those that stores on a disk that hangs may keep. */
    public static void replaceBackgroundThreads(int stores) {
        Env shared = Env.getDefault();
        shared.incBackgroundThreadsIfNeeded(shared.getBackgroundThreads(Priority.HIGH) + stores, Priority.HIGH);
        shared.incBackgroundThreadsIfNeeded(shared.getBackgroundThreads(Priority.LOW) + stores, Priority.LOW);
    }

    /** Lets this many stores of the process flush and compact at once. */
    public static void requireBackgroundThreads(int stores) {
        Env.getDefault().incBackgroundThreadsIfNeeded(stores, Priority.HIGH);
        Env.getDefault().incBackgroundThreadsIfNeeded(stores, Priority.LOW);
    }

    /** Options with the cache of bodies, to be copied. */
    ColumnFamilyOptions bodies() {
        return bodies;
    }

    Cache cache() {
        return cache;
    }

    WriteBuffers writeBuffers() {
        return writeBuffers;
    }

    @Override
    public void close() {
        writeBuffers.close();
        cache.close();
        bodies.close();
    }
}
