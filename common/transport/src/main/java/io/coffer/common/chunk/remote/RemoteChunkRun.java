package io.coffer.common.chunk.remote;

import static com.google.common.base.Verify.verify;

import com.google.protobuf.InvalidProtocolBufferException;
import io.coffer.common.checksum.BlockChecksums;
import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkRun;
import io.coffer.common.chunk.wire.ChunkTransport;
import io.coffer.common.chunk.wire.FrameType;
import io.coffer.common.chunk.wire.HeldBuffer;
import io.coffer.common.chunk.wire.Lane;
import io.coffer.common.chunk.wire.OutboundFrame;
import io.coffer.common.chunk.wire.ProtocolException;
import io.coffer.proto.rpc.ChunkMessages;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads a range from a lane, on the caller's thread. The lane carries whole blocks, and their stored checksums come on the shared connection. A run
 * that is not read for the time of a read's timeout loses its lane.
 *
 * <p>Invariant: the lane is never read beyond the end of the run, and returns to its pool only when it is empty. The next request would
 * otherwise get these bytes, or lose its own.
 */
final class RemoteChunkRun extends ClientStream implements ChunkRun {
    private static final int BLOCK = BlockChecksums.BLOCK_SIZE;

    private final PeerConnection connection;
    private final LaneLease lease;
    private final CallTag tag;
    private final long timeoutNanos;
    private final long start;
    private final long wantedEnd;
    private final boolean isCiphertext;
    private final CompletableFuture<ChunkMessages.Run> answer = new CompletableFuture<>();
    private volatile @Nullable Exception failure;

    /**
     * The last block that was received, if it was not wanted as a whole. Only the caller's thread uses this field and
     * those below.
     */
    private final HeldBuffer block = new HeldBuffer(BLOCK);

    /** The offset of the lane's next byte in the chunk. */
    private long position;

    RemoteChunkRun(PeerConnection connection, LaneLease lease, CallTag tag, ChunkMessages.Read.Builder read) {
        this.connection = connection;
        this.lease = lease;
        this.tag = tag;
        this.timeoutNanos = TimeUnit.MILLISECONDS.toNanos(read.getTimeoutMillis());
        this.start = read.getOffset() / BLOCK * BLOCK;
        this.wantedEnd = read.getOffset() + read.getLength();
        this.isCiphertext = read.getCiphertext();
        this.position = start;
        deadline(System.nanoTime() + timeoutNanos);
        try {
            connection.open(this);
            connection.send(
                    OutboundFrame.of(
                            ChunkTransport.ALLOCATOR,
                            FrameType.READ,
                            id(),
                            read.setLane(lease.number()).build()),
                    true);
        } catch (ChunkException e) {
            fail(e);
        }
    }

    @Override
    public boolean has(long offset, int length) {
        return offset >= position - (block.isHeld() ? block.get().limit() : 0) && offset + length <= wantedEnd;
    }

    @Override
    public void read(long offset, ByteBuffer target, Supplier<Duration> patience) throws ChunkException {
        if (!has(offset, target.remaining())) {
            throw new IllegalArgumentException("the run lacks %d bytes at %d".formatted(target.remaining(), offset));
        }
        long begun = System.nanoTime();
        deadline(begun + timeoutNanos);
        require(await(answer, begun, patience));
        long end = start + answer.join().getBytes();
        for (int done = 0; done < target.remaining(); ) {
            long at = offset + done;
            int left = target.remaining() - done;
            int whole = at + left == end ? left : left - left % BLOCK;
            if (at < position) {
                int count = (int) Math.min(left, position - at);
                target.put(target.position() + done, block.get(), (int) (at % BLOCK), count);
                done += count;
            } else if (at == position && whole > 0 && target.isDirect()) {
                block.close();
                receive(target.slice(target.position() + done, whole), begun, patience);
                done += whole;
            } else {
                receive(block.get().clear().limit((int) Math.min(BLOCK, end - position)), begun, patience);
            }
        }
        target.position(target.limit());
        if (position == end) {
            connection.forget(this);
            lease.giveBack();
        }
    }

    /** Fills an empty buffer with the next blocks, and verifies them. */
    private void receive(ByteBuffer blocks, long begun, Supplier<Duration> patience) throws ChunkException {
        verify(
                position % BLOCK == 0
                        && position + blocks.limit() <= start + answer.join().getBytes(),
                "a read from the lane at %s does not fit the run",
                position);
        Lane lane = answer.join().getBare() ? lease.lane().bare() : lease.lane();
        try {
            lane.read(blocks);
            while (blocks.hasRemaining()) {
                require(await(lane.readable(Math.min(blocks.remaining(), FrameType.MAX_BODY_BYTES)), begun, patience));
                lane.read(blocks);
            }
        } catch (ChunkException e) {
            throw e;
        } catch (IOException e) {
            requireNoFailure();
            throw new ChunkException(ChunkError.UNAVAILABLE, "a lane has broken: " + e.getMessage(), e);
        }
        for (int at = 0; at < blocks.limit(); at += BLOCK) {
            int checksum = BlockChecksums.ofBlock(blocks.slice(at, Math.min(BLOCK, blocks.limit() - at)));
            if (checksum != answer.join().getChecksums((int) ((position + at - start) / BLOCK))) {
                throw new ChunkException(ChunkError.UNAVAILABLE, "bytes were damaged on their way here");
            }
        }
        position += blocks.limit();
    }

    private void require(boolean inTime) throws ChunkException {
        requireNoFailure();
        if (!inTime) {
            throw new ChunkException(ChunkError.UNAVAILABLE, "the node did not send the bytes in time");
        }
    }

    private void requireNoFailure() throws ChunkException {
        Exception why = failure;
        if (why instanceof ChunkException known) {
            throw new ChunkException(known.error(), String.valueOf(known.getMessage()), known);
        }
        if (why != null) {
            throw new IllegalArgumentException(why.getMessage(), why);
        }
    }

    @Override
    boolean frame(FrameType type, ByteBuffer head, int bodyBytes)
            throws ProtocolException, InvalidProtocolBufferException {
        if (type != FrameType.ANSWER) {
            throw new ProtocolException("a run gets no " + type);
        }
        ChunkMessages.Run run = ChunkMessages.Run.parseFrom(head);
        if (start + run.getBytes() < wantedEnd
                || run.getChecksumsCount() != BlockChecksums.blocksIn(run.getBytes())
                || run.getBare() && !isCiphertext) {
            throw new ProtocolException("a run does not fit its request");
        }
        answer.complete(run);
        return false;
    }

    /**
     * Fails the read, and returns the lane to its pool after a refusal: a server writes to the lane only after its
     * answer, so the lane is then empty. UNAVAILABLE includes timeouts, after which the lane may hold bytes.
     */
    @Override
    void fail(ChunkException why) {
        if (!answer.isDone() && why.error() != ChunkError.UNAVAILABLE) {
            lease.giveBack();
        }
        tag.span().fail(why.error().name());
        end(why);
    }

    @Override
    void refuse(String badRequest) {
        end(new IllegalArgumentException(badRequest));
    }

    private void end(Exception why) {
        failure = why;
        answer.completeExceptionally(why);
        lease.discard();
    }

    @Override
    public void close() {
        connection.cancel(this);
        lease.discard();
        block.close();
        tag.span().end();
    }
}
