package io.coffer.gateway.api.s3.operation.bucket;

import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.s3.operation.Buckets;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.api.s3.operation.OperationSpec.BodyPolicy;
import io.coffer.gateway.api.s3.operation.Route;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.store.bucket.BucketService;
import java.util.Set;

/** Removes a bucket's policy. Only the owner may do so. */
public final class DeleteBucketPolicy implements Operation {
    private static final OperationSpec SPEC = new OperationSpec(
            "DeleteBucketPolicy",
            Route.of("DELETE", Route.Kind.BUCKET, "policy"),
            Set.of("s3:DeleteBucketPolicy"),
            BodyPolicy.NONE);

    private final Buckets buckets;
    private final BucketService changes;

    public DeleteBucketPolicy(Buckets buckets, BucketService changes) {
        this.buckets = buckets;
        this.changes = changes;
    }

    @Override
    public OperationSpec spec() {
        return SPEC;
    }

    @Override
    public S3Response handle(Request request) throws RequestException {
        return Policies.store(changes, request, Policies.ownersBucket(buckets, request), null);
    }
}
