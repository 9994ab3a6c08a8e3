package io.coffer.gateway.core.http;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/**
 * Describes the client of a connection. Behind a trusted load balancer, this is the original client.
 *
 * @param address the socket's peer, or the client that a configured load balancer or proxy has named
 * @param tls the TLS version as policies write it ({@code 1.3}); null without TLS, and empty if a proxy has terminated TLS without
 *     naming the version
 * @param certificates the client's chain if one was requested, its own certificate first; the client holds that key, but the issuer
 *     is unchecked
 * @param cipher the cipher suite; empty unless this server terminates the client's TLS
 */
public record ClientInfo(
        InetSocketAddress address, @Nullable String tls, List<X509Certificate> certificates, String cipher) {
    /** The version of TLS of a client of which only the scheme is known. */
    static final String UNKNOWN_TLS = "";

    private static final String PROTOCOL = "TLSv";

    public ClientInfo(InetSocketAddress address, @Nullable String tls, List<X509Certificate> certificates) {
        this(address, tls, certificates, "");
    }

    public ClientInfo(InetSocketAddress address, @Nullable String tls) {
        this(address, tls, List.of());
    }

    /** Whether the client has used HTTPS, to this server or to a proxy that the configuration names. */
    public boolean secure() {
        return tls != null;
    }

    /** Describes a connection after its first request, when these values no longer change. */
    static ClientInfo of(Channel channel) {
        ProxyHeader.Client client = ProxyHeader.client(channel);
        if (client == null) {
            return new ClientInfo(
                    (InetSocketAddress) channel.remoteAddress(), tls(channel), certificates(channel), cipher(channel));
        }
        // Where the load balancer has ended the client's TLS, a certificate on this connection would be the load
        // balancer's own.
        return client.tellsTls()
                ? new ClientInfo(client.address(), client.tls())
                : new ClientInfo(client.address(), tls(channel), certificates(channel), cipher(channel));
    }

    private static List<X509Certificate> certificates(Channel channel) {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        if (tls == null || !tls.engine().getWantClientAuth()) {
            return List.of();
        }
        try {
            return Stream.of(tls.engine().getSession().getPeerCertificates())
                    .map(X509Certificate.class::cast)
                    .toList();
        } catch (SSLPeerUnverifiedException e) {
            return List.of();
        }
    }

    private static String cipher(Channel channel) {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        return tls == null ? "" : tls.engine().getSession().getCipherSuite();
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
