package io.coffer.gateway.feature.health;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.id.NodeId;
import io.coffer.common.placement.MemberSizes;
import io.coffer.gateway.core.cache.Recent;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.placement.UsableSpace;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The {@linkplain UsableSpace#forClients space for clients} as the health report computes it, for callers that have no reports of the disks. Thread-safe. */
public final class ClientSpace {
    private final Function<NodeId, Optional<List<DiskStatus>>> disks;
    private final Recent<String, UsableSpace> recent;

    /** @param disks the report of a node on its disks; empty if it does not answer */
    public ClientSpace(Function<NodeId, Optional<List<DiskStatus>>> disks, InstantSource clock) {
        this.disks = disks;
        this.recent = new Recent<>(clock);
    }

    /** Clients can cause this call, so the dataservers are asked at most once a second for each policy. */
    public UsableSpace of(ClusterMap map, String policy) throws RequestException {
        return recent.get(
                policy,
                () -> UsableSpace.forClients(
                        map,
                        policy,
                        new MemberSizes(RepairSurvey.ask(map, disks).disks())));
    }
}
