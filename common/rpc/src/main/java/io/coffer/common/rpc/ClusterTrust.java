package io.coffer.common.rpc;

import io.coffer.common.cluster.Node;
import io.coffer.common.id.NodeId;
import io.coffer.common.time.WallClock;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Trusts the nodes of this cluster that have one of the given roles. A peer's chain must end in the cluster's authority
 * and be valid at the cluster's current time, and its URI must name a node of the cluster that has not been removed. A
 * server's certificate must also name the host that was called, which the JDK checks as for any HTTPS server.
 * Thread-safe.
 */
final class ClusterTrust extends X509ExtendedTrustManager {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterTrust.class);
    private static final X509Certificate[] NONE = {};
    private static final Duration SAY_AGAIN = Duration.ofMinutes(1);

    private final Supplier<NodeIdentity> identity;
    private final Set<Node.Role> roles;
    private final Predicate<NodeId> removed;

    private final WallClock clock;
    private final AtomicLong saidMillis;
    private final Consumer<X509Certificate> shown;

    ClusterTrust(Supplier<NodeIdentity> identity, Set<Node.Role> roles, Predicate<NodeId> removed, WallClock clock) {
        this(identity, roles, removed, clock, new AtomicLong(Long.MIN_VALUE / 2), _ -> {});
    }

    private ClusterTrust(
            Supplier<NodeIdentity> identity,
            Set<Node.Role> roles,
            Predicate<NodeId> removed,
            WallClock clock,
            AtomicLong saidMillis,
            Consumer<X509Certificate> shown) {
        this.saidMillis = saidMillis;
        this.shown = shown;
        this.identity = identity;
        this.roles = Set.copyOf(roles);
        this.removed = removed;
        this.clock = clock;
    }

    /** Returns a copy that passes each peer's certificate to the listener before it reads the trusted authorities. */
    ClusterTrust reportingTo(Consumer<X509Certificate> listener) {
        return new ClusterTrust(identity, roles, removed, clock, saidMillis, listener);
    }

    private X509ExtendedTrustManager chains(X509Certificate[] chain) throws CertificateException {
        shown.accept(chain[0]);
        try {
            if (identity.get().isSupersededBy(chain[chain.length - 1])) {
                throw new CertificateException(
                        "the cluster has a new certificate authority, so a renewal of its secrets has left this host out."
                                + " Run a new join line here ('coffer admin token create --role host --bare' prints one on another host),"
                                + " or put a new token into node.token-file and restart");
            }
            return AnchoredTrust.of(identity.get().trusted(), Validity.check(chain[0], clock));
        } catch (CertificateException e) {
            say(e);
            throw e;
        }
    }

    /**
     * Logs a failed certificate check, at a limited rate. The TLS library does not report why a handshake failed, and
     * an operator must act on it.
     */
    private void say(CertificateException why) {
        long now = clock.millis();
        long last = saidMillis.get();
        if (Math.abs(now - last) > SAY_AGAIN.toMillis() && saidMillis.compareAndSet(last, now)) {
            LOG.warn("a connection failed the certificate check: {}", why.getMessage());
        }
    }

    private void checkNode(X509Certificate[] chain) throws CertificateException {
        PeerIdentity peer = PeerIdentity.of(chain[0]);
        if (!peer.cluster().equals(identity.get().cluster())) {
            throw new CertificateException("a node of cluster " + peer.cluster());
        }
        if (!roles.contains(peer.role())) {
            throw new CertificateException("a " + peer.roleName() + " has no business here");
        }
        if (removed.test(peer.node())) {
            throw new CertificateException(Removal.text(peer.node()));
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        chains(chain).checkClientTrusted(chain, authType, engine);
        checkNode(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        chains(chain).checkServerTrusted(chain, authType, engine);
        checkNode(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        chains(chain).checkClientTrusted(chain, authType, socket);
        checkNode(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        chains(chain).checkServerTrusted(chain, authType, socket);
        checkNode(chain);
    }

    /** Always refuses, because the host that was called cannot be checked without an {@code SSLEngine}. */
    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        throw new CertificateException("no connection");
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        throw new CertificateException("no connection");
    }

    /**
     * Returns no issuers, so that a server does not list them to every caller. A node has only one certificate to
     * choose from.
     */
    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return NONE.clone();
    }
}
