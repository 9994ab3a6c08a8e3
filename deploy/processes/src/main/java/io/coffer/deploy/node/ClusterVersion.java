package io.coffer.deploy.node;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.ClusterIdReply;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.remote.HeartbeatSender;
import io.coffer.common.metadata.remote.RemoteMetadataClient;
import io.coffer.common.metadata.value.SystemGroup;
import io.coffer.deploy.config.ProgramVersion;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.migration.MigrationNotice;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Holds a starting process back until it can serve at the cluster's version. Its roles, and the disks of a dataserver, are not open before. */
final class ClusterVersion {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterVersion.class);

    private ClusterVersion() {}

    /**
     * Holds back a gateway or a dataserver. It sends heartbeats while it waits, so that it does not count as lost when
     * the migration ends.
     */
    static void await(JoinedNode node, RemoteMetadataClient metadata, RemovedNodeExit removal)
            throws StartException, InterruptedException {
        ClusterIdReply cluster = read(metadata, "can't read the cluster's version: no metaserver answers");
        if (isOlder(cluster)) {
            try (HeartbeatSender _ =
                    HeartbeatSender.start(metadata, node.identity().node(), List::of, node.clock(), removal::stop)) {
                cluster = awaitMigration(metadata, MigrationNotice.forMetaserver(cluster.version()));
            }
        }
        int version = cluster.version();
        if (!KnownVersions.OWN.include(version)) {
            throw new StartException("the cluster is at version " + version + ", and this program knows "
                    + KnownVersions.OWN + ": run a release that knows it; nothing was changed");
        }
        ProgramVersion.logUnfinishedUpgrade(cluster);
    }

    /** Holds back a metaserver, which has joined its groups and sends heartbeats already. */
    static void await(MetadataClient metadata, String directory) throws StartException, InterruptedException {
        ClusterIdReply cluster = read(metadata, "the metadata groups have no leader");
        if (isOlder(cluster)) {
            var _ = awaitMigration(metadata, MigrationNotice.withCommand(cluster.version(), List.of(directory)));
        }
    }

    private static boolean isOlder(ClusterIdReply cluster) {
        return cluster.version() < KnownVersions.SERVED;
    }

    /**
     * Reads the cluster's id and version, and waits until there is an id. A new cluster is at the first version until
     * its founder has raised the version and then stored the id.
     */
    private static ClusterIdReply read(MetadataClient metadata, String failure)
            throws StartException, InterruptedException {
        return StartupRetry.until(failure, () -> ask(metadata).filter(reply -> reply.cluster() != null));
    }

    private static ClusterIdReply awaitMigration(MetadataClient metadata, String notice)
            throws StartException, InterruptedException {
        LOG.warn("{}", notice);
        ClusterIdReply migrated =
                StartupRetry.indefinitely(notice, () -> ask(metadata).filter(reply -> !isOlder(reply)));
        LOG.info("the store has been migrated to cluster version {}", migrated.version());
        return migrated;
    }

    private static Optional<ClusterIdReply> ask(MetadataClient metadata) throws StartException, InterruptedException {
        try {
            return Optional.of(SystemGroup.await(metadata.query(GroupId.SYSTEM, new ClusterQuery.GetClusterId())));
        } catch (RefusedException e) {
            throw new StartException("the cluster refuses this process: " + e.getMessage(), e);
        } catch (MetadataUnavailableException e) {
            return Optional.empty();
        }
    }
}
