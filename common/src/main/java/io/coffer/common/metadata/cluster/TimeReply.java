package io.coffer.common.metadata.cluster;

import io.coffer.common.metadata.Reply;

/** To a heartbeat: what the time of day is for the cluster. */
public record TimeReply(long clusterMillis) implements Reply {}
