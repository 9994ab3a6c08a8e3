package io.coffer.gateway.api.s3.operation.bucket;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.gateway.access.grants.KnownAccounts;
import io.coffer.gateway.access.identity.NamedPrincipals;
import io.coffer.gateway.access.request.Documents;
import io.coffer.gateway.access.request.PublicBlocks;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.s3.operation.Buckets;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.api.s3.operation.OperationSpec.BodyPolicy;
import io.coffer.gateway.api.s3.operation.Route;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.policy.BucketPolicy;
import io.coffer.gateway.core.policy.MinioDialect;
import io.coffer.gateway.core.policy.PrincipalName;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.store.bucket.BucketService;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Set;

/** Replaces a bucket's policy. Only the owner may do so. */
public final class PutBucketPolicy implements Operation {
    /** The longest policy, which has twice as many bytes in UTF-16. */
    private static final int MAX_BYTES = 2 * BucketPolicy.MAX_BYTES + 2;

    private static final OperationSpec SPEC = new OperationSpec(
            "PutBucketPolicy",
            Route.of("PUT", Route.Kind.BUCKET, "policy"),
            Set.of("s3:PutBucketPolicy"),
            BodyPolicy.document(MAX_BYTES));

    private final Buckets buckets;
    private final BucketService changes;
    private final KnownAccounts accounts;
    private final NamedPrincipals principals;
    private final PublicBlocks blocks;

    public PutBucketPolicy(
            Buckets buckets,
            BucketService changes,
            KnownAccounts accounts,
            NamedPrincipals principals,
            PublicBlocks blocks) {
        this.buckets = buckets;
        this.changes = changes;
        this.accounts = accounts;
        this.principals = principals;
        this.blocks = blocks;
    }

    @Override
    public OperationSpec spec() {
        return SPEC;
    }

    @Override
    public S3Response handle(Request request) throws RequestException, IOException {
        ByteBuffer document = Documents.readRequired(request);
        Bucket bucket = Policies.ownersBucket(buckets, request);
        if (MinioDialect.meansNoPolicy(
                StandardCharsets.UTF_8.decode(document.duplicate()).toString())) {
            return Policies.store(changes, request, bucket, null);
        }
        BucketPolicy policy = BucketPolicy.parse(document, bucket);
        KnownAccounts.Now known = accounts.now();
        for (PrincipalName name : policy.principals()) {
            if (!known.knows(name)) {
                throw new RequestException(RequestError.MALFORMED_POLICY, "Invalid principal in policy")
                        .with("Detail", name.text())
                        .because("Invalid principal in policy: there is no account, user or role " + name.text());
            }
        }
        if (policy.isPublic() && blocks.of(bucket).blockPublicPolicy()) {
            throw new RequestException(RequestError.ACCESS_DENIED)
                    .because(
                            "the policy is public, and a public-access block (BlockPublicPolicy) or s3.public-access forbids that");
        }
        S3Response stored = Policies.store(changes, request, bucket, policy.toBytes());
        principals.afterStoring(bucket, policy);
        return stored;
    }
}
