package io.coffer.dataserver.background;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Volume;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.MissedWrite;
import io.coffer.common.metadata.cluster.NodeCommand.RegisterDisk;
import io.coffer.common.metadata.cluster.VolumeCommand.MarkBehind;
import io.coffer.common.metadata.value.SystemGroup;
import io.coffer.dataserver.chunk.Doubt;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Puts the members that may have lost acknowledged chunks behind from the start. Repair then brings them up like any other member. */
public final class DoubtfulMembers {
    private static final Logger LOG = LoggerFactory.getLogger(DoubtfulMembers.class);

    private DoubtfulMembers() {}

    /** Returns when the cluster map shows all of the doubts. Can be repeated when it failed. */
    public static void report(SystemGroup group, List<Doubt> doubts)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        if (doubts.isEmpty()) {
            return;
        }
        ClusterMap map = group.map(); // an older one may lack a slot that the disk has
        for (Doubt doubt : doubts) {
            while (!report(group, map, doubt)) {
                map = group.map();
            }
            doubt.reported().run();
        }
    }

    /** Returns false if the volume has changed since the map. */
    private static boolean report(SystemGroup group, ClusterMap map, Doubt doubt)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        if (doubt.volume() == null) {
            reportWholeDisk(group, doubt);
            return true;
        }
        Volume volume = map.volumes().get(doubt.volume());
        for (int index = 0; volume != null && index < volume.members().size(); index++) {
            Member member = volume.members().get(index);
            boolean isMember = member.disk().equals(doubt.disk());
            boolean isPrevious =
                    member.previous() != null && member.previous().disk().equals(doubt.disk());
            if (member.previousComplete() && (isMember || isPrevious)) {
                reportWholeDisk(group, doubt);
                return true;
            }
            if (isMember) {
                LOG.warn(
                        "disk {} may lack chunks of volume {}: it is compared with the other members",
                        doubt.disk(),
                        volume.id().value());
                MissedWrite all = new MissedWrite(volume.id(), volume.epoch(), index, Member.BEHIND_FROM_THE_START);
                if (!group.submit(new MarkBehind(List.of(all))).stale().isEmpty()) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Registers the disk as an old image. Unlike a mark, that also says that the two disks of a moving slot are no longer complete. */
    private static void reportWholeDisk(SystemGroup group, Doubt doubt)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        Disk disk = group.map().disks().get(doubt.disk());
        if (disk != null) {
            LOG.warn("disk {} may lack chunks of any volume: it is compared with the other members", doubt.disk());
            group.submit(new RegisterDisk(disk, 0));
        }
    }
}
