package io.coffer.dataserver.rpc;

import static com.google.common.base.Verify.verify;

import io.coffer.common.checksum.BlockChecksums;
import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ReadHint;
import io.coffer.common.chunk.wire.FrameType;
import io.coffer.common.chunk.wire.HeldBuffer;
import io.coffer.common.chunk.wire.Lane;
import io.coffer.common.trace.Work;
import io.coffer.proto.rpc.ChunkMessages;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.RejectedExecutionException;

/**
 * Serves one read on a lane. A thread of the disk reads each piece, verifies it and writes it to the socket. While the lane is full, the stream holds
 * the rest of one piece and no thread.
 *
 * <p>Invariants:
 *
 * <ol>
 *   <li>The lane gets the blocks of the range in order, each once. It has no frames, so a gap would shift all later bytes.
 *   <li>The answer with the checksums is sent before the first byte, so a refusal leaves the lane empty.
 *   <li>The stream is in the disk's queue, on one of its threads, or waiting for the lane, and never in two of these places.
 * </ol>
 */
final class RunStream extends ServerStream implements DiskQueue.Task {
    private static final int BLOCK = BlockChecksums.BLOCK_SIZE;

    private final ChunkAddress chunk;
    private final ChunkMessages.Read request;
    private final Lane lane;
    private final DiskQueue queue;
    private final long start;
    private volatile boolean cancelled;

    /** The fields from here on belong to the one thread that currently runs the stream. */
    private final HeldBuffer piece = new HeldBuffer(FrameType.MAX_BODY_BYTES);

    private long position;
    private long end;

    RunStream(ServerConnection connection, int id, ChunkAddress chunk, ChunkMessages.Read request, Lane lane) {
        super(connection, id, chunk.disk(), request.getRequest(), span("read chunk", request.getTrace()));
        this.chunk = chunk;
        this.request = request;
        this.lane = request.getCiphertext() ? lane.bare() : lane;
        this.queue = connection.service().threads().reading(chunk.disk());
        this.start = request.getOffset() / BLOCK * BLOCK;
        this.position = start;
    }

    void enqueue() {
        queue.add(this);
        if (cancelled) {
            leave();
        }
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
        try (Work.Scope _ = work.enter()) {
            try {
                send();
            } catch (IOException | RuntimeException e) {
                end();
                fail(e);
            }
        }
    }

    private void send() throws IOException {
        // Each turn on a disk thread reads at least one piece before it gives way to other requests.
        boolean isFirstTurn = position == start;
        boolean mayGiveWay = isFirstTurn;
        if (isFirstTurn) {
            begin();
        } else if (!piece.isHeld()) {
            piece.get().limit(0);
        }
        while (lane.write(piece.get())) {
            verify(!piece.get().hasRemaining(), "the lane has left a part of a piece behind");
            if (position == end) {
                done("read", request.getLength(), chunk);
                end();
                return;
            }
            if (mayGiveWay && queue.isCrowded()) {
                piece.close();
                enqueue();
                return;
            }
            readPiece();
            mayGiveWay = true;
        }
        if (!piece.get().hasRemaining()) {
            piece.close(); // The lane holds the encrypted rest.
        }
        var _ = lane.writable().thenRun(this::enqueue);
    }

    /** The checksums are sent after the first read, which fetches them from the disk without a seek of their own. */
    private void begin() throws ChunkException {
        requireTime(request.getTimeoutMillis());
        long length = connection.service().store().length(chunk);
        long wantedEnd = request.getOffset() + request.getLength();
        if (request.getLength() == 0 || wantedEnd > length) {
            throw new IllegalArgumentException("%d bytes at %d of a chunk that has %d"
                    .formatted(request.getLength(), request.getOffset(), length));
        }
        end = Math.min(length, Math.ceilDiv(wantedEnd, BLOCK) * BLOCK);
        int[] checksums = readPiece();
        ChunkMessages.Run.Builder run =
                ChunkMessages.Run.newBuilder().setBytes((int) (end - start)).setBare(request.getCiphertext());
        for (long at = start; at < end; at += BLOCK) {
            run.addChecksums(checksums[(int) (at / BLOCK)]);
        }
        connection.send(id, FrameType.ANSWER, run.build());
    }

    /** Returns the checksums of the whole chunk. */
    private int[] readPiece() throws ChunkException {
        verify(position < end && position % BLOCK == 0, "a piece at %s is no block before %s", position, end);
        int bytes = (int) Math.min(FrameType.MAX_BODY_BYTES, end - position);
        ReadHint hint = new ReadHint((int) (end - position - bytes) + request.getAhead(), request.getRepair());
        ByteBuffer target = piece.get().clear().limit(bytes);
        int[] checksums = connection.service().store().read(chunk, position, target, queue.fair(hint), null);
        verify(target.position() == bytes, "the disk has returned %s of %s bytes", target.position(), bytes);
        target.flip();
        position += bytes;
        return Objects.requireNonNull(checksums);
    }

    private void end() {
        piece.close();
        connection.ended(this);
    }

    @Override
    public void refused(RejectedExecutionException why) {
        end();
        fail(why);
    }

    @Override
    void cancel() {
        cancelled = true;
        lane.close();
        leave();
    }

    private void leave() {
        if (queue.remove(this)) {
            givenUp();
            end();
        }
    }
}
