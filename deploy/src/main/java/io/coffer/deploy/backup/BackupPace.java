package io.coffer.deploy.backup;

import java.io.InterruptedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Holds a backup back, so that it takes little of the disk and the processors that clients use. Made and used by the thread that writes the backup. */
final class BackupPace {
    private static final long BYTES_PER_SECOND = 64L << 20;

    /** The share of the host's processors that reading, hashing, encrypting and writing may take. */
    private static final double PROCESSOR_SHARE = 0.03;

    /** How far a backup may run ahead of its pace, so that a small one never waits. */
    private static final Duration BURST = Duration.ofSeconds(2);

    private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    private final double processors = PROCESSOR_SHARE * Runtime.getRuntime().availableProcessors();

    private long processorNanos = threads.getCurrentThreadCpuTime();

    /** When the work so far is paid for. */
    private long paidNanos = System.nanoTime() - BURST.toNanos();

    /** Waits until these bytes, and the processor time since the last call, are within the pace. */
    void pay(long bytes) throws InterruptedIOException {
        long used = threads.getCurrentThreadCpuTime();
        long cost = Math.max(
                TimeUnit.SECONDS.toNanos(bytes) / BYTES_PER_SECOND, (long) ((used - processorNanos) / processors));
        processorNanos = used;
        long now = System.nanoTime();
        paidNanos = now + Math.max(paidNanos - now, -BURST.toNanos()) + cost;
        try {
            TimeUnit.NANOSECONDS.sleep(paidNanos - now);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the backup was given up");
        }
    }
}
