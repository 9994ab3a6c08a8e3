package io.coffer.gateway.api.s3.operation.bucket;

import io.coffer.common.metadata.bucket.BucketSetting;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.gateway.access.request.Documents;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.s3.operation.Buckets;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.api.s3.operation.OperationSpec.BodyPolicy;
import io.coffer.gateway.api.s3.operation.Route;
import io.coffer.gateway.api.s3.operation.S3Limits;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.core.xml.VersioningConfiguration;
import io.coffer.gateway.store.change.Subscriptions;
import io.coffer.gateway.store.metadata.BucketDocuments;
import io.coffer.gateway.store.object.BucketService;
import java.io.IOException;
import java.util.Set;

/** Switches a bucket's versioning on, or suspends it; once it was on, a bucket never becomes unversioned again. */
public final class PutBucketVersioning implements Operation {
    private static final OperationSpec SPEC = new OperationSpec(
            "PutBucketVersioning",
            Route.of("PUT", Route.Kind.BUCKET, "versioning"),
            Set.of("s3:PutBucketVersioning"),
            BodyPolicy.document(S3Limits.MAX_SETTING_BYTES));

    private final Buckets buckets;
    private final BucketService changes;
    private final BucketDocuments documents;

    public PutBucketVersioning(Buckets buckets, BucketService changes, BucketDocuments documents) {
        this.documents = documents;
        this.buckets = buckets;
        this.changes = changes;
    }

    @Override
    public OperationSpec spec() {
        return SPEC;
    }

    @Override
    public S3Response handle(Request request) throws RequestException, IOException {
        VersioningConfiguration asked = VersioningConfiguration.parse(Documents.readRequired(request));
        if (asked.versioning() != Versioning.ENABLED
                && !Subscriptions.of(documents, buckets.of(request))
                        .replication()
                        .configured()
                        .isEmpty()) {
            throw new RequestException(
                    RequestError.INVALID_BUCKET_STATE,
                    "A replication configuration is present on this bucket, so you cannot change the versioning state.");
        }
        try {
            changes.set(buckets.of(request), new BucketSetting.Versions(asked.versioning()));
        } catch (RequestException e) {
            throw e.error() == RequestError.INVALID_BUCKET_STATE
                    ? new RequestException(
                            RequestError.INVALID_BUCKET_STATE,
                            "An Object Lock configuration is present on this bucket, so the versioning state cannot be"
                                    + " changed.")
                    : e;
        }
        return S3Response.empty(200, Headers.EMPTY);
    }
}
