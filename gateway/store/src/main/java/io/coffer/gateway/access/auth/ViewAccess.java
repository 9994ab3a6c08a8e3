package io.coffer.gateway.access.auth;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.identity.OperatorRole;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.policy.ConditionKey;
import io.coffer.gateway.core.policy.Evaluator;
import io.coffer.gateway.core.policy.PolicyFacts;
import io.coffer.gateway.core.policy.Question;
import io.coffer.gateway.core.policy.Resource;
import io.coffer.gateway.core.policy.ResourceRules;
import io.coffer.gateway.core.policy.Rights;
import io.coffer.gateway.core.policy.S3Actions;
import io.coffer.gateway.core.policy.Verdict;
import io.coffer.gateway.core.policy.ViewFacts;
import io.coffer.gateway.core.sender.Identity;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The further check of a request to a view, whose bucket's permissions already allow it. A view shows deleted and replaced objects, so the sender
 * must be allowed to read former versions or to create views, or have a policy that names this view. Used by the decision's thread.
 */
record ViewAccess(Identity.Signed sender, Bucket view, Resource resource, RequestFacts facts, ResourceRules rules) {
    static final String CLOSED =
            "a view needs s3:GetObjectVersion for its objects and s3:ListBucketVersions for its listings,"
                    + " or admin:CreateBucketView, or a key that was made for it by somebody who has these";

    private static final String MANAGE = "admin:CreateBucketView";

    /** Anybody may limit a key or a session of its own to a view, so the check must also hold without those limits. */
    boolean isOpen() throws RequestException {
        Rights ofKey = sender.rights().withSessionPolicies(List.of());
        for (String action : RequiredActions.of(facts.question())) {
            String ofPast = ofPast(action);
            if (ofPast != null
                    && !(opens(sender.rights(), action, ofPast)
                            && opens(ofKey, action, ofPast)
                            && opens(ofKey.withKeyPolicy(null), action, ofPast))) {
                return false;
            }
        }
        return true;
    }

    /** The action that reveals the same of former versions; null for one that reads the bucket's present settings. */
    private static @Nullable String ofPast(String action) {
        if (S3Actions.scope(action) == S3Actions.Scope.OBJECT) {
            return "s3:GetObjectVersion";
        }
        return action.equals("s3:ListBucket") ? "s3:ListBucketVersions" : null;
    }

    private boolean opens(Rights rights, String action, String ofPast) throws RequestException {
        return decide(ofPast, resource, facts, rights, rules).isAllowed()
                || manages(rights)
                || namesView(rights, action);
    }

    private boolean manages(Rights rights) throws RequestException {
        Resource bucket = Resource.InS3.of(view, null, sender.tenant());
        Verdict verdict = decide(MANAGE, bucket, facts, rights, Evaluator.ownedBy(view.owner()));
        OperatorRole role = sender.standing().operator();
        boolean byRole = role == OperatorRole.FULL
                || role == OperatorRole.TENANT_ADMIN && sender.accountId().equals(view.owner());
        return verdict.isAllowed() || byRole && verdict.outcome() != Verdict.Outcome.EXPLICIT_DENY;
    }

    /** Whether the sender's own policies allow the action in this view, but not in its bucket. */
    private boolean namesView(Rights rights, String action) throws RequestException {
        ResourceRules own = Evaluator.ownedBy(sender.accountId());
        return decide(action, resource, facts, rights, own).isAllowed()
                && !decide(action, resource, new OfBucket(facts), rights, own).isAllowed();
    }

    private Verdict decide(String action, Resource on, PolicyFacts given, Rights rights, ResourceRules by)
            throws RequestException {
        facts.deciding(action);
        return Evaluator.decide(new Question(sender.principal(), action, on, given), rights, by);
    }

    /** The facts of the same request to the bucket itself. */
    private record OfBucket(PolicyFacts facts) implements PolicyFacts {
        @Override
        public @Nullable String value(ConditionKey key) throws RequestException {
            return key.equals(ViewFacts.KEY) ? null : facts.value(key);
        }

        @Override
        public List<String> values(ConditionKey key) throws RequestException {
            return key.equals(ViewFacts.KEY) ? List.of() : facts.values(key);
        }

        @Override
        public void pause() throws RequestException {
            facts.pause();
        }
    }
}
