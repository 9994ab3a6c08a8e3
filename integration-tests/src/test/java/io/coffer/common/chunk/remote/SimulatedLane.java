package io.coffer.common.chunk.remote;

import io.coffer.common.chunk.wire.Lane;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** One end of a lane in a simulation, in which only one thread runs at a time. The network takes no time. */
final class SimulatedLane implements Lane {
    /** The socket buffers of both sides. */
    private static final int CAPACITY = 1280 << 10;

    private final SimulatedLane other;
    private final CompletableFuture<Void> closed;
    private final Deque<ByteBuffer> arrived = new ArrayDeque<>();
    private int unread;
    private BooleanSupplier awaited = () -> false;
    private CompletableFuture<Void> ready = new CompletableFuture<>();

    SimulatedLane() {
        closed = new CompletableFuture<>();
        other = new SimulatedLane(this);
    }

    private SimulatedLane(SimulatedLane other) {
        this.closed = other.closed;
        this.other = other;
    }

    Lane otherEnd() {
        return other;
    }

    @Override
    public void read(ByteBuffer target) throws IOException {
        requireOpen();
        while (target.hasRemaining() && unread > 0) {
            unread -= move(arrived.getFirst(), target);
            if (!arrived.getFirst().hasRemaining()) {
                arrived.removeFirst();
            }
        }
        other.wake();
    }

    @Override
    public boolean write(ByteBuffer source) throws IOException {
        requireOpen();
        ByteBuffer copy = ByteBuffer.allocate(Math.min(source.remaining(), CAPACITY - other.unread));
        other.unread += move(source, copy);
        other.arrived.add(copy.flip());
        other.wake();
        return !source.hasRemaining();
    }

    private static int move(ByteBuffer from, ByteBuffer to) {
        int count = Math.min(from.remaining(), to.remaining());
        to.put(from.slice(from.position(), count));
        from.position(from.position() + count);
        return count;
    }

    private void requireOpen() throws IOException {
        if (closed.isDone()) {
            throw new IOException("the lane is closed");
        }
    }

    @Override
    public CompletableFuture<Void> readable(int bytes) {
        return when(() -> unread >= bytes);
    }

    @Override
    public CompletableFuture<Void> writable() {
        return when(() -> other.unread <= CAPACITY * 3 / 4);
    }

    private CompletableFuture<Void> when(BooleanSupplier condition) {
        awaited = condition;
        ready = new CompletableFuture<>();
        wake();
        return ready;
    }

    private void wake() {
        if (closed.isDone() || awaited.getAsBoolean()) {
            ready.complete(null);
        }
    }

    @Override
    public CompletableFuture<Void> closed() {
        return closed;
    }

    @Override
    public void close() {
        closed.complete(null);
        wake();
        other.wake();
    }
}
