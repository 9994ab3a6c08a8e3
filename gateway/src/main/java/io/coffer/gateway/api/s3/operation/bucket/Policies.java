package io.coffer.gateway.api.s3.operation.bucket;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.s3.operation.Buckets;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.policy.BucketPolicy;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.store.metadata.BucketDocuments;

/** The steps that the operations on bucket policies share. */
final class Policies {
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
