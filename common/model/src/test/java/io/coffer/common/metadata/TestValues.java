package io.coffer.common.metadata;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.PartitionId;
import io.coffer.common.id.UploadId;
import io.coffer.common.id.VersionId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.lifecycle.LifecycleFilter;
import io.coffer.common.lifecycle.LifecycleRule;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketCommand;
import io.coffer.common.metadata.bucket.BucketSettings;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionCommand;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.bucket.PartitionSettings;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.cluster.JoinToken;
import io.coffer.common.metadata.cluster.VolumeCommand;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Provenance;
import io.coffer.common.metadata.object.StoredChecksum;
import io.coffer.common.metadata.object.VersionChange;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.upload.UploadQuery;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Makes values, commands and queries with defaults for the components that few tests care about. */
public final class TestValues {
    private TestValues() {}

    /** A disk that remembers no revision. */
    public static DiskStatus diskStatus(
            DiskId disk,
            String path,
            Disk.State state,
            long totalBytes,
            long freeBytes,
            long liveBytes,
            long sequence,
            String reason) {
        return new DiskStatus(disk, path, state, totalBytes, freeBytes, liveBytes, sequence, reason, 0);
    }

    /** A rule whose expiration concerns only the newest version, as at Amazon. */
    public static LifecycleRule lifecycleRule(
            String id,
            boolean enabled,
            boolean prefixOfRule,
            LifecycleFilter filter,
            LifecycleRule.@Nullable Expiration expiration,
            LifecycleRule.@Nullable Noncurrent noncurrent,
            int abortDays) {
        return new LifecycleRule(
                id, enabled, prefixOfRule, filter, expiration, noncurrent, abortDays, false, List.of());
    }

    /** A bucket of which nothing is set but versioning. */
    public static Bucket bucket(
            BucketId id,
            String name,
            AccountId owner,
            String region,
            long createdMillis,
            Bucket.State state,
            Versioning versioning,
            String policy,
            List<Partition> partitions) {
        return bucket(id, name, owner, region, createdMillis, state, policy, partitions, BucketSettings.of(versioning));
    }

    /** A bucket whose name is unique in the cluster and has one spelling. */
    public static Bucket bucket(
            BucketId id,
            String name,
            AccountId owner,
            String region,
            long createdMillis,
            Bucket.State state,
            String policy,
            List<Partition> partitions,
            BucketSettings settings) {
        return new Bucket(id, name, owner, region, createdMillis, state, policy, partitions, settings, "", false, null);
    }

    /** A bucket of which nothing is set but versioning. */
    public static BucketCommand.CreateBucket createBucket(
            String name, String foldedName, AccountId owner, String region, String policy, Versioning versioning) {
        return createBucket(name, foldedName, owner, region, policy, BucketSettings.of(versioning));
    }

    /** A bucket whose name is unique in the cluster and has one spelling. */
    public static BucketCommand.CreateBucket createBucket(
            String name, String foldedName, AccountId owner, String region, String policy, BucketSettings settings) {
        return new BucketCommand.CreateBucket(name, foldedName, owner, region, policy, settings, "", false);
    }

    /** A partition that goes by what commands say. */
    public static PartitionCommand.OpenPartition openPartition(BucketId bucket, Partition partition) {
        return new PartitionCommand.OpenPartition(bucket, partition, PartitionSettings.UNTOLD);
    }

    public static PartitionCommand.ReopenPartition reopenPartition(BucketId bucket, PartitionId partition) {
        return new PartitionCommand.ReopenPartition(bucket, partition, 0);
    }

    public static JoinToken joinToken(
            String id,
            Node.Role role,
            ByteBuffer secretHash,
            long expiresMillis,
            @Nullable NodeId node,
            ByteBuffer keyHash) {
        return new JoinToken(id, role, secretHash, expiresMillis, node, keyHash, false, "");
    }

    /** Without sources. */
    public static VolumeCommand.MemberCaughtUp memberCaughtUp(
            VolumeId volume, int index, long epoch, long marks, long sequence) {
        return new VolumeCommand.MemberCaughtUp(volume, index, epoch, marks, sequence, List.of());
    }

    public static ObjectCommand.ChangeVersion changeVersion(
            PartitionRef partition, String key, VersionSelector version, VersionChange change) {
        return new ObjectCommand.ChangeVersion(partition, key, version, change, false);
    }

    public static ObjectQuery.ListObjects listObjects(
            PartitionRef partition, String prefix, String delimiter, String after, int limit) {
        return new ObjectQuery.ListObjects(partition, prefix, delimiter, after, limit, false, null);
    }

    /** Whole pages of what S3 lists. */
    public static ObjectQuery.ListVersions listVersions(
            PartitionRef partition,
            String prefix,
            String delimiter,
            String after,
            @Nullable VersionSelector afterVersion,
            int limit) {
        return new ObjectQuery.ListVersions(partition, prefix, delimiter, after, afterVersion, limit, false, null);
    }

    public static UploadQuery.ListUploads listUploads(
            PartitionRef partition,
            String prefix,
            String delimiter,
            String after,
            @Nullable UploadId afterUpload,
            int limit) {
        return new UploadQuery.ListUploads(partition, prefix, delimiter, after, afterUpload, limit, null);
    }

    /** A version that wasn't put together of others. */
    public static ObjectVersion objectVersion(
            String key,
            VersionId version,
            boolean nullVersion,
            boolean latest,
            boolean deleteMarker,
            AccountId owner,
            String etag,
            long size,
            long modifiedMillis,
            int parts,
            @Nullable StoredChecksum checksum,
            ObjectAttributes attributes) {
        return new ObjectVersion(
                key,
                version,
                nullVersion,
                latest,
                deleteMarker,
                owner,
                etag,
                size,
                modifiedMillis,
                parts,
                checksum,
                attributes,
                0,
                Provenance.NONE);
    }
}
