package io.coffer.metaserver.consensus;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.function.LongSupplier;

/**
 * Notices that the disk of a group's log hangs: entries wait to be synced, and none is. It counts ticks and not time, so that a pause of the
 * whole process does not count. Thread-safe; one thread ticks.
 */
final class LogWatch {
    static final Duration TICK = Duration.ofSeconds(1);

    private final LongSupplier last;
    private final LongSupplier synced;

    /** Ratis holds the log's lock while it waits for room in the queue to a disk that hangs. */
    private final Lock lock;

    /** Whether the last attempt to take the lock has failed. The next one does not wait, so that the other groups are still watched. */
    private volatile boolean blocked;

    private long syncedBefore = Long.MIN_VALUE;
    private volatile int stalledSeconds;

    /**
     * @param lock the lock for reading the log
     * @param last the index of the log's last entry; needs the lock
     * @param synced the index of the last entry on the disk; never blocks
     */
    LogWatch(Lock lock, LongSupplier last, LongSupplier synced) {
        this.lock = lock;
        this.last = last;
        this.synced = synced;
    }

    /** The index of the last entry. If the log is blocked, at least one entry waits behind those that are synced. */
    long lastEntry() {
        boolean locked = false;
        try {
            locked = lock.tryLock() || !blocked && lock.tryLock(TICK.toMillis(), TimeUnit.MILLISECONDS);
            blocked = !locked;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (!locked) {
            return synced.getAsLong() + 1;
        }
        try {
            return last.getAsLong();
        } finally {
            lock.unlock();
        }
    }

    /** Call it once a second. */
    void tick() {
        long end = lastEntry();
        long now = synced.getAsLong();
        int before = stalledSeconds;
        stalledSeconds = end > now && now == syncedBefore ? before + 1 : 0;
        syncedBefore = now;
    }

    /** For how long entries have waited without any being synced. */
    int stalledSeconds() {
        return stalledSeconds;
    }
}
