package io.coffer.metaserver.state.cluster;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.PartitionId;
import io.coffer.common.id.VolumeId;
import io.coffer.metaserver.store.Transaction;
import io.coffer.proto.metadata.RowMessages;

/** The last ids that the system group has allocated, and the revision of its cluster map. Ids ascend and are never reused. */
public record Allocators(long lastBucket, long lastPartition, long lastVolume, long clusterRevision) {
    public static final Allocators NONE = new Allocators(0, 0, 0, 0);

    /** Allocates the ids of a bucket and its first partition. */
    public Allocators nextBucket() {
        return new Allocators(lastBucket + 1, lastPartition + 1, lastVolume, clusterRevision);
    }

    public Allocators nextPartition() {
        return new Allocators(lastBucket, lastPartition + 1, lastVolume, clusterRevision);
    }

    public Allocators nextVolume() {
        return new Allocators(lastBucket, lastPartition, lastVolume + 1, clusterRevision);
    }

    public Allocators nextRevision() {
        return new Allocators(lastBucket, lastPartition, lastVolume, clusterRevision + 1);
    }

    public BucketId bucket() {
        return new BucketId(lastBucket);
    }

    public PartitionId partition() {
        return new PartitionId(lastPartition);
    }

    public VolumeId volume() {
        return new VolumeId(lastVolume);
    }

    RowMessages.AllocatorsRow toRow() {
        return RowMessages.AllocatorsRow.newBuilder()
                .setLastBucket(lastBucket)
                .setLastPartition(lastPartition)
                .setLastVolume(lastVolume)
                .setClusterRevision(clusterRevision)
                .build();
    }

    static Allocators fromRow(RowMessages.AllocatorsRow row) {
        return new Allocators(
                row.getLastBucket(), row.getLastPartition(), row.getLastVolume(), row.getClusterRevision());
    }

    public static Allocators read(Transaction tx) {
        Allocators ids = tx.get(ClusterRows.ALLOCATORS, ClusterRows.ALLOCATORS_ROW);
        return ids == null ? Allocators.NONE : ids;
    }
}
