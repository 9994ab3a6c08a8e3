package io.coffer.gateway.api.s3.operation.bucket;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketSetting;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.gateway.access.identity.MfaDelete;
import io.coffer.gateway.access.request.Documents;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.access.safeguard.S3Acts;
import io.coffer.gateway.api.s3.operation.Buckets;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.api.s3.operation.OperationSpec.BodyPolicy;
import io.coffer.gateway.api.s3.operation.Route;
import io.coffer.gateway.api.s3.operation.S3Limits;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ExpectedRevision;
import io.coffer.gateway.core.header.Revisions;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.core.xml.VersioningConfiguration;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.change.Subscriptions;
import io.coffer.gateway.store.metadata.BucketDocuments;
import java.io.IOException;
import java.util.Objects;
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
    private final MfaDelete mfa;
    private final S3Acts acts;

    public PutBucketVersioning(
            Buckets buckets, BucketService changes, BucketDocuments documents, MfaDelete mfa, S3Acts acts) {
        this.documents = documents;
        this.buckets = buckets;
        this.changes = changes;
        this.mfa = mfa;
        this.acts = acts;
    }

    @Override
    public OperationSpec spec() {
        return SPEC;
    }

    @Override
    public S3Response handle(Request request) throws RequestException, IOException {
        VersioningConfiguration asked = VersioningConfiguration.parse(Documents.readRequired(request));
        ExpectedRevision expected = ExpectedRevision.of(request.headers());
        Bucket bucket = expected.isGiven() ? buckets.again(buckets.of(request)) : buckets.of(request);
        if (expected.isGiven()) {
            expected.require(
                    Revisions.of(new VersioningConfiguration(bucket.versioning(), MfaDelete.isOn(bucket)).toXml()));
        }
        if (asked.versioning() != Versioning.ENABLED
                && !Subscriptions.of(documents, bucket)
                        .replication()
                        .configured()
                        .isEmpty()) {
            throw new RequestException(
                    RequestError.INVALID_BUCKET_STATE,
                    "A replication configuration is present on this bucket, so you cannot change the versioning state.");
        }
        if (asked.versioning() != Versioning.ENABLED
                && bucket.settings().partition().lock().enabled()) {
            throw new RequestException(
                    RequestError.INVALID_BUCKET_STATE,
                    "An Object Lock configuration is present on this bucket, so the versioning state cannot be changed.");
        }
        boolean wanted = Objects.requireNonNullElse(asked.mfaDelete(), MfaDelete.isOn(bucket));
        if (wanted || MfaDelete.isOn(bucket)) {
            mfa.require(request, bucket);
            acts.run(SPEC.name(), request, check -> {
                if (!wanted) {
                    check.protect(Act.DISABLE_MFA_DELETE, bucket);
                }
                changes.set(bucket, new BucketSetting.MfaVersions(asked.versioning(), wanted), false, expected);
                return bucket;
            });
        } else {
            changes.set(bucket, new BucketSetting.Versions(asked.versioning()), false, expected);
        }
        return S3Response.empty(200, Headers.EMPTY);
    }
}
