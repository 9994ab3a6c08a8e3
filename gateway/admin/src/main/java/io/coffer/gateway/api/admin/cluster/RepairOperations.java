package io.coffer.gateway.api.admin.cluster;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.repair.StandInBacklog;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.health.RepairSurvey;
import io.coffer.gateway.store.metadata.MetadataService;

/** Repair in the admin interface: gathers what the map, the dataservers and the bucket groups know about it. Thread-safe. */
final class RepairOperations {
    private final AdminDependencies dependencies;
    private final MetadataService metadata;

    RepairOperations(AdminDependencies dependencies) {
        this.dependencies = dependencies;
        this.metadata = dependencies.metadata();
    }

    RepairJson status(AdminRequest request) throws RefusedException, RequestException {
        ClusterMap map = metadata.clusterMap();
        StandInBacklog standIns = RepairSurvey.standIns(metadata, map, metadata.silent(map.bucketGroups()));
        return RepairJson.of(
                map,
                RepairSurvey.ask(map, dependencies.disks()).outlook(map, standIns),
                dependencies.clock().millis());
    }
}
