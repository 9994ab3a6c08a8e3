package io.coffer.common.rpc;

import io.coffer.common.cluster.Node;
import io.coffer.common.id.NodeId;
import io.coffer.common.time.WallClock;
import io.grpc.ChannelCredentials;
import io.grpc.ServerCredentials;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettySslContextChannelCredentials;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.time.Duration;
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
 * loads. Every handshake fetches the identity, so a renewed certificate needs no restart. No session is resumed.
 * Thread-safe.
 */
public final class ClusterTls {
    private static final String PROTOCOL = "TLSv1.3";

    /** BoringSSL costs a third as much per byte as the JDK. Its library is loaded here, so that no event loop waits for that. */
    private static final SslProvider PROVIDER = OpenSsl.isAvailable() ? SslProvider.OPENSSL_REFCNT : SslProvider.JDK;

    /**
     * How long the transfers on a replaced connection may delay a renewal. That suffices for an extent of 64 MiB at 110 KiB/s. A transfer that makes
     * no progress ends much sooner, by its own timeout or that of its S3 request.
     */
    public static final Duration TRANSFER_PATIENCE = Duration.ofMinutes(10);

    private final Supplier<NodeIdentity> identity;
    private final Predicate<NodeId> removed;
    private final WallClock clock;
    private final X509ExtendedKeyManager keys;
    final NodeConnections connections;

    /** For a process that knows of no removed nodes and uses its host's clock. */
    public ClusterTls(Supplier<NodeIdentity> identity) {
        this(identity, node -> false, WallClock.SYSTEM);
    }

    /**
     * @param removed tells whether a node is known to have been removed, in which case its certificate is rejected
     * @param clock the clock for the validity of certificates: the cluster's, where that is known
     */
    public ClusterTls(Supplier<NodeIdentity> identity, Predicate<NodeId> removed, WallClock clock) {
        this(identity, removed, clock, new NodeConnections(identity));
    }

    private ClusterTls(
            Supplier<NodeIdentity> identity, Predicate<NodeId> removed, WallClock clock, NodeConnections connections) {
        this.connections = connections;
        this.identity = identity;
        this.removed = removed;
        this.clock = clock;
        this.keys = new IdentityKeys(identity);
    }

    /** Returns a copy with another test for removed nodes. The copy shares this instance's connections. */
    public ClusterTls refusing(Predicate<NodeId> removedNodes) {
        return new ClusterTls(identity, removedNodes, clock, connections);
    }

    /** For a gRPC server that only nodes of the cluster reach. */
    public ServerCredentials server() {
        return server(ClientAuth.REQUIRE, trust(anyRole()));
    }

    /**
     * For a gRPC server that also accepts callers without a certificate, which {@link CallerIdentity} must restrict to
     * joining. A presented certificate must still be the cluster's, but may be that of a removed node, so that
     * {@link Removal} can tell the node.
     */
    public ServerCredentials joinableServer() {
        return server(ClientAuth.OPTIONAL, new ClusterTrust(identity, anyRole(), node -> false, clock));
    }

    private ServerCredentials server(ClientAuth callers, ClusterTrust peers) {
        return new GrpcTls(
                        () -> connections.add(peers),
                        trust -> build(
                                GrpcSslContexts.configure(SslContextBuilder.forServer(keys))
                                        .clientAuth(callers),
                                trust))
                .forServer();
    }

    /** For gRPC channels to servers of a role. */
    public ChannelCredentials channel(Node.Role server) {
        ClusterTrust peers = trust(Set.of(server));
        return new GrpcTls(() -> connections.add(peers), trust -> grpcClient(keys, trust)).forChannel();
    }

    /** Returns the channel credentials for a caller that has not joined the cluster yet. */
    static ChannelCredentials channel(@Nullable X509ExtendedKeyManager keys, X509ExtendedTrustManager trust) {
        return NettySslContextChannelCredentials.create(grpcClient(keys, trust));
    }

    private static SslContext grpcClient(@Nullable X509ExtendedKeyManager keys, X509ExtendedTrustManager trust) {
        SslContextBuilder builder = GrpcSslContexts.forClient();
        return build(keys == null ? builder : builder.keyManager(keys), trust);
    }

    /** For the chunk transport's server. */
    public ChunkTls chunkServer() {
        return chunkServer(PROVIDER);
    }

    ChunkTls chunkServer(SslProvider provider) {
        ClusterTrust peers = trust(anyRole());
        return new ChunkTls(
                () -> connections.add(peers),
                trust -> build(
                        SslContextBuilder.forServer(keys)
                                .clientAuth(ClientAuth.REQUIRE)
                                .sslProvider(provider),
                        trust));
    }

    /** For the chunk transport's clients. */
    public ChunkTls chunkClient() {
        return chunkClient(PROVIDER);
    }

    ChunkTls chunkClient(SslProvider provider) {
        ClusterTrust peers = trust(Set.of(Node.Role.DATASERVER));
        return new ChunkTls(
                () -> connections.add(peers),
                trust -> build(
                        SslContextBuilder.forClient()
                                .keyManager(keys)
                                .endpointIdentificationAlgorithm("HTTPS")
                                .sslProvider(provider),
                        trust));
    }

    private static SslContext build(SslContextBuilder builder, X509ExtendedTrustManager trust) {
        try {
            return builder.trustManager(trust).protocols(PROTOCOL).build();
        } catch (SSLException e) {
            throw new IllegalStateException("no TLS", e);
        }
    }

    /** This node's key and certificate, for libraries that set up TLS themselves. */
    public X509ExtendedKeyManager keyManager() {
        return keys;
    }

    /** Trusts the cluster's nodes in these roles. A lasting connection takes its trust manager from {@link #newConnections} instead. */
    public X509ExtendedTrustManager trustManager(Set<Node.Role> peers) {
        return trust(peers);
    }

    private ClusterTrust trust(Set<Node.Role> peers) {
        return new ClusterTrust(identity, peers, removed, clock);
    }

    /** Registers connections with nodes in these roles, for libraries that set up TLS themselves. */
    public Supplier<NodeConnection> newConnections(Set<Node.Role> roles) {
        ClusterTrust peers = trust(roles);
        return () -> connections.add(peers);
    }

    /**
     * Ends this node's outgoing connections on which either side has shown a certificate of another authority than this node's present one. Call it when
     * all nodes present their new certificates. It blocks until the transfers of chunks on them have ended, for at most {@link #TRANSFER_PATIENCE}, and leaves slower ones
     * running.
     */
    public void replaceConnections() throws InterruptedException {
        connections.replace(TRANSFER_PATIENCE);
    }

    /**
     * Closes every connection whose peer has shown a certificate of an authority that this node no longer trusts, and returns when they are closed. No
     * handshake that is under way can add another.
     */
    public void closeUntrusted() throws InterruptedException {
        connections.closeUntrusted();
    }

    private static Set<Node.Role> anyRole() {
        return EnumSet.allOf(Node.Role.class);
    }
}
