package io.coffer.deploy.node;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.metadata.remote.RemoteMetadataClient;
import io.coffer.common.metadata.value.SystemGroup;
import io.coffer.common.rpc.NodeIdentity;
import io.coffer.common.time.WallClock;
import io.coffer.deploy.config.NodeConfig;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;

/** Lets a command on a dataserver's host call the metaservers with that node's certificate, and so with no more than its rights. Used by one thread. */
public final class DataserverVoice implements AutoCloseable {
    private final NodeId node;
    private final RemoteMetadataClient client;
    private final SystemGroup group;

    public DataserverVoice(NodeIdentity identity, NodeConfig config) throws IOException {
        this.node = identity.node();
        this.client = JoinedNode.client(identity, config);
        this.group = new SystemGroup(client, WallClock.SYSTEM, new SecureRandom());
    }

    public ClusterMap map() throws IOException, InterruptedException {
        try {
            return group.map();
        } catch (MetadataUnavailableException | RefusedException e) {
            throw new IOException("the metaservers gave no cluster map: " + e.getMessage(), e);
        }
    }

    /** The JSON of the node's present and former disks, as docs/internals/formats/drive-history.md describes it. */
    public String driveHistory() throws IOException, InterruptedException {
        try {
            return StandardCharsets.UTF_8
                    .decode(group.ask(new ClusterQuery.GetDocument(ValueNames.DRIVE_HISTORY + node))
                            .value())
                    .toString();
        } catch (MetadataUnavailableException | RefusedException e) {
            throw new IOException("the metaservers gave no history of this host's drives: " + e.getMessage(), e);
        }
    }

    /** Declares one of the node's failed disks lost by clearing its path on the cluster map, as the admin API does for an operator. */
    public void declareLost(DiskId id) throws IOException, InterruptedException {
        Disk disk = map().disks().get(id);
        if (disk == null || disk.state() != Disk.State.FAILED) {
            throw new IOException("the disk " + id + " has not failed");
        }
        try {
            group.submit(new NodeCommand.RegisterDisk(
                    new Disk(id, node, "", Disk.State.FAILED, disk.totalBytes(), disk.freeBytes()), 0));
        } catch (MetadataUnavailableException | RefusedException e) {
            throw new IOException("the metaservers did not take the loss: " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
