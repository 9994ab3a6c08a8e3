package io.coffer.gateway.core.cache;

import com.github.benmanes.caffeine.cache.Caffeine;
import io.coffer.common.cache.BoundedCache;
import io.coffer.common.unit.HeapShare;
import java.util.concurrent.ConcurrentMap;
import java.util.function.ToIntBiFunction;

/**
 * Makes bounded, thread-safe maps that need no background thread. A full map may evict any entry, even a new one, so it must not hold a
 * count of failed logins. A function that is given to {@code compute} or its relatives holds a lock, and must not block.
 */
public final class Caches {
    /** The number of caches that divide {@link HeapShare#BUCKETS} among them. */
    private static final int BUCKET_CACHES = 6;

    /** The average over those caches. */
    private static final int BYTES_PER_BUCKET = 256;

    private Caches() {}

    /** A cache with a small entry for each bucket or account in use. A heap of 2 GiB gives room for more than 100,000. */
    public static <K, V> BoundedCache<K, V> ofBuckets() {
        return BoundedCache.of(HeapShare.BUCKETS.bytes() / BUCKET_CACHES, BYTES_PER_BUCKET);
    }

    /** @param maxBytes a {@link HeapShare}, or a part of one */
    public static <K, V> ConcurrentMap<K, V> of(long maxBytes, int bytesOfEntry) {
        return ofBytes(maxBytes, (_, _) -> bytesOfEntry);
    }

    /** A cache of at most a thousand small entries, which needs no share of the heap. */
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
