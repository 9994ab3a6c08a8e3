package io.coffer.gateway.api.s3.operation.bucket;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.s3.operation.Buckets;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.api.s3.operation.OperationSpec.BodyPolicy;
import io.coffer.gateway.api.s3.operation.Route;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.store.object.BucketCreation;
import java.util.Set;

/**
 * Deletes a bucket with all that is in it: {@code DELETE ?force_delete=true} of the Kontenum and Wasabi dialect. What is empty is gone at
 * once; everything else goes in the background, and what is locked stays, and the bucket with it.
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
    private final BucketCreation lifecycle;

    public ForceDeleteBucket(Buckets buckets, BucketCreation lifecycle) {
        this.buckets = buckets;
        this.lifecycle = lifecycle;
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
            lifecycle.delete(bucket);
            return S3Response.empty(NO_CONTENT, Headers.EMPTY);
        } catch (RequestException e) {
            if (e.error() != RequestError.BUCKET_NOT_EMPTY) {
                throw e;
            }
            lifecycle.purge(bucket);
            return S3Response.empty(ACCEPTED, Headers.EMPTY);
        }
    }
}
