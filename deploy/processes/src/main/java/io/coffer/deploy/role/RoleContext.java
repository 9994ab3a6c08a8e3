package io.coffer.deploy.role;

import io.coffer.common.id.ClusterId;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.CloseStack;
import io.coffer.common.job.Scheduler;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.time.WallClock;
import io.coffer.deploy.observe.Metrics;
import java.security.SecureRandom;
import java.time.InstantSource;

/**
 * The services that a process gives to each of its roles.
 *
 * @param metadata a client that calls the metadata groups directly or over the network
 * @param scheduler the metaserver's, in a process that has one
 * @param resources receives everything that a role opens, so that the process closes all its roles in the reverse order of their start
 */
public record RoleContext(
        ClusterId cluster,
        NodeId node,
        MetadataClient metadata,
        WallClock clock,
        SecureRandom random,
        Scheduler scheduler,
        Metrics metrics,
        CloseStack resources) {

    /** Creates the metrics registry of the process. */
    public static RoleContext open(
            ClusterId cluster,
            NodeId node,
            MetadataClient metadata,
            WallClock clock,
            SecureRandom random,
            Scheduler scheduler,
            CloseStack resources) {
        Metrics metrics = resources.add(new Metrics());
        metrics.observe(scheduler);
        return new RoleContext(cluster, node, metadata, clock, random, scheduler, metrics, resources);
    }

    /** The clock as the JDK's type. In a cluster it is the cluster's time, by which signatures are checked. */
    InstantSource time() {
        return clock instanceof InstantSource source ? source : clock::now;
    }
}
