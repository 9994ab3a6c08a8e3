package io.coffer.common.chunk.remote;

import static com.google.common.base.Verify.verify;

import com.google.common.base.VerifyException;
import com.google.protobuf.InvalidProtocolBufferException;
import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkWriter;
import io.coffer.common.chunk.wire.ChunkCodec;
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
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes a chunk to another node. The caller's thread sends the bytes on a lane if the write has one, and otherwise queues frames within the peer's
 * credit. A long chunk gets its first credit when the peer has opened it, so a peer without memory makes it wait. The last frames are held until the commit, so that a short chunk needs one flush.
 *
 * <p>Invariants:
 *
 * <ol>
 *   <li>The frames never exceed the credit that the peer has granted.
 *   <li>The commit is sent only after every byte of the chunk has left. After a failure, the lane is closed and never reused.
 * </ol>
 */
final class RemoteChunkWriter extends ClientStream implements ChunkWriter {
    /** Shorter pieces are collected, because each write to a lane is a system call. */
    private static final int MIN_LANE_BYTES = 64 << 10;

    private final PeerConnection connection;
    private final @Nullable LaneLease lease;
    private final ChunkClientOptions options;
    private final long length;
    private final CallTag tag;
    private final CompletableFuture<Void> opened = new CompletableFuture<>();
    private final CompletableFuture<Void> committed = new CompletableFuture<>();

    private final AtomicLong credit;
    private final AtomicReference<@Nullable ChunkException> failure = new AtomicReference<>();

    /** Completed by a credit or a failure, and replaced before each wait. */
    private volatile CompletableFuture<Void> changed = new CompletableFuture<>();

    /** Collects short pieces for the lane. Only the caller's thread uses this field and those below. */
    private final HeldBuffer collected = new HeldBuffer(2 * MIN_LANE_BYTES);

    private Supplier<Duration> patience;
    private long written;
    private long flushed;
    private boolean over;

    RemoteChunkWriter(
            PeerConnection connection,
            @Nullable LaneLease lease,
            ChunkClientOptions options,
            long length,
            CallTag tag) {
        this.lease = lease;
        this.patience = options::writeTimeout;
        this.connection = connection;
        this.options = options;
        this.length = length;
        this.tag = tag;
        this.credit = new AtomicLong(awaitsOpening() ? 0 : connection.window());
    }

    private boolean awaitsOpening() {
        return lease == null && length > ChunkTransport.MAX_SMALL_BYTES;
    }

    void create(ChunkDescriptor descriptor) throws ChunkException {
        connection.open(this);
        connection.send(
                OutboundFrame.of(
                        ChunkTransport.ALLOCATOR,
                        FrameType.CREATE,
                        id(),
                        ChunkMessages.Create.newBuilder()
                                .setTimeoutMillis((int) options.writeTimeout().toMillis())
                                .setInfo(ChunkCodec.encode(descriptor))
                                .setLane(lease == null ? 0 : lease.number())
                                .setRequest(tag.request())
                                .setTrace(tag.trace())
                                .build()),
                awaitsOpening());
    }

    @Override
    public CompletableFuture<Void> opened() {
        flush();
        return opened.copy();
    }

    @Override
    public void limitStalls(Supplier<Duration> limit) {
        patience = () -> Collections.min(List.of(limit.get(), options.writeTimeout()));
    }

    @Override
    public void write(ByteBuffer data) throws ChunkException {
        boolean done = false;
        try {
            requireOpen();
            if (written + data.remaining() > length) {
                throw new ChunkException(ChunkError.CHECKSUM_MISMATCH, "more than the announced " + length + " bytes");
            }
            while (data.hasRemaining()) {
                int bytes = lease == null ? sendFrame(data.slice()) : sendOrCollect(lease.lane(), data.slice());
                data.position(data.position() + bytes);
                written += bytes;
                if (written - flushed >= ChunkClientLimits.FLUSH_BYTES && written < length) {
                    flush();
                }
            }
            done = true;
        } finally {
            if (!done) {
                abandon();
            }
        }
    }

    /** With a lane, only the first flush has a frame to send. */
    private void flush() {
        if (flushed < length) {
            flushed = lease == null ? written : length;
            connection.flush();
        }
    }

    /** Returns the number of bytes that it has taken. */
    private int sendOrCollect(Lane lane, ByteBuffer data) throws ChunkException {
        if (data.isDirect() && data.remaining() >= MIN_LANE_BYTES) {
            sendCollected(lane);
            send(lane, data);
        } else {
            ByteBuffer room = collected.get();
            room.put(data.limit(Math.min(data.remaining(), room.remaining())));
            if (!room.hasRemaining() || written + data.limit() == length) {
                sendCollected(lane);
            }
        }
        return data.limit();
    }

    private void sendCollected(Lane lane) throws ChunkException {
        if (collected.isHeld()) {
            send(lane, collected.get().flip());
            collected.close();
        }
    }

    private void send(Lane lane, ByteBuffer bytes) throws ChunkException {
        try {
            while (!lane.write(bytes)) {
                awaitRoom(lane.writable());
            }
        } catch (ChunkException e) {
            throw e;
        } catch (IOException e) {
            requireOpen();
            throw new ChunkException(ChunkError.UNAVAILABLE, "a lane has broken: " + e.getMessage(), e);
        }
    }

    /** Returns the number of bytes that it has taken. The peer grants credit in large pieces, so no frame is tiny. */
    private int sendFrame(ByteBuffer data) throws ChunkException {
        while (credit.get() == 0) {
            changed = new CompletableFuture<>();
            requireOpen();
            if (credit.get() == 0) {
                awaitRoom(changed);
            }
        }
        int bytes = (int) Math.min(Math.min(data.remaining(), FrameType.MAX_BODY_BYTES), credit.get());
        verify(credit.addAndGet(-bytes) >= 0, "a frame would exceed the credit");
        try {
            connection.sendBody(this, data.limit(bytes), options.writeTimeout().toNanos());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ChunkException(ChunkError.UNAVAILABLE, "interrupted", e);
        }
        return bytes;
    }

    /**
     * Waits until more bytes can be sent. If the caller's patience is shorter than the write timeout, a stall is
     * reported as OVERLOADED, because it says nothing about the node's other disks.
     */
    private void awaitRoom(CompletableFuture<Void> room) throws ChunkException {
        flush();
        if (!await(room, System.nanoTime(), patience)) {
            throw new ChunkException(
                    patience.get().equals(options.writeTimeout()) ? ChunkError.UNAVAILABLE : ChunkError.OVERLOADED,
                    "the disk takes no more bytes");
        }
    }

    private void requireOpen() throws ChunkException {
        ChunkException why = failure.get();
        if (why != null) {
            throw new ChunkException(why.error(), String.valueOf(why.getMessage()), why);
        }
        if (over) {
            throw new ChunkException(ChunkError.UNAVAILABLE, "the chunk's writer is closed");
        }
    }

    @Override
    public CompletableFuture<Void> commit(int[] blockChecksums) {
        try {
            requireOpen();
            if (written != length) {
                throw new ChunkException(
                        ChunkError.CHECKSUM_MISMATCH, written + " bytes of the announced " + length + " were written");
            }
            verify(!collected.isHeld(), "the last bytes of the chunk have not been sent");
        } catch (ChunkException | VerifyException e) {
            abandon();
            return CompletableFuture.failedFuture(e);
        }
        over = true;
        ChunkMessages.Commit.Builder commit = ChunkMessages.Commit.newBuilder()
                .setTimeoutMillis((int) options.commitTimeout().toMillis());
        for (int checksum : blockChecksums) {
            commit.addChecksums(checksum);
        }
        deadline(System.nanoTime() + options.commitTimeout().toNanos());
        connection.send(OutboundFrame.of(ChunkTransport.ALLOCATOR, FrameType.COMMIT, id(), commit.build()), true);
        return committed.copy();
    }

    private void abandon() {
        if (!over) {
            over = true;
            connection.cancel(this);
            if (lease != null) {
                lease.discard();
            }
            collected.close();
            tag.span().fail("given up");
            tag.span().end();
        }
    }

    /** Abandons the write. It does nothing after a commit, whose result is still to arrive. */
    @Override
    public void close() {
        abandon();
    }

    @Override
    boolean frame(FrameType type, ByteBuffer head, int bodyBytes)
            throws ProtocolException, InvalidProtocolBufferException {
        switch (type) {
            case OPENED -> {
                if (awaitsOpening() && !opened.isDone()) {
                    grant(connection.window());
                }
                opened.complete(null);
            }
            case CREDIT -> grant(ChunkMessages.Credit.parseFrom(head).getBytes());
            case ANSWER -> {
                if (lease != null) {
                    lease.giveBack();
                }
                opened.complete(null);
                tag.span().end();
                committed.complete(null);
                return true;
            }
            default -> throw new ProtocolException(type + " isn't what a writer gets");
        }
        return false;
    }

    private void grant(int bytes) throws ProtocolException {
        if (bytes <= 0 || credit.addAndGet(bytes) > ChunkDescriptor.MAX_LENGTH) {
            throw new ProtocolException("credit of " + bytes + " bytes");
        }
        changed.complete(null);
    }

    @Override
    void fail(ChunkException why) {
        failure.compareAndSet(null, why);
        changed.complete(null);
        if (lease != null) {
            // Without the pause, each write that the node refuses would cost a handshake for a new lane.
            connection.lanes().pause();
            lease.discard();
        }
        tag.span().fail(why.error().name());
        tag.span().end();
        opened.completeExceptionally(why);
        committed.completeExceptionally(why);
    }

    @Override
    void refuse(String badRequest) {
        fail(new ChunkException(ChunkError.UNAVAILABLE, "refused: " + badRequest));
    }
}
