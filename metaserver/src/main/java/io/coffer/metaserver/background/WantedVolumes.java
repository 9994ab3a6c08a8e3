package io.coffer.metaserver.background;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.ClusterQuery.GetClusterId;
import io.coffer.common.metadata.cluster.VolumeCommand.CreateVolume;
import io.coffer.common.placement.VolumePlan;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Determines the kinds of volume that the policies need, and creates the volumes that {@link VolumePlan} finds missing. */
final class WantedVolumes {
    private static final Logger LOG = LoggerFactory.getLogger(WantedVolumes.class);

    private WantedVolumes() {}

    /** The kinds of the configured policies and of those in the map. */
    static Set<VolumeKind> kinds(ClusterMap map, List<ProtectionPolicy> configured) {
        Set<VolumeKind> kinds = new LinkedHashSet<>();
        configured.forEach(policy -> kinds.addAll(policy.kinds()));
        map.policies().values().forEach(policy -> kinds.addAll(policy.kinds()));
        return kinds;
    }

    /**
     * Creates missing volumes. Erasure-coded ones wait until the cluster version supports them.
     *
     * @param limit the maximum number of volumes of each kind
     * @return whether any were created
     */
    static boolean create(Calls calls, ClusterMap map, List<ProtectionPolicy> configured, int limit)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        boolean created = false;
        for (VolumeKind kind : kinds(map, configured)) {
            List<Volume> missing = VolumePlan.missing(map, kind, limit);
            if (missing.isEmpty()
                    || kind.scheme() instanceof ProtectionScheme.ErasureCoded
                            && calls.ask(GroupId.SYSTEM, new GetClusterId()).version() < KnownVersions.ERASURE_CODES) {
                continue;
            }
            for (Volume volume : missing) {
                calls.tell(GroupId.SYSTEM, new CreateVolume(volume));
            }
            LOG.info("made {} volumes of kind {}", missing.size(), kind);
            created = true;
        }
        return created;
    }
}
