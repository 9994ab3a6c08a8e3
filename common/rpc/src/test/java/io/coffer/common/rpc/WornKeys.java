package io.coffer.common.rpc;

import java.util.Set;

/** Spares a test the traffic that wears out the keys of a connection. */
public final class WornKeys {
    private WornKeys() {}

    /** Acts as if each open connection of a node had carried all but so many bytes of its limit. */
    public static void leave(ClusterTls tls, long bytes) {
        tls.connections.open.forEach(connection -> connection.carried(NodeConnection.WORN_BYTES - bytes));
    }

    public static Set<NodeConnection> connections(ClusterTls tls) {
        return Set.copyOf(tls.connections.open);
    }

    /** Whether one of a node's open connections has passed its limit. */
    public static boolean areInUse(ClusterTls tls) {
        return tls.connections.open.stream().anyMatch(NodeConnection::isWorn);
    }
}
