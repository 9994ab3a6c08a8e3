package io.coffer.metaserver.state.bucket;

import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionSettings;
import io.coffer.proto.metadata.RowMessages;

/**
 * A partition that this group serves, or served.
 *
 * @param uploadsAfter uploads with a lower sequence were aborted when the partition was closed
 * @param settings of the bucket, as far as the partition was told
 * @param endedPurge the start time of the last purge that has reopened it, or 0
 * @param logged whether it has ever had subscriptions or replicas, without which a write need not look for a change log or a newer version
 * @param gone whether it was cut or belongs to another group. It then counts as closed, and refuses every call with WRONG_PARTITION
 */
public record StoredPartition(
        BucketId bucket,
        Partition partition,
        boolean closed,
        long uploadsAfter,
        PartitionSettings settings,
        long endedPurge,
        boolean logged,
        boolean gone) {
    public StoredPartition(
            BucketId bucket, Partition partition, boolean closed, long uploadsAfter, PartitionSettings settings) {
        this(bucket, partition, closed, uploadsAfter, settings, 0, false, false);
    }

    public boolean contains(String key) {
        return partition.contains(key);
    }

    public StoredPartition closedAt(long sequence) {
        return new StoredPartition(bucket, partition, true, sequence, settings, endedPurge, logged, gone);
    }

    public StoredPartition reopened(long purge) {
        return new StoredPartition(
                bucket, partition, false, uploadsAfter, settings, Math.max(endedPurge, purge), logged, gone);
    }

    public StoredPartition withSettings(PartitionSettings newSettings) {
        return new StoredPartition(bucket, partition, closed, uploadsAfter, newSettings, endedPurge, logged, gone);
    }

    public StoredPartition withLogged(boolean now) {
        return new StoredPartition(bucket, partition, closed, uploadsAfter, settings, endedPurge, now, gone);
    }

    /** The partition that continues this one, or a part of it, after a fork. */
    public StoredPartition continuedAs(Partition successor) {
        return new StoredPartition(bucket, successor, closed, uploadsAfter, settings, endedPurge, logged, gone);
    }

    public StoredPartition asGone() {
        return new StoredPartition(bucket, partition, true, uploadsAfter, PartitionSettings.UNTOLD, 0, false, true);
    }

    RowMessages.PartitionRow toRow() {
        RowMessages.PartitionRow.Builder row = RowMessages.PartitionRow.newBuilder()
                .setBucket(bucket.value())
                .setPartition(partition.toMessage())
                .setClosed(closed)
                .setUploadsAfter(uploadsAfter)
                .setEndedPurge(endedPurge)
                .setLogged(logged)
                .setGone(gone);
        if (!settings.equals(PartitionSettings.UNTOLD)) {
            row.setSettings(settings.toMessage());
        }
        return row.build();
    }

    static StoredPartition fromRow(RowMessages.PartitionRow row) {
        return new StoredPartition(
                new BucketId(row.getBucket()),
                Partition.fromMessage(row.getPartition()),
                row.getClosed(),
                row.getUploadsAfter(),
                row.hasSettings() ? PartitionSettings.fromMessage(row.getSettings()) : PartitionSettings.UNTOLD,
                row.getEndedPurge(),
                row.getLogged(),
                row.getGone());
    }
}
