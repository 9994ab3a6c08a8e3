package io.coffer.gateway.api.s3.operation.service;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketsReply;
import io.coffer.gateway.access.request.AccessCheck;
import io.coffer.gateway.access.request.AccessQuestion;
import io.coffer.gateway.access.request.Permit;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.request.Target;
import io.coffer.gateway.api.s3.operation.ContinuationToken;
import io.coffer.gateway.api.s3.operation.ListParameters;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.api.s3.operation.OperationSpec.BodyPolicy;
import io.coffer.gateway.api.s3.operation.Route;
import io.coffer.gateway.api.s3.operation.S3Limits;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.Numbers;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.xml.ListBucketsResult;
import io.coffer.gateway.store.bucket.BucketService;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Lists the buckets of the account that asks: all of them, or as MinIO does, those that the sender may list or locate. A view appears only if the sender may list it. */
public final class ListBuckets implements Operation {
    private static final OperationSpec SPEC = new OperationSpec(
            "ListBuckets", Route.of("GET", Route.Kind.SERVICE), Set.of("s3:ListAllMyBuckets"), BodyPolicy.NONE);

    private final BucketService buckets;
    private final AccessCheck access;

    public ListBuckets(BucketService buckets, AccessCheck access) {
        this.buckets = buckets;
        this.access = access;
    }

    @Override
    public OperationSpec spec() {
        return SPEC;
    }

    @Override
    public S3Response handle(Request request) throws RequestException {
        Account account = switch (request.identity()) {
            case Identity.Signed signed -> signed.account();
            case Identity.Anonymous() -> throw new RequestException(RequestError.ACCESS_DENIED);
        };
        String prefix = request.query().first("prefix");
        String token = ListParameters.text(request, "continuation-token");
        String after = token.isEmpty() ? "" : ContinuationToken.parse(token);
        String region = ListParameters.text(request, "bucket-region");
        int limit = limit(request.query().first("max-buckets"));
        Wanted query = new Wanted(account.id(), prefix == null ? "" : prefix, after, region, limit);
        Page page = accessible(request, query);
        List<Bucket> visible = page.buckets().stream()
                .filter(bucket -> bucket.state() != Bucket.State.CREATING)
                .toList();
        String next =
                page.truncated() ? ContinuationToken.of(page.buckets().getLast().qualifiedName()) : null;
        String owner = request.switches().get(Switch.EMPTY_OWNER) ? null : account.canonicalId();
        return S3Response.xml(200, Headers.EMPTY, new ListBucketsResult(owner, visible, prefix, next).toXml());
    }

    private record Wanted(AccountId owner, String prefix, String after, String region, int limit) {}

    private record Page(List<Bucket> buckets, boolean truncated) {}

    /** Reads on until the page is full, because the continuation token must not name a hidden bucket. */
    private Page accessible(Request request, Wanted query) throws RequestException {
        List<Bucket> shown = new ArrayList<>();
        String after = query.after();
        boolean all = request.permit() instanceof Permit.Any;
        int batch = all ? Math.min(query.limit() + 1, S3Limits.MAX_BUCKETS) : S3Limits.MAX_BUCKETS;
        while (true) {
            BucketsReply reply = buckets.listWithViews(query.owner(), query.prefix(), after, query.region(), batch);
            for (Bucket bucket : reply.buckets()) {
                if (isShown(request, bucket, all)) {
                    if (shown.size() == query.limit()) {
                        return new Page(shown, true);
                    }
                    shown.add(bucket);
                }
                after = bucket.qualifiedName();
            }
            if (!reply.truncated()) {
                if (!all
                        && shown.isEmpty()
                        && query.after().isEmpty()
                        && query.prefix().isEmpty()) {
                    throw new RequestException(RequestError.ACCESS_DENIED)
                            .because(
                                    "the sender may see only the buckets that it may list or locate, and there is none");
                }
                return new Page(shown, false);
            }
        }
    }

    private boolean isShown(Request request, Bucket bucket, boolean all) throws RequestException {
        if (bucket.isView()) {
            return may(request, "s3:ListBucket", bucket);
        }
        return all || may(request, "s3:ListBucket", bucket) || may(request, "s3:GetBucketLocation", bucket);
    }

    private boolean may(Request request, String action, Bucket bucket) throws RequestException {
        Target target = new Target.BucketTarget(bucket.name());
        return access.ask(new AccessQuestion(request, Set.of(action), target, bucket, null)) != null;
    }

    private static int limit(@Nullable String text) throws RequestException {
        if (text == null || text.isEmpty()) {
            return S3Limits.MAX_BUCKETS;
        }
        return (int) Numbers.parse(text, 1, S3Limits.MAX_BUCKETS)
                .orElseThrow(() -> RequestException.invalidArgument(
                        "Argument max-buckets must be an integer between 1 and " + S3Limits.MAX_BUCKETS + ".",
                        "max-buckets",
                        text));
    }
}
