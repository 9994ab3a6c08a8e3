package io.coffer.gateway.api.admin.hardware;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Node;
import io.coffer.common.metadata.RefusedException;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.host.Metaservers;
import io.coffer.gateway.store.metadata.MetadataService;

/** The metaservers in the admin interface. Thread-safe. */
final class MetaserverOperations {
    private final MetadataService metadata;
    private final Metaservers metaservers;

    MetaserverOperations(MetadataService metadata, Metaservers metaservers) {
        this.metadata = metadata;
        this.metaservers = metaservers;
    }

    void add(AdminRequest request) throws AdminException, RefusedException, RequestException {
        metaservers.add(metaserver(metadata.clusterMap(), request));
    }

    void remove(AdminRequest request) throws AdminException, RefusedException, RequestException {
        ClusterMap map = metadata.clusterMap();
        Node node = metaserver(map, request);
        HostErrors.translated(() -> metaservers.remove(map, node));
    }

    private static Node metaserver(ClusterMap map, AdminRequest request) throws AdminException {
        Node node = HardwareNames.node(map, request.path("node"));
        if (node.role() != Node.Role.METASERVER) {
            throw AdminException.invalid(node.label() + " is no metaserver");
        }
        return node;
    }
}
