package io.coffer.common.rpc;

import io.grpc.ChannelCredentials;
import io.grpc.ServerCredentials;
import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.InternalNettyChannelCredentials;
import io.grpc.netty.InternalNettyServerCredentials;
import io.grpc.netty.InternalProtocolNegotiator;
import io.grpc.netty.InternalProtocolNegotiators;
import io.grpc.netty.NettySslContextChannelCredentials;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerAdapter;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.SslContext;
import io.netty.util.AsciiString;
import io.netty.util.ReferenceCountUtil;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.X509ExtendedTrustManager;

/** Secures each connection of a gRPC server or channel as a {@link NodeConnection}. Thread-safe. */
final class GrpcTls implements InternalProtocolNegotiator.ProtocolNegotiator {
    private static final AsciiString SCHEME = AsciiString.of("https");
    private static final int HTTPS_PORT = 443;

    private final Supplier<NodeConnection> connections;
    private final Function<X509ExtendedTrustManager, SslContext> contexts;

    GrpcTls(Supplier<NodeConnection> connections, Function<X509ExtendedTrustManager, SslContext> contexts) {
        this.connections = connections;
        this.contexts = contexts;
    }

    ServerCredentials forServer() {
        return InternalNettyServerCredentials.create(this);
    }

    ChannelCredentials forChannel() {
        return InternalNettyChannelCredentials.create(new InternalProtocolNegotiator.ClientFactory() {
            @Override
            public InternalProtocolNegotiator.ProtocolNegotiator newNegotiator() {
                return GrpcTls.this;
            }

            @Override
            public int getDefaultPort() {
                return HTTPS_PORT;
            }
        });
    }

    @Override
    public AsciiString scheme() {
        return SCHEME;
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler http2) {
        return new ChannelHandlerAdapter() {
            @Override
            public void handlerAdded(ChannelHandlerContext context) {
                NodeConnection connection = connections.get();
                connection.carriedBy(context.channel());
                SslContext tls = contexts.apply(connection.trustManager());
                context.channel().closeFuture().addListener(_ -> ReferenceCountUtil.release(tls));
                if (tls.isClient()) {
                    // Calls are repeated and lasting streams opened again, so it need not wait for them.
                    connection.retireBy(connection::cut);
                }
                context.pipeline().replace(this, null, negotiator(tls).newHandler(http2));
            }
        };
    }

    private static InternalProtocolNegotiator.ProtocolNegotiator negotiator(SslContext tls) {
        return tls.isClient()
                ? InternalNettyChannelCredentials.toNegotiator(NettySslContextChannelCredentials.create(tls))
                        .newNegotiator()
                : InternalProtocolNegotiators.serverTls(tls);
    }

    @Override
    public void close() {}
}
