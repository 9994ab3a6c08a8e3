package io.coffer.dataserver.repair;

import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;

/** Runs a bounded number of tasks concurrently, and delivers their results on the caller's thread in the order of submission. Used by one thread. */
final class Pipeline<T> {
    private final Executor threads;
    private final int width;
    private final Consumer<T> results;
    private final Queue<FutureTask<T>> running = new ArrayDeque<>();

    /** @param results receives the result of each task */
    Pipeline(Executor threads, int width, Consumer<T> results) {
        this.threads = threads;
        this.width = width;
        this.results = results;
    }

    /**
     * Starts a task, after waiting for a free slot.
     *
     * @throws ChunkException if an earlier task has failed
     */
    void add(Callable<T> work) throws ChunkException {
        awaitFewerThan(width);
        FutureTask<T> task = new FutureTask<>(work);
        running.add(task);
        threads.execute(task);
    }

    void awaitFewerThan(int tasks) throws ChunkException {
        while (running.size() >= tasks) {
            takeOldest();
        }
    }

    /** Waits for all running tasks. */
    void drain() throws ChunkException {
        awaitFewerThan(1);
    }

    private void takeOldest() throws ChunkException {
        FutureTask<T> oldest = running.element();
        try {
            T result = oldest.get();
            running.remove();
            results.accept(result);
        } catch (ExecutionException e) {
            running.remove();
            throw e.getCause() instanceof ChunkException known
                    ? known
                    : new ChunkException(ChunkError.UNAVAILABLE, "a copy failed with a bug", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ChunkException(ChunkError.UNAVAILABLE, "interrupted", e);
        }
    }

    /** Cancels the tasks that have not started. The others run to their end, and their results are discarded. */
    void abandon() {
        running.forEach(task -> task.cancel(false));
        running.clear();
    }
}
