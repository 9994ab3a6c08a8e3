package io.coffer.common.rpc;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.X509ExtendedTrustManager;

/** Secures each connection of one side of the chunk transport as a {@link NodeConnection}. Thread-safe. */
public final class ChunkTls {
    private final Supplier<NodeConnection> connections;
    private final Function<X509ExtendedTrustManager, SslContext> contexts;

    ChunkTls(Supplier<NodeConnection> connections, Function<X509ExtendedTrustManager, SslContext> contexts) {
        this.connections = connections;
        this.contexts = contexts;
    }

    /** Makes the handler of a server's channel. */
    public SslHandler newHandler(Channel channel) {
        return newHandler(channel, context -> context.newHandler(channel.alloc()));
    }

    /** Makes the handler of a client's channel, which verifies the server's host name. */
    public SslHandler newHandler(Channel channel, String host, int port) {
        return newHandler(channel, context -> context.newHandler(channel.alloc(), host, port));
    }

    private SslHandler newHandler(Channel channel, Function<SslContext, SslHandler> handlers) {
        NodeConnection connection = connections.get();
        connection.carriedBy(channel);
        SslContext context = contexts.apply(connection.trustManager());
        try {
            return handlers.apply(context);
        } finally {
            // The handler's engine holds the context from here on.
            ReferenceCountUtil.release(context);
        }
    }
}
