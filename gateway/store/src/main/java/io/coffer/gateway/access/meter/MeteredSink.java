package io.coffer.gateway.access.meter;

import io.coffer.common.io.CountedBytes;
import io.coffer.common.io.PooledBuffer;
import io.coffer.common.trace.Timing;
import io.coffer.common.trace.Work;
import io.coffer.gateway.core.http.ResponseSink;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.LongSupplier;

/** Counts and paces a response's body. It never waits for a limit while it holds a buffer of the pool, which other tenants need. */
final class MeteredSink implements ResponseSink {
    private final ResponseSink sink;
    private final Charge charge;

    MeteredSink(ResponseSink sink, Charge charge) {
        this.sink = sink;
        this.charge = charge;
    }

    @Override
    public int pieceBytes() {
        return Math.max(COPIED_BYTES, Charge.sliceBytes(charge.outbound(), Integer.MAX_VALUE));
    }

    @Override
    public void write(PooledBuffer buffer) throws IOException {
        pass(buffer, false);
    }

    @Override
    public int offer(PooledBuffer buffer) throws IOException {
        return pass(buffer, true);
    }

    /** Returns the number of bytes that were offered in vain. */
    private int pass(PooledBuffer buffer, boolean offered) throws IOException {
        charge.endTurn();
        int bytes = buffer.buffer().remaining();
        List<Throttle> limits = charge.outbound();
        if (Charge.sliceBytes(limits, bytes) < bytes) {
            write(copyAndRelease(buffer));
            return 0;
        }
        List<Throttle> owed = Charge.takeAvailable(limits, bytes);
        if (!owed.isEmpty()) {
            send(copyAndRelease(buffer), owed);
            return 0;
        }
        int unsent = 0;
        try (Work.Scope _ = charge.waitingFor(Timing.Phase.CLIENT)) {
            if (offered) {
                unsent = sink.offer(buffer);
            } else {
                sink.write(buffer);
            }
        }
        charge.sent(bytes - unsent);
        return unsent;
    }

    private static ByteBuffer copyAndRelease(PooledBuffer buffer) {
        try (buffer) {
            return ByteBuffer.allocate(buffer.buffer().remaining())
                    .put(buffer.buffer())
                    .flip();
        }
    }

    @Override
    public void write(ByteBuffer bytes) throws IOException {
        charge.endTurn();
        for (int at = bytes.position(); at < bytes.limit(); ) {
            List<Throttle> limits = charge.outbound();
            int slice = Charge.sliceBytes(limits, bytes.limit() - at);
            send(bytes.slice(at, slice), limits);
            at += slice;
        }
    }

    private void send(ByteBuffer slice, List<Throttle> owed) throws IOException {
        int bytes = slice.remaining();
        pace(owed, bytes);
        try (Work.Scope _ = charge.waitingFor(Timing.Phase.CLIENT)) {
            sink.write(slice);
        }
        charge.sent(bytes);
    }

    @Override
    public void write(CountedBytes shared, int offset, int length) throws IOException {
        charge.endTurn();
        try {
            for (int done = 0; done < length; ) {
                List<Throttle> limits = charge.outbound();
                int slice = Charge.sliceBytes(limits, length - done);
                pace(limits, slice);
                shared.retain();
                try (Work.Scope _ = charge.waitingFor(Timing.Phase.CLIENT)) {
                    sink.write(shared, offset + done, slice);
                }
                charge.sent(slice);
                done += slice;
            }
        } finally {
            shared.release();
        }
    }

    /** The client gets the head and the earlier bytes before a wait. */
    private void pace(List<Throttle> limits, int bytes) throws IOException {
        List<Throttle> owed = Charge.takeAvailable(limits, bytes);
        if (!owed.isEmpty()) {
            sink.flush();
            charge.await(owed, bytes);
        }
    }

    @Override
    public void awaitTaken(LongSupplier most) throws IOException {
        charge.endTurn();
        try (Work.Scope _ = charge.waitingFor(Timing.Phase.CLIENT)) {
            sink.awaitTaken(most);
        }
        charge.beginTurn();
    }

    @Override
    public void flush() throws IOException {
        sink.flush();
    }

    @Override
    public void finish() throws IOException {
        try (Work.Scope _ = charge.waitingFor(Timing.Phase.CLIENT)) {
            sink.finish();
        }
    }

    @Override
    public void close() {
        sink.close();
    }
}
