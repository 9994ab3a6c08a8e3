package io.coffer.dataserver.rpc;

import static io.coffer.common.io.PendingCalls.Kind.READ;
import static io.coffer.common.io.PendingCalls.Kind.WRITE;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.wire.ChunkCodec;
import io.coffer.common.chunk.wire.ChunkTransport;
import io.coffer.common.chunk.wire.Distance;
import io.coffer.common.chunk.wire.FrameReceiver;
import io.coffer.common.chunk.wire.FrameType;
import io.coffer.common.chunk.wire.Lane;
import io.coffer.common.chunk.wire.OutboundFrame;
import io.coffer.common.chunk.wire.ProtocolException;
import io.coffer.common.chunk.wire.SocketLane;
import io.coffer.common.cluster.Node;
import io.coffer.common.codec.IdCodec;
import io.coffer.common.concurrent.Reminder;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.PendingCalls;
import io.coffer.common.rpc.PeerIdentity;
import io.coffer.common.rpc.Removal;
import io.coffer.proto.rpc.ChunkMessages;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the streams of one caller's connection. Frames arrive on the event loop, and any thread may send responses. */
final class ServerConnection implements FrameReceiver {
    private static final Logger LOG = LoggerFactory.getLogger(ServerConnection.class);
    private static final int VERSION = 1;

    /** How often the pace of writes is checked within the silence that ends a connection: once a second by default. */
    private static final int CHECKS_PER_SILENCE = 10;

    private final Channel channel;
    private final ChunkService service;
    private final Predicate<NodeId> dismissed;
    private final DiskBudget outbound;
    private final DiskBudget open;
    private final ShortCalls calls;
    private final Reminder reminder;
    private final Duration paceInterval;
    private final Map<Integer, ServerStream> streams = new ConcurrentHashMap<>();

    /** The fields from here to the volatile ones belong to the event loop. */
    private boolean greeted;

    /** Whether it was refused, or has become a lane. */
    private boolean deaf;

    /** The number by which its lanes name it. */
    private long number;

    private @Nullable WriteStream receiving;

    /** The writes that the current read has opened. The commits of short ones follow in the same read. */
    private final List<WriteStream> unconfirmed = new ArrayList<>();

    private long heardNanos = System.nanoTime();

    private volatile @Nullable NodeId greetedAs;
    private volatile boolean far;
    private volatile boolean draining;
    private volatile boolean closed;

    /** @param dismissed whether a caller was removed from the cluster */
    ServerConnection(Channel channel, ChunkService service, Predicate<NodeId> dismissed) {
        this.channel = channel;
        this.service = service;
        this.dismissed = dismissed;
        this.calls = new ShortCalls(this, service);
        this.reminder = new Reminder(channel.eventLoop(), this::checkTime);
        this.paceInterval = service.options().silence().dividedBy(CHECKS_PER_SILENCE);
        this.outbound = new DiskBudget(service.options().readBytesPerConnection(), service.severalDisks());
        this.open = new DiskBudget(service.options().maxStreamsPerConnection(), service.severalDisks());
    }

    ChunkService service() {
        return service;
    }

    /** Bytes of reads on their way to the caller. */
    DiskBudget outbound() {
        return outbound;
    }

    /** Where the caller is, for people. */
    Object caller() {
        return channel.remoteAddress();
    }

    long number() {
        return number;
    }

    boolean isFar() {
        return far;
    }

    /** Takes no new requests. */
    void drain() {
        draining = true;
    }

    /** Closes it if the caller was removed from the cluster. */
    void closeIfDismissed() {
        NodeId caller = greetedAs;
        if (caller != null && dismissed.test(caller)) {
            LOG.info("connection with {} closed: {}", channel.remoteAddress(), Removal.text(caller));
            channel.close();
        }
    }

    /** Checks the caller's silence and the pace of its writes until the connection ends. */
    void watch() {
        reminder.within(service.options().silence());
        channel.closeFuture().addListener(_ -> reminder.close());
    }

    /** Looks for slow writes, and closes the connection if nothing was heard of the caller for too long. On the event loop. */
    private void checkTime() {
        for (ServerStream stream : streams.values()) {
            if (stream instanceof WriteStream write) {
                write.checkPace();
                reminder.within(paceInterval);
            }
        }
        Duration left = service.options().silence().minusNanos(System.nanoTime() - heardNanos);
        if (left.isPositive()) {
            reminder.within(left.compareTo(paceInterval) < 0 ? paceInterval : left);
        } else {
            LOG.info("connection with {} closed: nothing was heard", channel.remoteAddress());
            channel.close();
        }
    }

    @Override
    public void frame(FrameType type, int stream, ByteBuffer head, int bodyBytes)
            throws ProtocolException, InvalidProtocolBufferException {
        if (deaf) {
            return;
        }
        heardNanos = System.nanoTime();
        receiving = null;
        if (!greeted) {
            if (type != FrameType.HELLO) {
                throw new ProtocolException("the first frame is a " + type);
            }
            greet(ChunkMessages.Hello.parseFrom(head));
            return;
        }
        if (stream == 0 && type != FrameType.PING) {
            throw new ProtocolException("a " + type + " of no stream");
        }
        switch (type) {
            case PING -> send(0, FrameType.PONG, null);
            case CREATE -> create(stream, ChunkMessages.Create.parseFrom(head));
            case DATA -> {
                if (streams.get(stream) instanceof WriteStream write) {
                    write.announce(bodyBytes);
                    receiving = write;
                }
            }
            case COMMIT -> {
                ChunkMessages.Commit commit = ChunkMessages.Commit.parseFrom(head);
                if (streams.get(stream) instanceof WriteStream write) {
                    write.commit(commit);
                }
            }
            case CANCEL -> {
                ServerStream cancelled = streams.get(stream);
                if (cancelled != null) {
                    cancelled.cancel();
                }
            }
            case READ -> read(stream, ChunkMessages.Read.parseFrom(head));
            case DELETE -> calls.delete(stream, ChunkMessages.Delete.parseFrom(head));
            case LIST -> calls.list(stream, ChunkMessages.List.parseFrom(head));
            case HAS -> calls.has(stream, ChunkMessages.Has.parseFrom(head));
            case DISKS -> calls.disks(stream, ChunkMessages.Disks.parseFrom(head));
            case LOCATE -> calls.locate(stream, ChunkMessages.Locate.parseFrom(head));
            case REPAIR -> calls.repair(stream, ChunkMessages.Repair.parseFrom(head));
            case FENCE -> calls.fence(stream, ChunkMessages.Fence.parseFrom(head));
            case BACKUP -> backup(stream, new BackupCall(service.store(), ChunkMessages.Backup.parseFrom(head)));
            default -> throw new ProtocolException("a second " + type);
        }
    }

    private void greet(ChunkMessages.Hello hello) {
        NodeId node = new NodeId(IdCodec.uuid(hello.getNode()));
        // Before the look at the dismissed: whoever is dismissed later is found by it.
        greetedAs = node;
        ClusterId theirs = new ClusterId(IdCodec.uuid(hello.getCluster()));
        String why = null;
        if (hello.getVersion() < VERSION) {
            why = "the caller speaks no version that this node does";
        } else if (!theirs.equals(service.cluster())) {
            why = "this node is of cluster " + service.cluster() + ", the caller of " + theirs;
        } else if (!isCaller(peer -> peer.node().equals(node))) {
            why = "the caller shows another node's certificate";
        } else if (dismissed.test(node)) {
            why = Removal.text(node);
        }
        if (why != null) {
            LOG.warn("a caller at {} is refused: {}", channel.remoteAddress(), why);
            refuseCaller(why);
        } else if (hello.getLaneOf() != 0 && SocketLane.suits(channel)) {
            becomeLane(hello, node);
        } else {
            greeted = true;
            far = Distance.of(channel).isPositive();
            number = service.lanes().addOwner(node);
            send(
                    0,
                    FrameType.WELCOME,
                    welcome().setNumber(SocketLane.suits(channel) ? number : 0).build());
        }
    }

    private ChunkMessages.Welcome.Builder welcome() {
        return ChunkMessages.Welcome.newBuilder()
                .setVersion(VERSION)
                .setNode(IdCodec.encode(service.node().value()))
                .setWindowBytes(service.options().windowBytes())
                .setMaxStreams(service.options().maxStreamsPerConnection())
                .setLocates(true)
                .setRepairs(true);
    }

    private void becomeLane(ChunkMessages.Hello hello, NodeId caller) {
        boolean plain = hello.getPlain()
                && channel.remoteAddress() instanceof InetSocketAddress there
                && service.options().trusted().test(there.getAddress());
        try {
            long lane =
                    service.lanes().add(hello.getLaneOf(), caller, plain, () -> SocketLane.takeOver(channel, plain));
            sendLast(
                    FrameType.WELCOME,
                    welcome().setNumber(lane).setPlain(plain).build(),
                    () -> SocketLane.retire(channel));
        } catch (IOException e) {
            LOG.debug("a lane from {} is refused", channel.remoteAddress(), e);
            refuseCaller(String.valueOf(e.getMessage()));
        }
    }

    private void refuseCaller(String why) {
        sendLast(FrameType.FAILED, ChunkCodec.encode(new ChunkException(ChunkError.UNAVAILABLE, why)), this::endOutput);
    }

    private void sendLast(FrameType type, MessageLite head, Runnable afterwards) {
        deaf = true;
        send(OutboundFrame.of(ChunkTransport.ALLOCATOR, type, 0, head), true, afterwards);
    }

    /**
     * Says that nothing follows, and leaves it to the caller to close, within the silence that is suffered: closed here, the connection
     * would be reset by what the caller has sent already, and the reset might overtake the answer.
     */
    private void endOutput() {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        if (tls == null) {
            ((DuplexChannel) channel).shutdownOutput();
        } else {
            tls.closeOutbound().addListener(_ -> ((DuplexChannel) channel).shutdownOutput());
        }
    }

    private boolean isCaller(Predicate<PeerIdentity> expected) {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        try {
            return tls == null || expected.test(PeerIdentity.of(tls.engine().getSession()));
        } catch (CertificateException e) {
            return false;
        }
    }

    /**
     * Counts a stream that is about to begin, or refuses it if there is too much to do already or its disk hangs.
     *
     * @param disk that it will keep busy; null for none in particular
     */
    private boolean admits(int stream, @Nullable DiskId disk, PendingCalls.Kind kind) throws ProtocolException {
        if (streams.containsKey(stream)) {
            throw new ProtocolException("stream " + stream + " is open");
        }
        if (draining) {
            refuse(stream, ChunkError.UNAVAILABLE, "the node is being stopped");
            return false;
        }
        try {
            if (disk != null && service.store().diskIds().contains(disk)) {
                service.store().hangWatch(disk).requireAnswering(kind);
            }
        } catch (ChunkException e) {
            refuse(stream, e.error(), String.valueOf(e.getMessage()));
            return false;
        }
        if (!DiskBudget.tryTake(service.streams(), open, disk, 1)) {
            refuse(stream, ChunkError.OVERLOADED, "too many requests");
            return false;
        }
        return true;
    }

    private void refuse(int stream, ChunkError error, String why) {
        service.turnedAway().increment();
        send(stream, FrameType.FAILED, ChunkCodec.encode(new ChunkException(error, why)));
    }

    private void add(ServerStream stream) {
        service.requests().increment();
        streams.put(stream.id, stream);
    }

    /** Called by the stream, once; its number may be used again. */
    void ended(ServerStream stream) {
        if (streams.remove(stream.id, stream)) {
            discount(stream.disk);
        }
    }

    private void discount(@Nullable DiskId disk) {
        open.giveBack(disk, 1);
        service.streams().giveBack(disk, 1);
    }

    /** The lane that a request names, if any. The request is refused if that lane has ended. */
    private @Nullable Lane lane(int stream, long named) {
        if (named == 0) {
            return null;
        }
        Lane lane = service.lanes().use(number, named);
        if (lane == null) {
            refuse(stream, ChunkError.UNAVAILABLE, "the connection has no lane " + named);
        }
        return lane;
    }

    private void create(int stream, ChunkMessages.Create create) throws ProtocolException {
        ChunkDescriptor descriptor = ChunkCodec.decode(create.getInfo());
        DiskId disk = descriptor.address().disk();
        Lane lane = lane(stream, create.getLane());
        if (lane == null && create.getLane() != 0 || !admits(stream, disk, WRITE)) {
            return;
        }
        WriteWindow window = new WriteWindow(service, disk, lane == null ? descriptor.length() : 0);
        if (!window.tryOpen() && descriptor.length() <= ChunkTransport.MAX_SMALL_BYTES) {
            discount(disk);
            refuse(stream, ChunkError.OVERLOADED, "too many chunks are being written");
            return;
        }
        WriteStream write = new WriteStream(this, stream, create, descriptor, lane, window);
        add(write);
        reminder.within(paceInterval);
        if (write.begin()) {
            unconfirmed.add(write);
        }
    }

    private void read(int stream, ChunkMessages.Read read) throws ProtocolException {
        ChunkAddress chunk = ChunkCodec.decode(read.getChunk());
        if (read.getOffset() < 0
                || read.getLength() < 0
                || read.getOffset() > ChunkDescriptor.MAX_LENGTH - read.getLength()) {
            throw new ProtocolException("a read outside of any chunk");
        }
        if (read.getLane() == 0) {
            readFrames(stream, chunk, read);
            return;
        }
        Lane lane = lane(stream, read.getLane());
        if (lane != null && admits(stream, chunk.disk(), READ)) {
            RunStream begun = new RunStream(this, stream, chunk, read, lane);
            add(begun);
            begun.enqueue();
        }
    }

    private void readFrames(int stream, ChunkAddress chunk, ChunkMessages.Read read) throws ProtocolException {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        if (tls != null && read.getLength() > ChunkTransport.MAX_SMALL_BYTES) {
            ChunkTransport.encryptBodiesWhole(tls);
        }
        if (admits(stream, chunk.disk(), READ)) {
            ReadStream begun = new ReadStream(this, stream, chunk, read);
            add(begun);
            begun.begin();
        }
    }

    void call(
            int stream,
            @Nullable DiskId disk,
            PendingCalls.Kind kind,
            String request,
            int timeoutMillis,
            CallStream.Question question)
            throws ProtocolException {
        if (admits(stream, disk, kind)) {
            CallStream call = new CallStream(this, stream, disk, request, timeoutMillis, question);
            add(call);
            call.begin();
        }
    }

    private void backup(int stream, BackupCall backup) throws ProtocolException {
        if (!isCaller(peer -> peer.role() == Node.Role.METASERVER)) {
            throw new ProtocolException("only metaservers may touch the backup");
        }
        call(stream, backup.disk(), backup.kind(), "", backup.request().getTimeoutMillis(), backup);
    }

    @Override
    public void body(ByteBuf piece, boolean last) {
        if (deaf) {
            return;
        }
        heardNanos = System.nanoTime();
        WriteStream stream = receiving;
        if (stream != null) {
            stream.data(piece);
        }
    }

    @Override
    public void pause() {
        unconfirmed.forEach(WriteStream::confirmOpened);
        unconfirmed.clear();
    }

    @Override
    public void closed(String why) {
        closed = true;
        streams.values().forEach(ServerStream::cancel);
        service.lanes().removeOwner(number);
    }

    /** @param head null for none */
    void send(int stream, FrameType type, @Nullable MessageLite head) {
        if (closed) {
            return;
        }
        OutboundFrame frame = head == null
                ? OutboundFrame.of(ChunkTransport.ALLOCATOR, type, stream)
                : OutboundFrame.of(ChunkTransport.ALLOCATOR, type, stream, head);
        channel.writeAndFlush(frame, channel.voidPromise());
    }

    /** @param taken called when the kernel has the bytes, or never will */
    void send(OutboundFrame frame, boolean flush, Runnable taken) {
        var written = flush ? channel.writeAndFlush(frame) : channel.write(frame);
        written.addListener(done -> taken.run());
    }
}
