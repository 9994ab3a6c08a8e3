package io.coffer.metaserver.query;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.time.Ticker;
import io.coffer.metaserver.store.GroupStore;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Snapshot;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The snapshots that one member of a bucket group holds for long listings. A snapshot costs nothing until rows change, so the applier
 * releases those that were abandoned. Thread-safe.
 */
final class HeldSnapshots {
    static final int MAX_SNAPSHOTS = 64;
    static final Duration ABANDONED = Duration.ofMinutes(5);

    private final Ticker ticker;
    private final Map<Long, Held> held = new ConcurrentHashMap<>();

    @FunctionalInterface
    interface Reading {
        Reply of(Reader snapshot) throws RefusedException;
    }

    private final class Held {
        final ReentrantLock lock = new ReentrantLock();
        final Snapshot snapshot;
        volatile long usedNanos = ticker.nanos();

        Held(Snapshot snapshot) {
            this.snapshot = snapshot;
        }
    }

    HeldSnapshots(Ticker ticker) {
        this.ticker = ticker;
    }

    /** A repeated call keeps the first snapshot. */
    Reply take(GroupStore store, long id) throws RefusedException {
        releaseAbandoned();
        if (held.size() >= MAX_SNAPSHOTS) {
            throw new RefusedException(Refusal.NO_SPACE, "this member holds too many snapshots");
        }
        held.computeIfAbsent(id, _ -> new Held(store.snapshot()));
        return Reply.DONE;
    }

    Reply read(long id, Reading reading) throws RefusedException {
        Held one = held.get(id);
        if (one != null) {
            one.lock.lock();
            try {
                if (one.equals(held.get(id))) {
                    one.usedNanos = ticker.nanos();
                    return reading.of(one.snapshot);
                }
            } finally {
                one.lock.unlock();
            }
        }
        throw new RefusedException(Refusal.STALE_EPOCH, "the metaserver no longer has the snapshot");
    }

    /** Waits for a read of the snapshot that has begun. */
    Reply release(long id) {
        Held one = held.remove(id);
        if (one != null) {
            one.lock.lock();
            try {
                one.snapshot.close();
            } finally {
                one.lock.unlock();
            }
        }
        return Reply.DONE;
    }

    /** Never waits for a read. */
    void releaseAbandoned() {
        if (held.isEmpty()) {
            return;
        }
        held.forEach((id, one) -> {
            if (ticker.nanos() - one.usedNanos > ABANDONED.toNanos() && one.lock.tryLock()) {
                try {
                    release(id);
                } finally {
                    one.lock.unlock();
                }
            }
        });
    }

    void releaseAll() {
        held.keySet().forEach(this::release);
    }
}
