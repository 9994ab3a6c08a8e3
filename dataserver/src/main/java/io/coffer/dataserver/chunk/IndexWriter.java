package io.coffer.dataserver.chunk;

import com.google.common.util.concurrent.Uninterruptibles;
import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.concurrent.Threads;
import io.coffer.common.io.PendingCalls;
import io.coffer.common.io.ReadOnlyException;
import io.coffer.dataserver.disk.LocalDisk;
import io.coffer.dataserver.disk.Segment;
import io.coffer.dataserver.format.DataserverLimits;
import io.coffer.dataserver.index.ChunkIndex;
import io.coffer.dataserver.index.IndexException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Updates the index with durable changes after they were acknowledged. It is the index's only writer and has its own platform
 * thread.
 *
 * <p>Its queue is unbounded, because the committer that fills it must not block. Instead, new operations check {@link #isBehind}.
 */
final class IndexWriter implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(IndexWriter.class);
    private static final long RETRY_MILLIS = 500;

    private final ChunkIndex index;
    private final LocalDisk disk;
    private final SegmentUses uses;
    private final RecentEntries recent;
    private final Thread thread;

    /** Open until {@link #close}. */
    private final CountDownLatch ending = new CountDownLatch(1);

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();

    /** Guarded by the lock, as are the next three. */
    private List<IndexChange> waiting = new ArrayList<>();

    private boolean asleep;
    private boolean closing;
    private @Nullable IndexException broken;

    /** The fields from here on belong to the writer's thread. */
    private long nextDead;

    private long bytesSinceFlush;
    private long changesSinceFlush;

    /** Read by others: how many changes were taken from the queue and aren't applied yet. */
    private volatile int underWay;

    private volatile boolean unflushedReplacements;

    IndexWriter(
            String name,
            ChunkIndex index,
            LocalDisk disk,
            SegmentUses uses,
            RecentEntries recent,
            long nextDead,
            Threads threads) {
        this.index = index;
        this.disk = disk;
        this.uses = uses;
        this.recent = recent;
        this.nextDead = nextDead;
        this.thread = threads.unstarted(name, this::run);
    }

    void start() {
        thread.start();
    }

    void submit(IndexChange change) {
        IndexException reason;
        lock.lock();
        try {
            reason = broken;
            if (reason == null && !closing) {
                waiting.add(change);
                if (asleep) {
                    asleep = false;
                    changed.signal();
                }
                return;
            }
        } finally {
            lock.unlock();
        }
        change.refused(failure(reason));
    }

    private static ChunkException failure(@Nullable IndexException reason) {
        return reason == null
                ? new ChunkException(ChunkError.UNAVAILABLE, "the disk is closed")
                : new ChunkException(ChunkError.DISK_FAILED, String.valueOf(reason.getMessage()), reason);
    }

    /** Whether so much waits that nothing new should be begun. */
    boolean isBehind() {
        return backlog() > DataserverLimits.MAX_WAITING_INDEX_CHANGES;
    }

    /** Whether the durable index still names a record whose chunk was moved or repaired. */
    boolean hasUnflushedReplacements() {
        return unflushedReplacements;
    }

    int backlog() {
        lock.lock();
        try {
            return waiting.size() + underWay;
        } finally {
            lock.unlock();
        }
    }

    /** Waits until everything submitted so far is in the index, durably if so wanted. */
    void await(boolean durable) throws ChunkException {
        IndexChange.Barrier barrier = new IndexChange.Barrier(new CompletableFuture<>(), durable);
        submit(barrier);
        await(barrier.done());
    }

    /**
     * Forgets those of the segments in which nothing is needed any more.
     *
     * @param erasedBefore every dead record with a lower number is erased
     * @return the segments that nothing durable names any more
     */
    List<Segment> forget(List<Segment> candidates, long erasedBefore) throws ChunkException {
        IndexChange.ForgetSegments change = new IndexChange.ForgetSegments(candidates, erasedBefore);
        submit(change);
        return await(change.done());
    }

    private static <T> T await(CompletableFuture<T> done) throws ChunkException {
        try {
            return done.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof ChunkException known
                    ? known
                    : new ChunkException(ChunkError.DISK_FAILED, "the index failed", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ChunkException(ChunkError.UNAVAILABLE, "interrupted", e);
        }
    }

    private void run() {
        List<IndexChange> changes = List.of();
        try {
            changes = take();
            while (!changes.isEmpty()) {
                for (int start = 0; start < changes.size(); start += DataserverLimits.MAX_INDEX_BATCH) {
                    apply(changes.subList(start, Math.min(changes.size(), start + DataserverLimits.MAX_INDEX_BATCH)));
                }
                changes = take();
            }
        } catch (IndexException e) {
            breakWith(e, changes);
        } catch (Throwable e) { // a bug: nobody may wait for ever
            breakWith(new IndexException(IndexException.Reason.DAMAGED, "the index writer ended: " + e, e), changes);
        }
    }

    private List<IndexChange> take() {
        lock.lock();
        try {
            underWay = 0;
            while (waiting.isEmpty() && !closing) {
                asleep = true;
                changed.awaitUninterruptibly();
            }
            asleep = false;
            List<IndexChange> taken = waiting;
            waiting = new ArrayList<>();
            underWay = taken.size();
            return taken;
        } finally {
            lock.unlock();
        }
    }

    private void apply(List<IndexChange> changes) throws IndexException {
        IndexUpdate update = new IndexUpdate(index, disk, uses, nextDead);
        boolean flush = false;
        for (IndexChange change : changes) {
            change.addTo(update);
            flush |= change.wantsFlush();
        }
        // A start notices that a file is missing only if the durable index names it.
        flush |= update.beginsSegment();
        if (update.replaces()) {
            unflushedReplacements = true;
        }
        nextDead = update.nextDead();
        bytesSinceFlush += update.appendedBytes();
        changesSinceFlush += changes.size();
        flush |= bytesSinceFlush > DataserverLimits.INDEX_FLUSH_BYTES
                || changesSinceFlush > DataserverLimits.INDEX_FLUSH_CHANGES;
        if (flush) {
            touchCompleted(update);
        }
        withPatience(() -> index.apply(update.finish(false)));
        if (flush) {
            withPatience(index::flush);
            unflushedReplacements = false;
            bytesSinceFlush = 0;
            changesSinceFlush = 0;
        }
        changes.forEach(change -> change.applied(recent));
    }

    /** Lets the index know of segments that became full, so that a start needn't look at them. */
    private void touchCompleted(IndexUpdate update) {
        for (Map.Entry<Long, SegmentUse> use : uses.all()) {
            if (!use.getValue().complete()) {
                Segment segment = disk.segment(use.getKey());
                if (segment != null && segment.phase() == Segment.Phase.FULL && segment.isSettled()) {
                    update.touch(use.getKey());
                }
            }
        }
    }

    private interface Step {
        void run() throws IndexException;
    }

    /** Tries again for as long as the disk is full. */
    private void withPatience(Step step) throws IndexException {
        while (true) {
            try {
                disk.health().hangWatch().calls().run(PendingCalls.Kind.WRITE, step::run);
                disk.health().indexWaits(false);
                return;
            } catch (IndexException e) {
                if (e.reason() != IndexException.Reason.NO_SPACE || !waitForRoom()) {
                    throw e;
                }
                disk.health().indexWaits(true);
                disk.health().full(String.valueOf(e.getMessage()));
            }
        }
    }

    /** Returns whether to try again. */
    private boolean waitForRoom() {
        try {
            return !ending.await(RETRY_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            return false;
        }
    }

    /**
     * The index is of no use any more; the segments have everything.
     *
     * @param taken from the queue last; what was applied of it isn't concerned
     */
    private void breakWith(IndexException reason, List<IndexChange> taken) {
        LOG.error("the index of disk {} failed", disk.directory().path(), reason);
        if (ReadOnlyException.isBehind(reason)) {
            // The disk can no longer be listed, so it is rebuilt elsewhere. Its chunks stay readable meanwhile.
            disk.health().writeFailed(reason);
        } else {
            disk.health().failed("index: " + reason.getMessage());
        }
        List<IndexChange> rest;
        lock.lock();
        try {
            broken = reason;
            rest = waiting;
            waiting = new ArrayList<>();
            underWay = 0;
        } finally {
            lock.unlock();
        }
        taken.forEach(change -> change.refused(failure(reason)));
        rest.forEach(change -> change.refused(failure(reason)));
    }

    /** Applies what waits, then ends. */
    @Override
    public void close() {
        lock.lock();
        try {
            closing = true;
            changed.signal();
        } finally {
            lock.unlock();
        }
        ending.countDown();
        Uninterruptibles.joinUninterruptibly(thread);
    }

    /** After {@link #close}: makes the index durable, with the mark that nothing lies behind it. */
    void seal() throws IndexException {
        lock.lock();
        try {
            if (broken != null) {
                return;
            }
        } finally {
            lock.unlock();
        }
        // Records after a gap must be found again by a scan. A writer that was never closed leaves a gap, and so does
        // an unreadable region.
        boolean gapless = disk.segments().stream().allMatch(Segment::isCovered);
        IndexUpdate update = new IndexUpdate(index, disk, uses, nextDead);
        // If a segment's last change was an aborted write, the index does not yet know how far the segment is covered.
        for (Map.Entry<Long, SegmentUse> use : uses.all()) {
            if (!use.getValue().complete()) {
                update.touch(use.getKey());
            }
        }
        index.apply(update.finish(gapless));
        index.flush();
    }
}
