package io.coffer.metaserver.background;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.FailureDomains;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.cluster.ClusterCommand.InitializeCluster;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.metadata.cluster.NodeCommand.RegisterDisk;
import io.coffer.common.metadata.cluster.NodeCommand.RegisterNode;
import io.coffer.common.metadata.cluster.NodeCommand.ReportDisk;
import io.coffer.common.metadata.cluster.VolumeCommand.UpdateVolume;
import io.coffer.common.time.WallClock;
import io.coffer.metaserver.background.group.GroupVersions;
import io.coffer.metaserver.background.reclaim.OrphanNotes;
import io.coffer.metaserver.background.step.Calls;
import io.coffer.metaserver.background.volume.VolumeWidening;
import io.coffer.metaserver.background.volume.WantedVolumes;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings a cluster of one process to where it can serve, at every start: names it, makes the root account, registers
 * the node and its disks, and sees to it that the default policy has volumes on all of them, with as many copies as it
 * wants. Existing state is kept, so the next start finishes an interrupted one.
 */
public final class ClusterBootstrap {
    /** Volumes made of one kind at one start, at most: a host has some dozen disks. */
    private static final int VOLUMES_PER_START = 256;

    private static final Logger LOG = LoggerFactory.getLogger(ClusterBootstrap.class);

    private final Calls calls;
    private final RandomGenerator random;

    public ClusterBootstrap(MetadataClient client, WallClock clock, RandomGenerator random) {
        this.calls = new Calls(client, clock, random);
        this.random = random;
    }

    /**
     * The result of the bootstrap.
     *
     * @param root the cluster's own account
     */
    public record Ready(Account root, ClusterMap map) {}

    /**
     * @param disks this node's, as its chunk store reports them
     * @param policy the cluster's default protection policy, for instance {@code replica-1}
     * @throws RefusedException if the metadata belong to another cluster
     * @throws IllegalArgumentException if the policy wants more disks than there are, or is none
     */
    public Ready run(ClusterId cluster, Node node, List<DiskStatus> disks, String policy)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        ProtectionPolicy configured = calls.map()
                .policy(policy)
                .orElseThrow(() -> new IllegalArgumentException("there is no protection policy '" + policy + "'"));
        // First: each command raises the revision of the cluster map.
        long startRevision = calls.map().revision();
        new OrphanNotes(calls).compare(disks);
        GroupVersions.begin(calls, KnownVersions.OWN);
        calls.submit(GroupId.SYSTEM, new InitializeCluster(cluster));
        Account root = new RootAccount(calls, random).find();
        register(node, disks, startRevision);
        List<Volume> wider = VolumeWidening.of(calls.map(), configured);
        for (Volume volume : wider) {
            calls.submit(GroupId.SYSTEM, new UpdateVolume(volume, volume.epoch()));
        }
        if (!wider.isEmpty()) {
            LOG.info("adding copies to {} existing volumes, as policy {} requires", wider.size(), policy);
        }
        WantedVolumes.create(calls, calls.map(), List.of(configured), VOLUMES_PER_START);
        ClusterMap map = calls.map();
        int inClass = (int) disks.stream()
                .filter(disk -> configured.kindFor(0).filter().admits(map, disk.disk()))
                .count();
        // If an operator has forced all disks into other classes, only a running store can undo that.
        if (inClass > 0 || disks.isEmpty()) {
            requireRoom(map, configured, inClass);
        }
        return new Ready(root, map);
    }

    /** A store that has volumes of a kind starts even if disks are missing now. */
    private static void requireRoom(ClusterMap map, ProtectionPolicy policy, int disks) {
        for (VolumeKind kind : policy.kinds()) {
            Optional<String> lack = new FailureDomains(map).lacks(kind);
            if (lack.isPresent()
                    && map.volumes().values().stream().map(VolumeKind::of).noneMatch(kind::equals)) {
                int width = kind.scheme().width();
                throw new IllegalArgumentException("policy " + policy.name()
                        + (disks < width ? " wants " + width + " disks, there are " + disks : ": " + lack.get()));
            }
        }
    }

    /** @param startRevision the revision of the map at the start. A disk that has obeyed a later one knows its class better than these older metadata */
    private void register(Node node, List<DiskStatus> disks, long startRevision)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        ClusterMap map = calls.map();
        if (!node.equals(map.nodes().get(node.id()))) {
            calls.submit(GroupId.SYSTEM, new RegisterNode(node));
        }
        for (DiskStatus status : disks) {
            Disk disk = status.toDisk(node.id());
            if (!map.disks().containsKey(status.disk())) {
                LOG.info("registering disk {} at {}", disk.id(), disk.path());
            }
            // Known or not: it may have been away, or be an old image of itself, so its members compare themselves.
            calls.submit(GroupId.SYSTEM, new RegisterDisk(disk, status.sequence()));
            Disk known = map.disks().getOrDefault(disk.id(), disk);
            if (status.obeyedRevision() > startRevision && !known.diskClass().equals(disk.diskClass())) {
                calls.submit(GroupId.SYSTEM, new NodeCommand.SetDiskClass(disk.id(), disk.diskClass()));
            }
        }
        giveUpAbsent(map, node, disks);
    }

    /**
     * Gives up the disks that the node no longer has. Their data is rebuilt elsewhere if there is room; a disk that
     * comes back registers again.
     */
    private void giveUpAbsent(ClusterMap map, Node node, List<DiskStatus> disks)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        for (Disk known : map.disks().values()) {
            if (known.node().equals(node.id())
                    && known.state() != Disk.State.FAILED
                    && disks.stream().noneMatch(status -> status.disk().equals(known.id()))) {
                LOG.warn("disk {}, last at {}, is not there any more", known.id(), known.path());
                calls.submit(
                        GroupId.SYSTEM,
                        new ReportDisk(known.id(), Disk.State.FAILED, known.totalBytes(), known.freeBytes(), 0));
            }
        }
    }
}
