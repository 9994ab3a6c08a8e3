package io.coffer.metaserver.background.volume;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.id.GroupId;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.NodeCommand.RemoveDisk;
import io.coffer.metaserver.background.step.Calls;
import io.coffer.metaserver.background.step.Groups;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes failed disks from the cluster map once an operator has declared them lost and no volume uses them, and placeholders once a disk is
 * at their path. A real disk stays even if another one has its path: the mounts may have shifted, and its entry keeps the vacated mount point
 * from becoming a disk.
 */
public final class ReplacedDisks implements Step {
    private static final Logger LOG = LoggerFactory.getLogger(ReplacedDisks.class);

    private final Calls calls;
    private final Groups groups;

    public ReplacedDisks(Calls calls, Groups groups) {
        this.calls = calls;
        this.groups = groups;
    }

    @Override
    public Progress run() throws MetadataUnavailableException, RefusedException, InterruptedException {
        if (groups.leads(GroupId.SYSTEM)) {
            for (Disk disk : of(calls.map())) {
                calls.submit(GroupId.SYSTEM, new RemoveDisk(disk.id()));
                LOG.info("disk {} was replaced, and is removed from the cluster map", disk.id());
            }
        }
        return Progress.DONE;
    }

    static List<Disk> of(ClusterMap map) {
        return map.disks().values().stream()
                .filter(disk -> disk.state() == Disk.State.FAILED
                        && isReplaced(map, disk)
                        && map.volumesOn(disk.id()).isEmpty())
                .toList();
    }

    private static boolean isReplaced(ClusterMap map, Disk lost) {
        return lost.path().isEmpty()
                || lost.isPlaceholder()
                        && map.disks().values().stream()
                                .anyMatch(disk -> disk.state() != Disk.State.FAILED
                                        && disk.node().equals(lost.node())
                                        && disk.path().equals(lost.path()));
    }
}
