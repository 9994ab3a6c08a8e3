package io.coffer.dataserver.rpc;

import io.coffer.common.concurrent.ElasticPool;
import io.coffer.common.concurrent.NamedThreads;
import io.coffer.common.concurrent.Threads;
import io.coffer.common.id.DiskId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Gives each disk its own platform threads, because a native call pins a virtual thread's carrier and one slow disk would stall all.
 * Reads and writes have separate threads, so reads continue while kernel writeback stalls writes. These threads must not wait for
 * the network or a sync. Index queries, deletes and fences, which do wait for syncs, have further threads. A disk's request limit
 * bounds its queues.
 */
final class DiskThreads implements AutoCloseable {
    private static final Duration IDLE = Duration.ofSeconds(30);
    private static final long CLOSE_SECONDS = 5;

    private final Predicate<DiskId> isHere;
    private final int threadsPerDisk;
    private final Threads maker;
    private final List<ExecutorService> pools = new CopyOnWriteArrayList<>();

    /** The read queues of the disks used so far. */
    private final Map<DiskId, DiskQueue> reading = new ConcurrentHashMap<>();

    private final Map<DiskId, DiskQueue> writing = new ConcurrentHashMap<>();
    private final Map<DiskId, DiskQueue> asking = new ConcurrentHashMap<>();

    /** For disks that aren't here, and for questions that concern several. */
    private final DiskQueue elsewhere;

    private final ExecutorService waiting = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("chunk-call-", 0).factory());

    /** @param isHere whether the node has a disk now: one that was missing may come while the server runs */
    DiskThreads(Predicate<DiskId> isHere, int threadsPerDisk, Threads maker) {
        this.maker = maker;
        this.isHere = isHere;
        this.threadsPerDisk = threadsPerDisk;
        elsewhere = new DiskQueue(waiting, Integer.MAX_VALUE);
    }

    private DiskQueue queue(Map<DiskId, DiskQueue> queues, String name, @Nullable DiskId disk) {
        DiskQueue known = disk == null ? elsewhere : queues.get(disk);
        if (known != null) {
            return known;
        }
        return disk != null && isHere.test(disk)
                ? queues.computeIfAbsent(
                        disk, added -> new DiskQueue(pool(name + " " + added, threadsPerDisk), threadsPerDisk))
                : elsewhere;
    }

    private ExecutorService pool(String name, int threads) {
        ExecutorService pool =
                new ElasticPool(new NamedThreads("chunk-" + name, maker), threads, ElasticPool.UNBOUNDED, IDLE);
        pools.add(pool);
        return pool;
    }

    DiskQueue reading(DiskId disk) {
        return queue(reading, "read", disk);
    }

    DiskQueue writing(DiskId disk) {
        return queue(writing, "write", disk);
    }

    /** For questions that the index of one disk answers. */
    DiskQueue asking(@Nullable DiskId disk) {
        return queue(asking, "ask", disk);
    }

    /** For what waits for something else than one disk. */
    Executor waiting() {
        return waiting;
    }

    /** Memory of reads was given back. */
    void memoryFreed() {
        reading.values().forEach(DiskQueue::memoryFreed);
        elsewhere.memoryFreed();
    }

    /** Memory of writes was given back. */
    void windowFreed() {
        writing.values().forEach(DiskQueue::memoryFreed);
        elsewhere.memoryFreed();
    }

    /** Gives the running tasks a few seconds to end. */
    @Override
    public void close() {
        pools.forEach(ExecutorService::shutdown);
        waiting.shutdown();
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(CLOSE_SECONDS);
        try {
            for (ExecutorService pool : pools) {
                pool.awaitTermination(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            }
            waiting.awaitTermination(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
