package io.coffer.gateway.access.grants;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.bucket.AccessControlList;
import io.coffer.common.metadata.bucket.AccessControlList.Grant;
import io.coffer.common.metadata.bucket.AccessControlList.Permission;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.bucket.ObjectOwnership;
import io.coffer.common.metadata.object.ObjectAttributes;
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

/** The access control lists that requests want, and those that there are. Thread-safe. */
public final class AccessLists {
    /** What an object of the bucket's owner is like anyway. */
    private static final Set<CannedAcl> OWNERS =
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
     * Whose a new object is, and who may do what with it.
     *
     * @param acl null where only its owner has anything
     */
    public record Written(AccountId owner, @Nullable AccessControlList acl) {
        /** What is said of the object, with its list. */
        public ObjectAttributes onto(ObjectAttributes plain) {
            return acl == null ? plain : plain.withAcl(acl);
        }
    }

    /** The lists that there can be in the bucket of a request, or in the one that it creates. */
    public static AclMode mode(Request request) {
        return request.switches().get(Switch.ACL_MODE);
    }

    /** Whether grants count in the bucket. */
    private static boolean count(Bucket bucket, Request request) {
        return count(bucket, request.switches());
    }

    /** The same where there is no request to the bucket. */
    public static boolean count(Bucket bucket, Switches ofBucket) {
        return ofBucket.get(Switch.ACL_MODE) != AclMode.DISABLED
                && bucket.settings().ownership() != ObjectOwnership.BUCKET_OWNER_ENFORCED;
    }

    private static RequestException notCounted(Request request) {
        return new RequestException(RequestError.ACL_NOT_SUPPORTED)
                .because(
                        mode(request) == AclMode.DISABLED
                                ? "there are no access control lists here (s3.acl-mode)"
                                : "access control lists don't count in the bucket: its object ownership is BucketOwnerEnforced");
    }

    /** What the headers of a write make of its object. AccessControlListNotSupported where there are no lists. */
    public Written ofWrite(Request request, Bucket bucket) throws RequestException {
        AclRequest asked = request.write().acl();
        if (!count(bucket, request)) {
            if (!isOwners(asked, bucket, request)) {
                throw notCounted(request);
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
        if (!isOwners(asked, bucket, request)) {
            requireForObject(bucket, acl, request);
        }
        return new Written(owner, kept(acl, canonicalId, request));
    }

    private AccessControlList resolve(AclRequest asked, String owner, String bucketOwner) throws RequestException {
        return new AclResolver(accounts.now()).resolve(asked, owner, bucketOwner);
    }

    /** What is kept of a list of an object: nothing where it says only what holds anyway. */
    private static @Nullable AccessControlList kept(AccessControlList acl, String owner, Request request) {
        boolean usual = mode(request) == AclMode.BUCKET_ONLY
                || acl.equals(AccessControlPolicy.ofOwner(owner).acl());
        return usual ? null : acl;
    }

    /** Whether it leaves everything to the owner of the bucket. */
    private boolean isOwners(AclRequest asked, Bucket bucket, Request request) throws RequestException {
        return switch (asked) {
            case AclRequest.Nothing() -> true;
            case AclRequest.Canned(CannedAcl acl) ->
                count(bucket, request) ? OWNERS.contains(acl) : isTakenWithoutLists(acl, bucket, request);
            case AclRequest.Grants(List<NamedGrant> grants) -> {
                NamedGrant everything = new NamedGrant(
                        new GranteeName.CanonicalId(canonicalOwner(bucket, request)), Permission.FULL_CONTROL);
                yield grants.stream().allMatch(everything::equals);
            }
        };
    }

    /**
     * Amazon takes only the one that gives the owner of the bucket everything. From that owner {@code private} asks for just this, and rclone
     * before version 1.61, as Debian and Ubuntu have it, sends it with every write; anybody else would be promised what isn't so.
     */
    private static boolean isTakenWithoutLists(CannedAcl acl, Bucket bucket, Request request) {
        return acl == CannedAcl.BUCKET_OWNER_FULL_CONTROL
                || acl == CannedAcl.PRIVATE
                        && request.identity() instanceof Identity.Signed writer
                        && writer.accountId().equals(bucket.owner());
    }

    /** The writer, unless it leaves its object to the bucket's owner; what nobody wrote belongs to the bucket's owner. */
    private static AccountId ownerOfNew(Request request, Bucket bucket, AclRequest asked) {
        if (!(request.identity() instanceof Identity.Signed writer)) {
            return bucket.owner();
        }
        boolean leaves = bucket.settings().ownership() == ObjectOwnership.BUCKET_OWNER_PREFERRED
                && asked.equals(new AclRequest.Canned(CannedAcl.BUCKET_OWNER_FULL_CONTROL));
        return leaves ? bucket.owner() : writer.accountId();
    }

    /**
     * The list that a request to replace one has, in its headers or its body; null where lists don't count and it asks for what holds anyway.
     * Tools do that: s3cmd gives each copy the list that it has read of the source. AccessControlListNotSupported if it asks for anything else
     * there.
     */
    public @Nullable AccessControlList ofReplacement(Request request, Bucket bucket, AccountId owner)
            throws RequestException, IOException {
        if (!count(bucket, request)) {
            if (!isOwners(replacement(request, canonicalOwner(bucket, request)), bucket, request)) {
                throw notCounted(request);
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
                // Nobody becomes an owner by saying so.
                throw new RequestException(RequestError.ACCESS_DENIED);
            }
            return list.grants();
        }
        if (document.hasRemaining()) {
            throw new RequestException(RequestError.UNEXPECTED_CONTENT);
        }
        return asked;
    }

    /** Finds out who is meant by the grants for the objects of an access log, and whether the bucket that takes them allows such grants. */
    public AccessControlList ofLogObjects(Bucket target, List<NamedGrant> grants, String owner)
            throws RequestException {
        AccessControlList acl = resolve(new AclRequest.Grants(grants), owner, owner);
        requireStorable(target, acl);
        return acl;
    }

    /** The list of a bucket that is about to be made; null where only its owner has anything. */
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

    /** The list of a bucket: what is granted now, whatever there was before. */
    public AccessControlPolicy of(Bucket bucket, Request request) throws RequestException {
        return effective(stored(bucket, request), request);
    }

    /** Public grants from before {@code s3.public-access} was {@code deny} are hidden, because tools send back what they have read. */
    private static AccessControlPolicy effective(AccessControlPolicy list, Request request) {
        return PublicBlocks.isDenied(request.switches())
                ? new AccessControlPolicy(list.owner(), AclRules.withoutPublic(list.acl()))
                : list;
    }

    /** The list of a bucket with the public grants that {@code s3.public-access} hides. */
    public AccessControlPolicy stored(Bucket bucket, Request request) throws RequestException {
        AccessControlPolicy found = count(bucket, request)
                ? documents.find(bucket, DocumentKind.ACL, AccessControlPolicy.class, AccessControlPolicy::parseStored)
                : null;
        return found == null ? AccessControlPolicy.ofOwner(canonicalOwner(bucket, request)) : found;
    }

    /** The list of an object, which may be its bucket's; where grants don't count, all that is in a bucket is its owner's. */
    public AccessControlPolicy of(Bucket bucket, AccountId owner, @Nullable AccessControlList acl, Request request)
            throws RequestException {
        if (mode(request) == AclMode.BUCKET_ONLY) {
            return of(bucket, request);
        }
        if (!count(bucket, request)) {
            return AccessControlPolicy.ofOwner(canonicalOwner(bucket, request));
        }
        String canonicalId = new Owners(metadata, request.identity(), Set.of(owner)).canonicalId(owner);
        return acl == null
                ? AccessControlPolicy.ofOwner(canonicalId)
                : effective(new AccessControlPolicy(canonicalId, acl), request);
    }

    /** Whether an object may get this list: any, or where only buckets have lists, that of its bucket. */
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

    /** Whether a replica may bring this list into the bucket. */
    public boolean takes(Bucket bucket, Switches ofBucket, @Nullable AccessControlList acl) throws RequestException {
        return count(bucket, ofBucket)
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

    /** Who owns a bucket, as lists write it. */
    public String canonicalOwner(Bucket bucket, Request request) throws RequestException {
        return new Owners(metadata, request.identity(), Set.of(bucket.owner())).canonicalId(bucket.owner());
    }
}
