package io.coffer.common.metadata.bucket;

import io.coffer.common.metadata.Reply;

/**
 * The counters of a partition.
 *
 * @param bytes the size of all versions and of the parts of uploads in progress
 * @param keptVersions the removed versions that a recovery window keeps, which no other counter includes
 * @param uploadBytes the part of {@code bytes} in uploads
 */
public record UsageReply(
        long objects,
        long versions,
        long deleteMarkers,
        long uploads,
        long bytes,
        long keptVersions,
        long keptBytes,
        long uploadBytes)
        implements Reply {
    /** The bytes that quotas count. */
    public long bytesWithKept() {
        return bytes + keptBytes;
    }
}
