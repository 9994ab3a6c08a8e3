package io.coffer.gateway.core.http.server;

import io.coffer.common.io.CountedBytes;
import io.coffer.common.io.PooledBuffer;
import io.coffer.gateway.core.http.ResponseSink;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Passes a response's body from the handler's thread to the event loop. The head is sent with the first bytes. At most
 * {@code bytesPerConnection} may be unsent; then the writer blocks until the client reads more or the event loop closes the stalled
 * connection.
 *
 * <p>After the first piece, long pieces are written to the socket directly as far as it accepts them: see {@link DirectWrites}.
 */
final class OutboundSink implements ResponseSink {
    /** Small writes are put together up to this. */
    private static final int BATCH_BYTES = 32 * 1024;

    /** A client that takes nothing for so long has paused. */
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long FOREVER = Long.MAX_VALUE;

    private static final byte[] CRLF = {'\r', '\n'};
    private static final byte[] LAST_CHUNK = "0\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

    private final HttpExchange exchange;
    private final long length;
    private final boolean chunked;
    private final boolean bodiless;
    private final int highWater;

    // The handler's thread only.
    private @Nullable EncodedHead head;
    private final List<OutboundPiece> batch = new ArrayList<>(4);
    private int batchBytes;
    private long written;
    private boolean finished;

    /** The bytes that the socket is known to take without waiting, behind all that were written. */
    private long room;

    /** Whether bytes of the body were handed over. Once none of them is in flight, the head and all earlier answers have been sent too. */
    private boolean bodyBegun;

    // Shared with the event loop.
    private final AtomicLong inFlight = new AtomicLong();
    private volatile boolean failed;
    private volatile @Nullable Thread waiter;
    private volatile long wakeBytes;

    /**
     * @param length the body's length, or -1 if unknown
     * @param bodiless whether the response has a body only in name (HEAD, 304)
     */
    OutboundSink(
            HttpExchange exchange, EncodedHead head, long length, boolean chunked, boolean bodiless, int highWater) {
        this.exchange = exchange;
        this.head = head;
        this.length = length;
        this.chunked = chunked;
        this.bodiless = bodiless;
        this.highWater = highWater;
    }

    /** Whether only the connection's end tells where the body ends (HTTP/1.0). */
    boolean endsWithConnection() {
        return length < 0 && !chunked && !bodiless;
    }

    @Override
    public void write(PooledBuffer buffer) throws IOException {
        send(buffer.buffer(), buffer::close);
    }

    /**
     * Bytes cannot be taken back from the event loop, so it gets only as many as the socket has room for. Beyond that it gets one short part at a
     * time, which it copies.
     */
    @Override
    public int offer(PooledBuffer buffer) throws IOException {
        ByteBuffer bytes = buffer.buffer();
        if (bodiless || bytes.remaining() <= (bodyBegun ? room : COPIED_BYTES)) {
            write(buffer);
            return 0;
        }
        AtomicInteger users = new AtomicInteger(1);
        Runnable release = () -> {
            if (users.decrementAndGet() == 0) {
                buffer.close();
            }
        };
        try {
            while (bytes.hasRemaining() && awaitInFlight(() -> 0, PAUSE_NANOS)) {
                room = exchange.socketRoom();
                int count = (int) Math.min(bytes.remaining(), Math.max(room, COPIED_BYTES));
                ByteBuffer part = bytes.slice(bytes.position(), count);
                bytes.position(bytes.position() + count);
                users.incrementAndGet();
                send(part, release);
            }
            return bytes.remaining();
        } finally {
            release.run();
        }
    }

    /** @param release runs once, when the bytes are no longer needed */
    private void send(ByteBuffer lent, Runnable release) throws IOException {
        boolean taken = false;
        try {
            int bytes = lent.remaining();
            if (admit(bytes) && !sendDirectly(lent)) {
                if (batchBytes > 0 && bytes <= COPIED_BYTES && batchBytes + bytes > COPIED_BYTES) {
                    submit(false); // by itself it is copied
                }
                add(OutboundPiece.lent(lent, release, this));
                taken = true;
                submit(false);
            }
        } finally {
            if (!taken) {
                release.run();
            }
        }
    }

    /**
     * Writes a long piece to the socket from this thread, once the event loop has nothing left to send. Bytes that the socket does
     * not accept at once remain in the buffer for the event loop.
     *
     * @return whether all bytes were sent
     */
    private boolean sendDirectly(ByteBuffer bytes) throws IOException {
        DirectWrites direct = direct();
        if (direct == null || bytes.remaining() <= COPIED_BYTES) {
            return false;
        }
        awaitInFlight(() -> 0, FOREVER);
        try {
            direct.write(bytes);
        } catch (IOException e) {
            failed = true;
            requireClient();
        }
        return !bytes.hasRemaining();
    }

    private @Nullable DirectWrites direct() {
        return bodyBegun && !chunked ? exchange.direct() : null;
    }

    @Override
    public void write(CountedBytes shared, int offset, int bytes) throws IOException {
        boolean taken = false;
        try {
            if (admit(bytes)) {
                add(OutboundPiece.of(shared, offset, bytes, this));
                taken = true;
                // The last bytes go out together with the end of the answer.
                if (written != length) {
                    submit(false);
                }
            }
        } finally {
            if (!taken) {
                shared.release();
            }
        }
    }

    @Override
    public void write(ByteBuffer bytes) throws IOException {
        if (admit(bytes.remaining())) {
            add(OutboundPiece.of(bytes, this));
            if (batchBytes >= BATCH_BYTES) {
                submit(false);
            }
        }
    }

    /** Waits for room; returns whether the bytes are to be sent. */
    private boolean admit(int bytes) throws IOException {
        if (finished) {
            throw new IllegalStateException("written after the end");
        }
        if (length >= 0 && bytes > length - written) {
            close();
            throw new IllegalStateException("more written than the announced " + length + " bytes");
        }
        written += bytes;
        room -= bytes;
        if (bodiless || bytes == 0) {
            return false;
        }
        awaitRoom(bytes);
        return true;
    }

    private void awaitRoom(int bytes) throws IOException {
        if (!failed && inFlight.get() + batchBytes + bytes > highWater) {
            if (batchBytes > 0) {
                submit(false);
            }
            await(highWater / 2, () -> highWater / 2, FOREVER);
        }
        requireClient();
    }

    /** A piece that will be sent directly is best read when it can go, while it is still in the processor's cache. */
    @Override
    @SuppressWarnings(
            "ThreadPriorityCheck") // a virtual thread that never waits would keep its carrier from all other requests
    public void awaitTaken(LongSupplier most) throws IOException {
        if (direct() == null) {
            awaitInFlight(most, FOREVER);
        } else {
            Thread.yield();
            awaitInFlight(() -> 0, FOREVER);
        }
    }

    /** Returns whether no more than so many bytes were left in time. */
    private boolean awaitInFlight(LongSupplier most, long nanos) throws IOException {
        if (!failed && inFlight.get() + batchBytes > most.getAsLong()) {
            if (batchBytes > 0) {
                submit(false);
            }
            await(Long.MAX_VALUE, most, nanos);
        }
        requireClient();
        return inFlight.get() <= most.getAsLong();
    }

    /** @param wake with so many bytes in flight, or less, it is worth to look again */
    private void await(long wake, LongSupplier most, long nanos) throws IOException {
        long begun = System.nanoTime();
        wakeBytes = wake;
        // Set before looking, as done() lowers before it looks: one of the two sees the other.
        waiter = Thread.currentThread();
        for (long left = nanos;
                left > 0 && !failed && inFlight.get() > most.getAsLong();
                left = nanos - (System.nanoTime() - begun)) {
            if (nanos == FOREVER) {
                LockSupport.park(this);
            } else {
                LockSupport.parkNanos(this, left);
            }
            if (Thread.currentThread().isInterrupted()) {
                close();
                throw new IOException("interrupted while the client was slow");
            }
        }
        waiter = null;
    }

    private void requireClient() throws IOException {
        if (failed) {
            close();
            throw new IOException("the client is gone");
        }
    }

    private void add(OutboundPiece piece) {
        batch.add(piece);
        batchBytes += piece.length();
    }

    private void submit(boolean last) {
        List<OutboundPiece> pieces = new ArrayList<>(batch.size() + 3);
        if (chunked && batchBytes > 0) {
            String size = Integer.toHexString(batchBytes) + "\r\n";
            pieces.add(OutboundPiece.of(size.getBytes(StandardCharsets.US_ASCII)));
            pieces.addAll(batch);
            pieces.add(OutboundPiece.of(CRLF));
        } else {
            pieces.addAll(batch);
        }
        if (chunked && last) {
            pieces.add(OutboundPiece.of(LAST_CHUNK));
        }
        inFlight.addAndGet(batchBytes);
        bodyBegun |= batchBytes > 0;
        batch.clear();
        batchBytes = 0;
        EncodedHead first = head;
        head = null;
        exchange.submit(first, pieces, last);
    }

    @Override
    public void flush() throws IOException {
        if (failed) {
            throw new IOException("the client is gone");
        }
        if (!finished && (head != null || batchBytes > 0)) {
            submit(false);
        }
    }

    @Override
    public void finish() throws IOException {
        if (finished) {
            throw new IllegalStateException("finished twice");
        }
        if (!bodiless && length >= 0 && written != length) {
            close();
            throw new IllegalStateException("only " + written + " of the announced " + length + " bytes were written");
        }
        finished = true;
        submit(true);
    }

    @Override
    public void close() {
        if (finished) {
            return;
        }
        finished = true;
        batch.forEach(OutboundPiece::drop);
        batch.clear();
        exchange.abort();
    }

    /** The network has taken as many bytes, or never will. Called by the event loop. */
    void done(int bytes, boolean sent) {
        if (!sent) {
            failed = true;
        }
        long left = inFlight.addAndGet(-bytes);
        Thread waiting = waiter;
        if (waiting != null && (failed || left <= wakeBytes)) {
            LockSupport.unpark(waiting);
        }
    }
}
