package io.coffer.gateway.api.admin.recovery;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketSettings;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.identity.OperatorRole;
import io.coffer.common.metadata.recovery.RollbackOrder;
import io.coffer.gateway.access.auth.FolderAccess;
import io.coffer.gateway.access.request.AccessCheck;
import io.coffer.gateway.access.request.AccessQuestion;
import io.coffer.gateway.access.request.Authentication;
import io.coffer.gateway.access.request.QueryParameters;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.request.Target;
import io.coffer.gateway.access.work.Author;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminParts;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Scope;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.policy.Verdict;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.core.switches.Choices;
import io.coffer.gateway.core.switches.Switch;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks that one caller could make the changes of a rollback through S3. Only its own policies restrict a full operator, because the bucket's may be a
 * thief's. The administrator of a tenant acts as the root of the bucket's account, but learns only the keys that it may list itself.
 */
final class RollbackRights {
    private static final String LIST = "s3:ListBucket";
    private static final String PUT = "s3:PutObject";
    private static final String PUT_RULES = "s3:PutLifecycleConfiguration";

    private final AdminParts parts;
    private final AccessCheck access;
    private final FolderAccess folders;
    private final AdminRequest request;
    private final Bucket bucket;
    private final Request own;
    private final Request acting;

    RollbackRights(AdminParts parts, AdminScopeCheck reach, AccessCheck access, AdminRequest request, Bucket bucket)
            throws AdminException, RequestException {
        this.parts = parts;
        this.access = access;
        this.folders = new FolderAccess(access, parts.resources());
        this.request = request;
        this.bucket = bucket;
        this.own = request.signed().with(parts.resources().switches(bucket));
        if (request.scope() == Scope.TENANT) {
            Identity root =
                    new Identity.Signed(reach.account(request, bucket.owner().value()), "");
            acting = own.authenticated(
                            own.id(),
                            new Authentication(root, own.payload(), own.headers()),
                            own.peer(),
                            own.nowMillis())
                    .with(own.switches());
        } else {
            acting = own;
        }
    }

    boolean isOperator() {
        return request.scope() == Scope.CLUSTER && request.caller().operator() == OperatorRole.FULL;
    }

    String author() throws RequestException {
        return isOperator() ? "" : Author.encode(Objects.requireNonNull(Author.of(acting, parts.metadata())));
    }

    boolean seesKeys(String prefix) throws RequestException {
        return allows(own, LIST, prefix) && (!hasVersions() || allows(own, "s3:ListBucketVersions", prefix));
    }

    boolean mayDisableRules() throws RequestException {
        return allows(acting, PUT_RULES, "");
    }

    void requireDisablingRules() throws AdminException, RequestException {
        check(mayDisableRules(), PUT_RULES, bucket);
    }

    private boolean hasVersions() {
        return bucket.versioning() != Versioning.UNVERSIONED;
    }

    /** AccessDenied names the first permission that is missing. */
    void require(RollbackOrder order) throws AdminException, RequestException {
        check(allows(acting, LIST, order.prefix()), LIST, bucket);
        requireOnKeys("s3:GetObject", bucket, order);
        if (hasVersions()) {
            requireOnKeys("s3:GetObjectVersion", bucket, order);
        }
        if (!order.isInPlace()) {
            requireCopy(order);
            return;
        }
        requireOnKeys(PUT, bucket, order);
        requireOnKeys("s3:DeleteObject", bucket, order);
        if (bucket.state() != Bucket.State.ACTIVE) {
            requireCreation(bucket);
        }
    }

    private void requireCopy(RollbackOrder order) throws AdminException, RequestException {
        Bucket target = new Bucket(
                bucket.id(),
                order.intoName(),
                bucket.owner(),
                bucket.region(),
                0,
                Bucket.State.ACTIVE,
                bucket.policy(),
                bucket.partitions(),
                BucketSettings.UNSET,
                bucket.tenant(),
                bucket.anyCase(),
                null);
        requireOnKeys("s3:GetObjectTagging", bucket, order);
        requireCreation(target);
        requireOnKeys(PUT, target, order);
        if (isOperator()) {
            return;
        }
        // The copies belong to the owner of the bucket, whatever the ACLs of the objects say.
        check(!access.isBoundByObjectAcls(acting, bucket), "s3:PutBucketOwnershipControls", bucket);
        if (own.switches().get(Switch.ACCESS_MODE) != Choices.AccessMode.NORMAL) {
            throw AdminException.denied("only a full operator can copy objects out of this bucket: "
                    + own.switches().explain(Switch.ACCESS_MODE));
        }
        if (!bucket.policy().isEmpty()
                && parts.protections().reservedForRoot(bucket.policy()).isPresent()) {
            throw AdminException.denied(
                    "only a full operator can create a bucket with the protection policy " + bucket.policy());
        }
    }

    private void requireCreation(Bucket created) throws AdminException, RequestException {
        String action = "s3:CreateBucket";
        AccessQuestion question = new AccessQuestion(
                acting,
                Set.of(action),
                new Target.BucketTarget(created.resourceName()),
                null,
                null,
                null,
                new AccessQuestion.NewBucket(created.region(), created.region()));
        check(!isDenied(action, created, null) && (isOperator() || access.ask(question) != null), action, created);
    }

    private void requireOnKeys(String action, Bucket in, RollbackOrder order) throws AdminException, RequestException {
        Set<String> keys = order.oneKey() ? Set.of(order.prefix()) : folders.samples(own, in, order.prefix());
        for (String key : keys) {
            check(
                    !isDenied(action, in, key) && (isOperator() || folders.allows(acting, Set.of(action), in, key)),
                    action,
                    in);
        }
    }

    /** Policies see the query of a listing, and not the request's own. */
    private boolean allows(Request sender, String action, String prefix) throws RequestException {
        Request listing = sender.withQuery(
                        new QueryParameters(List.of(new QueryParameters.Parameter("prefix", prefix))))
                .authenticated(
                        sender.id(),
                        new Authentication(sender.identity(), sender.payload(), sender.headers()),
                        sender.peer(),
                        sender.nowMillis())
                .with(sender.switches());
        return !isDenied(action, bucket, null)
                && (isOperator()
                        || access.ask(new AccessQuestion(
                                        listing,
                                        Set.of(action),
                                        new Target.BucketTarget(bucket.resourceName()),
                                        bucket,
                                        null))
                                != null);
    }

    /** Whether the caller acts by its role, and its own policies deny the action. */
    private boolean isDenied(String action, Bucket in, @Nullable String key) {
        return request.scope() != Scope.ACCOUNT
                && RecoverableBuckets.ownVerdict(request.caller(), action, in, key)
                                .outcome()
                        == Verdict.Outcome.EXPLICIT_DENY;
    }

    private static void check(boolean isAllowed, String action, Bucket in) throws AdminException {
        if (!isAllowed) {
            throw AdminException.denied("the rollback needs " + action + " in the bucket " + in.resourceName()
                    + ", which this key lacks for some or all of its scope");
        }
    }
}
