package io.coffer.metaserver.state.bucket;

import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionSettings;
import io.coffer.common.metadata.split.RenameUse;
import io.coffer.proto.metadata.RowMessages;

/**
 * A partition that this group serves, or served.
 *
 * @param uploadsAfter uploads with a lower sequence were aborted when the partition was closed
 * @param settings the bucket's settings as the partition last received them
 * @param endedPurge the start time of the last purge that has reopened it, or 0
 * @param logged whether it has ever had subscriptions or replicas, without which a write need not look for a change log or a newer version
 * @param gone whether it was cut or belongs to another group. It then counts as closed, and refuses every call with WRONG_PARTITION
 * @param deletionFence the highest with which it was closed or reopened
 * @param renames whether its clients have renamed or composed objects. Both halves of a cut inherit this
 */
public record StoredPartition(
        BucketId bucket,
        Partition partition,
        boolean closed,
        long uploadsAfter,
        PartitionSettings settings,
        long endedPurge,
        boolean logged,
        boolean gone,
        long deletionFence,
        RenameUse renames) {
    public StoredPartition(
            BucketId bucket, Partition partition, boolean closed, long uploadsAfter, PartitionSettings settings) {
        this(bucket, partition, closed, uploadsAfter, settings, 0, false, false, 0, RenameUse.UNKNOWN);
    }

    public boolean contains(String key) {
        return partition.contains(key);
    }

    public StoredPartition closedAt(long sequence) {
        return new StoredPartition(
                bucket, partition, true, sequence, settings, endedPurge, logged, gone, deletionFence, renames);
    }

    public StoredPartition reopened(long purge) {
        return new StoredPartition(
                bucket,
                partition,
                false,
                uploadsAfter,
                settings,
                Math.max(endedPurge, purge),
                logged,
                gone,
                deletionFence,
                renames);
    }

    StoredPartition fenced(long fence) {
        return new StoredPartition(
                bucket,
                partition,
                closed,
                uploadsAfter,
                settings,
                endedPurge,
                logged,
                gone,
                Math.max(deletionFence, fence),
                renames);
    }

    public StoredPartition withSettings(PartitionSettings newSettings) {
        return new StoredPartition(
                bucket, partition, closed, uploadsAfter, newSettings, endedPurge, logged, gone, deletionFence, renames);
    }

    public StoredPartition withLogged(boolean now) {
        return new StoredPartition(
                bucket, partition, closed, uploadsAfter, settings, endedPurge, now, gone, deletionFence, renames);
    }

    public StoredPartition withRenames(RenameUse use) {
        return new StoredPartition(
                bucket, partition, closed, uploadsAfter, settings, endedPurge, logged, gone, deletionFence, use);
    }

    /** The partition that continues this one, or a part of it, after a fork. */
    public StoredPartition continuedAs(Partition successor) {
        return new StoredPartition(
                bucket, successor, closed, uploadsAfter, settings, endedPurge, logged, gone, deletionFence, renames);
    }

    public StoredPartition asGone() {
        return new StoredPartition(
                bucket, partition, true, uploadsAfter, PartitionSettings.UNTOLD, 0, false, true, 0, RenameUse.UNKNOWN);
    }

    RowMessages.PartitionRow toRow() {
        RowMessages.PartitionRow.Builder row = RowMessages.PartitionRow.newBuilder()
                .setBucket(bucket.value())
                .setPartition(partition.toMessage())
                .setClosed(closed)
                .setUploadsAfter(uploadsAfter)
                .setEndedPurge(endedPurge)
                .setLogged(logged)
                .setGone(gone)
                .setDeletionFence(deletionFence)
                .setRenames(renames.toMessage());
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
                row.getGone(),
                row.getDeletionFence(),
                RenameUse.fromMessage(row.getRenames()));
    }
}
