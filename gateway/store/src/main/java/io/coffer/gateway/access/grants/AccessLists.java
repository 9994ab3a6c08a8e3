package io.coffer.gateway.access.grants;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.bucket.AccessControlList;
import io.coffer.common.metadata.bucket.AccessControlList.Grant;
import io.coffer.common.metadata.bucket.AccessControlList.Permission;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.bucket.ObjectOwnership;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.gateway.access.request.Documents;
import io.coffer.gateway.access.request.PublicBlocks;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.core.acl.AclMode;
import io.coffer.gateway.core.acl.AclRequest;
import io.coffer.gateway.core.acl.AclResolver;
import io.coffer.gateway.core.acl.AclRules;
import io.coffer.gateway.core.acl.CannedAcl;
import io.coffer.gateway.core.acl.GranteeName;
import io.coffer.gateway.core.acl.NamedGrant;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.core.xml.AccessControlPolicy;
import io.coffer.gateway.store.metadata.BucketDocuments;
import io.coffer.gateway.store.metadata.MetadataService;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Resolves the ACLs that requests ask for, and reads those of buckets and objects. Thread-safe. */
public final class AccessLists {
    /** The canned ACLs that change nothing for an object of the bucket's owner. */
    private static final Set<CannedAcl> OWNER_ONLY =
            Set.of(CannedAcl.PRIVATE, CannedAcl.BUCKET_OWNER_FULL_CONTROL, CannedAcl.BUCKET_OWNER_READ);

    private final MetadataService metadata;
    private final BucketDocuments documents;
    private final PublicBlocks blocks;

    private final KnownAccounts accounts;

    public AccessLists(
            MetadataService metadata, BucketDocuments documents, KnownAccounts accounts, PublicBlocks blocks) {
        this.metadata = metadata;
        this.documents = documents;
        this.blocks = blocks;

        this.accounts = accounts;
    }

    /**
     * The owner and the ACL of a new object.
     *
     * @param acl null for the default, which grants only the owner
     */
    public record Written(AccountId owner, @Nullable AccessControlList acl) {
        /** Adds the ACL to the attributes. */
        public ObjectAttributes onto(ObjectAttributes plain) {
            return acl == null ? plain : plain.withAcl(acl);
        }
    }

    /** The ACL mode of the request's bucket, or of the bucket that it creates. */
    public static AclMode mode(Request request) {
        return request.switches().get(Switch.ACL_MODE);
    }

    /** Whether ACLs apply in the bucket, which needs both the ACL mode and the object ownership to allow them. */
    private static boolean aclsApply(Bucket bucket, Request request) {
        return aclsApply(bucket, request.switches());
    }

    /** Whether ACLs apply in a bucket with these switches. */
    public static boolean aclsApply(Bucket bucket, Switches ofBucket) {
        return ofBucket.get(Switch.ACL_MODE) != AclMode.DISABLED
                && bucket.settings().ownership() != ObjectOwnership.BUCKET_OWNER_ENFORCED;
    }

    private static RequestException aclsNotSupported(Request request) {
        return new RequestException(RequestError.ACL_NOT_SUPPORTED)
                .because(
                        mode(request) == AclMode.DISABLED
                                ? "there are no access control lists here (s3.acl-mode)"
                                : "access control lists don't count in the bucket: its object ownership is BucketOwnerEnforced");
    }

    /**
     * Derives a new object's owner and ACL from the headers of its write. Fails with AccessControlListNotSupported if
     * they ask for an ACL where ACLs do not apply.
     */
    public Written ofWrite(Request request, Bucket bucket) throws RequestException {
        AclRequest asked = request.write().acl();
        if (!aclsApply(bucket, request)) {
            if (!grantsOnlyBucketOwner(asked, bucket, request)) {
                throw aclsNotSupported(request);
            }
            return new Written(bucket.owner(), null);
        }
        AccountId owner = ownerOfNew(request, bucket, asked);
        if (asked instanceof AclRequest.Nothing) {
            return new Written(owner, null);
        }
        Owners owners = new Owners(metadata, request.identity(), Set.copyOf(List.of(owner, bucket.owner())));
        String canonicalId = owners.canonicalId(owner);
        AccessControlList acl = resolve(asked, canonicalId, owners.canonicalId(bucket.owner()));
        requireStorable(bucket, acl);
        if (!grantsOnlyBucketOwner(asked, bucket, request)) {
            requireForObject(bucket, acl, request);
        }
        return new Written(owner, toStore(acl, canonicalId, request));
    }

    /**
     * The grants to others than the owners that a write would pass on from a former version; null if there are none, or if they have no effect.
     * AccessDenied if they are public, and new public ACLs are blocked.
     */
    public @Nullable AccessControlList passedOn(Request request, Bucket bucket, ObjectVersion former)
            throws RequestException {
        AccessControlList acl = former.attributes().acl();
        if (acl == null || !aclsApply(bucket, request)) {
            return null;
        }
        if (blocks.of(bucket).ignorePublicAcls()) {
            acl = AclRules.withoutPublic(acl);
        }
        requireStorable(bucket, acl);
        Owners owners = new Owners(metadata, request.identity(), Set.copyOf(List.of(former.owner(), bucket.owner())));
        return AclRules.isOwnersOnly(acl, owners.canonicalId(former.owner()), owners.canonicalId(bucket.owner()))
                ? null
                : acl;
    }

    private AccessControlList resolve(AclRequest asked, String owner, String bucketOwner) throws RequestException {
        return new AclResolver(accounts.now()).resolve(asked, owner, bucketOwner);
    }

    /** The ACL to store with an object; null if it equals the default, or if only buckets have ACLs. */
    private static @Nullable AccessControlList toStore(AccessControlList acl, String owner, Request request) {
        boolean usual = mode(request) == AclMode.BUCKET_ONLY
                || acl.equals(AccessControlPolicy.ofOwner(owner).acl());
        return usual ? null : acl;
    }

    /** Whether the request grants nothing to anyone but the bucket's owner. */
    private boolean grantsOnlyBucketOwner(AclRequest asked, Bucket bucket, Request request) throws RequestException {
        return switch (asked) {
            case AclRequest.Nothing() -> true;
            case AclRequest.Canned(CannedAcl acl) ->
                aclsApply(bucket, request) ? OWNER_ONLY.contains(acl) : isAcceptedWithoutAcls(acl, bucket, request);
            case AclRequest.Grants(List<NamedGrant> grants) -> {
                NamedGrant everything = new NamedGrant(
                        new GranteeName.CanonicalId(canonicalOwner(bucket, request)), Permission.FULL_CONTROL);
                yield grants.stream().allMatch(everything::equals);
            }
        };
    }

    /**
     * Amazon accepts only {@code bucket-owner-full-control}. From the bucket's owner, {@code private} means the same,
     * and rclone before version 1.61, as in Debian and Ubuntu, sends it with every write. Any other writer would be
     * promised a privacy that it does not get.
     */
    private static boolean isAcceptedWithoutAcls(CannedAcl acl, Bucket bucket, Request request) {
        return acl == CannedAcl.BUCKET_OWNER_FULL_CONTROL
                || acl == CannedAcl.PRIVATE
                        && request.identity() instanceof Identity.Signed writer
                        && writer.accountId().equals(bucket.owner());
    }

    /**
     * The writer, unless it cedes the object to the bucket's owner. An anonymous upload belongs to the bucket's owner.
     */
    private static AccountId ownerOfNew(Request request, Bucket bucket, AclRequest asked) {
        if (!(request.identity() instanceof Identity.Signed writer)) {
            return bucket.owner();
        }
        boolean cedes = bucket.settings().ownership() == ObjectOwnership.BUCKET_OWNER_PREFERRED
                && asked.equals(new AclRequest.Canned(CannedAcl.BUCKET_OWNER_FULL_CONTROL));
        return cedes ? bucket.owner() : writer.accountId();
    }

    /**
     * Resolves the ACL in the headers or the body of a request that replaces one. Where ACLs do not apply, it returns
     * null for the default ACL, because s3cmd gives each copy the ACL that it has read from the source, and fails with
     * AccessControlListNotSupported for any other.
     */
    public @Nullable AccessControlList ofReplacement(Request request, Bucket bucket, AccountId owner)
            throws RequestException, IOException {
        if (!aclsApply(bucket, request)) {
            if (!grantsOnlyBucketOwner(replacement(request, canonicalOwner(bucket, request)), bucket, request)) {
                throw aclsNotSupported(request);
            }
            return null;
        }
        Owners owners = new Owners(metadata, request.identity(), Set.copyOf(List.of(owner, bucket.owner())));
        String canonicalId = owners.canonicalId(owner);
        AccessControlList acl =
                resolve(replacement(request, canonicalId), canonicalId, owners.canonicalId(bucket.owner()));
        requireStorable(bucket, acl);
        return acl;
    }

    private static AclRequest replacement(Request request, String owner) throws RequestException, IOException {
        AclRequest asked = request.write().acl();
        ByteBuffer document = Documents.read(request);
        if (asked instanceof AclRequest.Nothing) {
            if (!document.hasRemaining()) {
                throw new RequestException(RequestError.MISSING_SECURITY_HEADER)
                        .with("MissingHeaderName", AclRequest.ACL);
            }
            AccessControlPolicy.Asked list = AccessControlPolicy.parse(document);
            if (!list.owner().equals(owner)) {
                // An ACL cannot change the owner.
                throw new RequestException(RequestError.ACCESS_DENIED);
            }
            return list.grants();
        }
        if (document.hasRemaining()) {
            throw new RequestException(RequestError.UNEXPECTED_CONTENT);
        }
        return asked;
    }

    /** Resolves the grants for the objects of an access log, and checks that the target bucket allows them. */
    public AccessControlList ofLogObjects(Bucket target, List<NamedGrant> grants, String owner)
            throws RequestException {
        AccessControlList acl = resolve(new AclRequest.Grants(grants), owner, owner);
        requireStorable(target, acl);
        return acl;
    }

    /** The ACL of a new bucket; null for the default, which grants only the owner. */
    public @Nullable AccessControlPolicy ofNewBucket(
            Request request, Identity.Signed owner, @Nullable ObjectOwnership ownership) throws RequestException {
        AclRequest asked = request.write().acl();
        if (asked instanceof AclRequest.Nothing) {
            return null;
        }
        String canonicalId = owner.account().canonicalId();
        AccessControlList acl = resolve(asked, canonicalId, canonicalId);
        if (acl.equals(AccessControlPolicy.ofOwner(canonicalId).acl())) {
            return null;
        }
        if (mode(request) == AclMode.DISABLED || ownership == ObjectOwnership.BUCKET_OWNER_ENFORCED) {
            throw new RequestException(RequestError.INVALID_BUCKET_ACL_WITH_OWNERSHIP);
        }
        if (AclRules.isPublic(acl)
                && blocks.ofNewBucket(owner.accountId(), request.switches()).blockPublicAcls()) {
            throw new RequestException(RequestError.INVALID_BUCKET_ACL_WITH_BLOCK);
        }
        return new AccessControlPolicy(canonicalId, acl);
    }

    /** The effective ACL of a bucket. */
    public AccessControlPolicy of(Bucket bucket, Request request) throws RequestException {
        return effective(stored(bucket, request), request);
    }

    /**
     * Public grants from before {@code s3.public-access} was {@code deny} are hidden, because tools write back the
     * grants that they have read.
     */
    private static AccessControlPolicy effective(AccessControlPolicy list, Request request) {
        return PublicBlocks.isDenied(request.switches())
                ? new AccessControlPolicy(list.owner(), AclRules.withoutPublic(list.acl()))
                : list;
    }

    /** The ACL of a bucket, including the public grants that {@code s3.public-access} hides. */
    public AccessControlPolicy stored(Bucket bucket, Request request) throws RequestException {
        AccessControlPolicy found = aclsApply(bucket, request)
                ? documents.find(bucket, DocumentKind.ACL, AccessControlPolicy.class, AccessControlPolicy::parseStored)
                : null;
        return found == null ? AccessControlPolicy.ofOwner(canonicalOwner(bucket, request)) : found;
    }

    /**
     * The ACL of an object, which may be its bucket's. Where ACLs do not apply, the bucket's owner owns every object.
     */
    public AccessControlPolicy of(Bucket bucket, AccountId owner, @Nullable AccessControlList acl, Request request)
            throws RequestException {
        if (mode(request) == AclMode.BUCKET_ONLY) {
            return of(bucket, request);
        }
        if (!aclsApply(bucket, request)) {
            return AccessControlPolicy.ofOwner(canonicalOwner(bucket, request));
        }
        String canonicalId = new Owners(metadata, request.identity(), Set.of(owner)).canonicalId(owner);
        return acl == null
                ? AccessControlPolicy.ofOwner(canonicalId)
                : effective(new AccessControlPolicy(canonicalId, acl), request);
    }

    /** Where only buckets have ACLs, refuses an object's ACL that differs from its bucket's. */
    public void requireForObject(Bucket bucket, AccessControlList acl, Request request) throws RequestException {
        if (mode(request) == AclMode.BUCKET_ONLY) {
            List<Grant> ofBucket = of(bucket, request).acl().grants();
            if (!new HashSet<>(ofBucket).equals(new HashSet<>(acl.grants()))) {
                throw new RequestException(RequestError.ACL_NOT_SUPPORTED)
                        .because("an object can only have the list of its bucket: "
                                + request.switches().explain(Switch.ACL_MODE));
            }
        }
    }

    /** Whether the bucket accepts this ACL on a replica. */
    public boolean acceptsOnReplica(Bucket bucket, Switches ofBucket, @Nullable AccessControlList acl)
            throws RequestException {
        return aclsApply(bucket, ofBucket)
                && ofBucket.get(Switch.ACL_MODE) == AclMode.FULL
                && !(acl != null && AclRules.isPublic(acl) && blocks.of(bucket).blockPublicAcls());
    }

    private void requireStorable(Bucket bucket, AccessControlList acl) throws RequestException {
        if (AclRules.isPublic(acl) && blocks.of(bucket).blockPublicAcls()) {
            throw new RequestException(RequestError.ACCESS_DENIED)
                    .because(
                            "the list is public, and a public-access block (BlockPublicAcls) or s3.public-access forbids that");
        }
    }

    /** The canonical id of the bucket's owner. */
    public String canonicalOwner(Bucket bucket, Request request) throws RequestException {
        return new Owners(metadata, request.identity(), Set.of(bucket.owner())).canonicalId(bucket.owner());
    }
}
