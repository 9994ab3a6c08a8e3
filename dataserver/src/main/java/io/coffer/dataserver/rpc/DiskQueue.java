package io.coffer.dataserver.rpc;

import io.coffer.common.chunk.ReadHint;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Queues the requests for one disk, which a few threads execute in order. A request acquires its memory just before it runs, so
 * waiting requests hold none and can leave at any time. A request whose memory is not yet available is skipped. Thread-safe.
 */
final class DiskQueue {
    /** The waiting reads together may prefetch this much, which takes a hard disk about a second. */
    private static final int QUEUED_AHEAD_BYTES = 256 << 20;

    private final Executor threads;
    private final int maxRunning;

    /** Guarded by this, as is the next. */
    private final SequencedSet<Task> waiting = new LinkedHashSet<>();

    private int running;

    /** Whether a request is waiting. It is set before checking for free memory, so a thread that frees memory afterwards sees it. */
    private volatile boolean hasWaiting;

    /** A piece of work for the disk. */
    interface Task {
        /** Identifies the caller. A task that cannot start yet holds back the caller's later tasks, to keep their order. */
        Object caller();

        /** Takes what it needs to run now, or nothing. Called with the queue's lock held: quick. */
        boolean tryBegin();

        /** Does it, on a thread of the disk, after a {@code tryBegin} that succeeded. */
        void run();

        /** The threads have been stopped before it was its turn. */
        void refused(RejectedExecutionException why);
    }

    /** @param maxRunning tasks at a time */
    DiskQueue(Executor threads, int maxRunning) {
        this.threads = threads;
        this.maxRunning = maxRunning;
    }

    void add(Task task) {
        synchronized (this) {
            waiting.add(task);
            hasWaiting = true;
        }
        start();
    }

    /** For a task that has begun and waits for memory to go on. */
    void addFirst(Task task) {
        synchronized (this) {
            waiting.addFirst(task);
            hasWaiting = true;
        }
        start();
    }

    /** Returns whether it was waiting: then it won't run. */
    synchronized boolean remove(Task task) {
        boolean removed = waiting.remove(task);
        hasWaiting = !waiting.isEmpty();
        return removed;
    }

    /** Whether a task waits for a thread. A long task then gives way. */
    synchronized boolean isCrowded() {
        return hasWaiting && running == maxRunning;
    }

    /** Somebody gave memory back: what waits may be able to begin. */
    void memoryFreed() {
        if (hasWaiting) {
            start();
        }
    }

    /** Shortens a hint while many requests wait, so that the last one is served before its deadline. */
    synchronized ReadHint fair(ReadHint hint) {
        return hint.atMost(QUEUED_AHEAD_BYTES / (waiting.size() + 1));
    }

    private void start() {
        synchronized (this) {
            if (waiting.isEmpty() || running == maxRunning) {
                return;
            }
            running++;
        }
        try {
            threads.execute(this::work);
        } catch (RejectedExecutionException e) {
            stopped().forEach(task -> task.refused(e));
        }
    }

    private synchronized List<Task> stopped() {
        running--;
        List<Task> left = List.copyOf(waiting);
        waiting.clear();
        hasWaiting = false;
        return left;
    }

    private void work() {
        for (Task task = next(); task != null; task = next()) {
            task.run();
        }
    }

    private synchronized @Nullable Task next() {
        Object passedOver = null;
        for (Iterator<Task> tasks = waiting.iterator(); tasks.hasNext(); ) {
            Task task = tasks.next();
            if (!task.caller().equals(passedOver)) {
                if (task.tryBegin()) {
                    tasks.remove();
                    hasWaiting = !waiting.isEmpty();
                    return task;
                }
                passedOver = task.caller();
            }
        }
        running--;
        return null;
    }
}
