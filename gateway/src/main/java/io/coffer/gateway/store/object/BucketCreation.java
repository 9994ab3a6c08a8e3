package io.coffer.gateway.store.object;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketCommand;
import io.coffer.common.metadata.bucket.BucketName;
import io.coffer.common.metadata.bucket.BucketSettings;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionCommand;
import io.coffer.common.metadata.bucket.PartitionSettings;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Refusals;
import java.util.ArrayList;
import java.util.List;

/**
 * Creates and deletes buckets across the groups that know of them. Each step is idempotent and recorded in the system group
 * before the next, so that an interrupted creation or deletion is finished or undone in the background.
 */
public final class BucketCreation {
    private final MetadataService metadata;

    public BucketCreation(MetadataService metadata) {
        this.metadata = metadata;
    }

    /**
     * Takes the name, opens the partitions, makes the bucket visible. BucketAlreadyExists, BucketAlreadyOwnedByYou.
     *
     * @param policy the name of its protection policy; empty for the default
     * @param settings those it begins with
     */
    public Bucket create(String name, AccountId owner, String region, String policy, BucketSettings settings)
            throws RequestException {
        return create(new BucketName("", name), false, owner, region, policy, settings);
    }

    /**
     * The same with a name that may be unique in the owner's tenant only.
     *
     * @param anyCase whether every spelling of the name means the bucket
     */
    public Bucket create(
            BucketName name, boolean anyCase, AccountId owner, String region, String policy, BucketSettings settings)
            throws RequestException {
        try {
            Bucket bucket = metadata.submit(new BucketCommand.CreateBucket(
                            name.name(), name.folded(), owner, region, policy, settings, name.tenant(), anyCase))
                    .bucket();
            PartitionSettings told = bucket.settings().partition();
            for (Partition partition : bucket.partitions()) {
                metadata.submit(partition.group(), new PartitionCommand.OpenPartition(bucket.id(), partition, told));
            }
            if (bucket.settings().isPending()) {
                metadata.submit(new BucketCommand.NoteSettingsApplied(bucket.id(), told.revision()));
            }
            metadata.submit(new BucketCommand.ActivateBucket(bucket.id()));
            return bucket;
        } catch (RefusedException e) {
            throw e.refusal() == Refusal.VERSION_TOO_LOW
                    ? new RequestException(
                            RequestError.UPGRADE_UNFINISHED,
                            "The rules for names that are in force need a later version of the cluster. An operator gets there with 'coffer admin upgrade finish'.")
                    : Refusals.toS3(e);
        }
    }

    /** Deletes an empty bucket; uploads in progress are aborted. BucketNotEmpty leaves everything as it was. */
    public void delete(Bucket bucket) throws RequestException {
        List<Partition> closed = new ArrayList<>();
        try {
            metadata.submit(new BucketCommand.BeginBucketDeletion(bucket.id()));
            try {
                for (Partition partition : bucket.partitions()) {
                    metadata.submit(
                            partition.group(), new PartitionCommand.ClosePartition(bucket.id(), partition.id()));
                    closed.add(partition);
                }
            } catch (RefusedException e) {
                for (Partition partition : closed) {
                    metadata.submit(
                            partition.group(), new PartitionCommand.ReopenPartition(bucket.id(), partition.id()));
                }
                metadata.submit(new BucketCommand.CancelBucketDeletion(bucket.id()));
                throw e;
            }
            metadata.submit(new BucketCommand.FinishBucketDeletion(bucket.id()));
        } catch (RefusedException e) {
            throw Refusals.toS3(e);
        }
    }

    /** Has all that is in a bucket deleted, and the bucket, but for what is locked. From now on nobody sees what is in it. */
    public void purge(Bucket bucket) throws RequestException {
        try {
            metadata.submit(new BucketCommand.BeginPurge(bucket.id()));
        } catch (RefusedException e) {
            throw Refusals.toS3(e);
        }
    }
}
