package io.coffer.gateway.access.request;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.VersionChange;
import io.coffer.gateway.core.sender.Identity;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A question to {@link AccessCheck}: may this request do these actions to this resource?
 *
 * @param actions IAM names, e.g. {@code s3:GetObject}; all of them must be allowed, and what the request's headers and version ask for
 *     besides
 * @param resource what is acted on, which may be something else than the request's target
 * @param bucket the bucket of the resource; null for the service, and for a bucket that is about to be created
 * @param versionId the version that is acted on, as the client wrote it; null for the current one
 * @param change what the request's body wants changed; null when it wants nothing
 * @param created where the bucket is to be that the request creates; null when it creates none
 */
public record AccessQuestion(
        Request request,
        Set<String> actions,
        Target resource,
        @Nullable Bucket bucket,
        @Nullable String versionId,
        @Nullable VersionChange change,
        @Nullable NewBucket created) {
    /** @param constraint the LocationConstraint as the client wrote it; empty for none */
    public record NewBucket(String constraint, String region) {}

    public AccessQuestion {
        actions = Set.copyOf(actions);
    }

    /** Of a request that creates no bucket. */
    public AccessQuestion(
            Request request,
            Set<String> actions,
            Target resource,
            @Nullable Bucket bucket,
            @Nullable String versionId,
            @Nullable VersionChange change) {
        this(request, actions, resource, bucket, versionId, change, null);
    }

    /** Of a request whose body says nothing of what it acts on. */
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

    /** The same request, asked about other actions on something else in the bucket. */
    public AccessQuestion withActions(Set<String> others, Target other) {
        return new AccessQuestion(request, others, other, bucket, null);
    }
}
