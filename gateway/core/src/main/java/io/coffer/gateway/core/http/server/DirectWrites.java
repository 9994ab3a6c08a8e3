package io.coffer.gateway.core.http.server;

import io.coffer.common.io.Descriptors;
import io.netty.channel.Channel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.unix.FileDescriptor;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a request's thread write to the socket directly, bypassing the event loop. The bytes that it has just verified are still in
 * its processor's cache, and no other thread has to be woken (decision 0085). The caller ensures that the event loop has nothing
 * left to send. Thread-safe.
 *
 * <p>It uses its own file descriptor, because Netty may close the original at any moment and the number may then belong to another
 * client.
 */
final class DirectWrites {
    private static final Logger LOG = LoggerFactory.getLogger(DirectWrites.class);

    /** Guarded by this, so that it is never closed during a write. */
    private final FileDescriptor socket;

    private final IntConsumer sent;

    private DirectWrites(FileDescriptor socket, IntConsumer sent) {
        this.socket = socket;
        this.sent = sent;
    }

    /**
     * Must be called on the channel's event loop. The result is closed together with the channel.
     *
     * @param sent receives the number of bytes of each write
     * @return null if all bytes must go through the event loop, as with TLS
     */
    static @Nullable DirectWrites open(Channel channel, IntConsumer sent) {
        if (!(channel instanceof EpollSocketChannel epoll)
                || !channel.isOpen()
                || channel.pipeline().get(SslHandler.class) != null) {
            return null;
        }
        try {
            DirectWrites writes = new DirectWrites(
                    new FileDescriptor(Descriptors.duplicate(epoll.fd().intValue())), sent);
            channel.closeFuture().addListener(_ -> writes.close());
            return writes;
        } catch (IOException e) {
            LOG.debug(
                    "direct writes to {} are unavailable, so the event loop sends everything: {}",
                    channel.remoteAddress(),
                    e.getMessage());
            return null;
        }
    }

    /**
     * Sends as much of a direct buffer as the socket takes at once, and moves the buffer's position past it. Never waits for the client.
     *
     * @throws IOException if the connection has ended
     */
    synchronized void write(ByteBuffer bytes) throws IOException {
        if (!socket.isOpen()) {
            throw new IOException("the connection is closed");
        }
        int taken = socket.write(bytes, bytes.position(), bytes.limit());
        bytes.position(bytes.position() + taken);
        sent.accept(taken);
    }

    private synchronized void close() throws IOException {
        socket.close();
    }
}
