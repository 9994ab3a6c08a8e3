package io.coffer.dataserver.disk;

import com.google.common.util.concurrent.Uninterruptibles;
import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.concurrent.Threads;
import io.coffer.dataserver.format.DataserverLimits;
import io.coffer.dataserver.format.Mark;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Performs the group commit of one disk: it makes all waiting commits durable, with one sync for each segment, in parallel (see
 * {@link SegmentSyncs}). It has its own platform thread, because syncs block. The next group accumulates during a sync.
 *
 * <p>A failed write or sync fails the group and all later groups: see {@link DiskHealth}.
 */
final class Committer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Committer.class);

    private final DiskHealth health;
    private final CommitSequence sequence;
    private final MarksLog marksLog;
    private final SegmentSyncs syncs;
    private final Thread thread;
    private final LongAdder groups = new LongAdder();

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Condition groupTaken = lock.newCondition();
    private final CachedBytes cached = new CachedBytes();

    /** Guarded by the lock, as are the next three. */
    private List<Pending> waiting = new ArrayList<>();

    private List<Runnable> writes = new ArrayList<>();
    private boolean asleep;
    private boolean closing;

    /** The thread's current group, and how many of its commits have been given their outcome. */
    private List<Pending> taken = List.of();

    private int answered;

    Committer(
            String name,
            DiskHealth health,
            CommitSequence sequence,
            MarksLog marksLog,
            SegmentSyncs syncs,
            Threads threads) {
        this.health = health;
        this.sequence = sequence;
        this.marksLog = marksLog;
        this.syncs = syncs;
        this.thread = threads.unstarted(name, this::run);
    }

    void start() {
        thread.start();
    }

    /** The number of group commits so far. */
    long groups() {
        return groups.sum();
    }

    /** Queues a commit. Its listener is always called, even if the committer has ended. */
    void submit(Pending pending) {
        lock.lock();
        try {
            if (!closing) {
                waiting.add(pending);
                wake();
                return;
            }
        } finally {
            lock.unlock();
        }
        pending.outcome().failed(new ChunkException(ChunkError.UNAVAILABLE, "the disk is closed"));
    }

    /**
     * Runs the write of a short record before the next group is taken, so that the commit which it submits is in that group. This spares
     * the record another thread.
     *
     * @return false if the committer has ended, and will not run it
     */
    boolean tryBeforeSync(Runnable write) {
        lock.lock();
        try {
            if (!closing) {
                writes.add(write);
                wake();
            }
            return !closing;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Counts bytes of an unfinished record that went into the page cache. If too many are there, it waits until their sync begins.
     */
    void cached(Segment segment, long bytes) {
        lock.lock();
        try {
            cached.add(segment, bytes);
            while (cached.isFull() && !closing) {
                wake();
                groupTaken.awaitUninterruptibly();
            }
        } finally {
            lock.unlock();
        }
    }

    private void wake() {
        if (asleep) {
            asleep = false;
            changed.signal();
        }
    }

    private void runWrites() {
        List<Runnable> due;
        lock.lock();
        try {
            if (writes.isEmpty()) {
                return;
            }
            due = writes;
            writes = new ArrayList<>(due.size());
        } finally {
            lock.unlock();
        }
        due.forEach(Runnable::run);
    }

    private void run() {
        try {
            commitAll();
        } catch (Throwable e) { // a bug: no caller may wait forever
            LOG.error("the commit thread of a disk failed", e);
            failAll(health.writeFailed(new IOException("the committer ended: " + e, e)));
        }
    }

    private void failAll(ChunkException why) {
        List<Pending> rest;
        lock.lock();
        try {
            closing = true;
            groupTaken.signalAll();
            rest = waiting;
            waiting = new ArrayList<>();
        } finally {
            lock.unlock();
        }
        taken.subList(answered, taken.size()).forEach(pending -> failSafely(pending, why));
        rest.forEach(pending -> failSafely(pending, why));
        runWrites();
    }

    private static void failSafely(Pending pending, ChunkException why) {
        try {
            pending.outcome().failed(why);
        } catch (RuntimeException e) { // the other listeners must still be called
            LOG.error("the listener of a failed commit threw an exception", e);
        }
    }

    private void commitAll() {
        for (taken = take(); !taken.isEmpty(); taken = take()) {
            answered = 0;
            for (int start = 0; start < taken.size(); start += DataserverLimits.MAX_COMMIT_GROUP) {
                commit(taken.subList(start, Math.min(taken.size(), start + DataserverLimits.MAX_COMMIT_GROUP)));
            }
        }
    }

    /** Takes all waiting commits; empty only when the committer is closing. */
    private List<Pending> take() {
        while (true) {
            runWrites();
            lock.lock();
            try {
                cached.leaveTo(waiting);
                groupTaken.signalAll();
                if (!waiting.isEmpty() || closing && writes.isEmpty()) {
                    List<Pending> group = waiting;
                    waiting = new ArrayList<>(group.size());
                    return group;
                }
                if (writes.isEmpty()) {
                    asleep = true;
                    changed.awaitUninterruptibly();
                    asleep = false;
                }
            } finally {
                lock.unlock();
            }
        }
    }

    private void commit(List<Pending> group) {
        groups.increment();
        Set<Segment> dirty = new LinkedHashSet<>();
        List<Mark> marks = new ArrayList<>();
        for (Pending pending : group) {
            switch (pending) {
                case Pending.Append append -> dirty.add(append.region().segment());
                case Pending.WriteBack back -> dirty.add(back.segment());
                case Pending.Marking marking -> marks.add(marking.mark());
            }
        }
        Results results = write(marks, dirty);
        // After a failure the disk takes no more writes. Its commits stay unfinished, so that recovery distrusts them.
        Consumer<CommitTicket> finish = results.appendsFailure == null ? sequence::finish : _ -> {};
        for (Pending pending : group) {
            if (pending instanceof Pending.Append append) {
                finish.accept(append.ticket());
                append.region().release();
            }
        }
        results.written.finish(finish);
        for (Pending pending : group) {
            ChunkException failure = pending instanceof Pending.Marking ? results.marksFailure : results.appendsFailure;
            if (failure == null) {
                pending.outcome().durable();
            } else {
                pending.outcome().failed(failure);
            }
            answered++;
        }
        if (results.marksFailure == null) {
            marksLog.announce(results.written);
        }
    }

    /** The failures of a group, if any. */
    private record Results(
            MarksLog.Written written,
            @Nullable ChunkException marksFailure,
            @Nullable ChunkException appendsFailure) {}

    private Results write(List<Mark> marks, Set<Segment> dirty) {
        MarksLog.Written written = MarksLog.Written.NOTHING;
        ChunkException marksFailure = null;
        try {
            health.requireAppendable();
            if (!marks.isEmpty()) {
                written = marksLog.write(marks);
                written.addSegmentsTo(dirty);
            }
        } catch (ChunkException e) {
            marksFailure = e;
        }
        if (marksFailure != null && !health.isAppendable()) {
            return new Results(written, marksFailure, marksFailure);
        }
        ChunkException syncFailure = syncs.syncAll(dirty);
        return new Results(written, marksFailure == null ? syncFailure : marksFailure, syncFailure);
    }

    /** Finishes the waiting commits, and then ends the thread. */
    @Override
    public void close() {
        lock.lock();
        try {
            closing = true;
            changed.signal();
        } finally {
            lock.unlock();
        }
        Uninterruptibles.joinUninterruptibly(thread);
    }
}
