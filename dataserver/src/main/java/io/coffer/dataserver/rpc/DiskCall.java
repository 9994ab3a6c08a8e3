package io.coffer.dataserver.rpc;

import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.concurrent.CoarseWait;
import io.coffer.common.io.BufferPool;
import io.coffer.common.io.BuffersExhaustedException;
import io.coffer.common.io.PooledBuffer;
import io.coffer.common.trace.Work;
import io.coffer.dataserver.disk.HangWatch;
import io.coffer.dataserver.format.DataserverLimits;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** Runs a local call on one of a disk's threads, while the caller waits with a deadline. */
final class DiskCall<T> implements DiskQueue.Task {
    private static final Duration DEADLINE = Duration.ofSeconds(DataserverLimits.DISK_DEADLINE_SECONDS);

    private final DiskQueue queue;
    private final HangWatch watch;
    private final Question<T> question;
    private final Consumer<T> unclaimed;
    private final Work work = Work.current();
    private final long deadlineNanos = System.nanoTime() + DEADLINE.toNanos();
    private final CompletableFuture<T> answer = new CompletableFuture<>();

    /** Answers, blocking its thread. */
    interface Question<T> {
        T answer() throws ChunkException;
    }

    private DiskCall(DiskQueue queue, HangWatch watch, Question<T> question, Consumer<T> unclaimed) {
        this.queue = queue;
        this.watch = watch;
        this.question = question;
        this.unclaimed = unclaimed;
    }

    /** @param unclaimed releases an answer that comes after the caller has given up; must not block */
    static <T> DiskCall<T> begin(DiskQueue queue, HangWatch watch, Question<T> question, Consumer<T> unclaimed) {
        DiskCall<T> call = new DiskCall<>(queue, watch, question, unclaimed);
        queue.add(call);
        return call;
    }

    /** Takes one of a disk's buffers, with the same deadline. */
    static PooledBuffer acquire(BufferPool buffers, HangWatch watch) throws ChunkException {
        try {
            return buffers.acquire(DEADLINE);
        } catch (BuffersExhaustedException e) {
            throw watch.late();
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    /** Returns the answer. A call that is given up is dropped if it still waits in the queue, and otherwise runs to its end. */
    T await() throws ChunkException {
        try {
            return CoarseWait.get(answer, Math.max(0, deadlineNanos - System.nanoTime()));
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case ChunkException failed -> throw failed;
                case RuntimeException failed -> throw failed;
                case null, default -> throw new IllegalStateException(e);
            }
        } catch (TimeoutException e) {
            giveUp();
            throw watch.late();
        } catch (InterruptedException e) {
            giveUp();
            throw interrupted(e);
        }
    }

    private void giveUp() {
        queue.remove(this);
        answer.thenAccept(unclaimed);
    }

    private static ChunkException interrupted(InterruptedException e) {
        Thread.currentThread().interrupt();
        return new ChunkException(ChunkError.UNAVAILABLE, "interrupted", e);
    }

    static ChunkException closed(RejectedExecutionException why) {
        return new ChunkException(ChunkError.UNAVAILABLE, "the disk is closed", why);
    }

    @Override
    public Object caller() {
        return this;
    }

    @Override
    public boolean tryBegin() {
        return true;
    }

    @Override
    public void run() {
        try (Work.Scope scope = work.enter()) {
            answer.complete(question.answer());
        } catch (ChunkException | RuntimeException e) {
            answer.completeExceptionally(e);
        }
    }

    @Override
    public void refused(RejectedExecutionException why) {
        answer.completeExceptionally(closed(why));
    }
}
