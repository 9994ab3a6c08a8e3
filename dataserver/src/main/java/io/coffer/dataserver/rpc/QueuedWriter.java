package io.coffer.dataserver.rpc;

import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkWriter;
import io.coffer.common.io.BufferPool;
import io.coffer.common.io.PendingCalls;
import io.coffer.common.io.PooledBuffer;
import io.coffer.dataserver.chunk.LocalChunkWriter;
import io.coffer.dataserver.disk.HangWatch;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes a chunk for a caller in this process. Steps that could block are done in order by one of the disk's threads at a time, and the
 * caller waits only when the disk's buffers are used up. A failure of a step is reported by the next call. Used by one thread at a time.
 */
final class QueuedWriter implements ChunkWriter, DiskQueue.Task {
    /** Belongs to the disk's thread while {@link #scheduled}, and otherwise to the caller. */
    private final LocalChunkWriter writer;

    private final DiskQueue queue;
    private final BufferPool buffers;
    private final HangWatch watch;

    /** Guarded by this, as is the next. */
    private final ArrayDeque<Step> steps = new ArrayDeque<>();

    /** Whether it is in the disk's queue, or on one of its threads. */
    private boolean scheduled;

    private volatile @Nullable ChunkException failure;

    private Supplier<Duration> patience = () -> DiskCall.DEADLINE;

    /** Bytes of the announced length that the caller has not handed over yet. */
    private long missing;

    /** Whether the caller has committed or closed. */
    private boolean over;

    /** Whether the disk's threads have had a step. They then commit as well, so that a stalled committer can't collect the last buffers. */
    private boolean wasQueued;

    private sealed interface Step {
        /** Owns the buffer. */
        record Write(PooledBuffer piece) implements Step {}

        /** The commit or the close. */
        record End(Runnable action) implements Step {}
    }

    QueuedWriter(LocalChunkWriter writer, DiskQueue queue, BufferPool buffers, HangWatch watch) {
        this.missing = writer.length();
        this.writer = writer;
        this.queue = queue;
        this.buffers = buffers;
        this.watch = watch;
    }

    @Override
    public void limitStalls(Supplier<Duration> limit) {
        patience = limit;
    }

    @Override
    public void write(ByteBuffer data) throws ChunkException {
        try {
            requireOpen();
            missing -= data.remaining();
            if (missing < 0) {
                throw writer.tooLong();
            }
            if (isIdle() && writer.takesWithoutWaiting(data.remaining())) {
                writer.write(data);
            }
            while (data.hasRemaining()) {
                watch.requireAnswering(PendingCalls.Kind.WRITE);
                PooledBuffer piece = DiskCall.acquire(buffers, watch, patience);
                int count = Math.min(data.remaining(), buffers.bufferBytes());
                piece.buffer().put(data.slice(data.position(), count)).flip();
                data.position(data.position() + count);
                enqueue(new Step.Write(piece));
            }
        } catch (ChunkException e) {
            close();
            throw e;
        }
    }

    private void requireOpen() throws ChunkException {
        ChunkException known = failure;
        if (known != null) {
            throw known;
        }
        if (over) {
            throw new ChunkException(ChunkError.UNAVAILABLE, "the chunk's writer is closed");
        }
    }

    /** The future has no deadline: callers wait for it with their own. */
    @Override
    public CompletableFuture<Void> commit(int[] blockChecksums) {
        try {
            requireOpen();
        } catch (ChunkException e) {
            close();
            return CompletableFuture.failedFuture(e);
        }
        over = true;
        CompletableFuture<Void> durable = new CompletableFuture<>();
        int[] checksums = blockChecksums.clone();
        Runnable commit = () -> commitNow(checksums, durable);
        if (wasQueued || !writer.tryOnCommitter(commit)) {
            enqueue(new Step.End(commit));
        }
        return durable;
    }

    private void commitNow(int[] checksums, CompletableFuture<Void> durable) {
        ChunkException known = failure;
        if (known != null) {
            writer.close();
            durable.completeExceptionally(known);
            return;
        }
        try {
            writer.commit(checksums).whenComplete((done, why) -> {
                if (why == null) {
                    durable.complete(null);
                } else {
                    durable.completeExceptionally(why);
                }
            });
        } catch (RuntimeException e) {
            durable.completeExceptionally(unexpected(e));
        }
    }

    private static ChunkException unexpected(RuntimeException e) {
        return new ChunkException(ChunkError.UNAVAILABLE, "a write failed unexpectedly: " + e, e);
    }

    @Override
    public void close() {
        if (over) {
            return;
        }
        over = true;
        if (isIdle() && writer.closesWithoutWaiting()) {
            writer.close();
        } else {
            dropWrites();
            enqueue(new Step.End(writer::close));
        }
    }

    private synchronized void dropWrites() {
        while (steps.poll() instanceof Step.Write(PooledBuffer piece)) {
            piece.close();
        }
    }

    private synchronized boolean isIdle() {
        return !scheduled;
    }

    private void enqueue(Step step) {
        wasQueued = true;
        synchronized (this) {
            steps.add(step);
            if (scheduled) {
                return;
            }
            scheduled = true;
        }
        queue.add(this);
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
        for (Step step = next(); step != null; step = next()) {
            switch (step) {
                case Step.Write(PooledBuffer piece) -> writeNow(piece);
                case Step.End(Runnable action) -> action.run();
            }
        }
    }

    private synchronized @Nullable Step next() {
        Step step = steps.poll();
        scheduled = step != null;
        return step;
    }

    private void writeNow(PooledBuffer piece) {
        try (piece) {
            if (failure == null) {
                writer.write(piece.buffer());
            }
        } catch (ChunkException e) {
            failure = e;
        } catch (RuntimeException e) {
            failure = unexpected(e);
        }
    }

    /** After a failure the steps only give memory back. */
    @Override
    public void refused(RejectedExecutionException why) {
        failure = DiskCall.closed(why);
        run();
    }
}
