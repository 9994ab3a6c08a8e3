package io.coffer.gateway.api.admin.hardware;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Node;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.unit.Durations;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.host.HostException;
import io.coffer.gateway.feature.host.Maintenance;
import io.coffer.gateway.store.metadata.MetadataService;
import java.time.Duration;
import java.util.List;

/** The maintenance of nodes in the admin interface. Thread-safe. */
final class MaintenanceOperations {
    private static final Duration SHORTEST = Duration.ofSeconds(1);
    private static final Duration LONGEST = Duration.ofDays(7);

    static final Field[] FIELDS = {
        Field.name("duration", "How long from now, such as 2h; at most 7 d.").needed(),
        Field.flag("force", "Proceeds even if requests would fail.")
    };

    private final MetadataService metadata;
    private final Maintenance maintenance;

    MaintenanceOperations(MetadataService metadata, Maintenance maintenance) {
        this.metadata = metadata;
        this.maintenance = maintenance;
    }

    ListedNode maintain(AdminRequest request) throws AdminException, RefusedException, RequestException {
        ClusterMap map = metadata.clusterMap();
        Node node = HardwareNames.node(map, request.path("node"));
        try {
            long until = maintenance.begin(map, node, duration(request), request.flag("force"));
            return ListedNode.of(node.withMaintenanceUntil(until));
        } catch (HostException e) {
            throw HostErrors.of(e);
        }
    }

    static Duration duration(AdminRequest request) throws AdminException {
        Duration duration = Times.duration("duration", request.required("duration"), Duration.ZERO);
        if (duration.compareTo(SHORTEST) < 0 || duration.compareTo(LONGEST) > 0) {
            throw AdminException.invalid(
                    "'duration' must be from " + Durations.print(SHORTEST) + " to " + Durations.print(LONGEST));
        }
        return duration;
    }

    void resume(AdminRequest request) throws AdminException, RefusedException, RequestException {
        ClusterMap map = metadata.clusterMap();
        maintenance.end(map, List.of(HardwareNames.node(map, request.path("node"))));
    }
}
