package io.coffer.common.rpc;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The open TLS connections of one node, on all transports and in both directions. Thread-safe. */
final class NodeConnections {
    private static final Logger LOG = LoggerFactory.getLogger(NodeConnections.class);

    private final Supplier<NodeIdentity> identity;
    final Set<NodeConnection> open = ConcurrentHashMap.newKeySet();

    NodeConnections(Supplier<NodeIdentity> identity) {
        this.identity = identity;
    }

    NodeConnection add(ClusterTrust trust) {
        NodeConnection connection = new NodeConnection(trust, identity.get().authority());
        open.add(connection);
        var _ = connection.ended().thenRun(() -> open.remove(connection));
        return connection;
    }

    /** See {@link ClusterTls#replaceConnections}. */
    void replace(Duration patience) throws InterruptedException {
        X509Certificate authority = identity.get().authority();
        List<NodeConnection> retired = new ArrayList<>();
        for (NodeConnection connection : List.copyOf(open)) {
            if (connection.retireUnlessOf(authority)) {
                retired.add(connection);
            }
        }
        CountDownLatch left = untilEnded(retired);
        if (!left.await(patience.toNanos(), TimeUnit.NANOSECONDS)) {
            LOG.warn(
                    "{} connections with former certificates still have requests after {} s, which may now fail",
                    left.getCount(),
                    patience.toSeconds());
        }
    }

    /**
     * See {@link ClusterTls#closeUntrusted}. A handshake notes the peer's certificate before it reads the trusted authorities. So either that
     * certificate is found here, or the handshake already sees the same authorities.
     */
    void closeUntrusted() throws InterruptedException {
        List<X509Certificate> trusted = identity.get().trusted();
        List<NodeConnection> untrusted =
                open.stream().filter(connection -> connection.isOfNone(trusted)).toList();
        untrusted.forEach(NodeConnection::cut);
        untilEnded(untrusted).await();
        if (!untrusted.isEmpty()) {
            LOG.info("closed {} connections with certificates of a former authority", untrusted.size());
        }
    }

    private static CountDownLatch untilEnded(List<NodeConnection> connections) {
        CountDownLatch left = new CountDownLatch(connections.size());
        for (NodeConnection connection : connections) {
            var _ = connection.ended().thenRun(left::countDown);
        }
        return left;
    }
}
