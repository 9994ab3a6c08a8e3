package io.coffer.dataserver.rpc;

import io.coffer.common.checksum.BlockChecksums;
import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ReadHint;
import io.coffer.common.chunk.wire.ChunkTransport;
import io.coffer.common.chunk.wire.FrameType;
import io.coffer.common.chunk.wire.OutboundFrame;
import io.coffer.common.trace.Work;
import io.coffer.proto.rpc.ChunkMessages;
import io.netty.buffer.ByteBuf;
import java.util.concurrent.RejectedExecutionException;

/**
 * Serves one read. Each piece is read into a buffer, verified there and sent from it. Between pieces the stream may wait for the
 * network without holding a thread. A piece's memory is acquired just before a disk thread reads it.
 */
final class ReadStream extends ServerStream implements DiskQueue.Task {
    private static final int FLUSH_BYTES = 64 << 10;

    private final ChunkAddress chunk;
    private final int timeoutMillis;
    private final long end;
    private final int length;
    private final ReadHint hint;

    /** The fields from here on belong to the one thread that currently runs the stream. */
    private long position;

    private boolean begun;
    private volatile boolean cancelled;

    ReadStream(ServerConnection connection, int id, ChunkAddress chunk, ChunkMessages.Read read) {
        super(connection, id, chunk.disk(), read.getRequest(), span("read chunk", read.getTrace()));
        this.chunk = chunk;
        this.timeoutMillis = read.getTimeoutMillis();
        this.position = read.getOffset();
        this.length = read.getLength();
        this.end = position + length;
        this.hint = new ReadHint(read.getAhead(), read.getRepair());
    }

    void begin() {
        queue().add(this);
    }

    private DiskQueue queue() {
        return connection.service().threads().reading(chunk.disk());
    }

    private int pieceBytes() {
        long border = (position / FrameType.MAX_BODY_BYTES + 1) * FrameType.MAX_BODY_BYTES;
        return (int) (Math.min(border, end) - position);
    }

    @Override
    public Object caller() {
        return connection;
    }

    /** Takes the memory of the next piece. */
    @Override
    public boolean tryBegin() {
        return DiskBudget.tryTake(connection.service().reading(), connection.outbound(), chunk.disk(), pieceBytes());
    }

    private void release(int bytes) {
        connection.outbound().giveBack(chunk.disk(), bytes);
        connection.service().reading().giveBack(chunk.disk(), bytes);
        connection.service().threads().memoryFreed();
    }

    @Override
    public void run() {
        boolean goesOn;
        boolean hasMemory;
        try (Work.Scope scope = work.enter()) {
            do {
                goesOn = step();
                hasMemory = goesOn && tryBegin();
            } while (hasMemory);
        }
        if (goesOn) {
            queue().addFirst(this);
            if (cancelled) {
                leave(); // the cancellation may have come before this was in the queue
            }
        }
    }

    private void leave() {
        if (queue().remove(this)) {
            givenUp();
            connection.ended(this);
        }
    }

    @Override
    public void refused(RejectedExecutionException why) {
        connection.ended(this);
        fail(why);
    }

    /** Returns whether there is more to read. */
    private boolean step() {
        int bytes = pieceBytes();
        boolean sent = false;
        try {
            if (cancelled) {
                givenUp();
                connection.ended(this);
                return false;
            }
            if (!begun) {
                begun = true;
                requireTime(timeoutMillis);
            }
            boolean last = position + bytes == end;
            OutboundFrame frame = read(bytes);
            position += bytes;
            sent = true;
            if (last) {
                done("read", length, chunk);
                connection.ended(this); // before the caller can know, and begin another
            }
            connection.send(frame, last || bytes >= FLUSH_BYTES, () -> release(bytes));
            return !last;
        } catch (ChunkException | RuntimeException e) {
            connection.ended(this);
            fail(e);
            return false;
        } finally {
            if (!sent) {
                release(bytes);
            }
        }
    }

    private OutboundFrame read(int bytes) throws ChunkException {
        int[] pieces = new int[BlockChecksums.piecesIn(position, bytes)];
        ByteBuf body = ChunkTransport.ALLOCATOR.directBuffer(Math.max(1, bytes));
        boolean done = false;
        try {
            connection
                    .service()
                    .store()
                    .read(chunk, position, body.internalNioBuffer(0, bytes), queue().fair(hint), pieces);
            body.writerIndex(bytes);
            ChunkMessages.ReadData.Builder head = ChunkMessages.ReadData.newBuilder();
            for (int piece : pieces) {
                head.addChecksums(piece);
            }
            OutboundFrame frame =
                    OutboundFrame.of(ChunkTransport.ALLOCATOR, FrameType.READ_DATA, id, head.build(), body);
            done = true;
            return frame;
        } finally {
            if (!done) {
                body.release();
            }
        }
    }

    @Override
    void cancel() {
        cancelled = true;
        leave();
    }
}
