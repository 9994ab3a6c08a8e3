package io.coffer.metaserver;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.InUseFrom;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.VersionObstacles;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.BucketCommand;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.cluster.RaiseGroupVersion;
import io.coffer.common.metadata.cluster.VolumeCommand;
import io.coffer.common.metadata.wire.MetadataCodec;
import io.coffer.metaserver.consensus.ConsensusGroup;
import io.coffer.metaserver.query.NodeVersions;
import java.util.List;

/** Keeps from a group's log what a member of an earlier release wouldn't understand. Asked by leaders. Thread-safe. */
final class VersionGate {
    private final NodeVersions nodes;

    VersionGate(NodeVersions nodes) {
        this.nodes = nodes;
    }

    /** VERSION_TOO_LOW if the group's version doesn't allow the command, or if a node isn't ready for the version that it would raise. */
    void requireAllowed(ConsensusGroup group, Command<?> command)
            throws RefusedException, MetadataUnavailableException {
        switch (command) {
            case ClusterCommand.RaiseClusterVersion raise -> requireKnown(group, raise.version());
            case RaiseGroupVersion _ -> {
                // Metaservers alone ask for it, and only for what the cluster has.
            }
            // The fields of these two are as old as version 1, but earlier releases can't handle such values in them.
            case BucketCommand.CreateBucket create
            when !create.policy().isEmpty() ->
                requireReached(
                        group.version(),
                        Math.max(KnownVersions.ERASURE_CODES, InUseFrom.of(MetadataCodec.encode(create))));
            case VolumeCommand.CreateVolume create
            when create.volume().scheme() instanceof ProtectionScheme.ErasureCoded ->
                requireReached(group.version(), KnownVersions.ERASURE_CODES);
            default -> {
                int reached = group.version();
                // Looking costs as much as encoding the command.
                if (reached < KnownVersions.OWN.newest()) {
                    requireReached(reached, InUseFrom.of(MetadataCodec.encode(command)));
                }
            }
        }
    }

    private static void requireReached(int reached, int needed) throws RefusedException {
        if (needed > reached && needed > KnownVersions.FIRST) {
            throw new RefusedException(
                    Refusal.VERSION_TOO_LOW,
                    "this needs version %d of the cluster, which is at %d: finish the upgrade with 'coffer admin upgrade finish'"
                            .formatted(needed, reached));
        }
    }

    private void requireKnown(ConsensusGroup system, int version)
            throws RefusedException, MetadataUnavailableException {
        ClusterMap map = system.answer(new ClusterQuery.GetClusterMap()).map();
        // The admin interface goes on without a dataserver only if the operator says so.
        // A store that waits for its migration has no admin interface, with which an operator could remove a dead node.
        List<String> obstacles = system.version() < KnownVersions.SERVED
                ? VersionObstacles.ignoringAway(map, nodes.current(), version)
                : VersionObstacles.ignoringAwayDataservers(map, nodes.current(), version);
        if (!obstacles.isEmpty()) {
            throw new RefusedException(
                    Refusal.VERSION_TOO_LOW,
                    "the cluster stays at version " + system.version() + ": " + String.join(", ", obstacles));
        }
    }
}
