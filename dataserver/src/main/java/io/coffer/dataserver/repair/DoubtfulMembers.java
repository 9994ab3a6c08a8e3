package io.coffer.dataserver.repair;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.BehindReply;
import io.coffer.common.metadata.cluster.MissedWrite;
import io.coffer.common.metadata.cluster.VolumeCommand.MarkBehind;
import io.coffer.dataserver.background.SystemGroup;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Members of this node of which acknowledged chunks may be missing, because not all of their disk could be read when it was opened. They
 * must not count as complete: before any member is compared, the system group is told that they are behind from the start, and then they are
 * brought up like any other. Thread-safe.
 */
final class DoubtfulMembers {
    private static final Logger LOG = LoggerFactory.getLogger(DoubtfulMembers.class);

    /** In one command. */
    private static final int MAX_AT_A_TIME = 100;

    private final NodeId node;
    private final SystemGroup group;

    private final Supplier<Map<DiskId, Set<VolumeId>>> doubtful;

    /** Disks whose volumes were asked for; guarded by this, as is the next. */
    private final Set<DiskId> seen = new HashSet<>();

    /** Volumes by disk that nobody was told of. */
    private final Map<DiskId, Set<VolumeId>> untold = new HashMap<>();

    /** @param doubtful the volumes of each disk that is open */
    DoubtfulMembers(NodeId node, SystemGroup group, Supplier<Map<DiskId, Set<VolumeId>>> doubtful) {
        this.node = node;
        this.group = group;
        this.doubtful = doubtful;
    }

    /** Tells of those that are on the map and weren't told of yet. */
    synchronized void tell(ClusterMap map) throws MetadataUnavailableException, RefusedException, InterruptedException {
        doubtful.get().forEach((disk, volumes) -> {
            if (seen.add(disk) && !volumes.isEmpty()) {
                untold.put(disk, new HashSet<>(volumes));
            }
        });
        List<MissedWrite> behind = find(map);
        while (!behind.isEmpty()) {
            List<MissedWrite> part = behind.subList(0, Math.min(MAX_AT_A_TIME, behind.size()));
            BehindReply reply = group.tell(new MarkBehind(List.copyOf(part)));
            for (MissedWrite member : part) {
                if (!reply.stale().contains(member.volume())) {
                    told(map, member);
                }
            }
            part.clear();
        }
    }

    private List<MissedWrite> find(ClusterMap map) {
        List<MissedWrite> found = new ArrayList<>();
        for (Volume volume :
                untold.isEmpty() ? List.<Volume>of() : map.volumes().values()) {
            for (int index = 0; index < volume.members().size(); index++) {
                Member member = volume.members().get(index);
                if (member.node().equals(node)
                        && untold.getOrDefault(member.disk(), Set.of()).contains(volume.id())) {
                    found.add(new MissedWrite(volume.id(), volume.epoch(), index, Member.BEHIND_FROM_THE_START));
                }
            }
        }
        return found;
    }

    private void told(ClusterMap map, MissedWrite member) {
        Volume volume = map.volumes().get(member.volume());
        if (volume != null) {
            DiskId disk = volume.members().get(member.index()).disk();
            untold.getOrDefault(disk, new HashSet<>()).remove(member.volume());
            LOG.warn(
                    "disk {} may lack chunks of volume {}: it is compared with the other members",
                    disk,
                    member.volume().value());
        }
    }
}
