package io.coffer.gateway.feature.recovery;

import io.coffer.common.metadata.account.Account;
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
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.policy.Verdict;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.core.switches.Choices;
import io.coffer.gateway.core.switches.Switch;
import java.util.List;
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

    private final RollbackDependencies dependencies;
    private final AccessCheck access;
    private final FolderAccess folders;
    private final Requester requester;
    private final Bucket bucket;
    private final Request own;
    private final Request acting;

    RollbackRights(RollbackDependencies dependencies, Requester requester, Bucket bucket) throws RequestException {
        this.dependencies = dependencies;
        this.access = dependencies.access();
        this.folders = new FolderAccess(access, dependencies.resources());
        this.requester = requester;
        this.bucket = bucket;
        this.own = requester.signed().with(dependencies.resources().switches(bucket));
        Account root = requester.actsAs();
        if (root != null) {
            acting = own.authenticated(
                            own.id(),
                            new Authentication(new Identity.Signed(root, ""), own.payload(), own.headers()),
                            own.peer(),
                            own.nowMillis())
                    .with(own.switches());
        } else {
            acting = own;
        }
    }

    private boolean isOperator() {
        return requester.ofCluster() && requester.caller().operator() == OperatorRole.FULL;
    }

    String author() throws RequestException {
        return isOperator() ? "" : Author.encode(Author.of(acting, dependencies.metadata()));
    }

    boolean seesKeys(String prefix) throws RequestException {
        return allows(own, LIST, prefix) && (!hasVersions() || allows(own, "s3:ListBucketVersions", prefix));
    }

    boolean mayDisableRules() throws RequestException {
        return allows(acting, PUT_RULES, "");
    }

    void requireDisablingRules() throws RecoveryException, RequestException {
        check(mayDisableRules(), PUT_RULES, bucket);
    }

    private boolean hasVersions() {
        return bucket.versioning() != Versioning.UNVERSIONED;
    }

    /** AccessDenied names the first permission that is missing. */
    void require(RollbackOrder order) throws RecoveryException, RequestException {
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
        if (Abandonments.follow(bucket, order)) {
            requireOnKeys("s3:AbortMultipartUpload", bucket, order);
            if (hasVersions()) {
                requireOnKeys("s3:DeleteObjectVersion", bucket, order);
            }
        }
        if (bucket.state() != Bucket.State.ACTIVE) {
            requireCreation(bucket);
        }
    }

    private void requireCopy(RollbackOrder order) throws RecoveryException, RequestException {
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
            throw RecoveryException.denied("only a full operator can copy objects out of this bucket: "
                    + own.switches().explain(Switch.ACCESS_MODE));
        }
        if (!bucket.policy().isEmpty()
                && dependencies.protections().reservedForRoot(bucket.policy()).isPresent()) {
            throw RecoveryException.denied(
                    "only a full operator can create a bucket with the protection policy " + bucket.policy());
        }
    }

    private void requireCreation(Bucket created) throws RecoveryException, RequestException {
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

    private void requireOnKeys(String action, Bucket in, RollbackOrder order)
            throws RecoveryException, RequestException {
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
        return requester.actsByRole()
                && requester.caller().ownVerdict(action, in, key).outcome() == Verdict.Outcome.EXPLICIT_DENY;
    }

    private static void check(boolean isAllowed, String action, Bucket in) throws RecoveryException {
        if (!isAllowed) {
            throw RecoveryException.denied("the rollback needs " + action + " in the bucket " + in.resourceName()
                    + ", which this key lacks for some or all of its scope");
        }
    }
}
