package io.coffer.common.metadata.cluster;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.metadata.Reply;

/** The whole cluster map. */
public record ClusterMapReply(ClusterMap map) implements Reply {}
