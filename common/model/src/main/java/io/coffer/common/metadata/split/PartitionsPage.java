package io.coffer.common.metadata.split;

import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.Partition;
import java.util.List;

/**
 * Partitions of one group, in the order of their ids.
 *
 * @param next the start of the next page; 0 after the last
 */
public record PartitionsPage(List<Load> partitions, long next) implements Reply {
    /**
     * @param rows its versions, delete markers and uploads
     * @param bytes the size of the rows' content
     * @param requestsPerSecond the average between the last two of these queries that were some seconds apart
     */
    public record Load(
            BucketId bucket, Partition partition, long rows, long bytes, long requestsPerSecond, RenameUse renames) {
        /** Whether an automatic cut needs the consent of the bucket's owner. */
        public boolean needsConsent() {
            return renames.needsConsent(partition);
        }
    }

    public PartitionsPage {
        partitions = List.copyOf(partitions);
    }
}
