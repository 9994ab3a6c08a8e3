package io.coffer.gateway.api.admin.route;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.gateway.access.auth.ResourceFacts;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.policy.Verdict;
import io.coffer.gateway.store.metadata.MetadataService;

/** Finds the bucket that the path of a request names, for callers who may do the route's action on it. Thread-safe. */
public final class NamedBuckets {
    private final MetadataService metadata;
    private final ResourceFacts resources;
    private final AdminScopeCheck reach;

    public NamedBuckets(AdminDependencies dependencies, AdminScopeCheck reach) {
        this.metadata = dependencies.metadata();
        this.resources = dependencies.resources();
        this.reach = reach;
    }

    /** The bucket, whoever may use it. NoSuchBucket, also if it {@link #isHidden}. */
    public Bucket visible(AdminRequest request) throws RequestException {
        Bucket bucket = any(request);
        if (isHidden(request, bucket)) {
            throw missing(request);
        }
        return bucket;
    }

    /** The bucket, even if it {@link #isHidden}. NoSuchBucket. */
    public Bucket any(AdminRequest request) throws RequestException {
        return metadata.bucket(
                request.path("bucket"), request.caller().account().tenant());
    }

    /** The same, or a view. A view has the id of its bucket, so the route must do nothing but read objects. */
    public Bucket anyOrView(AdminRequest request) throws RequestException {
        return metadata.bucketOrView(
                request.path("bucket"), request.caller().account().tenant());
    }

    /** Whether the bucket is named in another tenant, so that the caller must not learn that it exists. */
    public static boolean isHidden(AdminRequest request, Bucket bucket) {
        return !request.caller().operator().isOfCluster()
                && !bucket.tenant().isEmpty()
                && !bucket.tenant().equals(request.caller().account().tenant());
    }

    public static RequestException missing(AdminRequest request) {
        return new RequestException(RequestError.NO_SUCH_BUCKET).with("BucketName", request.path("bucket"));
    }

    /** For a caller within the bucket's account, the bucket's policy counts as it does in S3. NoSuchBucket, AccessDenied. */
    public Bucket allowed(AdminRequest request) throws AdminException, RequestException {
        Bucket bucket = visible(request);
        if (request.scope() == Scope.CLUSTER) {
            return bucket;
        }
        if (reach.owner(request, bucket.owner()).isEmpty()) {
            throw AdminException.denied("the bucket belongs to another account");
        }
        if (request.scope() == Scope.ACCOUNT) {
            Verdict verdict = request.caller()
                    .verdictOn(bucket, null, request.route().access().action(), resources);
            if (!verdict.isAllowed()) {
                throw AdminException.denied(verdict.why());
            }
        }
        return bucket;
    }
}
