package io.coffer.metaserver.backup;

import java.io.InterruptedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Holds a backup back, so that it takes little of the disk and the processors that clients use. Thread-safe. */
final class BackupPace {
    private static final long BYTES_PER_SECOND = 64L << 20;

    /** The share of the host's processors that reading, hashing, encrypting and writing may take. */
    private static final double PROCESSOR_SHARE = 0.03;

    /** How far a backup may run ahead of its pace, so that a small one never waits. */
    private static final Duration BURST = Duration.ofSeconds(2);

    /** The heap that is required for each thread. A thread holds up to four copies of a piece, which take an eighth of this. */
    private static final long HEAP_PER_THREAD = 256L << 20;

    private static final int MAX_THREADS = 16;

    private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    private final double processors = PROCESSOR_SHARE * Runtime.getRuntime().availableProcessors();

    private final Map<Thread, Long> processorNanos = new ConcurrentHashMap<>();
    private final long totalBytes;
    private final Duration longest;

    /** The time at which the work so far would have ended at the allowed pace. */
    private long paidNanos = System.nanoTime() - BURST.toNanos();

    /**
     * @param totalBytes the bytes that the backup has to read
     * @param longest the time limit. A backup that would exceed it at the usual pace runs faster
     */
    BackupPace(long totalBytes, Duration longest) {
        this.longest = longest;
        this.totalBytes = Math.max(1, totalBytes);
    }

    /** The number of files that a backup or a restore transfers at once. */
    static int threads() {
        Runtime host = Runtime.getRuntime();
        return Math.clamp(Math.min(host.availableProcessors(), host.maxMemory() / HEAP_PER_THREAD), 1, MAX_THREADS);
    }

    /** The time that reading these bytes, with this processor time, should take at the allowed pace. */
    long costNanos(long bytes, long usedNanos) {
        long gentle = Math.max(TimeUnit.SECONDS.toNanos(bytes) / BYTES_PER_SECOND, (long) (usedNanos / processors));
        return Math.min(gentle, (long) ((double) bytes / totalBytes * longest.toNanos()));
    }

    private synchronized long delayNanos(long cost) {
        long now = System.nanoTime();
        paidNanos = now + Math.max(paidNanos - now, -BURST.toNanos()) + cost;
        return paidNanos - now;
    }

    /** Waits until these bytes, and the processor time since the thread's last call, are within the pace. */
    void pay(long bytes) throws InterruptedIOException {
        long used = threads.getCurrentThreadCpuTime();
        Long before = processorNanos.put(Thread.currentThread(), used);
        try {
            TimeUnit.NANOSECONDS.sleep(delayNanos(costNanos(bytes, before == null ? 0 : used - before)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the backup was given up");
        }
    }
}
