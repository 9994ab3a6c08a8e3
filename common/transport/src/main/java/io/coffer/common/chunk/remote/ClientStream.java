package io.coffer.common.chunk.remote;

import static com.google.common.base.Preconditions.checkState;

import com.google.protobuf.InvalidProtocolBufferException;
import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.wire.FrameType;
import io.coffer.common.chunk.wire.ProtocolException;
import io.coffer.common.concurrent.CoarseWait;
import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** One request on a connection. Its callbacks run on the connection's event loop. */
abstract class ClientStream {
    private volatile long deadlineNanos = Long.MAX_VALUE;
    private int id;

    /** Set once, by the connection, before anything is sent. */
    final void id(int number) {
        checkState(id == 0, "the stream is open already");
        id = number;
    }

    final int id() {
        return id;
    }

    /** Sets the {@link System#nanoTime} at which the connection times the request out. */
    final void deadline(long nanos) {
        deadlineNanos = nanos == Long.MAX_VALUE ? nanos - 1 : nanos;
    }

    final boolean isLate(long nowNanos) {
        return deadlineNanos != Long.MAX_VALUE && nowNanos - deadlineNanos > 0;
    }

    /** See {@link io.coffer.common.chunk.wire.FrameReceiver#frame}. Returns whether the stream is over. */
    abstract boolean frame(FrameType type, ByteBuffer head, int bodyBytes)
            throws ProtocolException, InvalidProtocolBufferException;

    /** See {@link io.coffer.common.chunk.wire.FrameReceiver#body}. Returns whether the stream is over. */
    boolean body(ByteBuf piece, boolean last) throws ProtocolException {
        throw new ProtocolException("a body where none belongs");
    }

    /** Ends the stream with an error; no further frame arrives. May be called after the stream has ended. */
    abstract void fail(ChunkException why);

    /** Ends the stream because the server rejected the request as invalid, which indicates a bug in the caller. */
    abstract void refuse(String badRequest);

    /** Returns whether the event has ended within a limit, which may grow meanwhile. It runs on the caller's thread. */
    static boolean await(CompletableFuture<?> event, long sinceNanos, Supplier<Duration> limit) throws ChunkException {
        for (long left = 1; left > 0 && !event.isDone(); ) {
            left = limit.get().toNanos() - (System.nanoTime() - sinceNanos);
            try {
                CoarseWait.get(event, left);
            } catch (ExecutionException | TimeoutException _) {
                // The loop's condition distinguishes a failed event from a timeout.
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new ChunkException(ChunkError.UNAVAILABLE, "interrupted", e);
            }
        }
        return event.isDone();
    }
}
