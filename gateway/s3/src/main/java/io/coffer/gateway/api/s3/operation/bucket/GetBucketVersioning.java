package io.coffer.gateway.api.s3.operation.bucket;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.gateway.access.identity.MfaDelete;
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
import io.coffer.gateway.core.xml.VersioningConfiguration;
import io.coffer.gateway.store.bucket.BucketService;
import java.nio.ByteBuffer;
import java.util.Set;

/** Returns a bucket's versioning state. A change in progress is finished first, so the state is in effect. */
public final class GetBucketVersioning implements Operation {
    private static final OperationSpec SPEC = new OperationSpec(
            "GetBucketVersioning",
            Route.of("GET", Route.Kind.BUCKET, "versioning"),
            Set.of("s3:GetBucketVersioning"),
            BodyPolicy.NONE);

    private final Buckets buckets;
    private final BucketService changes;

    public GetBucketVersioning(Buckets buckets, BucketService changes) {
        this.buckets = buckets;
        this.changes = changes;
    }

    @Override
    public OperationSpec spec() {
        return SPEC;
    }

    @Override
    public S3Response handle(Request request) throws RequestException {
        Bucket bucket = buckets.of(request);
        changes.settle(bucket);
        ByteBuffer document = new VersioningConfiguration(bucket.versioning(), MfaDelete.isOn(bucket)).toXml();
        return S3Response.xml(200, Headers.of(Revisions.HEADER, Revisions.of(document)), document);
    }
}
