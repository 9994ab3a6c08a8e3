package io.coffer.gateway.api.s3.operation.bucket;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketSetting;
import io.coffer.common.metadata.bucket.BucketSettings;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.bucket.ObjectLock;
import io.coffer.common.metadata.bucket.ObjectOwnership;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.gateway.access.grants.AccessLists;
import io.coffer.gateway.access.request.AccessCheck;
import io.coffer.gateway.access.request.AccessQuestion;
import io.coffer.gateway.access.request.Documents;
import io.coffer.gateway.access.request.PublicBlocks;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.settings.NewBuckets;
import io.coffer.gateway.api.s3.operation.Buckets;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.api.s3.operation.OperationSpec.BodyPolicy;
import io.coffer.gateway.api.s3.operation.Route;
import io.coffer.gateway.api.s3.operation.S3Limits;
import io.coffer.gateway.core.acl.AclMode;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.TagSet;
import io.coffer.gateway.core.header.UnofferedHeaders;
import io.coffer.gateway.core.host.Regions;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.core.xml.AccessControlPolicy;
import io.coffer.gateway.core.xml.CreateBucketConfiguration;
import io.coffer.gateway.core.xml.OwnershipControls;
import io.coffer.gateway.core.xml.Tagging;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.metadata.Protections;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Creates a bucket in the region that the client names, {@code us-east-1} too, or in the configured one. In S3's oldest region and in the
 * configured one, owners can create a bucket again without naming another region, which resets its ACL; elsewhere they get
 * BucketAlreadyOwnedByYou. A bucket gets the protection policy that {@link BucketLocation} finds in the request, or else a default.
 *
 * @see <a href="https://docs.aws.amazon.com/AmazonS3/latest/API/API_CreateBucket.html">S3: CreateBucket, BucketAlreadyOwnedByYou</a>
 */
public final class CreateBucket implements Operation {
    private static final OperationSpec SPEC = new OperationSpec(
            "CreateBucket",
            Route.of("PUT", Route.Kind.BUCKET),
            Set.of("s3:CreateBucket"),
            BodyPolicy.document(S3Limits.MAX_LIST_BYTES),
            true);
    private static final String PUT_ACL = "s3:PutBucketAcl";

    private static final String LOCK = "x-amz-bucket-object-lock-enabled";
    private static final BucketSettings LOCKED =
            BucketSettings.of(Versioning.ENABLED).with(new BucketSetting.Locks(new ObjectLock(true, null)));

    private static final String OWNERSHIP = "x-amz-object-ownership";

    private final Buckets existing;
    private final BucketService buckets;

    private final AccessLists lists;
    private final NewBuckets unsaid;
    private final Protections protections;
    private final AccessCheck access;

    /** @param unsaid the defaults for settings that a request omits */
    public CreateBucket(
            Buckets existing,
            BucketService buckets,
            AccessLists lists,
            NewBuckets unsaid,
            Protections protections,
            AccessCheck access) {
        this.access = access;
        this.existing = existing;
        this.buckets = buckets;

        this.lists = lists;
        this.unsaid = unsaid;
        this.protections = protections;
    }

    @Override
    public OperationSpec spec() {
        return SPEC;
    }

    @Override
    public S3Response handle(Request request) throws RequestException, IOException {
        if (!(request.identity() instanceof Identity.Signed owner)) {
            throw new RequestException(RequestError.ACCESS_DENIED);
        }
        String name = request.bucket();
        NewBucketName wanted = NewBucketName.checked(request);
        UnofferedHeaders.refuse(request.headers());
        CreateBucketConfiguration asked = CreateBucketConfiguration.parse(Documents.read(request));
        Regions regions = Regions.of(request.switches());
        String sent = asked.locationConstraint() == null ? "" : asked.locationConstraint();
        String constraint = BucketLocation.meant(sent, request.headers(), request.hostMatch(), regions);
        BucketLocation location =
                BucketLocation.of(request.headers(), constraint, request.hostMatch(), regions, protections);
        AccessQuestion.NewBucket created = new AccessQuestion.NewBucket(constraint, location.region());
        access.require(new AccessQuestion(request, actions(request), request.target(), null, null, null, created)
                .withBucketTags(asked.tags().tags()));
        if (!asked.tags().tags().isEmpty()) {
            requireTagging(request, created, asked.tags());
        }
        if (!owner.account().root() || !owner.rights().isRoot()) {
            location.requireOffered(protections);
        }
        BucketSettings settings = locked(request.headers()) || isLockedUnasked(request) ? LOCKED : BucketSettings.UNSET;
        ObjectOwnership ownership = ownership(request, owner);
        AccessControlPolicy list = lists.ofNewBucket(request, owner, ownership);
        Bucket bucket;
        try {
            bucket = buckets.create(
                    wanted.name(),
                    wanted.anyCase(),
                    owner.accountId(),
                    location.region(),
                    location.policyIn(regions, protections),
                    settings.with(new BucketSetting.OwnershipControls(ownership))
                            .withWindow(unsaid.window(owner.accountId()))
                            .with(new BucketSetting.PublicAccess(PublicBlocks.atFirst(request.switches()))));
            if (list != null) {
                // Until then only the owner has anything, and so it stays if this fails.
                buckets.put(bucket, DocumentKind.ACL, list.toXml());
            }
            if (!asked.tags().tags().isEmpty()) {
                buckets.put(bucket, DocumentKind.TAGGING, new Tagging(asked.tags()).toXml());
            }
        } catch (RequestException e) {
            boolean owned = e.error() == RequestError.BUCKET_ALREADY_OWNED_BY_YOU;
            boolean plain = (constraint.isEmpty() || constraint.equals(BucketLocation.OLDEST_REGION))
                    && asked.tags().tags().isEmpty();
            if (!owned || !plain) {
                throw owned || e.error() == RequestError.BUCKET_ALREADY_EXISTS ? e.with("BucketName", name) : e;
            }
            bucket = findAgain(request);
            if (bucket == null
                    || !bucket.owner().equals(owner.accountId())
                    || !recreate(bucket, request, owner, list, location.policy())) {
                throw e.with("BucketName", name);
            }
        }
        if (!bucket.policy().isEmpty()) {
            protections.awaitVolumes(bucket.policy());
        }
        return S3Response.empty(
                200,
                Headers.of(
                        "Location",
                        "/" + bucket.name(),
                        "x-amz-bucket-arn",
                        "arn:aws:s3:::" + bucket.name(),
                        BucketLocation.HEADER,
                        protections.nameOf(bucket)));
    }

    /** Null if the owner's bucket has the name in another spelling, and answers only to that. */
    private @Nullable Bucket findAgain(Request request) throws RequestException {
        try {
            return existing.of(request);
        } catch (RequestException e) {
            if (e.error() == RequestError.NO_SUCH_BUCKET) {
                return null;
            }
            throw e;
        }
    }

    /** Settings given at creation need the same permissions as setting them later. */
    private static Set<String> actions(Request request) throws RequestException {
        Headers headers = request.headers();
        Set<String> actions = new HashSet<>(SPEC.actions());
        if (request.write().asksToGrant()) {
            actions.add(PUT_ACL);
        }
        if (locked(headers)) {
            actions.add("s3:PutBucketObjectLockConfiguration");
            actions.add("s3:PutBucketVersioning");
        }
        if (headers.contains(OWNERSHIP)) {
            actions.add("s3:PutBucketOwnershipControls");
        }
        return actions;
    }

    private void requireTagging(Request request, AccessQuestion.NewBucket created, TagSet tags)
            throws RequestException {
        String action = "s3:TagResource";
        try {
            access.require(new AccessQuestion(request, Set.of(action), request.target(), null, null, null, created)
                    .withBucketTags(tags.tags()));
        } catch (RequestException e) {
            throw e.error() == RequestError.ACCESS_DENIED
                    ? new RequestException(e.error(), ResourceTags.notAuthorized(action)).because(e.why())
                    : e;
        }
    }

    /** Whether the bucket that is there is as the request would have it; then only its access control list changes. */
    private boolean recreate(
            Bucket bucket, Request request, Identity.Signed owner, @Nullable AccessControlPolicy list, String policy)
            throws RequestException {
        BucketSettings settings = bucket.settings();
        boolean same = (bucket.region().equals(BucketLocation.OLDEST_REGION)
                        || bucket.region()
                                .equals(BucketLocation.unnamedRegion(
                                        request.hostMatch(), Regions.of(request.switches()))))
                && (policy.isEmpty() || policy.equals(protections.nameOf(bucket)))
                && (!locked(request.headers()) || settings.partition().lock().enabled())
                && (!request.headers().contains(OWNERSHIP) || ownership(request, owner) == settings.ownership())
                && (list == null || settings.ownership() != ObjectOwnership.BUCKET_OWNER_ENFORCED);
        boolean changesList = list != null || settings.documents().containsKey(DocumentKind.ACL);
        if (same && changesList && !owner.rights().isUnlimited()) {
            same = access.ask(new AccessQuestion(request, Set.of(PUT_ACL), request.target(), bucket, null)) != null;
        }
        if (same && list != null) {
            buckets.put(bucket, DocumentKind.ACL, list.toXml());
        } else if (same && settings.documents().containsKey(DocumentKind.ACL)) {
            buckets.remove(bucket, DocumentKind.ACL);
        }
        return same;
    }

    private static boolean isLockedUnasked(Request request) {
        Switches switches = request.switches();
        return switches.get(Switch.LOCK_NEW_BUCKETS)
                && switches.get(Switch.OBJECT_LOCK)
                && !request.headers().contains(LOCK);
    }

    private static boolean locked(Headers headers) throws RequestException {
        String asked = headers.first(LOCK);
        if (asked == null || asked.equalsIgnoreCase("false")) {
            return false;
        }
        if (!asked.equalsIgnoreCase("true")) {
            throw new RequestException(RequestError.INVALID_ARGUMENT).withArgument(LOCK, asked);
        }
        return true;
    }

    private ObjectOwnership ownership(Request request, Identity.Signed owner) throws RequestException {
        String asked = request.headers().first(OWNERSHIP);
        if (asked == null) {
            return AccessLists.mode(request) == AclMode.DISABLED
                    ? ObjectOwnership.BUCKET_OWNER_ENFORCED
                    : unsaid.ownership(owner.accountId());
        }
        ObjectOwnership ownership = OwnershipControls.ownership(asked)
                .orElseThrow(() -> RequestException.invalidArgument(
                        "Invalid x-amz-object-ownership header: " + asked, OWNERSHIP, null));
        if (ownership != ObjectOwnership.BUCKET_OWNER_ENFORCED && AccessLists.mode(request) == AclMode.DISABLED) {
            throw new RequestException(RequestError.ACL_NOT_SUPPORTED);
        }
        return ownership;
    }
}
