package io.coffer.common.unit;

import java.util.Arrays;

/**
 * The division of the heap. Every pool, cache and table that can grow to megabytes takes its limit from here. Together they leave a tenth of
 * any heap, also in a process with all roles, for small allocations and the collector.
 *
 * <p>Each share states its size in MiB for heaps of 170 MiB, 512 MiB, 2 GiB and 16 GiB, which the launcher gives to budgets of 512 MiB, 2 GiB, 16 GiB
 * and 128 GiB. Sizes in between are interpolated, so a sum that fits these four heaps fits all. {@link MemoryBudget} scales the memory outside the heap.
 */
public enum HeapShare {
    /** The part of the {@link HeapPool} that all its users share. */
    POOL(80, 192, 768, 8192),
    /** The part of that pool which requests cannot take. */
    POOL_FOR_METADATA_CALLS(4, 8, 16, 128),
    /** The part of that pool which metadata calls cannot take either. */
    POOL_FOR_AUDIT(4, 8, 16, 128),

    /** The last log segments of a metaserver's first four groups. Further groups have shorter ones, which come on top. */
    RAFT_SEGMENTS(16, 64, 128, 1024),
    MAP_CHANGES(1, 4, 16, 16),
    REMOTE_ANSWERS(8, 20, 64, 64),
    TIER_BLOCKS(8, 18, 118, 512),
    ACCESS_LOG(4, 12, 64, 64),
    INVENTORY_FILE(1, 4, 8, 8),
    SUPPORT_BUNDLE(2, 8, 32, 32),

    BUCKETS(3, 20, 160, 1536),
    BUCKET_DOCUMENTS(3, 16, 104, 1600),
    CREDENTIALS(3, 16, 48, 48),
    RECENT_ANSWERS(1, 4, 16, 256),
    ENCRYPTION_TAGS(1, 4, 16, 256),
    METASERVER_REPLIES(1, 2, 10, 10),
    INDEX_OF_MEMORY_CACHE(1, 4, 15, 15),
    INDEX_OF_DISK_CACHE(1, 7, 32, 32),
    UNKNOWN_KEYS(0.25, 0.75, 3, 3),
    SIGNING_KEYS(0.5, 2.75, 3, 3),
    KEYS_OF_SIGNATURE_V2(0.125, 0.25, 2, 2),
    KEYSTONE_LOGINS(0.5, 2, 8, 12),
    WRONG_PASSWORDS(0.75, 3, 10, 12),
    UNWRAPPED_KEYS(0.5, 1, 4, 64),
    KNOWN_PARTITIONS(0.75, 2, 8, 128),
    TIER_VERSIONS(0.25, 0.5, 2, 3),
    EVENT_MARKS(0.25, 0.5, 2, 2),
    TRACED_REQUESTS(0.5, 4, 4, 4),
    LOAD_RANKINGS(0.5, 2, 10, 10),
    LOCAL_CHUNK_PLACES(0.5, 4, 4, 4),

    LOSS_SEARCH(1, 8, 48, 48),
    RESCUE(1, 4, 20, 20),
    ARCHIVE_ORDERS(1, 6, 30, 30),
    PROVEN_EXTENTS(0.625, 2, 8, 8),
    KEY_USES(1, 3, 20, 20),
    TRAFFIC_COUNTS(1, 4, 25, 25);

    private static final long[] HEAPS_MIB = {170, 512, 2048, 16384};

    @SuppressWarnings("ImmutableEnumChecker") // The array is never written.
    private final long[] sizes;

    HeapShare(double... sizesMib) {
        this.sizes = Arrays.stream(sizesMib)
                .mapToLong(mib -> (long) (mib * (1 << 20)))
                .toArray();
    }

    /** The size in the heap of this process. */
    public long bytes() {
        return bytesIn(Runtime.getRuntime().maxMemory());
    }

    /** The number of entries that fit in the heap of this process. */
    public int entries(int bytesOfEntry) {
        return Math.toIntExact(bytes() / bytesOfEntry);
    }

    public long bytesIn(long heapBytes) {
        long heap = Math.clamp(heapBytes >> 20, HEAPS_MIB[0], HEAPS_MIB[HEAPS_MIB.length - 1]);
        int below = 0;
        while (heap > HEAPS_MIB[below + 1]) {
            below++;
        }
        long growth = sizes[below + 1] - sizes[below];
        return sizes[below] + growth * (heap - HEAPS_MIB[below]) / (HEAPS_MIB[below + 1] - HEAPS_MIB[below]);
    }
}
