package io.coffer.metaserver;

import io.coffer.common.id.GroupId;
import io.coffer.common.rpc.ClusterTls;
import io.coffer.common.unit.MemoryBudget;
import io.coffer.metaserver.command.BatchLimits;
import io.coffer.metaserver.consensus.GroupSpec;
import io.coffer.metaserver.consensus.RaftSettings;
import java.util.List;
import java.util.Optional;

/**
 * The configuration of a metaserver.
 *
 * @param address {@code host:port} at which the other peers of its groups reach it; empty if they have none, and then no port is
 *     opened
 * @param tls for connections between the peers of groups; empty only where they have none, and in tests
 * @param groups that this server has a member of
 * @param cacheBytes memory for metadata blocks and bodies of small objects, outside the heap
 * @param writeBufferBytes the part of it for rows that are not on disk yet
 */
public record MetaServerConfig(
        MetaServerIdentity identity,
        Optional<String> address,
        Optional<ClusterTls> tls,
        List<GroupSpec> groups,
        RaftSettings raft,
        BatchLimits batches,
        long cacheBytes,
        long writeBufferBytes) {
    public static final long CACHE_BYTES = MemoryBudget.PROCESS.cache(96L << 20);

    /** It does not grow, because a flush must fit into the reserve of the disk. */
    public static final long WRITE_BUFFER_BYTES = MemoryBudget.PROCESS.atMost(48L << 20);

    public MetaServerConfig {
        groups = List.copyOf(groups);
    }

    /** The same with other settings of its groups. */
    public MetaServerConfig withRaft(RaftSettings settings) {
        return new MetaServerConfig(identity, address, tls, groups, settings, batches, cacheBytes, writeBufferBytes);
    }

    /** The metaserver of a cluster of one process: the system group and one bucket group. */
    public static MetaServerConfig alone(MetaServerIdentity identity) {
        return new MetaServerConfig(
                identity,
                Optional.empty(),
                Optional.empty(),
                List.of(
                        GroupSpec.alone(GroupId.SYSTEM, identity.node()),
                        GroupSpec.alone(new GroupId(1), identity.node())),
                RaftSettings.DEFAULTS,
                BatchLimits.DEFAULTS,
                CACHE_BYTES,
                WRITE_BUFFER_BYTES);
    }
}
