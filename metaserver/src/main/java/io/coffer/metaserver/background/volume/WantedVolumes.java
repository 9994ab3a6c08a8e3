package io.coffer.metaserver.background.volume;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.SiteOutage;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.VolumeCommand.CreateVolume;
import io.coffer.common.metadata.cluster.VolumeCommand.UpdateVolume;
import io.coffer.common.placement.VolumePlan;
import io.coffer.metaserver.background.step.Calls;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Determines the kinds of volume that the policies need, opens the volumes that {@link VolumePlan} finds missing, and closes volumes. */
public final class WantedVolumes {
    private static final Logger LOG = LoggerFactory.getLogger(WantedVolumes.class);

    private WantedVolumes() {}

    /** The kinds of the configured policies and of those in the map, and the kinds that bridge the absence of a site. */
    public static Set<VolumeKind> kinds(ClusterMap map, List<ProtectionPolicy> configured) {
        Set<VolumeKind> kinds = new LinkedHashSet<>();
        configured.forEach(policy -> kinds.addAll(policy.kinds()));
        map.policies().values().forEach(policy -> kinds.addAll(policy.kinds()));
        SiteOutage.of(map).forEach(outage -> kinds.addAll(outage.kinds()));
        return kinds;
    }

    /**
     * Creates the missing volumes of all kinds.
     *
     * @param limit the maximum number of volumes of each kind
     */
    public static void create(Calls calls, ClusterMap map, List<ProtectionPolicy> configured, int limit)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        for (VolumeKind kind : kinds(map, configured)) {
            open(calls, kind, VolumePlan.missing(map, kind, limit));
        }
    }

    /**
     * Opens the missing volumes of a kind, and then closes some, so that writers always have a choice. If too few disks have room for another
     * volume, as while a node is down in a small cluster, none is closed.
     *
     * @param toClose open volumes of the kind
     * @param spare closed volumes of the kind that may be opened again
     * @return whether anything has changed
     */
    static boolean renew(Calls calls, ClusterMap map, VolumeKind kind, List<Volume> toClose, List<Volume> spare)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        List<Volume> closing = toClose.isEmpty() || VolumePlan.hasRoomForOne(map, kind) ? toClose : List.of();
        Set<VolumeId> ids = closing.stream().map(Volume::id).collect(Collectors.toSet());
        boolean opened = open(calls, kind, VolumePlan.missing(map, kind, ids, spare, VolumeJobLimits.VOLUMES_PER_STEP));
        for (Volume volume : closing) {
            update(calls, volume.with(Volume.State.CLOSED));
        }
        return opened || !closing.isEmpty();
    }

    private static boolean open(Calls calls, VolumeKind kind, List<Volume> missing)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        if (missing.isEmpty()) {
            return false;
        }
        for (Volume volume : missing) {
            if (volume.state() == Volume.State.CLOSED) {
                update(calls, volume.with(Volume.State.OPEN));
            } else {
                add(calls, volume);
            }
        }
        LOG.info("opened {} volumes of kind {}", missing.size(), kind);
        return true;
    }

    /** The drain of one of its disks may have begun since the plan was made. The next pass then plans without that disk. */
    private static void add(Calls calls, Volume volume)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        try {
            calls.submit(GroupId.SYSTEM, new CreateVolume(volume));
        } catch (RefusedException e) {
            if (e.refusal() != Refusal.STALE_EPOCH) {
                throw e;
            }
            LOG.info("a planned volume was not created: {}", e.getMessage());
        }
    }

    /** Stores a changed volume. Returns false if another job has changed or deleted it since its epoch. */
    @CanIgnoreReturnValue
    static boolean update(Calls calls, Volume volume)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        try {
            calls.submit(GroupId.SYSTEM, new UpdateVolume(volume, volume.epoch()));
            return true;
        } catch (RefusedException e) {
            if (e.refusal() != Refusal.STALE_EPOCH && e.refusal() != Refusal.NO_SUCH_VOLUME) {
                throw e;
            }
            LOG.info("volume {} has changed meanwhile", volume.id().value());
            return false;
        }
    }
}
