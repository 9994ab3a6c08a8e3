package io.coffer.common.chunk.wire;

import static com.google.common.base.Verify.verify;

import io.coffer.common.io.Descriptors;
import io.coffer.common.rpc.NodeConnection;
import io.netty.channel.Channel;
import io.netty.channel.IoEvent;
import io.netty.channel.IoEventLoop;
import io.netty.channel.IoRegistration;
import io.netty.channel.epoll.EpollIoEvent;
import io.netty.channel.epoll.EpollIoHandle;
import io.netty.channel.epoll.EpollIoOps;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.unix.FileDescriptor;
import io.netty.channel.unix.Socket;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslHandler;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A lane whose users read and write the socket on their own threads. An event loop only reports that the socket is ready.
 *
 * <p>Invariant: the socket is used only under the lock and while the lane is open, and only with direct buffers, whose addresses go to
 * native code.
 */
public final class SocketLane implements Lane, EpollIoHandle {
    private static final Logger LOG = LoggerFactory.getLogger(SocketLane.class);

    private static final int SOL_SOCKET = 1;
    private static final int SO_RCVLOWAT = 18;

    private final CompletableFuture<Void> closed = new CompletableFuture<>();

    /**
     * The lane's socket, whose descriptor number may be reused as soon as it is closed. Guarded by this, as are the
     * fields below.
     */
    private final Socket socket;

    private @Nullable IoRegistration registration;
    private @Nullable CompletableFuture<Void> ready;
    private int readyBytes = 1;

    private SocketLane(Socket socket) {
        this.socket = socket;
    }

    /** Whether such channels can become lanes. That needs the native libraries for epoll and TLS. */
    public static boolean suits(Channel channel) {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        return channel instanceof EpollSocketChannel
                && (tls == null || tls.engine() instanceof ReferenceCountedOpenSslEngine);
    }

    /**
     * Takes over a channel's socket, on its event loop. The channel reads nothing more, but can write until it is {@linkplain #retire retired}.
     *
     * @param plain whether to leave the channel's TLS session behind
     */
    public static Lane takeOver(Channel channel, boolean plain) throws IOException {
        if (!(channel instanceof EpollSocketChannel epoll) || !channel.isActive()) {
            throw new ClosedChannelException();
        }
        // Without lingering, a close reaches even a peer that has stopped reading.
        epoll.config().setAutoRead(false).setKeepAlive(true).setSoLinger(0);
        LaneBuffers.size(epoll, Distance.of(channel).isPositive());
        SocketLane lane =
                new SocketLane(new Socket(Descriptors.duplicate(epoll.fd().intValue())));
        lane.watch(((IoEventLoop) channel.eventLoop()).register(lane).getNow());
        NodeConnection connection = NodeConnection.of(channel);
        if (connection != null) {
            connection.carriedBy(lane::close, lane.closed());
        }
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        return tls == null || plain ? lane : new TlsLane(lane, tls.engine(), Objects.requireNonNull(connection));
    }

    /** Closes a channel that was taken over, without telling its peer. */
    public static void retire(Channel channel) {
        channel.eventLoop().execute(() -> {
            if (channel.pipeline().get(SslHandler.class) != null) {
                channel.pipeline().remove(SslHandler.class);
            }
            channel.close();
        });
    }

    private synchronized void watch(@Nullable IoRegistration made) throws IOException {
        registration = made;
        try {
            requireOpen().submit(EpollIoOps.EPOLLRDHUP);
        } catch (IOException | UncheckedIOException e) {
            close();
            unregistered();
            throw new IOException("the lane's socket cannot be watched", e);
        }
    }

    private IoRegistration requireOpen() throws IOException {
        if (registration == null) {
            throw new IOException("the lane is closed");
        }
        return registration;
    }

    @Override
    public synchronized void read(ByteBuffer target) throws IOException {
        requireOpen();
        verify(target.isDirect(), "a lane needs a direct buffer");
        int bytes = socket.recv(target, target.position(), target.limit());
        if (bytes < 0) {
            throw new EOFException("the peer has closed the lane");
        }
        target.position(target.position() + bytes);
    }

    @Override
    public synchronized boolean write(ByteBuffer source) throws IOException {
        requireOpen();
        verify(source.isDirect(), "a lane needs a direct buffer");
        source.position(source.position() + socket.send(source, source.position(), source.limit()));
        return !source.hasRemaining();
    }

    @Override
    public CompletableFuture<Void> readable(int bytes) {
        return when(EpollIoOps.EPOLLIN, bytes);
    }

    @Override
    public CompletableFuture<Void> writable() {
        return when(EpollIoOps.EPOLLOUT, 1);
    }

    private CompletableFuture<Void> when(EpollIoOps event, int bytes) {
        try {
            return expect(event, bytes);
        } catch (IOException | UncheckedIOException e) {
            LOG.debug("waiting on a lane failed", e);
            close();
            return closed;
        }
    }

    private synchronized CompletableFuture<Void> expect(EpollIoOps event, int bytes) throws IOException {
        IoRegistration open = requireOpen();
        if (ready != null) {
            throw new IOException("two requests use one lane");
        }
        if (bytes != readyBytes) {
            socket.setIntOpt(SOL_SOCKET, SO_RCVLOWAT, bytes);
            readyBytes = bytes;
        }
        open.submit(event.with(EpollIoOps.EPOLLRDHUP));
        ready = new CompletableFuture<>();
        return ready;
    }

    @Override
    public void handle(IoRegistration watched, IoEvent event) {
        EpollIoOps happened = ((EpollIoEvent) event).ops();
        if (happened.contains(EpollIoOps.EPOLLRDHUP) || happened.contains(EpollIoOps.EPOLLERR)) {
            close();
        } else {
            endWait();
        }
    }

    private void endWait() {
        CompletableFuture<Void> awaited;
        synchronized (this) {
            awaited = ready;
            ready = null;
            if (registration != null) {
                registration.submit(EpollIoOps.EPOLLRDHUP);
            }
        }
        if (awaited != null) {
            awaited.complete(null);
        }
    }

    @Override
    public FileDescriptor fd() {
        return socket;
    }

    @Override
    public CompletableFuture<Void> closed() {
        return closed;
    }

    @Override
    public void close() {
        synchronized (this) {
            if (registration != null) {
                registration.cancel();
                registration = null;
            }
        }
        closed.complete(null);
        endWait();
    }

    /** The socket is closed only now, so that the event loop never takes its events for those of a new socket with the same number. */
    @Override
    public synchronized void unregistered() {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.debug("a lane's socket could not be closed", e);
        }
    }
}
