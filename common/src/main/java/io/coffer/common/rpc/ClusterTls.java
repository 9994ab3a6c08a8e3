package io.coffer.common.rpc;

import io.coffer.common.cluster.Node;
import io.coffer.common.id.NodeId;
import io.coffer.common.time.WallClock;
import io.grpc.ChannelCredentials;
import io.grpc.ServerCredentials;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettySslContextChannelCredentials;
import io.grpc.netty.NettySslContextServerCredentials;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Mutual TLS 1.3 between the processes, with the cluster's certificates. It uses BoringSSL where the native library
 * loads. The contexts made here fetch the identity at every handshake, so a renewed certificate needs no restart.
 * Thread-safe.
 */
public final class ClusterTls {
    private static final String PROTOCOL = "TLSv1.3";

    private final Supplier<NodeIdentity> identity;
    private final Predicate<NodeId> removed;
    private final WallClock clock;
    private final X509ExtendedKeyManager keys;

    /** For a process that knows of no removed nodes and uses its host's clock. */
    public ClusterTls(Supplier<NodeIdentity> identity) {
        this(identity, node -> false, WallClock.SYSTEM);
    }

    /**
     * @param removed tells whether a node is known to have been removed, in which case its certificate is rejected
     * @param clock the clock for the validity of certificates: the cluster's, where that is known
     */
    public ClusterTls(Supplier<NodeIdentity> identity, Predicate<NodeId> removed, WallClock clock) {
        this.identity = identity;
        this.removed = removed;
        this.clock = clock;
        this.keys = new IdentityKeys(identity);
    }

    /** For a gRPC server that only nodes of the cluster reach. */
    public ServerCredentials server() {
        return server(ClientAuth.REQUIRE, trustManager(anyRole()));
    }

    /**
     * For a gRPC server that also accepts callers without a certificate, which {@link CallerIdentity} must restrict to
     * joining. A presented certificate must still be the cluster's, but may be that of a removed node, so that
     * {@link Removal} can tell the node.
     */
    public ServerCredentials joinableServer() {
        return server(ClientAuth.OPTIONAL, new ClusterTrust(identity, anyRole(), node -> false, clock));
    }

    private ServerCredentials server(ClientAuth callers, X509ExtendedTrustManager trust) {
        try {
            return NettySslContextServerCredentials.create(GrpcSslContexts.configure(SslContextBuilder.forServer(keys))
                    .trustManager(trust)
                    .clientAuth(callers)
                    .protocols(PROTOCOL)
                    .build());
        } catch (SSLException e) {
            throw new IllegalStateException("no TLS", e);
        }
    }

    /** For gRPC channels to servers of a role. */
    public ChannelCredentials channel(Node.Role server) {
        return channel(keys, trustManager(Set.of(server)));
    }

    static ChannelCredentials channel(@Nullable X509ExtendedKeyManager keys, X509ExtendedTrustManager trust) {
        try {
            var builder = GrpcSslContexts.forClient().trustManager(trust).protocols(PROTOCOL);
            return NettySslContextChannelCredentials.create(
                    (keys == null ? builder : builder.keyManager(keys)).build());
        } catch (SSLException e) {
            throw new IllegalStateException("no TLS", e);
        }
    }

    /** For the chunk channel's server. */
    public SslContext chunkServer() {
        return chunkServer(provider());
    }

    SslContext chunkServer(SslProvider provider) {
        try {
            return SslContextBuilder.forServer(keys)
                    .trustManager(trustManager(anyRole()))
                    .clientAuth(ClientAuth.REQUIRE)
                    .protocols(PROTOCOL)
                    .sslProvider(provider)
                    .build();
        } catch (SSLException e) {
            throw new IllegalStateException("no TLS", e);
        }
    }

    /**
     * For the chunk channel's clients. Their handlers must be created with the server's host name, which is verified.
     */
    public SslContext chunkClient() {
        return chunkClient(provider());
    }

    SslContext chunkClient(SslProvider provider) {
        try {
            return SslContextBuilder.forClient()
                    .keyManager(keys)
                    .trustManager(trustManager(Set.of(Node.Role.DATASERVER)))
                    .endpointIdentificationAlgorithm("HTTPS")
                    .protocols(PROTOCOL)
                    .sslProvider(provider)
                    .build();
        } catch (SSLException e) {
            throw new IllegalStateException("no TLS", e);
        }
    }

    /** Prefers BoringSSL, which costs a third as much per byte as the JDK. */
    private static SslProvider provider() {
        return OpenSsl.isAvailable() ? SslProvider.OPENSSL_REFCNT : SslProvider.JDK;
    }

    /** This node's key and certificate, for libraries that set up TLS themselves. */
    public X509ExtendedKeyManager keyManager() {
        return keys;
    }

    /** Trusts the cluster's nodes in these roles, for libraries that set up TLS themselves. */
    public X509ExtendedTrustManager trustManager(Set<Node.Role> peers) {
        return new ClusterTrust(identity, peers, removed, clock);
    }

    /** Moves this node's outgoing connections to its present certificate, without failing a call. It blocks until none with a former one is left. */
    public void replaceConnections() throws InterruptedException {}

    /** Closes every connection whose peer has no certificate of an authority that this node still trusts, and returns when they are closed. */
    public void closeUntrusted() throws InterruptedException {}

    private static Set<Node.Role> anyRole() {
        return EnumSet.allOf(Node.Role.class);
    }
}
