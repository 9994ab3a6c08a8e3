package io.coffer.gateway.core.http.server;

import io.coffer.gateway.core.http.BodyTransfer;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.http.RequestBody;
import io.coffer.gateway.core.http.RequestBodyException;
import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Passes a request's body from the event loop to the handler's thread. The event loop bounds the buffered bytes: it stops receiving
 * at the allowance and resumes at half of it. It also times out the handler's waits, because a timed wait of a virtual thread would
 * wake a JDK thread twice.
 */
final class InboundBody implements RequestBody, BodyTransfer {
    /** A client that sends at least this fast is never slow: a thousand of them keep a gateway busy. */
    private static final long BRISK_BYTES_PER_SECOND = 256 * 1024;

    /** A client is slow once it is this far behind that rate. It is longer than a round trip with a retransmission. */
    private static final long SLOW_LAG_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The connection's services for its body, which any thread may call. */
    interface Source {
        /** The handler wants the first byte: the client, which waits for that, must be told to go on. */
        void firstRead();

        /** There is room again. */
        void resume();
    }

    private final Source source;
    private final long length;
    private final HttpLimits.Body limits;
    private final InboundBudget budget;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();

    // Guarded by the lock.
    private final ArrayDeque<ByteBuf> queue = new ArrayDeque<>(4);
    private int held;
    private boolean arriving;
    private boolean paused;
    private boolean ended;
    private boolean closed;
    private RequestBodyException.@Nullable Reason failure;
    private Headers trailers = Headers.EMPTY;
    private long received;
    private long waitedNanos;
    private long waitStartNanos;

    /** How far the client is behind the brisk rate. It is kept between bounds, so that only the last seconds count. */
    private long lagNanos;

    /** The part of the budget in which the body counts. Written under the lock. */
    private volatile InboundBudget.Part part;

    /** Whether the handler waits for bytes. Written under the lock. */
    private volatile boolean awaited;

    // The handler's thread only.
    private @Nullable ByteBuf lent;
    private boolean asked;

    /** @param expectContinue whether the client waits until it is told that the handler wants the body */
    InboundBody(Source source, long length, boolean expectContinue, HttpLimits.Body limits, InboundBudget budget) {
        this.source = source;
        this.length = length;
        this.asked = !expectContinue;
        this.limits = limits;
        this.budget = budget;
        this.part = budget.starting;
        this.arriving = length != 0;
        if (arriving) {
            part.bodyBegins();
        }
    }

    /** The most bytes that it may hold now. */
    int allowance() {
        return part.allowance();
    }

    /** Gives up its share of the budget. With the lock held. */
    private void stopArriving() {
        if (arriving) {
            arriving = false;
            part.bodyEnds();
        }
    }

    /** Moves to the part of the budget for flowing bodies. With the lock held. */
    private void flow() {
        if (arriving && part != budget.flowing) {
            part.bodyEnds();
            part.giveBack(held);
            part = budget.flowing;
            part.bodyBegins();
            part.take(held);
        }
    }

    /** Takes the buffer; drops it behind a failure. Called by the event loop. */
    void offer(ByteBuf bytes) {
        lock.lock();
        try {
            if (!closed && failure == null) {
                int capacity = bytes.readableBytes();
                held += capacity;
                part.take(capacity);
                queue.add(bytes);
                changed.signal();
                return;
            }
        } finally {
            lock.unlock();
        }
        bytes.release();
    }

    /** No more will be offered. Does nothing behind a failure. */
    void end(Headers trailerLines) {
        lock.lock();
        try {
            stopArriving();
            if (failure == null) {
                ended = true;
                trailers = trailerLines;
                changed.signal();
            }
        } finally {
            lock.unlock();
        }
    }

    /** No more will be offered, and something is missing. Does nothing after the end. */
    void fail(RequestBodyException.Reason reason) {
        lock.lock();
        try {
            if (!ended && failure == null) {
                failure = reason;
                changed.signal();
            }
        } finally {
            lock.unlock();
        }
    }

    boolean failed() {
        lock.lock();
        try {
            return failure != null;
        } finally {
            lock.unlock();
        }
    }

    /** Whether more may be received now; if not, {@link Source#resume} will be called. */
    boolean mayReceive() {
        lock.lock();
        try {
            if (closed || held < allowance()) {
                return !closed;
            }
            paused = true;
            return false;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Ends the handler's wait if the client has fallen silent, or is below the least rate while something is short. Called by the event loop
     * now and then.
     *
     * @param mayCut whether one more client may be cut because it is slow
     */
    void checkTime(long nowNanos, BooleanSupplier mayCut) {
        if (!awaited) {
            return;
        }
        lock.lock();
        try {
            long waiting = nowNanos - waitStartNanos;
            if (isWaiting()
                    && (waiting >= limits.idle().toNanos()
                            || waiting >= nanosUntilTooSlow() && mayCut.getAsBoolean())) {
                cut();
            }
        } finally {
            lock.unlock();
        }
    }

    private boolean isWaiting() {
        return awaited && queue.isEmpty() && !ended && failure == null;
    }

    @Override
    public boolean isComplete() {
        lock.lock();
        try {
            return ended;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public long bytesRead() {
        lock.lock();
        try {
            return received;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public boolean isSlow() {
        lock.lock();
        try {
            return isWaiting() && lagNanos + (System.nanoTime() - waitStartNanos) > SLOW_LAG_NANOS;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void cut() {
        fail(RequestBodyException.Reason.TIMEOUT);
    }

    @Override
    public long length() {
        return length;
    }

    @Override
    public @Nullable ByteBuffer read() throws RequestBodyException {
        boolean resume = releaseLent();
        if (!asked) {
            asked = true;
            source.firstRead();
        }
        if (resume) {
            source.resume();
        }
        ByteBuf next = take();
        if (next == null) {
            return null;
        }
        lent = next;
        return next.nioBuffer();
    }

    private boolean releaseLent() {
        ByteBuf last = lent;
        if (last == null) {
            return false;
        }
        lent = null;
        int capacity = last.readableBytes();
        last.release();
        lock.lock();
        try {
            part.giveBack(capacity);
            held -= capacity;
            flow();
            boolean resume = paused && held <= allowance() / 2;
            if (resume) {
                paused = false;
            }
            return resume;
        } finally {
            lock.unlock();
        }
    }

    private @Nullable ByteBuf take() throws RequestBodyException {
        lock.lock();
        try {
            while (queue.isEmpty()) {
                if (ended) {
                    return null;
                }
                if (failure != null) {
                    throw exception(failure);
                }
                if (closed) {
                    throw new IllegalStateException("body read after the exchange");
                }
                waitStartNanos = System.nanoTime();
                awaited = true;
                try {
                    changed.await();
                } finally {
                    awaited = false;
                }
                long waited = System.nanoTime() - waitStartNanos;
                waitedNanos += waited;
                lagNanos = Math.min(lagNanos + waited, 2 * SLOW_LAG_NANOS);
            }
            ByteBuf next = queue.remove();
            received += next.readableBytes();
            lagNanos = Math.max(0, lagNanos - TimeUnit.SECONDS.toNanos(next.readableBytes()) / BRISK_BYTES_PER_SECOND);
            return next;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RequestBodyException(RequestBodyException.Reason.INCOMPLETE, "interrupted while reading");
        } finally {
            lock.unlock();
        }
    }

    /** How much longer the handler may wait, in sum, until the client has been slower than the least rate. */
    private long nanosUntilTooSlow() {
        if (limits.minBytesPerSecond() == 0) {
            return Long.MAX_VALUE;
        }
        long earned = (long) ((double) received / limits.minBytesPerSecond() * TimeUnit.SECONDS.toNanos(1));
        return limits.rateGrace().toNanos() + earned - waitedNanos;
    }

    private static RequestBodyException exception(RequestBodyException.Reason reason) {
        return new RequestBodyException(
                reason,
                switch (reason) {
                    case INCOMPLETE -> "the connection ended before the body did";
                    case TIMEOUT -> "the client sent too slowly";
                    case OVERLOADED -> "there is no memory for the body";
                    case MALFORMED -> "the transfer coding is malformed";
                });
    }

    @Override
    public Headers trailers() {
        lock.lock();
        try {
            if (!ended) {
                throw new IllegalStateException("trailers asked for before the body's end");
            }
            return trailers;
        } finally {
            lock.unlock();
        }
    }

    /** Ends reading and gives everything back. Called by the handler's thread, or when there is none any more. */
    void close() {
        releaseLent();
        lock.lock();
        try {
            closed = true;
            stopArriving();
            for (ByteBuf bytes = queue.poll(); bytes != null; bytes = queue.poll()) {
                part.giveBack(bytes.readableBytes());
                bytes.release();
            }
        } finally {
            lock.unlock();
        }
    }
}
