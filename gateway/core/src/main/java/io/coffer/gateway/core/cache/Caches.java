package io.coffer.gateway.core.cache;

import com.github.benmanes.caffeine.cache.Caffeine;
import io.coffer.common.unit.HeapShare;
import java.util.concurrent.ConcurrentMap;
import java.util.function.ToIntBiFunction;

/**
 * Makes bounded, thread-safe maps that need no background thread. A full map may evict any entry, even a new one, so it must not hold a
 * count of failed logins. A function that is given to {@code compute} or its relatives holds a lock, and must not block.
 */
public final class Caches {
    /** The entries of one bucket in all these caches together. */
    private static final int BYTES_PER_BUCKET = 1536;

    private Caches() {}

    /** The capacity of a cache with a small entry for each bucket or account in use. A heap of 2 GiB gives more than 100,000. */
    public static int bucketCapacity() {
        return HeapShare.BUCKETS.entries(BYTES_PER_BUCKET);
    }

    public static <K, V> ConcurrentMap<K, V> ofEntries(int maxEntries) {
        return Caffeine.newBuilder()
                .executor(Runnable::run)
                .maximumSize(maxEntries)
                .<K, V>build()
                .asMap();
    }

    /** @param bytes is asked whenever an entry is put or replaced */
    static <K, V> ConcurrentMap<K, V> ofBytes(long maxBytes, ToIntBiFunction<K, V> bytes) {
        return Caffeine.newBuilder()
                .executor(Runnable::run)
                .maximumWeight(maxBytes)
                .<K, V>weigher(bytes::applyAsInt)
                .build()
                .asMap();
    }
}
