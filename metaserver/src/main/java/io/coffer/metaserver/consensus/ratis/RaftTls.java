package io.coffer.metaserver.consensus.ratis;

import io.coffer.common.cluster.Node;
import io.coffer.common.rpc.ClusterTls;
import io.coffer.common.rpc.NodeConnection;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.TrustManager;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.grpc.GrpcUtil;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBuf;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBufAllocator;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelDuplexHandler;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelPromise;
import org.apache.ratis.thirdparty.io.netty.channel.SingleThreadEventLoop;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.ApplicationProtocolNegotiator;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslHandler;
import org.apache.ratis.thirdparty.io.netty.util.ReferenceCountUtil;
import org.apache.ratis.thirdparty.io.netty.util.internal.ThreadExecutorMap;

/**
 * Secures each connection between metaservers on Ratis' own Netty as a {@link NodeConnection}. Ratis hides the channels of its clients, so the channel
 * of an engine is looked up afterwards. An engine must therefore be made on its channel's event loop, and be added to the channel at once. Thread-safe.
 */
final class RaftTls extends SslContext {
    private static final Set<Node.Role> PEERS = Set.of(Node.Role.METASERVER);

    private final ClusterTls tls;
    private final Supplier<NodeConnection> connections;
    private final Function<GrpcTlsConfig, SslContext> contexts;

    /** Has the same settings as the contexts of the connections, and secures none. */
    private final SslContext model;

    private RaftTls(ClusterTls tls, Function<GrpcTlsConfig, SslContext> contexts) {
        this.tls = tls;
        this.connections = tls.newConnections(PEERS);
        this.contexts = contexts;
        this.model = contexts.apply(config(tls));
    }

    static SslContext accepting(ClusterTls tls) {
        return new RaftTls(tls, GrpcUtil::buildSslContextForServer);
    }

    static SslContext calling(ClusterTls tls) {
        return new RaftTls(tls, GrpcUtil::buildSslContextForClient);
    }

    /** Mutual TLS that accepts only metaservers. */
    static GrpcTlsConfig config(ClusterTls tls) {
        return config(tls, tls.trustManager(PEERS));
    }

    private static GrpcTlsConfig config(ClusterTls tls, TrustManager trust) {
        return new GrpcTlsConfig(tls.keyManager(), trust, true);
    }

    @Override
    public SSLEngine newEngine(ByteBufAllocator allocator) {
        return newEngine(context -> context.newEngine(allocator));
    }

    @Override
    public SSLEngine newEngine(ByteBufAllocator allocator, String host, int port) {
        return newEngine(context -> context.newEngine(allocator, host, port));
    }

    private SSLEngine newEngine(Function<SslContext, SSLEngine> engines) {
        if (!(ThreadExecutorMap.currentExecutor() instanceof SingleThreadEventLoop loop)) {
            throw new IllegalStateException("a TLS engine must be made on the event loop of its channel");
        }
        NodeConnection connection = connections.get();
        if (isClient()) {
            // Raft sends again whatever was not answered.
            connection.retireBy(connection::cut);
        }
        SslContext context = contexts.apply(config(tls, connection.trustManager()));
        SSLEngine engine = engines.apply(context);
        // The engine holds the context from here on.
        ReferenceCountUtil.release(context);
        loop.execute(() -> attach(connection, engine, loop));
        return engine;
    }

    private static void attach(NodeConnection connection, SSLEngine engine, SingleThreadEventLoop loop) {
        CompletableFuture<Void> closed = new CompletableFuture<>();
        for (Iterator<Channel> channels = loop.registeredChannelsIterator(); channels.hasNext(); ) {
            Channel channel = channels.next();
            SslHandler handler = channel.pipeline().get(SslHandler.class);
            if (handler != null && engine.equals(handler.engine())) {
                // A close from here passes over the handlers of HTTP/2 and TLS, which would wait for the peer.
                ChannelHandlerContext belowTls = channel.pipeline().context(handler);
                channel.closeFuture().addListener(_ -> closed.complete(null));
                connection.carriedBy(belowTls::close, closed);
                channel.pipeline().addFirst(new TrafficCounter(connection));
                return;
            }
        }
        // The channel is closed already.
        engine.closeOutbound();
        closed.complete(null);
        connection.carriedBy(() -> {}, closed);
    }

    /** Reports the bytes of both directions of a channel to its connection. */
    private static final class TrafficCounter extends ChannelDuplexHandler {
        private final NodeConnection connection;

        TrafficCounter(NodeConnection connection) {
            this.connection = connection;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            count(message);
            context.fireChannelRead(message);
        }

        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
            count(message);
            context.write(message, promise);
        }

        private void count(Object message) {
            if (message instanceof ByteBuf bytes) {
                connection.carried(bytes.readableBytes());
            }
        }
    }

    @Override
    public boolean isClient() {
        return model.isClient();
    }

    @Override
    public List<String> cipherSuites() {
        return model.cipherSuites();
    }

    @Override
    @SuppressWarnings("deprecation") // gRPC requires it of a context.
    public ApplicationProtocolNegotiator applicationProtocolNegotiator() {
        return model.applicationProtocolNegotiator();
    }

    @Override
    public SSLSessionContext sessionContext() {
        return model.sessionContext();
    }
}
