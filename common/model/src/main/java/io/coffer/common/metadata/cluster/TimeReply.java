package io.coffer.common.metadata.cluster;

import io.coffer.common.metadata.Reply;

/**
 * The answer to a heartbeat.
 *
 * @param clusterMillis the cluster's time of day
 * @param mapRevision the revision of the leader's cluster map
 * @param carried whether all heartbeats that came with this one were accepted too
 */
public record TimeReply(long clusterMillis, long mapRevision, boolean carried) implements Reply {}
