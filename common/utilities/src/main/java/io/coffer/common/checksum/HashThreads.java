package io.coffer.common.checksum;

import io.coffer.common.concurrent.NamedThreads;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/**
 * A few threads, each with its own ring buffer, that hash streams in parallel with the threads that receive and store
 * them. A stream never waits for a hash thread: if none is idle, it hashes its bytes itself. Thread-safe.
 */
final class HashThreads {
    /** How far a stream may be ahead of its hash: about what can be hashed while its last bytes are synced. */
    private static final int RING_BYTES = 4 << 20;

    /** Bounds the memory of the rings. More streams than this keep the disks and the processors busy without any help. */
    private static final int MAX_THREADS = 4;

    private final int count;
    private final int ringBytes;
    private final Executor executor;

    /** The ring buffers that are not in use. Guarded by this, as is the next field. */
    private final Deque<byte[]> spareRings = new ArrayDeque<>();

    private int busy;

    HashThreads(int count, int ringBytes, Executor executor) {
        this.count = count;
        this.ringBytes = ringBytes;
        this.executor = executor;
    }

    /** One thread for every two processors, because each stream keeps another one busy as well. */
    static HashThreads forThisMachine() {
        int count = Math.min(Runtime.getRuntime().availableProcessors() / 2, MAX_THREADS);
        return new HashThreads(count, RING_BYTES, Executors.newCachedThreadPool(new NamedThreads("hash")));
    }

    /** The most streams that can be hashed at once. */
    int count() {
        return count;
    }

    /** Returns a ring, which is the right to {@link #run} one task, or null if all threads are busy. */
    synchronized byte @Nullable [] tryReserve() {
        if (busy == count) {
            return null;
        }
        byte[] ring = spareRings.isEmpty() ? new byte[ringBytes] : spareRings.removeLast();
        busy++;
        return ring;
    }

    void run(Runnable task) {
        executor.execute(task);
    }

    synchronized void release(byte[] ring) {
        spareRings.addLast(ring);
        busy--;
    }
}
