package io.coffer.dataserver.rpc;

import io.coffer.common.chunk.wire.ChunkTransport;
import io.coffer.common.chunk.wire.FrameDecoder;
import io.coffer.common.chunk.wire.FrameEncoder;
import io.coffer.common.chunk.wire.FrameType;
import io.coffer.common.concurrent.Threads;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.net.EventLoops;
import io.coffer.common.rpc.ChunkTls;
import io.coffer.dataserver.chunk.LocalChunkStore;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves this node's chunks to the other processes. See docs/internals/chunk-transport.md. */
public final class ChunkServer implements AutoCloseable, Measured {
    private static final Logger LOG = LoggerFactory.getLogger(ChunkServer.class);
    private static final int BACKLOG = 1024;
    private static final int FLUSHES_TOGETHER = 64;

    /** Beside the bytes of reads, which have a bound of their own. */
    private static final int MAX_ANSWER_BYTES = 4 << 20;

    private static final long HANDSHAKE_MILLIS = 5000;
    private static final long POLL_MILLIS = 10;

    private final ChunkService service;
    private final Set<ServerConnection> connections = ConcurrentHashMap.newKeySet();

    /** The channels of all connections. One that is accepted during the shutdown is closed too. */
    private final ChannelGroup channels = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);

    private final Channel listening;
    private volatile Set<NodeId> dismissed = Set.of();

    private ChunkServer(ChunkService service, InetSocketAddress address, @Nullable ChunkTls tls) throws IOException {
        this.service = service;
        MetricSet metrics = service.metrics();
        metrics.gauge("coffer.chunks.connections", "Connections of callers", connections::size);
        metrics.gauge("coffer.chunks.streams", "Requests in progress", service.streams()::used);
        metrics.gauge("coffer.chunks.write.budget.used.bytes", "Memory reserved for writes", service.writing()::used);
        metrics.gauge(
                "coffer.chunks.write.budget.bytes", "The limit of memory for writes", service.options()::writeBytes);
        metrics.gauge(
                "coffer.chunks.read.budget.used.bytes",
                "Bytes read that are on their way to callers",
                service.reading()::used);
        metrics.gauge("coffer.chunks.read.budget.bytes", "The limit of memory for reads", service.options()::readBytes);
        boolean bound = false;
        int answers = Math.toIntExact(service.options().readBytesPerConnection() + MAX_ANSWER_BYTES);
        try {
            var binding = new ServerBootstrap()
                    .group(EventLoops.CHUNKS.group())
                    .channel(EventLoops.CHUNKS.transport().server())
                    .option(ChannelOption.SO_BACKLOG, BACKLOG)
                    .option(ChannelOption.SO_REUSEADDR, true)
                    .childOption(ChannelOption.TCP_NODELAY, true)
                    .childOption(ChannelOption.ALLOCATOR, ChunkTransport.ALLOCATOR)
                    .childOption(ChannelOption.RECVBUF_ALLOCATOR, ChunkTransport.readSizes())
                    .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, new WriteBufferWaterMark(answers / 2, answers))
                    .childHandler(new Setup(tls))
                    .bind(address)
                    .awaitUninterruptibly();
            if (!binding.isSuccess()) {
                throw new IOException(
                        "can't listen on " + address + ": " + binding.cause().getMessage(), binding.cause());
            }
            listening = binding.channel();
            bound = true;
        } finally {
            if (!bound) {
                service.threads().close();
            }
        }
    }

    /**
     * Listens.
     *
     * @param tls null for none, which is for tests
     */
    public static ChunkServer start(
            LocalChunkStore store,
            ClusterId cluster,
            NodeId node,
            InetSocketAddress address,
            @Nullable ChunkTls tls,
            ChunkServerOptions options)
            throws IOException {
        return new ChunkServer(ChunkService.of(store, cluster, node, options, Threads.PLATFORM), address, tls);
    }

    private final class Setup extends ChannelInitializer<Channel> {
        private final @Nullable ChunkTls tls;

        Setup(@Nullable ChunkTls tls) {
            this.tls = tls;
        }

        @Override
        protected void initChannel(Channel channel) {
            if (connections.size() >= service.options().maxConnections()) {
                LOG.warn("connection from {} refused: too many connections", channel.remoteAddress());
                channel.close();
                return;
            }
            ServerConnection connection = new ServerConnection(channel, service, node -> dismissed.contains(node));
            connections.add(connection);
            channels.add(channel);
            if (tls != null) {
                SslHandler handler = tls.newHandler(channel);
                handler.setHandshakeTimeoutMillis(HANDSHAKE_MILLIS);
                channel.pipeline().addLast(handler);
            }
            channel.pipeline()
                    .addLast(
                            new FlushConsolidationHandler(FLUSHES_TOGETHER, true),
                            AnswerBackpressure.INSTANCE,
                            FrameEncoder.INSTANCE,
                            new FrameDecoder(FrameType.Sender.CLIENT, connection));
            connection.watch();
            channel.closeFuture().addListener(done -> connections.remove(connection));
        }
    }

    /** Where it listens. */
    public InetSocketAddress address() {
        return (InetSocketAddress) listening.localAddress();
    }

    @Override
    public MetricSet metrics() {
        return service.metrics();
    }

    /** Closes the connections of these nodes, and takes no more of them: they were removed from the cluster. */
    public synchronized void dismiss(Set<NodeId> removed) {
        if (removed.size() <= dismissed.size()) {
            // They only become more: what is known already, or was known before.
            return;
        }
        dismissed = Set.copyOf(removed);
        connections.forEach(ServerConnection::closeIfDismissed);
    }

    /** Refuses new requests and waits for those under way, but no longer than this. */
    public void drain(Duration patience) throws InterruptedException {
        listening.close().awaitUninterruptibly();
        connections.forEach(ServerConnection::drain);
        long end = System.nanoTime() + patience.toNanos();
        while (service.streams().used() > 0 && System.nanoTime() - end < 0) {
            Thread.sleep(POLL_MILLIS);
        }
    }

    /** Aborts the running requests. */
    @Override
    public void close() {
        listening.close().awaitUninterruptibly();
        EventLoops.CHUNKS.close(channels);
        service.threads().close();
    }
}
