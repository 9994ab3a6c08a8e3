package io.coffer.gateway.api.s3.operation;

import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.bucket.AccessControlList;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.tier.ClassMark;
import io.coffer.common.metadata.upload.Upload;
import io.coffer.gateway.access.encryption.ObjectEncryption;
import io.coffer.gateway.access.grants.AccessLists;
import io.coffer.gateway.access.request.AccessCheck;
import io.coffer.gateway.access.request.AccessQuestion;
import io.coffer.gateway.access.request.Authentication;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.core.acl.AclRequest;
import io.coffer.gateway.core.acl.AclRules;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.AppendableObjects;
import io.coffer.gateway.core.header.ContentHeaders;
import io.coffer.gateway.core.header.EncryptionHeaders.Wish;
import io.coffer.gateway.core.header.ExpectedRevision;
import io.coffer.gateway.core.header.Keep;
import io.coffer.gateway.core.header.StorageClasses;
import io.coffer.gateway.core.header.TagSet;
import io.coffer.gateway.core.header.TaggingHeader;
import io.coffer.gateway.core.header.UserMetadata;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.store.object.NewObject;
import io.coffer.gateway.store.object.ObjectLookup;
import io.coffer.gateway.store.object.WriteEncryption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Completes the description of a new object with the owner, the ACL, the storage class and the encryption that its sender may have. Thread-safe. */
public record NewObjects(
        AccessLists lists,
        ObjectEncryption encryption,
        NewObjectClasses classes,
        ObjectLookup lookup,
        AccessCheck access) {
    /** @param given the attributes in the request's headers */
    public NewObject of(Request request, Bucket bucket, ObjectAttributes given, WriteCondition condition)
            throws RequestException {
        AccessLists.Written written = lists.ofWrite(request, bucket);
        WriteEncryption chosen = encryption.ofWrite(request, bucket);
        return new NewObject(
                bucket,
                request.key(),
                written.owner(),
                written.onto(classes.assign(request, bucket, given)),
                chosen,
                condition,
                request.switches());
    }

    /**
     * Like {@link #of}, for a write that may {@link Keep} attributes of the current object. With {@code If-Match} it is a change of that object, and
     * fails if the kept attributes change before its commit.
     */
    public NewObject keeping(Request request, Bucket bucket, ObjectAttributes given, WriteCondition condition)
            throws RequestException {
        return keeping(request, bucket, given, condition, null);
    }

    /** @param copied the version of the same key whose bytes the write copies; null for other bytes */
    public NewObject keeping(
            Request request,
            Bucket bucket,
            ObjectAttributes given,
            WriteCondition condition,
            @Nullable VersionId copied)
            throws RequestException {
        Keep keep = request.write().keep();
        ObjectVersion current = keep == null ? null : lookup.find(bucket, request.key(), VersionSelector.LATEST);
        if (current == null) {
            return of(request, bucket, given, condition);
        }
        request.permit().check(current);
        requireRevision(request, current);
        ObjectAttributes former = current.attributes();
        ObjectAttributes described =
                keep == Keep.ALL ? continued(request, bucket, former, given) : classes.assign(request, bucket, given);
        NewObject object = new NewObject(
                bucket,
                request.key(),
                current.owner(),
                described.withTags(former.tags()).withAcl(former.acl()),
                encryption.ofSuccessor(request, bucket, former.encryption()),
                pinned(condition, current),
                request.switches());
        requireNamesNoOther(request, object.encryption().encryption());
        if (!current.version().equals(copied)) {
            requireNotDenied(request, object, current);
        }
        return object;
    }

    /** With {@code If-Match}, the write is pinned to this version, which makes the comparison atomic. */
    private static void requireRevision(Request request, ObjectVersion current) throws RequestException {
        ExpectedRevision expected = ExpectedRevision.of(request.headers());
        if (expected.isGiven()) {
            expected.require(VersionRevisions.ofMetadata(current.etag(), current.attributes()));
        }
    }

    /** A request may name the encryption that it keeps, because many policies refuse a write that names none. */
    private static void requireNamesNoOther(Request request, @Nullable Encryption kept) throws RequestException {
        boolean same = switch (request.write().encryption(true)) {
            case Wish.Nothing() -> true;
            case Wish.StoreKey() -> kept != null && kept.method() == Encryption.Method.STORE_KEY;
            case Wish.ManagedKey named ->
                kept != null
                        && kept.method() == Encryption.Method.MANAGED_KEY
                        && kept.key().equals(named.key());
            case Wish.CustomersKey _ -> false;
        };
        if (!same) {
            throw new RequestException(
                    RequestError.INVALID_REQUEST,
                    "A write with " + Keep.HEADER
                            + " can name only the encryption that the object keeps, with its key as HeadObject shows it.");
        }
    }

    /** Kept attributes need no grant. But a tag such as a virus scanner's must not pass to new bytes if a policy denies their writer to set it. */
    private void requireNotDenied(Request request, NewObject object, ObjectVersion former) throws RequestException {
        ObjectAttributes kept = object.attributes();
        Headers.Builder named = new Headers.Builder();
        if (!request.write().asksForEncryption()) {
            object.encryption().write(named);
        }
        if (!kept.tags().isEmpty()) {
            named.add(TaggingHeader.HEADER, TaggingHeader.format(new TagSet(kept.tags())));
        }
        named.addIfPresent(StorageClasses.HEADER, kept.headers().get(StorageClasses.HEADER));
        AccessControlList acl = lists.passedOn(request, object.bucket(), former);
        if (acl != null && AclRules.isPublic(acl)) {
            named.add(AclRequest.ACL, "public-read");
        }
        // The session of a share's user denies every action that it does not need, so the limits of a session do not
        // count.
        Identity writer = request.identity() instanceof Identity.Signed signed
                ? signed.withRights(signed.rights().withSessionPolicies(List.of()))
                : request.identity();
        Authentication who = new Authentication(
                writer, request.payload(), named.addAll(request.headers()).build());
        Request explicit = request.authenticated(request.id(), who, request.peer(), request.nowMillis())
                .with(request.switches());
        Set<String> actions = acl == null ? Set.of("s3:PutObject") : Set.of("s3:PutObject", "s3:PutObjectAcl");
        if (access.askUnlessDenied(new AccessQuestion(explicit, actions, request.target(), object.bucket(), null))
                == null) {
            throw new RequestException(
                    RequestError.ACCESS_DENIED,
                    "A policy denies you writing an object with the tags, ACL, encryption or storage class that this one has."
                            + " Write under another name, or delete the object first.");
        }
    }

    /** The headers and the user metadata of the former object, with the request's lock and user metadata. */
    private ObjectAttributes continued(Request request, Bucket bucket, ObjectAttributes former, ObjectAttributes given)
            throws RequestException {
        Map<String, String> metadata = new HashMap<>(lastingMetadata(former));
        metadata.putAll(given.userMetadata());
        UserMetadata.checkSize(metadata);
        Map<String, String> headers = lastingHeaders(former);
        boolean isWhole = request.write().condition().ifMatch().isEmpty();
        if (isWhole) {
            headers.remove("content-encoding");
        } else {
            ContentHeaders.refuseManifest(former);
        }
        ObjectAttributes kept = new ObjectAttributes(headers, metadata).withLock(given.lock());
        // A rewritten file must be readable without a restore.
        return isWhole && ClassMark.of(former).archive()
                ? classes.assign(request, bucket, kept)
                : classes.inherit(bucket, kept, ClassMark.nameIn(former));
    }

    private static Map<String, String> lastingMetadata(ObjectAttributes attributes) {
        return attributes.forOtherBytes().userMetadata();
    }

    static Map<String, String> lastingHeaders(ObjectAttributes attributes) {
        Map<String, String> headers =
                new HashMap<>(ClassMark.NONE.onto(attributes, "").headers());
        headers.keySet()
                .removeAll(Set.of(AppendableObjects.TYPE, ContentHeaders.SWIFT_MANIFEST, ContentHeaders.SWIFT_MD5));
        return headers;
    }

    private static WriteCondition pinned(WriteCondition condition, ObjectVersion current) {
        return condition.ifMatch().isEmpty()
                ? condition
                : new WriteCondition(
                        condition.ifMatch(),
                        condition.ifNoneMatch(),
                        current.version().sequence());
    }

    /** The condition for completing an upload. PreconditionFailed if the upload changes an object, and has kept attributes that are outdated by now. */
    public WriteCondition ofCompletion(Request request, Bucket bucket, Upload upload) throws RequestException {
        Keep keep = request.write().keep();
        WriteCondition condition = request.write().condition();
        ObjectVersion current = keep == null || condition.ifMatch().isEmpty()
                ? null
                : lookup.find(bucket, request.key(), VersionSelector.LATEST);
        if (current == null) {
            return condition;
        }
        request.permit().check(current);
        requireRevision(request, current);
        ObjectAttributes now = current.attributes();
        ObjectAttributes kept = upload.attributes();
        boolean sameProtection = now.tags().equals(kept.tags())
                && Objects.equals(now.acl(), kept.acl())
                && (now.encryption() == null
                        || encryption.mayBeConverted(now.encryption())
                        || Encryption.mayShare(now.encryption(), kept.encryption()));
        boolean sameDescription = lastingHeaders(now).equals(lastingHeaders(kept))
                && lastingMetadata(now).equals(lastingMetadata(kept));
        if (!sameProtection || (keep == Keep.ALL && !sameDescription)) {
            throw new RequestException(
                    RequestError.PRECONDITION_FAILED, "Another client has changed the object during the upload.");
        }
        return pinned(condition, current);
    }
}
