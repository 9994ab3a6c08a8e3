package io.coffer.dataserver.background;

import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.NodeCommand.RegisterDisk;
import io.coffer.common.metadata.cluster.NodeCommand.RegisterNode;
import io.coffer.common.metadata.cluster.NodeCommand.ReportDisk;
import io.coffer.common.metadata.value.SystemGroup;
import io.coffer.dataserver.chunk.OwnChunks;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers a starting dataserver: the node itself, its disks with their commit sequences, and the disks that it no
 * longer has.
 */
public final class NodeRegistration {
    private static final Logger LOG = LoggerFactory.getLogger(NodeRegistration.class);

    private final SystemGroup group;
    private final OwnChunks own;
    private final Executor fencing;

    /** Fences one disk after the other. */
    public NodeRegistration(SystemGroup group, OwnChunks own) {
        this(group, own, Runnable::run);
    }

    /** @param fencing runs a task for each disk, which waits for one sync for each of its members */
    public NodeRegistration(SystemGroup group, OwnChunks own, Executor fencing) {
        this.fencing = fencing;
        this.group = group;
        this.own = own;
    }

    /**
     * Learns the epochs that volumes have by now, so that a writer from before the node was away is refused. To be done before it serves; can
     * be repeated when it failed. The disks then take no change until {@link #run} has told the cluster how far they are.
     */
    public void learnEpochs(NodeId node) throws MetadataUnavailableException, RefusedException, InterruptedException {
        for (Volume volume : group.map().volumesOn(node)) {
            if (volume.members().stream().anyMatch(member -> member.node().equals(node))) {
                own.learnEpoch(volume.id(), volume.epoch());
            }
        }
        own.refuseChanges(true);
    }

    /**
     * Can be repeated when it failed.
     *
     * @return the map afterwards
     * @throws RefusedException if the cluster doesn't take the node or one of its disks
     * @throws ChunkException if the disks can't say how they are
     */
    public ClusterMap run(Node node)
            throws MetadataUnavailableException, RefusedException, ChunkException, InterruptedException {
        group.submit(new RegisterNode(node));
        List<DiskStatus> disks = own.disks();
        for (DiskStatus status : disks) {
            add(node.id(), status);
        }
        DoubtfulMembers.report(group, own.doubts());
        own.refuseChanges(false);
        ClusterMap map = group.map();
        for (Disk known : map.disks().values().stream()
                .sorted(Comparator.comparing(disk -> disk.id().value()))
                .toList()) {
            if (known.node().equals(node.id())
                    && known.state() != Disk.State.FAILED
                    && disks.stream().noneMatch(status -> status.disk().equals(known.id()))) {
                LOG.warn("disk {}, last at {}, is not there any more", known.id(), known.path());
                group.submit(new ReportDisk(known.id(), Disk.State.FAILED, known.totalBytes(), known.freeBytes(), 0));
            }
        }
        disks.stream()
                .map(status -> CompletableFuture.runAsync(() -> fence(map, node.id(), status.disk()), fencing))
                .toList()
                .forEach(CompletableFuture::join);
        return group.map();
    }

    /** Registers a disk that has appeared since the start. Can be repeated when it failed. */
    public void add(NodeId node, DiskStatus status)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        group.submit(new RegisterDisk(status.toDisk(node), status.sequence()));
    }

    private void fence(ClusterMap map, NodeId node, DiskId disk) {
        for (Volume volume : map.volumesOn(node)) {
            for (Member member : volume.members()) {
                if (member.node().equals(node) && member.disk().equals(disk)) {
                    try {
                        own.fence(member.disk(), volume.id(), volume.epoch());
                    } catch (ChunkException e) {
                        // It takes no writes, or knows more.
                        LOG.info(
                                "cannot send disk {} the epoch of volume {}: {}",
                                member.disk(),
                                volume.id().value(),
                                e.getMessage());
                    }
                }
            }
        }
    }
}
