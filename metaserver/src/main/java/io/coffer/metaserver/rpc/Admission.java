package io.coffer.metaserver.rpc;

import io.coffer.common.unit.HeapPool;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Limits the number and size of concurrent calls. Thread-safe. */
final class Admission {
    private final int maxCalls;
    private final long maxBytes;
    private final HeapPool pool;
    private final AtomicInteger calls = new AtomicInteger();
    private final AtomicLong bytes = new AtomicLong();

    Admission(int maxCalls, long maxBytes, HeapPool pool) {
        this.pool = pool;
        this.maxCalls = maxCalls;
        this.maxBytes = maxBytes;
    }

    /** Whether a call may begin; then {@link #leave} follows. */
    boolean enter(int size) {
        boolean admitted = calls.incrementAndGet() <= maxCalls;
        admitted &= bytes.addAndGet(size) <= maxBytes;
        admitted = admitted && pool.tryTake(HeapPool.Use.METADATA_CALLS, size);
        if (!admitted) {
            uncount(size);
        }
        return admitted;
    }

    /** Counts a call that is under way as larger, or smaller, than it entered. */
    void resize(int difference) {
        bytes.addAndGet(difference);
        pool.add(difference);
    }

    void leave(int size) {
        pool.add(-size);
        uncount(size);
    }

    private void uncount(int size) {
        calls.decrementAndGet();
        bytes.addAndGet(-size);
    }
}
