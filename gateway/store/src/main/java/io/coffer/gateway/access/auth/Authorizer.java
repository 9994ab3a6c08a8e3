package io.coffer.gateway.access.auth;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.gateway.access.request.AccessCheck;
import io.coffer.gateway.access.request.AccessQuestion;
import io.coffer.gateway.access.request.Permit;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.request.Target;
import io.coffer.gateway.access.safeguard.Safeguards;
import io.coffer.gateway.access.share.FairShares;
import io.coffer.gateway.access.share.MemoryLease;
import io.coffer.gateway.core.acl.AclMode;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.policy.BucketPolicy;
import io.coffer.gateway.core.policy.ConditionKey;
import io.coffer.gateway.core.policy.Evaluator;
import io.coffer.gateway.core.policy.MinioDialect;
import io.coffer.gateway.core.policy.PolicyFacts;
import io.coffer.gateway.core.policy.Principal;
import io.coffer.gateway.core.policy.Question;
import io.coffer.gateway.core.policy.Resource;
import io.coffer.gateway.core.policy.ResourceRules;
import io.coffer.gateway.core.policy.S3Actions;
import io.coffer.gateway.core.policy.Verdict;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.core.switches.Choices.BucketNaming;
import io.coffer.gateway.core.switches.Switch;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Authorises S3 requests, and denies by default. For each required action, the {@link Evaluator} combines the sender's policies with
 * the {@link BucketPermissions} of the bucket and the object. The root user of a bucket's account can always read, replace and
 * remove the bucket policy. Anonymous requests can neither list nor create buckets, and views have a {@link ViewAccess further check}. The buckets of a disabled account or tenant are
 * closed to all. Thread-safe.
 */
public final class Authorizer implements AccessCheck {
    /** The actions that a bucket policy cannot deny to its account's root user, because a wrong policy could then never be fixed. */
    static final Set<String> POLICY_RECOVERY =
            Set.of("s3:GetBucketPolicy", "s3:PutBucketPolicy", "s3:DeleteBucketPolicy");

    /** The actions that need no existing bucket: listing buckets, creating one, and setting its initial options. */
    private static final Set<String> WITHOUT_BUCKET = Set.of(
            "s3:ListAllMyBuckets",
            "s3:CreateBucket",
            "s3:PutBucketAcl",
            "s3:PutBucketObjectLockConfiguration",
            "s3:PutBucketOwnershipControls",
            "s3:PutBucketVersioning",
            "s3:TagResource");

    private static final String LIST_BUCKETS = "s3:ListAllMyBuckets";
    private static final ConditionKey ACCESSIBLE_ONLY =
            new ConditionKey(ConditionKey.Name.OTHER, MinioDialect.ACCESSIBLE_ONLY);
    private static final Set<String> LIST = Set.of("s3:ListBucket");
    private static final Decision ALLOWED = new Decision.Allowed(Permit.ANY);
    private static final String SUSPENDED = "the account that owns the bucket, or its tenant, is disabled";

    private final ResourceFacts resources;
    private final FairShares shares;
    private final @Nullable Safeguards safeguards;
    private final BucketPermissions.Cluster cluster;

    /** A decision. The reason for a refusal is formatted only for {@link #require}. */
    private sealed interface Decision {
        record Allowed(Permit permit) implements Decision {}

        record Refused(Supplier<String> why) implements Decision {}
    }

    /** For senders that only read, such as the visitors of websites and links. */
    public Authorizer(ResourceFacts resources, FairShares shares) {
        this(resources, shares, null);
    }

    public Authorizer(ResourceFacts resources, FairShares shares, @Nullable Safeguards safeguards) {
        this.safeguards = safeguards;
        this.shares = shares;
        this.resources = resources;
        this.cluster = new BucketPermissions.Cluster(resources, new PublicAccess(resources), this);
    }

    /**
     * Returns the permit, or null if the request is denied.
     *
     * @throws RequestException if the data for the decision cannot be read now
     */
    @Override
    public @Nullable Permit ask(AccessQuestion request) throws RequestException {
        if (safeguards != null && isChangeByOperator(request) && safeguards.lacksSecondFactor(request.identity())) {
            return null;
        }
        return decide(request, null) instanceof Decision.Allowed(Permit permit) ? permit : null;
    }

    /**
     * Returns the permit, or fails with AccessDenied and a reason for the operator.
     *
     * @throws RequestException also if the data for the decision cannot be read now
     */
    @Override
    public Permit require(AccessQuestion request) throws RequestException {
        requireSecondFactor(request);
        return switch (decide(request, null)) {
            case Decision.Allowed(Permit permit) -> permit;
            case Decision.Refused(Supplier<String> why) -> throw denied(why.get());
        };
    }

    @Override
    public @Nullable Permit askUnlessDenied(AccessQuestion request) throws RequestException {
        Bucket bucket = Objects.requireNonNull(request.bucket());
        Identity identity = request.identity();
        BucketPolicy policy = resources.policy(bucket);
        if (policy == null && identity instanceof Identity.Anonymous) {
            return Permit.ANY;
        }
        RequestFacts facts = new RequestFacts(request, resources, null, shares.decisions());
        ResourceRules rules = BucketPermissions.ofRequest(cluster, bucket, isOwner(request, bucket), policy, facts);
        Resource resource = Resource.InS3.of(bucket, request.key(), identity.tenant());
        try (MemoryLease _ = shares.policies().hold(identity, bucket, policy)) {
            for (String action : RequiredActions.of(request)) {
                facts.deciding(action);
                Question question = new Question(identity.principal(), action, resource, facts);
                if (Evaluator.denial(question, identity.rights(), rules) != null) {
                    return null;
                }
            }
            return facts.permit();
        }
    }

    @Override
    public boolean allowsAll(Request request, Set<String> actions, Bucket bucket, String prefix)
            throws RequestException {
        return new FolderAccess(this, resources).allowsAll(request, actions, bucket, prefix);
    }

    @Override
    public void requirePurgeNotDenied(Request request, Bucket bucket) throws RequestException {
        new FolderAccess(this, resources).requirePurgeNotDenied(request, bucket);
    }

    @Override
    public boolean isBoundByObjectAcls(Request request, Bucket bucket) throws RequestException {
        Target target = new Target.BucketTarget(bucket.name());
        return cluster.lists(bucket) == AclMode.FULL
                && ask(new AccessQuestion(request, Set.of("s3:PutBucketOwnershipControls"), target, bucket, null))
                        == null;
    }

    private void requireSecondFactor(AccessQuestion request) throws RequestException {
        if (safeguards != null && isChangeByOperator(request)) {
            safeguards.requireSecondFactor(request.identity());
        }
    }

    private static boolean isChangeByOperator(AccessQuestion request) {
        if (request.identity() instanceof Identity.Signed who && who.standing().fromOperator()) {
            for (String action : request.actions()) {
                if (!S3Actions.onlyReads(action)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static RequestException denied(String why) {
        return new RequestException(RequestError.ACCESS_DENIED).because(why);
    }

    /** @param prefix the value of {@code s3:prefix} in place of the request's own; null for that */
    private Decision decide(AccessQuestion request, @Nullable String prefix) throws RequestException {
        if (request.actions().isEmpty()) {
            return new Decision.Refused(() -> "nothing says which permission it takes");
        }
        Bucket bucket = request.bucket();
        if (bucket == null) {
            return decideWithoutBucket(request);
        }
        Identity identity = request.identity();
        boolean owner = isOwner(request, bucket);
        boolean recovery = owner
                && identity.principal() instanceof Principal.Root
                && POLICY_RECOVERY.containsAll(request.actions());
        BucketPolicy policy = recovery ? null : resources.policy(bucket);
        boolean alone = owner && identity.rights().isUnlimited() && policy == null;
        if (alone && (recovery || cluster.lists(bucket) != AclMode.FULL)) {
            return ALLOWED;
        }
        RequestFacts facts = new RequestFacts(request, resources, prefix, shares.decisions());
        if (!bucket.tenant().isEmpty() && !bucket.tenant().equals(identity.tenant()) && facts.leavesHostUnsigned()) {
            return new Decision.Refused(
                    () -> "a signature of version 2 doesn't say that the bucket of another tenant is meant");
        }
        BucketPermissions rules = BucketPermissions.ofRequest(cluster, bucket, owner, policy, facts);
        Resource resource = Resource.InS3.of(bucket, request.key(), identity.tenant());
        try (MemoryLease _ = shares.policies().hold(identity, bucket, policy)) {
            Decision decision = evaluate(request, resource, facts, rules);
            if (decision instanceof Decision.Refused && facts.encryption().adoptUpload()) {
                decision = evaluate(request, resource, facts, rules);
            }
            if (bucket.isView() && decision instanceof Decision.Allowed) {
                decision = identity instanceof Identity.Signed signed
                                && new ViewAccess(signed, bucket, resource, facts, rules).isOpen()
                        ? new Decision.Allowed(facts.permit())
                        : new Decision.Refused(() -> ViewAccess.CLOSED);
            }
            // The owner's own keys were checked with their signature.
            return !owner && decision instanceof Decision.Allowed && resources.isSuspended(bucket.owner())
                    ? new Decision.Refused(() -> SUSPENDED)
                    : decision;
        }
    }

    private Decision decideWithoutBucket(AccessQuestion request) throws RequestException {
        if (!(request.identity() instanceof Identity.Signed signed) || !WITHOUT_BUCKET.containsAll(request.actions())) {
            return new Decision.Refused(() -> "only signed requests may list buckets and create them");
        }
        if (signed.rights().isUnlimited()) {
            return ALLOWED;
        }
        String name = request.resource().bucketName();
        boolean anyCase = request.request().switches().get(Switch.BUCKET_NAMING) == BucketNaming.B2STYLE;
        Resource resource = name == null ? Resource.InS3.ALL_BUCKETS : new Resource.InS3(name, null, anyCase);
        RequestFacts facts = new RequestFacts(request, resources, null, shares.decisions());
        ResourceRules rules = Evaluator.ownedBy(signed.accountId());
        Decision decision = evaluate(request, resource, facts, rules);
        if (decision instanceof Decision.Refused && request.actions().equals(Set.of(LIST_BUCKETS))) {
            Question some = new Question(signed.principal(), LIST_BUCKETS, resource, new AccessibleOnly(facts));
            if (Evaluator.decide(some, signed.rights(), rules).isAllowed()) {
                return new Decision.Allowed(Permit.NOTHING);
            }
        }
        return decision;
    }

    /** The facts of a ListBuckets that shows only the buckets that its sender may use. */
    private record AccessibleOnly(PolicyFacts facts) implements PolicyFacts {
        @Override
        public @Nullable String value(ConditionKey key) throws RequestException {
            return key.equals(ACCESSIBLE_ONLY) ? "true" : facts.value(key);
        }

        @Override
        public List<String> values(ConditionKey key) throws RequestException {
            return key.equals(ACCESSIBLE_ONLY) ? List.of("true") : facts.values(key);
        }

        @Override
        public void pause() throws RequestException {
            facts.pause();
        }
    }

    private static Decision evaluate(AccessQuestion request, Resource resource, RequestFacts facts, ResourceRules rules)
            throws RequestException {
        Identity identity = request.identity();
        for (String action : RequiredActions.of(request)) {
            facts.deciding(action);
            Question question = new Question(identity.principal(), action, resource, facts);
            Verdict verdict = Evaluator.decide(question, identity.rights(), rules);
            if (!verdict.isAllowed()) {
                return new Decision.Refused(verdict::why);
            }
        }
        return new Decision.Allowed(facts.permit());
    }

    /** Fails with AccessDenied if no part of the request can be allowed, whichever resources it turns out to name. */
    @Override
    public Permit requirePossible(AccessQuestion request) throws RequestException {
        requireSecondFactor(request);
        Bucket bucket = request.bucket();
        if (bucket == null) {
            return request.identity() instanceof Identity.Signed ? Permit.ANY : require(request);
        }
        boolean possible = isOwner(request, bucket)
                || resources.policy(bucket) != null
                || cluster.lists(bucket) != AclMode.DISABLED && resources.acl(bucket) != null;
        if (!possible) {
            throw denied("the bucket belongs to another account, and neither a policy nor a grant opens it");
        }
        if (!isOwner(request, bucket) && resources.isSuspended(bucket.owner())) {
            throw denied(SUSPENDED);
        }
        return Permit.ANY;
    }

    private static boolean isOwner(AccessQuestion request, Bucket bucket) {
        return request.identity() instanceof Identity.Signed signed
                && signed.accountId().equals(bucket.owner());
    }

    /**
     * Whether the sender may learn that a key is missing, which needs s3:ListBucket. For a sender with policies, the
     * permission to list with the key as the prefix is enough, because that reveals the same. Tools that are confined
     * to a prefix often ask for missing keys.
     */
    @Override
    public boolean mayKnowWhatIsMissing(AccessQuestion request) throws RequestException {
        Bucket bucket = request.bucket();
        if (bucket == null) {
            return true;
        }
        AccessQuestion listing = request.withActions(LIST, new Target.BucketTarget(bucket.name()));
        boolean hasPolicies = request.identity() instanceof Identity.Signed signed
                && !signed.rights().isUnlimited();
        return ask(listing) != null || hasPolicies && decide(listing, request.key()) instanceof Decision.Allowed;
    }
}
