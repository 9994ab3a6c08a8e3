package io.coffer.gateway.api.s3.operation.bucket;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.s3.operation.Buckets;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.api.s3.operation.OperationSpec.BodyPolicy;
import io.coffer.gateway.api.s3.operation.Route;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.Revisions;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.store.metadata.BucketDocuments;
import java.nio.ByteBuffer;
import java.util.Set;

/** Returns a bucket's policy as it was written. Only the owner may read it. */
public final class GetBucketPolicy implements Operation {
    private static final OperationSpec SPEC = new OperationSpec(
            "GetBucketPolicy",
            Route.of("GET", Route.Kind.BUCKET, "policy"),
            Set.of("s3:GetBucketPolicy"),
            BodyPolicy.NONE);

    private final Buckets buckets;
    private final BucketDocuments documents;

    public GetBucketPolicy(Buckets buckets, BucketDocuments documents) {
        this.buckets = buckets;
        this.documents = documents;
    }

    @Override
    public OperationSpec spec() {
        return SPEC;
    }

    @Override
    public S3Response handle(Request request) throws RequestException {
        Bucket bucket = Policies.ownersBucket(buckets, request);
        ByteBuffer policy = Policies.required(bucket, documents).toBytes();
        return S3Response.xml(
                200, Headers.of("Content-Type", "application/json", Revisions.HEADER, Revisions.of(policy)), policy);
    }
}
