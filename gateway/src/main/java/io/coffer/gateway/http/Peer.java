package io.coffer.gateway.http;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * The client of a connection, behind whatever load balancer has told of it.
 *
 * @param address the socket's peer, or the client that a configured load balancer has named; never taken from a header
 * @param tls the version of TLS that it uses, as policies write it ({@code 1.3}); null when it uses none
 */
public record Peer(InetSocketAddress address, @Nullable String tls) {
    private static final String PROTOCOL = "TLSv";

    /** Of a connection that has sent its first request: nothing of this changes any more. */
    static Peer of(Channel channel) {
        ProxyHeader.Client client = ProxyHeader.client(channel);
        if (client == null) {
            return new Peer((InetSocketAddress) channel.remoteAddress(), tls(channel));
        }
        return new Peer(client.address(), client.tellsTls() ? client.tls() : tls(channel));
    }

    private static @Nullable String tls(Channel channel) {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        return tls == null ? null : version(tls.engine().getSession().getProtocol());
    }

    /** {@code 1.3} of {@code TLSv1.3}. */
    static String version(String protocol) {
        return protocol.startsWith(PROTOCOL) ? protocol.substring(PROTOCOL.length()) : protocol;
    }
}
