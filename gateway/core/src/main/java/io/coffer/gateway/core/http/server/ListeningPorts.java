package io.coffer.gateway.core.http.server;

import io.coffer.common.net.EventLoops;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ServerChannelRecvByteBufAllocator;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.unix.Socket;
import io.netty.channel.unix.UnixChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The listening sockets of the servers on one group of loops. A socket can outlive its server and go to the next one, in this process or in its successor.
 * Connections wait in the kernel's queue meanwhile, whereas an SDK gives up after 0.15 seconds of refused ones. Thread-safe.
 */
public final class ListeningPorts {
    private static final Logger LOG = LoggerFactory.getLogger(ListeningPorts.class);

    /** The ports for the clients of this process's gateway. */
    public static final ListeningPorts CLIENTS = new ListeningPorts(EventLoops.CLIENTS);

    /** Linux's default limit, which holds a burst of connections. */
    private static final int BACKLOG = 4096;

    /**
     * For each round of the event loop, which is long while it serves many transfers. With Netty's 16, the last connections of a burst would wait for
     * longer than the SDKs allow for a TLS handshake.
     */
    private static final int ACCEPTS_AT_ONCE = 256;

    private final EventLoops loops;

    // The sockets by their names, guarded by this.
    private final Map<String, Listener> served = new HashMap<>();
    private final Map<String, Listener> waiting = new HashMap<>();
    private final Map<String, Integer> inherited = new HashMap<>();
    private boolean keeping;

    private ListeningPorts(EventLoops loops) {
        this.loops = loops;
    }

    static ListeningPorts on(EventLoops loops) {
        return loops == EventLoops.CLIENTS ? CLIENTS : new ListeningPorts(loops);
    }

    /** One listening socket, which gives its connections to the present server. */
    final class Listener {
        private final Channel channel;
        private final String name;
        private volatile Consumer<Channel> server;

        /** @param descriptor a socket that listens at the address already; null to open one */
        private Listener(InetSocketAddress address, @Nullable Integer descriptor, Consumer<Channel> first)
                throws IOException {
            this.server = first;
            ServerBootstrap bootstrap = new ServerBootstrap()
                    .group(loops.group())
                    .option(ChannelOption.SO_BACKLOG, BACKLOG)
                    .option(ChannelOption.SO_REUSEADDR, true)
                    .option(
                            ChannelOption.RECVBUF_ALLOCATOR,
                            new ServerChannelRecvByteBufAllocator().maxMessagesPerRead(ACCEPTS_AT_ONCE))
                    .childHandler(new ChannelInitializer<>() {
                        @Override
                        protected void initChannel(Channel accepted) {
                            server.accept(accepted);
                        }
                    });
            ChannelFuture opened = descriptor == null
                    ? bootstrap.channel(loops.transport().server()).bind(address)
                    : bootstrap
                            .channelFactory(() -> new EpollServerSocketChannel(descriptor))
                            .register();
            if (!opened.awaitUninterruptibly().isSuccess()) {
                throw new IOException(
                        "can't listen on " + address + ": " + opened.cause().getMessage(), opened.cause());
            }
            this.channel = opened.channel();
            this.name =
                    name(new InetSocketAddress(address.getAddress(), address().getPort()));
        }

        InetSocketAddress address() {
            return (InetSocketAddress) channel.localAddress();
        }

        /** Takes no further connection. The socket is closed, unless it is {@linkplain #keep kept}. */
        void release() {
            synchronized (ListeningPorts.this) {
                served.remove(name);
                if (keeping) {
                    // From another thread this would take effect later, and the closing server would get a further
                    // connection.
                    channel.eventLoop()
                            .submit(() -> channel.config().setAutoRead(false))
                            .awaitUninterruptibly();
                    waiting.put(name, this);
                } else {
                    close();
                }
            }
        }

        private void close() {
            channel.close().awaitUninterruptibly();
        }
    }

    /** A name without a colon, which systemd uses as a separator. */
    private static String name(InetSocketAddress address) {
        String host = address.isUnresolved()
                ? address.getHostString()
                : address.getAddress().getHostAddress();
        return host.replace(':', '-') + "/" + address.getPort();
    }

    /** Gives the connections at an address to a server, beginning with those that wait. */
    synchronized Listener open(InetSocketAddress address, Consumer<Channel> server) throws IOException {
        Listener listener = prepare(address) ? waiting.remove(name(address)) : null;
        if (listener == null) {
            listener = new Listener(address, inherited.remove(name(address)), server);
        } else {
            listener.server = server;
            listener.channel.config().setAutoRead(true);
        }
        served.put(listener.name, listener);
        return listener;
    }

    /** Returns whether a socket at this address waits for a server. Inherited ones at other addresses with the same port are in the way, and are closed. */
    public synchronized boolean prepare(InetSocketAddress address) {
        String name = name(address);
        if (waiting.containsKey(name) || inherited.containsKey(name)) {
            return true;
        }
        List.copyOf(inherited.keySet()).stream()
                .filter(other -> other.endsWith("/" + address.getPort()))
                .forEach(this::closeInherited);
        return false;
    }

    /** Until {@link #closeUnused}, a server that is closed leaves its sockets open for the next one. */
    public synchronized void keep() {
        keeping = true;
    }

    /** Closes the kept and inherited sockets that no server has taken. */
    public synchronized void closeUnused() {
        keeping = false;
        waiting.values().forEach(Listener::close);
        waiting.clear();
        List.copyOf(inherited.keySet()).forEach(this::closeInherited);
    }

    private void closeInherited(String name) {
        Socket socket = new Socket(Objects.requireNonNull(inherited.remove(name)));
        try {
            // Unlike closing, this frees the port even if the service manager still has its copy.
            socket.shutdown();
            socket.close();
        } catch (IOException e) {
            LOG.warn("cannot close the port {} of the previous process: {}", name, e.getMessage());
        }
    }

    /** The file descriptors of the sockets in use, by the names under which a successor can {@link #inherit} them. Only epoll has such. */
    public synchronized Map<String, Integer> descriptors() {
        Map<String, Integer> all = new HashMap<>();
        served.forEach((name, listener) -> {
            if (listener.channel instanceof UnixChannel unix) {
                all.put(name, unix.fd().intValue());
            }
        });
        return all;
    }

    /** Takes over the {@link #descriptors} of the previous process. */
    public synchronized void inherit(Map<String, Integer> descriptors) {
        if (Epoll.isAvailable()) {
            inherited.putAll(descriptors);
        }
    }
}
