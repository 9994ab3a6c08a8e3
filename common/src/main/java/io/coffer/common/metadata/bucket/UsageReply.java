package io.coffer.common.metadata.bucket;

import io.coffer.common.metadata.Reply;

/**
 * The counters of a partition.
 *
 * @param bytes the size of all versions and of the parts of uploads in progress
 */
public record UsageReply(long objects, long versions, long deleteMarkers, long uploads, long bytes) implements Reply {}
