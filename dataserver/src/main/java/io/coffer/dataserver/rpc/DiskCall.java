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
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Runs a local call on one of a disk's threads, while the caller waits with a deadline. */
final class DiskCall<T> implements DiskQueue.Task {
    static final Duration DEADLINE = Duration.ofSeconds(DataserverLimits.DISK_DEADLINE_SECONDS);

    /** Added to a patience, so that a watch that ticks a little late has noticed the stall by its end. */
    private static final Duration LATE_TICK = Duration.ofMillis(250);

    private final DiskQueue queue;
    private final HangWatch watch;
    private final Question<T> question;
    private final Consumer<T> unclaimed;
    private final Work work = Work.current();
    private final long begunNanos = System.nanoTime();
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

    /** Takes one of a disk's buffers, and waits like {@link #await(Supplier)}. */
    static PooledBuffer acquire(BufferPool buffers, HangWatch watch, Supplier<Duration> patience)
            throws ChunkException {
        Optional<PooledBuffer> free = buffers.tryAcquire();
        if (free.isPresent()) {
            return free.get();
        }
        long begun = System.nanoTime();
        for (long nanos = nextWait(watch, patience, begun); nanos > 0; nanos = nextWait(watch, patience, begun)) {
            try {
                return buffers.acquire(Duration.ofNanos(nanos));
            } catch (BuffersExhaustedException e) {
                // A busy disk gets more time.
            } catch (InterruptedException e) {
                throw interrupted(e);
            }
        }
        throw watch.late();
    }

    /** The time for which a caller waits now. It is not positive after the deadline, or after the patience if the disk has stalled. */
    private static long nextWait(HangWatch watch, Supplier<Duration> patience, long begunNanos) {
        long waited = System.nanoTime() - begunNanos;
        long allowed = patience.get().plus(LATE_TICK).toNanos();
        boolean onlyBusy = waited >= allowed && !watch.calls().isStalled();
        return Math.min(onlyBusy ? allowed : allowed - waited, DEADLINE.toNanos() - waited);
    }

    /** Returns the answer. A call that is given up is dropped if it still waits in the queue, and otherwise runs to its end. */
    T await() throws ChunkException {
        return await(() -> DEADLINE);
    }

    /** @param patience the time after which the call is given up before its deadline, unless the disk goes on answering its calls */
    T await(Supplier<Duration> patience) throws ChunkException {
        long nanos;
        do {
            nanos = nextWait(watch, patience, begunNanos);
            if (nanos <= 0 && !answer.isDone()) {
                giveUp();
                throw watch.late();
            }
        } while (!endsWithin(nanos));
        return answer.resultNow();
    }

    /** Returns whether the answer has come in time, and throws the call's failure. */
    boolean endsWithin(long nanos) throws ChunkException {
        try {
            CoarseWait.get(answer, nanos);
            return true;
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case ChunkException failed -> throw failed;
                case RuntimeException failed -> throw failed;
                case null, default -> throw new IllegalStateException(e);
            }
        } catch (TimeoutException e) {
            return false;
        } catch (InterruptedException e) {
            giveUp();
            throw interrupted(e);
        }
    }

    /** Ends with the call, and has its failure. */
    CompletableFuture<Void> answered() {
        return answer.thenAccept(_ -> {});
    }

    void giveUp() {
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
