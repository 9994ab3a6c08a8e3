package io.coffer.deploy.node;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.ClusterIdReply;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.deploy.config.ProgramVersion;
import io.coffer.deploy.config.StartException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Stops a process that does not know the cluster version, before it changes anything on its disks. */
final class ClusterVersion {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private ClusterVersion() {}

    static void requireKnown(MetadataClient metadata) throws StartException, InterruptedException {
        ClusterIdReply cluster = StartupRetry.until("can't read the cluster's version: no metaserver answers", () -> {
            try {
                return Optional.of(metadata.query(GroupId.SYSTEM, new ClusterQuery.GetClusterId())
                        .get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS));
            } catch (ExecutionException e) {
                if (e.getCause() instanceof RefusedException refused) {
                    throw new StartException("the cluster refuses this process: " + refused.getMessage(), refused);
                }
                return Optional.empty();
            } catch (TimeoutException e) {
                return Optional.empty();
            }
        });
        int version = cluster.version();
        if (!KnownVersions.OWN.include(version)) {
            throw new StartException("the cluster is at version " + version + ", and this program knows "
                    + KnownVersions.OWN + ": run a release that knows it; nothing was changed");
        }
        ProgramVersion.logUnfinishedUpgrade(cluster);
    }
}
