package io.coffer.gateway.api.s3.operation.bucket;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.gateway.access.request.AccessCheck;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.access.safeguard.S3Acts;
import io.coffer.gateway.api.s3.operation.Buckets;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.api.s3.operation.OperationSpec.BodyPolicy;
import io.coffer.gateway.api.s3.operation.Route;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.store.bucket.BucketService;
import java.util.Set;

/**
 * Deletes a bucket with its contents: {@code DELETE ?force_delete=true} of the Kontenum and Wasabi dialect. An empty bucket is deleted at once, and
 * any other in the background. Locked versions stay, and so does their bucket.
 */
public final class ForceDeleteBucket implements Operation {
    private static final OperationSpec SPEC = new OperationSpec(
            "ForceDeleteBucket",
            Route.of("DELETE", Route.Kind.BUCKET, "force_delete"),
            Set.of("s3:DeleteBucket", "s3:ForceDeleteBucket"),
            BodyPolicy.NONE);

    private static final String PARAMETER = "force_delete";
    private static final int ACCEPTED = 202;
    private static final int NO_CONTENT = 204;

    private final Buckets buckets;
    private final BucketService service;
    private final S3Acts acts;
    private final AccessCheck access;

    public ForceDeleteBucket(Buckets buckets, BucketService service, S3Acts acts, AccessCheck access) {
        this.access = access;
        this.acts = acts;
        this.buckets = buckets;
        this.service = service;
    }

    @Override
    public OperationSpec spec() {
        return SPEC;
    }

    /** Nothing but {@code true} deletes what is in a bucket. */
    @Override
    public S3Response handle(Request request) throws RequestException {
        String value = request.query().first(PARAMETER);
        if (!"true".equals(value)) {
            throw RequestException.invalidArgument("force_delete must be true", PARAMETER, String.valueOf(value));
        }
        Bucket bucket = buckets.of(request);
        try {
            service.delete(bucket);
            return S3Response.empty(NO_CONTENT, Headers.EMPTY);
        } catch (RequestException e) {
            if (e.error() != RequestError.BUCKET_NOT_EMPTY) {
                throw e;
            }
            return acts.run(SPEC.name(), request, check -> {
                if (!service.isBeingPurged(bucket)) {
                    access.requirePurgeNotDenied(request, bucket);
                    check.protect(Act.FORCE_DELETE_BUCKET, bucket);
                    service.purge(bucket);
                }
                return S3Response.empty(ACCEPTED, Headers.EMPTY);
            });
        }
    }
}
