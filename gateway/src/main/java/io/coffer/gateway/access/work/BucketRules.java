package io.coffer.gateway.access.work;

import io.coffer.common.metadata.bucket.AccessControlList;
import io.coffer.common.metadata.bucket.AccessControlList.Permission;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.PublicAccessBlock;
import io.coffer.gateway.access.auth.PublicAccess;
import io.coffer.gateway.access.auth.ResourceFacts;
import io.coffer.gateway.access.grants.AccessLists;
import io.coffer.gateway.core.acl.AclRules;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.policy.BucketPolicy;
import io.coffer.gateway.core.policy.Grant;
import io.coffer.gateway.core.policy.Match;
import io.coffer.gateway.core.policy.Naming;
import io.coffer.gateway.core.policy.Question;
import io.coffer.gateway.core.policy.ResourceRules;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The statements of a bucket about work in it: its policy, its ACL and its public-access block. The ACLs of objects do not count, because no rule can
 * be stored on their strength.
 *
 * @param waived the denials of the policy that do not count
 */
record BucketRules(ResourceFacts resources, Bucket bucket, List<Match> waived) implements ResourceRules {
    @Override
    public @Nullable Match denial(Question question) throws RequestException {
        return denials(question).stream().findFirst().orElse(null);
    }

    List<Match> denials(Question question) throws RequestException {
        BucketPolicy policy = resources.policy(bucket);
        return policy == null
                ? List.of()
                : policy.allDenials(question, isOwn(question)).stream()
                        .filter(denial -> !waived.contains(denial))
                        .toList();
    }

    @Override
    public boolean isOwn(Question question) {
        return bucket.owner().equals(question.who().account());
    }

    @Override
    public Grant grant(Question question) throws RequestException {
        BucketPolicy policy = resources.policy(bucket);
        PublicAccessBlock block = new PublicAccess(resources).of(bucket);
        if (policy != null && policy.isPublic() && block.restrictPublicBuckets() && !isOwn(question)) {
            return Grant.NONE;
        }
        Grant byPolicy = policy == null ? Grant.NONE : policy.grant(question, isOwn(question));
        Permission permission = AclRules.onBucket(question.action());
        AccessControlList acl =
                AccessLists.aclsApply(bucket, resources.switches(bucket)) ? resources.acl(bucket) : null;
        if (permission == null || acl == null) {
            return byPolicy;
        }
        boolean signed = question.who().account() != null;
        if (!block.ignorePublicAcls() && AclRules.grantsToPublic(acl, signed, permission)) {
            return Grant.TO_EVERYBODY;
        }
        return byPolicy.naming() == Naming.NONE
                        && signed
                        && AclRules.grantsToAccount(acl, question.who().canonicalId(), permission)
                ? Grant.TO_ACCOUNT
                : byPolicy;
    }

    @Override
    public String whyNoGrant(Question question) {
        return "neither the policy nor the ACL of the bucket allows " + question.action();
    }
}
