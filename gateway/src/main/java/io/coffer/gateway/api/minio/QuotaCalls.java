package io.coffer.gateway.api.minio;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.identity.OperatorRole;
import io.coffer.common.metadata.quota.Quantity;
import io.coffer.common.metadata.quota.QuotaHolder;
import io.coffer.common.metadata.quota.QuotaLimits;
import io.coffer.gateway.access.identity.Caller;
import io.coffer.gateway.access.identity.IdentityAccess;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.policy.Evaluator;
import io.coffer.gateway.core.policy.Resource;
import io.coffer.gateway.core.policy.Verdict;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.feature.quota.Quotas;
import io.coffer.gateway.store.metadata.MetadataService;
import java.io.IOException;
import tools.jackson.databind.node.ObjectNode;

/** The calls of {@code mc quota}. They know only the limit on a bucket's bytes, where 0 means that there is none. Thread-safe. */
final class QuotaCalls {
    private static final String HARD = "hard";

    private final MetadataService metadata;
    private final Quotas quotas;

    QuotaCalls(MetadataService metadata, Quotas quotas) {
        this.metadata = metadata;
        this.quotas = quotas;
    }

    Answer get(Call call) throws RequestException, RefusedException {
        call.require("GetBucketQuota");
        long bytes =
                limits(new QuotaHolder.OfBucket(bucket(call).id())).stored().bytes();
        boolean limited = bytes != QuotaLimits.UNLIMITED;
        long size = limited ? bytes : 0;
        ObjectNode answer = Answer.object().put("quota", size).put("size", size);
        return Answer.json(limited ? answer.put("quotatype", HARD) : answer);
    }

    /** Keeps the quota's other limits. */
    Answer set(Call call) throws MinioException, RequestException, RefusedException, IOException {
        call.require("SetBucketQuota");
        Bucket named = bucket(call);
        requireAllowedOn(named, call.caller());
        QuotaHolder bucket = new QuotaHolder.OfBucket(named.id());
        long bytes = bytes(call.body().fields());
        QuotaLimits old = limits(bucket);
        Quantity stored = new Quantity(bytes, old.stored().objects());
        quotas.set(bucket, new QuotaLimits(stored, old.buckets(), old.softPercent(), authority(call.caller())));
        return Answer.ok();
    }

    /** Older clients send the limit as {@code quota}, and newer ones as {@code size}. */
    private static long bytes(Fields fields) throws MinioException {
        if (fields.amount("rate") > 0 || fields.amount("requests") > 0) {
            throw MinioException.notOffered("limits on bandwidth or requests in a bucket's quota");
        }
        String type = fields.text("quotatype");
        if (!type.isEmpty() && !type.equals(HARD)) {
            throw MinioException.invalid("The type of a quota must be 'hard'.");
        }
        long size = fields.amount("size");
        long bytes = size > 0 ? size : fields.amount("quota");
        return bytes > 0 ? bytes : QuotaLimits.UNLIMITED;
    }

    /** NoSuchBucket, also for a bucket of another account. */
    private Bucket bucket(Call call) throws RequestException {
        Account account = call.caller().account();
        Bucket bucket = metadata.bucket(call.target("bucket"), account.tenant());
        if (!bucket.owner().equals(account.id())) {
            throw new RequestException(RequestError.NO_SUCH_BUCKET);
        }
        return bucket;
    }

    /** Other actions of this protocol ignore the resources of a statement. This one honours them, as the admin API does. */
    private static void requireAllowedOn(Bucket bucket, Caller caller) throws RequestException {
        Identity.Signed who = caller.identity();
        Resource resource = Resource.InS3.of(bucket, null, caller.account().tenant());
        Verdict verdict = Evaluator.simulate(
                who.principal(), who.rights(), "admin:SetBucketQuota", resource, caller.facts(), null, bucket.owner());
        if (!verdict.isAllowed() && authority(caller) == QuotaLimits.Authority.ACCOUNT) {
            throw new RequestException(RequestError.ACCESS_DENIED).because(verdict.why());
        }
    }

    private QuotaLimits limits(QuotaHolder bucket) throws RefusedException, RequestException {
        return quotas.find(bucket)
                .map(use -> use.quota().limits())
                .orElseGet(() -> QuotaLimits.none(QuotaLimits.Authority.ACCOUNT));
    }

    private static QuotaLimits.Authority authority(Caller caller) {
        if (caller.operator() == OperatorRole.FULL) {
            return QuotaLimits.Authority.OPERATOR;
        }
        return IdentityAccess.administers(caller, caller.account())
                ? QuotaLimits.Authority.TENANT
                : QuotaLimits.Authority.ACCOUNT;
    }
}
