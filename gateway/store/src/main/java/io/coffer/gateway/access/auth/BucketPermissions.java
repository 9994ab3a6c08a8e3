package io.coffer.gateway.access.auth;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.bucket.AccessControlList;
import io.coffer.common.metadata.bucket.AccessControlList.Permission;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.ObjectOwnership;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.gateway.access.request.AccessCheck;
import io.coffer.gateway.core.acl.AclMode;
import io.coffer.gateway.core.acl.AclRules;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.policy.BucketPolicy;
import io.coffer.gateway.core.policy.Grant;
import io.coffer.gateway.core.policy.Match;
import io.coffer.gateway.core.policy.Naming;
import io.coffer.gateway.core.policy.Principal;
import io.coffer.gateway.core.policy.Question;
import io.coffer.gateway.core.policy.ResourceRules;
import io.coffer.gateway.core.switches.Switch;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates the resource's side of one request, or of one need of work that goes on after its request: the bucket policy, ACLs, public-access
 * blocks, and an initiator's right to end its upload. Where ACLs apply, only an object's owner grants read access to it and its ACL. Not thread-safe.
 */
public final class BucketPermissions implements ResourceRules {
    /** Write access to a bucket includes deleting one's own objects in it. */
    private static final String DELETE = "s3:DeleteObject";

    private static final String PUT = "s3:PutObject";
    private static final String PUT_ACL = "s3:PutObjectAcl";

    /** The actions that the initiating account may perform on an upload. */
    private static final Set<String> INITIATORS = Set.of("s3:AbortMultipartUpload", "s3:ListMultipartUploadParts");

    private final Cluster cluster;
    private final Bucket bucket;
    private final boolean owner;
    private final @Nullable BucketPolicy policy;
    private final AclMode lists;

    /** Null for work, which addresses no stored object or upload. */
    private final @Nullable RequestFacts facts;

    /** The denials of the policy that do not count. */
    private final List<Match> waived;

    /** The reason why the last action was not granted although a rule allows it. */
    private Hindrance hindrance = Hindrance.NONE;

    private enum Hindrance {
        NONE,
        DELETED,
        PUBLIC_VIEW,
        RESTRICTED,
        OBJECT_OF_ANOTHER,
        PUBLIC_GRANT_IGNORED
    }

    /** The dependencies that all requests share. */
    record Cluster(ResourceFacts resources, PublicAccess publicAccess, AccessCheck access) {
        /** Returns the ACLs that apply in the bucket. Only if all apply can an object have another owner than its bucket. */
        AclMode lists(Bucket bucket) throws RequestException {
            return isEnforced(bucket)
                    ? AclMode.DISABLED
                    : resources.switches(bucket).get(Switch.ACL_MODE);
        }
    }

    private static boolean isEnforced(Bucket bucket) {
        return bucket.settings().ownership() == ObjectOwnership.BUCKET_OWNER_ENFORCED;
    }

    /** @param owner whether the sender belongs to the account that owns the bucket */
    static BucketPermissions ofRequest(
            Cluster cluster, Bucket bucket, boolean owner, @Nullable BucketPolicy policy, RequestFacts facts)
            throws RequestException {
        return new BucketPermissions(cluster, bucket, owner, policy, facts, List.of());
    }

    /**
     * The rules for the author of work. ACLs count only for the actions on the bucket itself, including writes into it. The owners and ACLs of objects
     * do not count, because no configuration can be stored on their strength.
     *
     * @param waived the denials of the policy that do not count
     */
    public static ResourceRules ofWork(
            ResourceFacts resources, AccessCheck access, Bucket bucket, Principal author, List<Match> waived)
            throws RequestException {
        return new BucketPermissions(
                new Cluster(resources, new PublicAccess(resources), access),
                bucket,
                bucket.owner().equals(author.account()),
                resources.policy(bucket),
                null,
                waived);
    }

    private BucketPermissions(
            Cluster cluster,
            Bucket bucket,
            boolean owner,
            @Nullable BucketPolicy policy,
            @Nullable RequestFacts facts,
            List<Match> waived)
            throws RequestException {
        this.lists = cluster.lists(bucket);
        this.cluster = cluster;
        this.bucket = bucket;
        this.owner = owner;
        this.policy = policy;
        this.facts = facts;
        this.waived = waived;
    }

    @Override
    public @Nullable Match denial(Question question) throws RequestException {
        if (policy == null) {
            return null;
        }
        if (waived.isEmpty()) {
            return policy.denial(question, owner);
        }
        return policy.allDenials(question, owner).stream()
                .filter(denial -> !waived.contains(denial))
                .findFirst()
                .orElse(null);
    }

    @Override
    public boolean isOwn(Question question) throws RequestException {
        return owner && !isOthersAffair(question.action());
    }

    @Override
    public Grant grant(Question question) throws RequestException {
        hindrance = Hindrance.NONE;
        if (!owner && bucket.isViewOfDeleted()) {
            // Nobody can change the policy or the ACL of a deleted bucket, so the deletion revokes their grants.
            hindrance = Hindrance.DELETED;
            return Grant.NONE;
        }
        if (bucket.isView() && policy != null && policy.isPublic()) {
            // Publishing a bucket does not publish what was deleted from it before.
            hindrance = Hindrance.PUBLIC_VIEW;
            return Grant.NONE;
        }
        if (!owner
                && policy != null
                && policy.isPublic()
                && cluster.publicAccess.of(bucket).restrictPublicBuckets()) {
            hindrance = Hindrance.RESTRICTED;
            return Grant.NONE;
        }
        String action = question.action();
        Grant byPolicy = policy == null ? Grant.NONE : policy.grant(question, owner);
        if ((owner || byPolicy.naming() != Naming.NONE) && isOthersAffair(action)) {
            hindrance = Hindrance.OBJECT_OF_ANOTHER;
            byPolicy = Grant.NONE;
        }
        // Only in the bucket's own account can a grant to everybody allow more than the policy does.
        if (byPolicy.naming() == Naming.SESSION || !owner && byPolicy.naming() != Naming.NONE) {
            return byPolicy;
        }
        Grant other =
                INITIATORS.contains(action) ? toAccountIf(began(question.who())) : byLists(question.who(), action);
        return other.naming().isCloserThan(byPolicy.naming()) ? other : byPolicy;
    }

    @Override
    public String whyNoGrant(Question question) {
        String action = question.action();
        return switch (hindrance) {
            case DELETED -> "the bucket of this view is deleted, so only its own account can read the view";
            case PUBLIC_VIEW -> "a public policy grants nothing in a view of its bucket";
            case RESTRICTED ->
                "the bucket's policy is public, but public access is blocked for the bucket, its account or the store, so only its owner gets in";
            case OBJECT_OF_ANOTHER ->
                "the object belongs to a different account than its bucket, and that account has not allowed " + action;
            case PUBLIC_GRANT_IGNORED ->
                nothingAllows(action) + "; an access list for everybody is ignored, because public access is blocked";
            case NONE -> nothingAllows(action);
        };
    }

    private String nothingAllows(String action) {
        String grants = lists != AclMode.DISABLED
                ? "no access list allows it"
                : "access lists are switched off " + (isEnforced(bucket) ? "in its settings" : "by an administrator");
        return "nothing allows " + action + ": the bucket belongs to account " + bucket.owner() + ", "
                + (policy == null ? "it has no policy" : "no statement of its policy allows it") + ", and " + grants;
    }

    /** Whether only the object's owner can grant this action, and that owner is not the bucket's. */
    private boolean isOthersAffair(String action) throws RequestException {
        if (facts == null || lists != AclMode.FULL || AclRules.onObject(action) == null || listsWhatItWrites(action)) {
            return false;
        }
        ObjectVersion version = facts.version();
        return version != null && !version.owner().equals(bucket.owner());
    }

    /** Whether an action is to give a list to the object that the request writes, which isn't the one that is there. */
    private boolean listsWhatItWrites(String action) {
        return facts != null
                && action.equals(PUT_ACL)
                && facts.question().actions().contains(PUT);
    }

    private boolean began(Principal who) throws RequestException {
        AccountId account = who.account();
        return facts != null && account != null && account.equals(facts.initiator());
    }

    private static boolean owns(Principal who, @Nullable ObjectVersion version) {
        return version != null && version.owner().equals(who.account());
    }

    private static Grant toAccountIf(boolean granted) {
        return granted ? Grant.TO_ACCOUNT : Grant.NONE;
    }

    private Grant byLists(Principal who, String action) throws RequestException {
        if (lists == AclMode.DISABLED) {
            return Grant.NONE;
        }
        Permission onBucket = AclRules.onBucket(listsWhatItWrites(action) ? PUT : action);
        if (onBucket != null) {
            return byList(who, cluster.resources.acl(bucket), onBucket);
        }
        return facts == null ? Grant.NONE : byListsOnObject(who, action, facts);
    }

    private Grant byListsOnObject(Principal who, String action, RequestFacts facts) throws RequestException {
        if (action.equals(DELETE)) {
            // It is the account that owns the object, so its users need a policy even where everybody may write.
            Grant writing = byList(who, cluster.resources.acl(bucket), Permission.WRITE);
            return toAccountIf(writing.naming() != Naming.NONE && owns(who, facts.version()));
        }
        Permission onObject = AclRules.onObject(action);
        if (onObject == null) {
            return Grant.NONE;
        }
        if (lists == AclMode.BUCKET_ONLY) {
            return byList(who, cluster.resources.acl(bucket), onObject);
        }
        ObjectVersion version = facts.version();
        if (version == null) {
            // The operation tells so. The permit keeps it from what has come meanwhile, which nobody has decided about.
            return toAccountIf(cluster.access.mayKnowWhatIsMissing(facts.question()));
        }
        if (bucket.isView() && !(owner && isOthersAffair(action))) {
            // Deleting or replacing an object revokes its grants, and a view must not revive them.
            return Grant.NONE;
        }
        AccessControlList acl = version.attributes().acl();
        Grant listed = byList(who, acl, onObject);
        boolean aboutGrants = onObject == Permission.READ_ACP || onObject == Permission.WRITE_ACP;
        return listed.naming() != Naming.NONE
                ? listed
                : toAccountIf(owns(who, version) && (acl == null || aboutGrants));
    }

    private Grant byList(Principal who, @Nullable AccessControlList acl, Permission permission)
            throws RequestException {
        if (acl == null) {
            return Grant.NONE;
        }
        boolean signed = who.account() != null;
        boolean named = signed && AclRules.grantsToAccount(acl, who.canonicalId(), permission);
        // A public grant costs a look at the blocks, which is spared where it could allow nothing more. It opens no
        // view.
        if (named && !owner || bucket.isView() || !AclRules.grantsToPublic(acl, signed, permission)) {
            return toAccountIf(named);
        }
        if (!cluster.publicAccess.of(bucket).ignorePublicAcls()) {
            return Grant.TO_EVERYBODY;
        }
        if (hindrance == Hindrance.NONE) {
            hindrance = Hindrance.PUBLIC_GRANT_IGNORED;
        }
        return toAccountIf(named);
    }
}
