package io.coffer.metaserver.store;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import org.rocksdb.Cache;
import org.rocksdb.WriteBufferManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shares the memory for rows that aren't on disk yet among the open groups. When that memory is nearly used up, RocksDB flushes the group
 * that is being written to, however little it holds. So a thread makes sure that others don't hold most of it: when more than half is in
 * use, the groups that hold most are flushed, and a group that nobody writes to is flushed after some minutes. Thread-safe.
 */
final class WriteBuffers implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WriteBuffers.class);

    /** Between two looks. A busy group fills some 10 MiB in that time. */
    private static final Duration PAUSE = Duration.ofMillis(250);

    /** The pause after a look that found no group changed. */
    private static final Duration QUIET_PAUSE = Duration.ofSeconds(1);

    /** How long a group keeps rows in memory alone that nobody adds to. */
    static final Duration IDLE = Duration.ofMinutes(5);

    /** Deleted rows slow listings down until they are flushed and compacted. Stepping over this many costs about as much as a flush. */
    static final long STEPS_BEFORE_FLUSH = 300_000;

    /** The least time between two flushes for that reason, because each makes new files. */
    static final Duration FLUSH_SPACING = Duration.ofSeconds(5);

    /** This bounds the cost of the first listing after a mass deletion, which would otherwise grow with the write buffers. */
    static final long DELETIONS_BEFORE_FLUSH = 20_000;

    private final long bytes;
    private final WriteBufferManager manager;
    private final Map<GroupStore, Held> groups = new ConcurrentHashMap<>();
    private final Thread thread =
            Thread.ofPlatform().daemon().name("write-buffers").unstarted(this::run);

    /** The flush state of a group. The lock is held while its store is used here. */
    private static final class Held {
        final ReentrantLock lock = new ReentrantLock();
        boolean closed;
        AppliedIndex flushed;
        AppliedIndex seen;
        long seenNanos;
        long slowFlushNanos;

        Held(AppliedIndex applied, long now) {
            flushed = applied;
            seen = applied;
            seenNanos = now;
            slowFlushNanos = now;
        }
    }

    private record Usage(GroupStore store, Held held, long bytes, long deletions) {}

    private WriteBuffers(long bytes, Cache cache) {
        this.bytes = bytes;
        this.manager = new WriteBufferManager(bytes, cache);
    }

    /**
     * @param bytes that all groups may hold together
     * @param cache the cache to which the buffers are charged
     */
    static WriteBuffers start(long bytes, Cache cache) {
        WriteBuffers buffers = new WriteBuffers(bytes, cache);
        buffers.thread.start();
        return buffers;
    }

    long bytes() {
        return bytes;
    }

    /** Counts what all groups hold. */
    WriteBufferManager manager() {
        return manager;
    }

    void opened(GroupStore store) {
        groups.put(store, new Held(store.applied(), System.nanoTime()));
    }

    /** When this returns, the store isn't used here any more. */
    void closing(GroupStore store) {
        Held held = groups.remove(store);
        if (held != null) {
            held.lock.lock();
            try {
                held.closed = true;
            } finally {
                held.lock.unlock();
            }
        }
    }

    private void run() {
        try {
            boolean changed = false;
            while (true) {
                Thread.sleep(changed ? PAUSE : QUIET_PAUSE);
                long now = System.nanoTime();
                look(now);
                changed = groups.values().stream().anyMatch(held -> held.seenNanos == now);
            }
        } catch (InterruptedException e) {
            // closed
        }
    }

    /** Flushes the groups that are idle, have slow listings, or take the room of others. */
    void look(long now) {
        List<Usage> usages = groups.entrySet().stream()
                .map(group -> usage(group.getKey(), group.getValue(), now))
                .sorted(Comparator.comparingLong(Usage::bytes).reversed())
                .toList();
        long all = usages.stream().mapToLong(Usage::bytes).sum();
        for (Usage usage : usages) {
            boolean idle = now - usage.held().seenNanos >= IDLE.toNanos();
            boolean slow = usage.store().steppedOver() >= STEPS_BEFORE_FLUSH
                    && now - usage.held().slowFlushNanos >= FLUSH_SPACING.toNanos();
            if ((idle || slow || usage.deletions() >= DELETIONS_BEFORE_FLUSH || all > bytes / 2) && flush(usage)) {
                if (slow) {
                    usage.held().slowFlushNanos = now;
                }
                all -= usage.bytes();
            }
        }
    }

    /** The memory that a group's unflushed rows take; zero if all are on disk. */
    private static Usage usage(GroupStore store, Held held, long now) {
        held.lock.lock();
        try {
            if (held.closed) {
                return new Usage(store, held, 0, 0);
            }
            AppliedIndex applied = store.applied();
            if (!applied.equals(held.seen)) {
                held.seen = applied;
                held.seenNanos = now;
            }
            return applied.equals(held.flushed)
                    ? new Usage(store, held, 0, 0)
                    : new Usage(store, held, store.unflushedBytes(), store.unflushedDeletions());
        } finally {
            held.lock.unlock();
        }
    }

    private static boolean flush(Usage usage) {
        Held held = usage.held();
        held.lock.lock();
        try {
            AppliedIndex applied = usage.store().applied();
            if (held.closed || applied.equals(held.flushed) || !usage.store().hasRoomToFlush()) {
                return false;
            }
            usage.store().flush();
            held.flushed = applied;
            return true;
        } catch (StoreException e) {
            // The next write to the group fails, too, and stops it.
            LOG.warn("cannot flush the buffered rows to disk: {}", e.getMessage());
            return false;
        } finally {
            held.lock.unlock();
        }
    }

    @Override
    public void close() {
        thread.interrupt();
        Uninterruptibles.joinUninterruptibly(thread);
        manager.close();
    }
}
