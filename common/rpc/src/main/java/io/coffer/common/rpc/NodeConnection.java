package io.coffer.common.rpc;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.util.AttributeKey;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * One TLS connection of this node, from before its handshake until its socket is closed. Its transport registers the
 * action that closes the socket, and gives the connection a TLS context of its own, because a session that is resumed
 * from a shared context skips the check of the certificate. Thread-safe.
 */
public final class NodeConnection {
    private static final AttributeKey<NodeConnection> OF_CHANNEL = AttributeKey.valueOf(NodeConnection.class, "own");

    /**
     * TLS 1.3 allows one key of AES-GCM 362 GiB (RFC 9846, section 5.5), and Netty cannot update keys. So a connection is replaced after this many bytes,
     * which leaves ample room for its running requests.
     */
    static final long WORN_BYTES = 192L << 30;

    private final ClusterTrust trust;

    /** The authority of this node's certificate before the handshake. */
    private final X509Certificate ownAuthority;

    private final AtomicReference<@Nullable X509Certificate> peer = new AtomicReference<>();
    private final AtomicInteger carriers = new AtomicInteger();
    private final AtomicLong carried = new AtomicLong();
    private final CompletableFuture<Void> cut = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile @Nullable Runnable retirement;

    NodeConnection(ClusterTrust trust, X509Certificate ownAuthority) {
        // Only the first certificate counts, because a renegotiation may show one whose key the peer lacks.
        this.trust = trust.reportingTo(shown -> peer.compareAndSet(null, shown));
        this.ownAuthority = ownAuthority;
    }

    /** Returns the connection that a channel carries, or null if it has no TLS. */
    public static @Nullable NodeConnection of(Channel channel) {
        return channel.attr(OF_CHANNEL).get();
    }

    /** The trust manager for its handshake. */
    public X509ExtendedTrustManager trustManager() {
        return trust;
    }

    /**
     * Names an owner of its socket. The connection has ended when all of them are closed.
     *
     * @param close closes it without waiting for the peer; any thread may call it, even afterwards
     */
    public void carriedBy(Runnable close, CompletionStage<?> closed) {
        carriers.incrementAndGet();
        var _ = cut.thenRun(close);
        var _ = closed.thenRun(() -> {
            if (carriers.decrementAndGet() == 0) {
                ended.complete(null);
            }
        });
    }

    void carriedBy(Channel channel) {
        channel.attr(OF_CHANNEL).set(this);
        channel.pipeline().addFirst(new TrafficCounter(this));
        CompletableFuture<Void> closed = new CompletableFuture<>();
        channel.closeFuture().addListener(_ -> closed.complete(null));
        carriedBy(() -> closeAtOnce(channel), closed);
    }

    /**
     * Closes a channel without going through its handlers, because the HTTP/2 and TLS handlers would wait for the peer.
     */
    private static void closeAtOnce(Channel channel) {
        ChannelHandlerContext first = channel.pipeline().firstContext();
        (first == null ? channel : first).close();
    }

    /** Counts the bytes of both directions, and retires the connection when they reach {@link #WORN_BYTES}. */
    public void carried(long bytes) {
        long total = carried.addAndGet(bytes);
        Runnable action = retirement;
        if (total >= WORN_BYTES && total - bytes < WORN_BYTES && action != null) {
            action.run();
        }
    }

    public boolean isWorn() {
        return carried.get() >= WORN_BYTES;
    }

    /**
     * Names the action after which the connection ends without failing a request. It must not block, and runs when the keys are worn or
     * {@link ClusterTls#replaceConnections} asks for it.
     */
    public void retireBy(Runnable action) {
        retirement = action;
    }

    /** Closes it without waiting for the peer. */
    public void cut() {
        cut.complete(null);
    }

    /** Begins to end it, unless both sides are known to have shown certificates of this authority. Returns whether it will end. */
    boolean retireUnlessOf(X509Certificate authority) {
        Runnable action = retirement;
        X509Certificate shown = peer.get();
        if (action == null || ownAuthority.equals(authority) && shown != null && isIssuedBy(shown, authority)) {
            return false;
        }
        action.run();
        return true;
    }

    /** Whether the peer has shown a certificate that none of these authorities has issued. */
    boolean isOfNone(List<X509Certificate> authorities) {
        X509Certificate shown = peer.get();
        return shown != null && authorities.stream().noneMatch(authority -> isIssuedBy(shown, authority));
    }

    private static boolean isIssuedBy(X509Certificate certificate, X509Certificate authority) {
        try {
            certificate.verify(authority.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    CompletableFuture<Void> ended() {
        return ended;
    }
}
