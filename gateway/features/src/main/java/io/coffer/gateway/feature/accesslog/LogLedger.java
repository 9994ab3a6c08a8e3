package io.coffer.gateway.feature.accesslog;

import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.unit.HeapShare;
import io.coffer.gateway.access.share.MemoryLease;
import java.io.InterruptedIOException;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/** Counts where the lines of access logs are, and holds them to the room that they may take. Thread-safe. */
public final class LogLedger implements Measured {
    /** Shorter parts are not counted, because the number of threads bounds them. */
    private static final int SHORT_PART_BYTES = 32 << 10;

    /** A part is copied a few times on its way. */
    private static final int COPIES = 4;

    private final MetricSet metrics = new MetricSet();
    private final Room room;
    private final int maxSentBytes;
    private final Semaphore sending;
    private final AtomicLong memory = new AtomicLong();
    private final AtomicLong disk = new AtomicLong();
    private final LongAdder stored =
            metrics.counter("coffer.access.log.stored", "Lines of access logs that are safe in the cluster");
    private final LongAdder objects =
            metrics.counter("coffer.access.log.objects", "Objects of access logs that were delivered");
    private final LongAdder failures =
            metrics.counter("coffer.access.log.failures", "Attempts to write to a target that failed and are repeated");
    private final Map<Loss, LongAdder> dropped = new EnumMap<>(Loss.class);

    /**
     * How much waiting lines may take.
     *
     * @param diskBytesOfBucket less than all, so that one target that is stuck leaves room for the others
     */
    record Room(long memoryBytes, long diskBytes, long diskBytesOfBucket) {
        static final Room DEFAULT = new Room(HeapShare.ACCESS_LOG.bytes(), 1L << 30, 256L << 20);
    }

    /** Why lines were dropped. */
    public enum Loss {
        /** There was no room for them. */
        FULL,
        /** The target is gone, or does not allow the log any more. */
        REFUSED,
        /** Their bucket's configuration or their file could not be read. */
        UNREADABLE;

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    LogLedger(Room room) {
        this.room = room;
        this.maxSentBytes = Math.toIntExact(room.memoryBytes() / COPIES);
        this.sending = new Semaphore(maxSentBytes, true);
        for (Loss loss : Loss.values()) {
            dropped.put(
                    loss,
                    metrics.labelled("reason", loss.label())
                            .counter(
                                    "coffer.access.log.dropped",
                                    "Lines that will never be delivered: full, refused by the target, or unreadable"));
        }
        metrics.gauge("coffer.access.log.memory.bytes", "Lines of access logs that wait in memory", memory::get);
        metrics.gauge(
                "coffer.access.log.disk.bytes", "Lines of access logs that wait on the gateway's disk", disk::get);
    }

    Room room() {
        return room;
    }

    /** @param stuck whether the lines cannot go anywhere now; half of the memory is kept for those that can */
    boolean takeMemory(int bytes, boolean stuck) {
        if (memory.addAndGet(bytes) <= (stuck ? room.memoryBytes() / 2 : room.memoryBytes())) {
            return true;
        }
        memory.addAndGet(-bytes);
        return false;
    }

    /** Waits for the memory in which a part is sent. Many routes may read their lines from the disk at once. */
    MemoryLease awaitSending(int bytes) throws InterruptedIOException {
        if (bytes <= SHORT_PART_BYTES) {
            return MemoryLease.NONE;
        }
        int counted = Math.min(bytes, maxSentBytes);
        try {
            sending.acquire(counted);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the gateway stops");
        }
        return () -> sending.release(counted);
    }

    void freeMemory(int bytes) {
        memory.addAndGet(-bytes);
    }

    void addDisk(long bytes) {
        disk.addAndGet(bytes);
    }

    void countStored(int lines) {
        stored.add(lines);
    }

    void countObjects(int made) {
        objects.add(made);
    }

    void countFailure() {
        failures.increment();
    }

    void countDropped(Loss why, int lines) {
        Objects.requireNonNull(dropped.get(why)).add(lines);
    }

    /** Bytes of the lines that wait on the gateway's disk. */
    long diskBytes() {
        return disk.get();
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }
}
