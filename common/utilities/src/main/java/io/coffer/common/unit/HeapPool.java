package io.coffer.common.unit;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the heap that work in progress holds. Its users have limits of their own, which add up to more than the pool, so each can use the memory that
 * the others leave idle. When the pool fills up, they are refused in the order of {@link Use}. Thread-safe.
 */
public final class HeapPool {
    public static final HeapPool PROCESS = new HeapPool(Runtime.getRuntime().maxMemory());

    private final long shared;
    private final long forCalls;
    private final long forAudit;
    private final AtomicLong held = new AtomicLong();

    public enum Use {
        COMPRESSION,
        REQUESTS,
        METADATA_CALLS,
        AUDIT
    }

    public HeapPool(long heapBytes) {
        this.shared = HeapShare.POOL.bytesIn(heapBytes);
        this.forCalls = HeapShare.POOL_FOR_METADATA_CALLS.bytesIn(heapBytes);
        this.forAudit = HeapShare.POOL_FOR_AUDIT.bytesIn(heapBytes);
    }

    /** The bytes that all users may hold together before this one is refused. */
    public long limit(Use use) {
        return switch (use) {
            case COMPRESSION -> shared * 2 / 3;
            case REQUESTS -> shared;
            case METADATA_CALLS -> shared + forCalls;
            case AUDIT -> shared + forCalls + forAudit;
        };
    }

    /**
     * Returns the bytes that this use may still take. The result is negative while uses of a higher priority hold their
     * reserves.
     */
    public long left(Use use) {
        return limit(use) - held.get();
    }

    public boolean tryTake(Use use, long bytes) {
        long most = limit(use) - bytes;
        return held.getAndUpdate(now -> now <= most ? now + bytes : now) <= most;
    }

    /** Counts bytes that are allocated already, or gives some back if the number is negative. */
    public void add(long bytes) {
        held.addAndGet(bytes);
    }
}
