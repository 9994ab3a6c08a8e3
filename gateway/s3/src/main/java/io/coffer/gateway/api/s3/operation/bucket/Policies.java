package io.coffer.gateway.api.s3.operation.bucket;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.s3.operation.Buckets;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ExpectedRevision;
import io.coffer.gateway.core.header.Revisions;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.policy.BucketPolicy;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.metadata.BucketDocuments;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The steps that the operations on bucket policies share. */
final class Policies {
    private static final int NO_CONTENT = 204;

    private Policies() {}

    /** The bucket of a request whose sender owns it: others are refused even where the policy itself allows them. */
    static Bucket ownersBucket(Buckets buckets, Request request) throws RequestException {
        Bucket bucket = buckets.of(request);
        boolean owner = request.identity() instanceof Identity.Signed signed
                && signed.accountId().equals(bucket.owner());
        if (!owner) {
            throw new RequestException(RequestError.METHOD_NOT_ALLOWED)
                    .with("Method", request.method())
                    .with("ResourceType", "BUCKETPOLICY");
        }
        return bucket;
    }

    /** Replaces the policy, or removes it if the content is null. PreconditionFailed if the request expects another revision. */
    static S3Response store(BucketService changes, Request request, Bucket bucket, @Nullable ByteBuffer content)
            throws RequestException {
        Headers revision = Headers.of(Revisions.HEADER, Revisions.of(content));
        ExpectedRevision expected = ExpectedRevision.of(request.headers());
        if (expected.isGiven()) {
            changes.change(bucket, DocumentKind.POLICY, before -> {
                expected.require(Revisions.of(before));
                return content;
            });
        } else {
            changes.store(bucket, DocumentKind.POLICY, content, expected);
        }
        return S3Response.empty(NO_CONTENT, revision);
    }

    /** NoSuchBucketPolicy. */
    static BucketPolicy required(Bucket bucket, BucketDocuments documents) throws RequestException {
        BucketPolicy policy = documents.find(
                bucket, DocumentKind.POLICY, BucketPolicy.class, content -> BucketPolicy.parseStored(content, bucket));
        if (policy == null) {
            throw new RequestException(RequestError.NO_SUCH_BUCKET_POLICY).with("BucketName", bucket.name());
        }
        return policy;
    }
}
