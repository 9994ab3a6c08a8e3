package io.coffer.gateway.feature.inspect;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.id.NodeId;
import io.coffer.common.relay.Relay;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.core.audit.AuditFiles;
import io.coffer.gateway.store.peer.Peers;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/** The views of all nodes, and this node's contribution to them. Thread-safe. */
public record Inspection(
        AuditSearch audit, RecentRequests requests, LiveRequests live, Processes processes, Peers peers) {
    /**
     * This node.
     *
     * @param audit empty if it writes no audit files
     */
    public record Local(NodeId id, String name, Optional<AuditFiles> audit, Relay relay, ProcessView process) {
        /** A node without audit files and without other nodes. */
        public static final Local ALONE =
                new Local(new NodeId(new UUID(0, 0)), "server", Optional.empty(), Relay.NONE, ProcessView.NONE);
    }

    public static Inspection of(Local local, Sealer sealer, Supplier<ClusterMap> map) {
        Peers peers = new Peers(local.id(), local.name(), local.relay());
        RecentRequests requests = new RecentRequests(peers, local.name(), map);
        return new Inspection(
                new AuditSearch(peers, local.name(), local.audit(), sealer),
                requests,
                new LiveRequests(peers, requests),
                Processes.serve(peers, local.process()),
                peers);
    }
}
