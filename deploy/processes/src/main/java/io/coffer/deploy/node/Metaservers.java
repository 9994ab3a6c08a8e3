package io.coffer.deploy.node;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Node;
import io.coffer.common.config.HostPort;
import io.coffer.common.id.NodeId;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The known metaservers and removed nodes: at first from the configuration, and later also from the cluster map. Thread-safe. */
final class Metaservers {
    private final List<HostPort> configured;
    private volatile Supplier<ClusterMap> map = () -> ClusterMap.EMPTY;

    Metaservers(List<HostPort> configured) {
        this.configured = List.copyOf(configured);
    }

    /** @param map supplies the latest known cluster map whenever it is needed */
    void follow(Supplier<ClusterMap> map) {
        this.map = map;
    }

    ClusterMap map() {
        return map.get();
    }

    List<HostPort> all() {
        return Stream.concat(configured.stream(), on(map.get())).distinct().toList();
    }

    static Stream<HostPort> on(ClusterMap map) {
        return map.nodes().values().stream()
                .filter(node -> node.role() == Node.Role.METASERVER)
                .map(Node::address)
                .flatMap(Metaservers::parse);
    }

    /** Whether a node was removed from the cluster, as far as is known. */
    boolean isRemoved(NodeId node) {
        return map.get().removed().containsKey(node);
    }

    /** Parses an address from the map. An invalid one is skipped, because the map holds whatever a node has registered. */
    private static Stream<HostPort> parse(String address) {
        try {
            return Stream.of(HostPort.parse(address));
        } catch (IllegalArgumentException e) {
            return Stream.empty();
        }
    }
}
