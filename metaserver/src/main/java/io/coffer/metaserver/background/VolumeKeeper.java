package io.coffer.metaserver.background;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.GroupId;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.VolumeCommand.UpdateVolume;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the missing volumes of each kind that a policy needs, a few per step, as nodes and disks are added. In a single-node deployment it
 * also adds replicas to volumes once a disk appears that was missing at the start.
 */
final class VolumeKeeper implements Step {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeKeeper.class);

    private final Calls calls;
    private final Groups groups;
    private final Supplier<List<String>> policies;
    private final boolean isOneProcess;

    VolumeKeeper(Calls calls, Groups groups, Supplier<List<String>> policies, boolean isOneProcess) {
        this.isOneProcess = isOneProcess;
        this.calls = calls;
        this.groups = groups;
        this.policies = policies;
    }

    @Override
    public Progress run() throws MetadataUnavailableException, RefusedException, InterruptedException {
        if (!groups.leads(GroupId.SYSTEM)) {
            return Progress.DONE;
        }
        Progress progress = Progress.DONE;
        ClusterMap map = calls.map();
        List<ProtectionPolicy> configured = policies.get().stream()
                .flatMap(name -> map.policy(name).stream())
                .toList();
        for (ProtectionPolicy policy : isOneProcess ? configured : List.<ProtectionPolicy>of()) {
            for (Volume wider : VolumeWidening.of(map, policy)) {
                calls.tell(GroupId.SYSTEM, new UpdateVolume(wider, wider.epoch()));
                LOG.info(
                        "volume {} gets more copies now, as policy {} wants",
                        wider.id().value(),
                        policy.name());
                progress = Progress.MORE;
            }
        }
        // Volumes that were widened count for their new kind, which only the next map shows.
        if (progress == Progress.DONE && WantedVolumes.create(calls, map, configured, Limits.VOLUMES_PER_STEP)) {
            progress = Progress.MORE;
        }
        return progress;
    }
}
