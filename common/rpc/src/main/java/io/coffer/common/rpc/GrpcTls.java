package io.coffer.common.rpc;

import io.grpc.ChannelCredentials;
import io.grpc.ServerCredentials;
import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.InternalNettyChannelCredentials;
import io.grpc.netty.InternalNettyServerCredentials;
import io.grpc.netty.InternalProtocolNegotiator;
import io.grpc.netty.NettySslContextChannelCredentials;
import io.grpc.netty.NettySslContextServerCredentials;
import io.netty.channel.Channel;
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
final class GrpcTls {
    private static final AsciiString SCHEME = AsciiString.of("https");
    private static final int HTTPS_PORT = 443;

    private final Supplier<NodeConnection> connections;
    private final Function<X509ExtendedTrustManager, SslContext> contexts;

    GrpcTls(Supplier<NodeConnection> connections, Function<X509ExtendedTrustManager, SslContext> contexts) {
        this.connections = connections;
        this.contexts = contexts;
    }

    /** Certificates are checked on the server's executor, so that unknown callers cannot occupy the event loops with them. */
    ServerCredentials forServer() {
        InternalProtocolNegotiator.ServerFactory factory = executors -> new Negotiator(
                tls -> InternalNettyServerCredentials.toNegotiator(NettySslContextServerCredentials.create(tls))
                        .newNegotiator(executors));
        return InternalNettyServerCredentials.create(factory);
    }

    ChannelCredentials forChannel() {
        return InternalNettyChannelCredentials.create(new InternalProtocolNegotiator.ClientFactory() {
            @Override
            public InternalProtocolNegotiator.ProtocolNegotiator newNegotiator() {
                return new Negotiator(tls -> InternalNettyChannelCredentials.toNegotiator(
                                NettySslContextChannelCredentials.create(tls))
                        .newNegotiator());
            }

            @Override
            public int getDefaultPort() {
                return HTTPS_PORT;
            }
        });
    }

    /** Hands each connection to a negotiator of gRPC that has the connection's own context. */
    private final class Negotiator implements InternalProtocolNegotiator.ProtocolNegotiator {
        private final Function<SslContext, InternalProtocolNegotiator.ProtocolNegotiator> negotiators;

        Negotiator(Function<SslContext, InternalProtocolNegotiator.ProtocolNegotiator> negotiators) {
            this.negotiators = negotiators;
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
                    context.pipeline()
                            .replace(this, null, negotiatorOf(context.channel()).newHandler(http2));
                }
            };
        }

        private InternalProtocolNegotiator.ProtocolNegotiator negotiatorOf(Channel channel) {
            NodeConnection connection = connections.get();
            connection.carriedBy(channel);
            SslContext tls = contexts.apply(connection.trustManager());
            channel.closeFuture().addListener(_ -> ReferenceCountUtil.release(tls));
            if (tls.isClient()) {
                // Calls are retried and long-lived streams are reopened, so the connection can close at once.
                connection.retireBy(connection::cut);
            }
            InternalProtocolNegotiator.ProtocolNegotiator negotiator = negotiators.apply(tls);
            channel.closeFuture().addListener(_ -> negotiator.close());
            return negotiator;
        }

        @Override
        public void close() {}
    }
}
