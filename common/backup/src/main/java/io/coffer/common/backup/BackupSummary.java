package io.coffer.common.backup;

import io.coffer.common.id.ClusterId;
import java.time.Instant;

/**
 * The summary of a backup, from its closing record.
 *
 * @param id sorts by time
 * @param bytes the total size of all files
 * @param newBytes the part of {@code bytes} that the repository did not have before
 */
public record BackupSummary(
        String id, Instant time, ClusterId cluster, ClusterPoint point, long files, long bytes, long newBytes) {}
