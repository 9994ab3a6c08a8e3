package io.coffer.metaserver.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.StampedLock;
import org.junit.jupiter.api.Test;

final class LogWatchTest {
    private final StampedLock log = new StampedLock();
    private final Lock lock = log.asReadLock();
    private final AtomicLong last = new AtomicLong(7);
    private final AtomicLong synced = new AtomicLong(7);

    private static int after(int ticks, LogWatch watch) {
        for (int i = 0; i < ticks; i++) {
            watch.tick();
        }
        return watch.stalledSeconds();
    }

    @Test
    void aLogIsStalledOnlyWhileEntriesWaitAndNoneIsSynced() {
        LogWatch watch = new LogWatch(lock, last::get, synced::get);
        assertThat(after(20, watch)).as("idle").isZero();
        last.set(100);
        assertThat(after(12, watch)).isEqualTo(12);
        synced.incrementAndGet();
        assertThat(after(1, watch)).as("slow").isZero();
    }

    @Test
    void aLogWhoseEndCannotBeAskedForIsStalled() {
        LogWatch watch = new LogWatch(lock, last::get, synced::get);
        long writing = log.writeLock();
        assertThat(after(3, watch)).isEqualTo(2);
        assertThat(watch.lastEntry()).isEqualTo(8);
        log.unlockWrite(writing);
        assertThat(after(1, watch)).isZero();
    }
}
