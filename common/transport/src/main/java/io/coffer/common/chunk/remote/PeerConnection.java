package io.coffer.common.chunk.remote;

import com.google.protobuf.InvalidProtocolBufferException;
import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.wire.ChunkCodec;
import io.coffer.common.chunk.wire.ChunkTransport;
import io.coffer.common.chunk.wire.Distance;
import io.coffer.common.chunk.wire.FrameReceiver;
import io.coffer.common.chunk.wire.FrameType;
import io.coffer.common.chunk.wire.OutboundFrame;
import io.coffer.common.chunk.wire.ProtocolException;
import io.coffer.common.chunk.wire.SocketLane;
import io.coffer.common.codec.IdCodec;
import io.coffer.common.concurrent.Reminder;
import io.coffer.common.id.NodeId;
import io.coffer.proto.rpc.ChunkMessages;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Multiplexes streams over one connection to a dataserver. Any thread may open streams and send, and responses are delivered on the
 * event loop. When the connection ends for any reason, all its streams fail.
 */
final class PeerConnection implements FrameReceiver {
    private static final Logger LOG = LoggerFactory.getLogger(PeerConnection.class);

    /** A connection that reaches this id is replaced, because ids are positive and never used twice. */
    private static final int MAX_STREAM_ID = Integer.MAX_VALUE - (1 << 20);

    private final Channel channel;
    private final NodeId peer;
    private final ChunkClient client;
    private final LanePool lanes;
    private final CompletableFuture<PeerConnection> welcomed;
    private final Map<Integer, ClientStream> streams = new ConcurrentHashMap<>();
    private final AtomicInteger lastId = new AtomicInteger();
    private final Semaphore outbound = new Semaphore(ChunkClientLimits.MAX_OUTBOUND_BYTES, true);

    /** The fields from here to the volatile ones belong to the event loop. */
    private @Nullable ClientStream receiving;

    private SilenceDetector hearing = new SilenceDetector(System.nanoTime());
    private int ticksSinceRetired;
    private long pingNanos;
    private @Nullable DistanceWatch route;

    private final Reminder reminder;

    /** Whether no frame is expected, so that silence means nothing. Changed on the event loop. */
    private volatile boolean resting;

    private volatile long usedNanos = System.nanoTime() - ChunkClientLimits.IN_USE.toNanos();
    private volatile ChunkMessages.Welcome welcome = ChunkMessages.Welcome.getDefaultInstance();
    private volatile boolean reachesFiles;
    private volatile Duration distance = Duration.ZERO;

    private volatile @Nullable String closed;
    private volatile boolean silent;
    private volatile boolean retired;

    /** @param welcomed is completed when requests can be sent */
    PeerConnection(Channel channel, PeerDialer dialer, CompletableFuture<PeerConnection> welcomed) {
        this.channel = channel;
        this.client = dialer.client();
        this.peer = dialer.peer().node();
        this.lanes = new LanePool(dialer);
        this.welcomed = welcomed;
        this.reminder = new Reminder(channel.eventLoop(), this::tick);
    }

    Channel channel() {
        return channel;
    }

    LanePool lanes() {
        return lanes;
    }

    /** Returns the number by which the server identifies this connection. */
    long number() {
        return welcome.getNumber();
    }

    /** Whether both sides have agreed to leave this lane unencrypted. */
    boolean isPlain() {
        return welcome.getPlain() && trustsNetwork();
    }

    private boolean trustsNetwork() {
        return channel.remoteAddress() instanceof InetSocketAddress there
                && client.options().trusted().test(there.getAddress());
    }

    void requireWelcome() {
        if (!welcomed.isDone()) {
            close("no welcome in time");
        }
    }

    /**
     * Sends HELLO once the connection and its TLS session are established. Runs on the event loop.
     *
     * @param laneOf the number of the connection whose lane this one becomes, or 0. A lane is never pinged
     */
    void begin(long laneOf) {
        if (laneOf == 0) {
            expectFrames();
        }
        send(
                OutboundFrame.of(
                        ChunkTransport.ALLOCATOR,
                        FrameType.HELLO,
                        0,
                        ChunkMessages.Hello.newBuilder()
                                .setVersion(1)
                                .setLaneOf(laneOf)
                                .setPlain(laneOf != 0 && trustsNetwork())
                                .setCluster(IdCodec.encode(client.cluster().value()))
                                .setNode(IdCodec.encode(client.self().value()))
                                .build()),
                true);
    }

    boolean isOpen() {
        return closed == null && !retired && lastId.get() < MAX_STREAM_ID;
    }

    /** Makes new requests use another connection, and closes this one with its lanes when its requests have ended. */
    void retire() {
        retired = true;
        channel.eventLoop().execute(this::wake);
    }

    /** Whether the connection was closed because the peer stopped responding. */
    boolean wasSilent() {
        return silent;
    }

    /** Returns how many bytes of a write may be sent before the peer grants further credit. */
    int window() {
        return welcome.getWindowBytes();
    }

    void open(ClientStream stream) throws ChunkException {
        if (streams.size() >= welcome.getMaxStreams()) {
            throw new ChunkException(ChunkError.OVERLOADED, "too many requests to node " + peer);
        }
        stream.id(lastId.incrementAndGet());
        streams.put(stream.id(), stream);
        String why = closed;
        if (why != null) {
            streams.remove(stream.id());
            throw lost(why);
        }
        if (!(stream instanceof CallStream)) {
            usedNanos = System.nanoTime();
        }
        if (resting) {
            channel.eventLoop().execute(this::wake);
        }
    }

    private void wake() {
        if (resting) {
            expectFrames();
        }
    }

    private void expectFrames() {
        resting = false;
        hearing = new SilenceDetector(System.nanoTime());
        reminder.within(ChunkClientLimits.TICK);
    }

    /**
     * Lowers the ping rate if the connection has been unused for a while. Call it after a frame has shown that the peer
     * is alive.
     */
    private void restIfUnused(long nowNanos) {
        if (resting || retired || nowNanos - usedNanos < ChunkClientLimits.IN_USE.toNanos() || !streams.isEmpty()) {
            return;
        }
        resting = true;
        reminder.clear();
        reminder.within(ChunkClientLimits.RESTING_TICK);
        // A stream that was opened just now may not have seen the flag.
        if (!streams.isEmpty()) {
            wake();
        }
    }

    private ChunkException lost(String why) {
        return new ChunkException(ChunkError.UNAVAILABLE, "connection with node " + peer + " lost: " + why);
    }

    /** Whether the peer's files may be readable here, because it is on this host. */
    boolean reachesFiles() {
        return reachesFiles;
    }

    /** See {@link Distance#of}. */
    Duration distance() {
        return distance;
    }

    /** Whether the peer is on this host, in which case the local and remote addresses are equal. */
    private boolean isSameHost() {
        return channel.localAddress() instanceof InetSocketAddress here
                && channel.remoteAddress() instanceof InetSocketAddress there
                && here.getAddress().equals(there.getAddress());
    }

    void send(OutboundFrame frame, boolean flush) {
        if (flush) {
            channel.writeAndFlush(frame, channel.voidPromise());
        } else {
            channel.write(frame, channel.voidPromise());
        }
    }

    void flush() {
        channel.flush();
    }

    /** Queues a copy of a body once there is room for it. It leaves with the next flush. */
    void sendBody(ClientStream stream, ByteBuffer body, long timeoutNanos) throws ChunkException, InterruptedException {
        int bytes = body.remaining();
        if (!outbound.tryAcquire(bytes)) {
            flush();
            if (!outbound.tryAcquire(bytes, timeoutNanos, TimeUnit.NANOSECONDS)) {
                throw new ChunkException(ChunkError.UNAVAILABLE, "node " + peer + " takes no more bytes");
            }
        }
        OutboundFrame frame = OutboundFrame.of(
                ChunkTransport.ALLOCATOR,
                FrameType.DATA,
                stream.id(),
                null,
                ChunkTransport.ALLOCATOR.directBuffer(bytes).writeBytes(body));
        channel.write(frame).addListener(done -> outbound.release(bytes));
    }

    /** Drops a stream that its owner has given up, and sends CANCEL unless the server has already ended the stream. */
    void cancel(ClientStream stream) {
        if (streams.remove(stream.id(), stream) && closed == null) {
            send(OutboundFrame.of(ChunkTransport.ALLOCATOR, FrameType.CANCEL, stream.id()), true);
        }
    }

    /** Drops a stream that has ended on its lane. */
    void forget(ClientStream stream) {
        streams.remove(stream.id(), stream);
    }

    private void tick() {
        wake();
        long now = System.nanoTime();
        if (hearing.isSilent(now)) {
            silent = true;
            closed("nothing was heard for " + ChunkClientLimits.SILENCE.toMillis() + " ms");
            channel.close();
            return;
        }
        if (retired
                && welcomed.isDone()
                && ++ticksSinceRetired > ChunkClientLimits.RETIRED_TICKS
                && streams.isEmpty()) {
            close("it was replaced");
            return;
        }
        reminder.within(ChunkClientLimits.TICK);
        pingNanos = now;
        send(OutboundFrame.of(ChunkTransport.ALLOCATOR, FrameType.PING, 0), true);
        lanes.closeUnused(now);
        for (ClientStream stream : streams.values()) {
            if (stream.isLate(now)) {
                cancel(stream);
                stream.fail(new ChunkException(ChunkError.UNAVAILABLE, "no answer from node " + peer + " in time"));
            }
        }
    }

    @Override
    public void frame(FrameType type, int stream, ByteBuffer head, int bodyBytes)
            throws ProtocolException, InvalidProtocolBufferException {
        long now = System.nanoTime();
        hearing.heard(now);
        receiving = null;
        if (stream == 0) {
            own(type, head);
        } else {
            deliver(type, stream, head, bodyBytes);
        }
        restIfUnused(now);
    }

    private void deliver(FrameType type, int stream, ByteBuffer head, int bodyBytes)
            throws ProtocolException, InvalidProtocolBufferException {
        ClientStream addressed = streams.get(stream);
        if (addressed == null) {
            return; // the caller has cancelled the stream
        }
        boolean over = true;
        if (type == FrameType.FAILED) {
            ChunkMessages.Failure failure = ChunkMessages.Failure.parseFrom(head);
            if (ChunkCodec.isBadRequest(failure)) {
                addressed.refuse(failure.getMessage());
            } else {
                addressed.fail(ChunkCodec.decode(failure));
            }
        } else {
            over = addressed.frame(type, head, bodyBytes);
        }
        if (over) {
            streams.remove(stream, addressed);
        } else {
            receiving = addressed;
        }
    }

    private void own(FrameType type, ByteBuffer head) throws ProtocolException, InvalidProtocolBufferException {
        switch (type) {
            case WELCOME -> welcome(ChunkMessages.Welcome.parseFrom(head));
            case FAILED -> {
                close(ChunkMessages.Failure.parseFrom(head).getMessage());
            }
            case PONG -> {
                if (route != null && !retired) {
                    route.answered(pingNanos, System.nanoTime());
                }
            }
            default -> throw new ProtocolException("a " + type + " of no stream");
        }
    }

    private void welcome(ChunkMessages.Welcome welcome) throws ProtocolException {
        NodeId actual = new NodeId(IdCodec.uuid(welcome.getNode()));
        if (!actual.equals(peer)) {
            close("node " + actual + " is at this address, not " + peer);
            return;
        }
        if (welcome.getVersion() != 1 || welcome.getWindowBytes() <= 0 || welcome.getMaxStreams() <= 0) {
            throw new ProtocolException("a welcome that can't be used");
        }
        this.welcome = welcome;
        reachesFiles = isSameHost();
        distance = Distance.of(channel);
        // Both sides have sized their buffers and windows for this distance, so another one needs a new connection.
        route = new DistanceWatch(distance, () -> PeerDialer.probe(channel), this::retire);
        if (SocketLane.suits(channel)) {
            lanes.enable(welcome.getNumber());
        }
        welcomed.complete(this);
    }

    @Override
    public void body(ByteBuf piece, boolean last) throws ProtocolException {
        hearing.heard(System.nanoTime());
        ClientStream stream = receiving;
        if (stream != null && stream.body(piece, last)) {
            streams.remove(stream.id(), stream);
        }
    }

    @Override
    public void pause() {}

    @Override
    public void closed(String why) {
        if (closed != null) {
            return;
        }
        closed = why;
        reminder.close();
        LOG.debug("connection with node {} at {} ended: {}", peer, channel.remoteAddress(), why);
        welcomed.completeExceptionally(lost(why));
        for (ClientStream stream : streams.values()) {
            stream.fail(lost(why));
        }
        streams.clear();
        lanes.close();
    }

    /** Closes the connection, and fails all its streams. */
    void close(String why) {
        if (channel.eventLoop().inEventLoop()) {
            closed(why);
            channel.close();
        } else {
            channel.eventLoop().execute(() -> close(why));
        }
    }
}
