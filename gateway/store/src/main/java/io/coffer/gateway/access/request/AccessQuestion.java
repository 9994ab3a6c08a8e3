package io.coffer.gateway.access.request;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.VersionChange;
import io.coffer.gateway.core.sender.Identity;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Asks {@link AccessCheck} whether a request may perform these actions on this resource.
 *
 * @param actions IAM names such as {@code s3:GetObject}; all must be allowed, as must those that the request's headers and version
 *     add
 * @param resource the affected resource, which may differ from the request's target
 * @param bucket the resource's bucket; null for the service, and for a bucket that is about to be created
 * @param versionId the affected version as the client wrote it; null for the current one
 * @param change the change that the request's body asks for, or null
 * @param created the location of the bucket that the request creates, or null
 * @param inventoryFields the optional fields of the inventory that the request configures
 * @param bucketTags the tags that the request sets on a bucket
 */
public record AccessQuestion(
        Request request,
        Set<String> actions,
        Target resource,
        @Nullable Bucket bucket,
        @Nullable String versionId,
        @Nullable VersionChange change,
        @Nullable NewBucket created,
        List<String> inventoryFields,
        Map<String, String> bucketTags) {
    /** @param constraint the LocationConstraint as the client wrote it; empty for none */
    public record NewBucket(String constraint, String region) {}

    public AccessQuestion {
        actions = Set.copyOf(actions);
    }

    /** Describes a request that configures no inventory and sets no tags of a bucket. */
    public AccessQuestion(
            Request request,
            Set<String> actions,
            Target resource,
            @Nullable Bucket bucket,
            @Nullable String versionId,
            @Nullable VersionChange change,
            @Nullable NewBucket created) {
        this(request, actions, resource, bucket, versionId, change, created, List.of(), Map.of());
    }

    /** Describes a request that creates no bucket. */
    public AccessQuestion(
            Request request,
            Set<String> actions,
            Target resource,
            @Nullable Bucket bucket,
            @Nullable String versionId,
            @Nullable VersionChange change) {
        this(request, actions, resource, bucket, versionId, change, null);
    }

    /** Describes a request whose body names no resource. */
    public AccessQuestion(
            Request request,
            Set<String> actions,
            Target resource,
            @Nullable Bucket bucket,
            @Nullable String versionId) {
        this(request, actions, resource, bucket, versionId, null);
    }

    public Identity identity() {
        return request.identity();
    }

    /** The key of an object; null for a bucket and the service. */
    public @Nullable String key() {
        return resource instanceof Target.ObjectTarget(String _, String key) ? key : null;
    }

    public AccessQuestion withBucketTags(Map<String, String> tags) {
        return new AccessQuestion(
                request, actions, resource, bucket, versionId, change, created, inventoryFields, tags);
    }

    /** The same request, asked about other actions on something else in the bucket. */
    public AccessQuestion withActions(Set<String> others, Target other) {
        return new AccessQuestion(request, others, other, bucket, null);
    }
}
