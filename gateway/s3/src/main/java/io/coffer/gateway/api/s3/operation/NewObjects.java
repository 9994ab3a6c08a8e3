package io.coffer.gateway.api.s3.operation;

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
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.AppendableObjects;
import io.coffer.gateway.core.header.ContentHeaders;
import io.coffer.gateway.core.header.Keep;
import io.coffer.gateway.core.header.UserMetadata;
import io.coffer.gateway.store.object.NewObject;
import io.coffer.gateway.store.object.ObjectLookup;
import io.coffer.gateway.store.object.WriteEncryption;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Completes the description of a new object with the owner, the ACL, the storage class and the encryption that its sender may have. Thread-safe. */
public record NewObjects(
        AccessLists lists, ObjectEncryption encryption, NewObjectClasses classes, ObjectLookup lookup) {
    /** The user metadata in which clients keep the time and the MD5 of a file. They would be false after a change of its bytes. */
    private static final Set<String> ABOUT_BYTES = Set.of(ObjectAttributes.FILE_TIME, "md5chksum", "s3cmd-attrs");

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
        Keep keep = request.write().keep();
        ObjectVersion current = keep == null ? null : lookup.find(bucket, request.key(), VersionSelector.LATEST);
        if (current == null) {
            return of(request, bucket, given, condition);
        }
        request.permit().check(current);
        ObjectAttributes former = current.attributes();
        ObjectAttributes described =
                keep == Keep.ALL ? continued(request, bucket, former, given) : classes.assign(request, bucket, given);
        return new NewObject(
                bucket,
                request.key(),
                current.owner(),
                described.withTags(former.tags()).withAcl(former.acl()),
                encryption.ofSuccessor(request, bucket, former.encryption()),
                pinned(condition, current),
                request.switches());
    }

    /** The headers and the user metadata of the former object, with the request's lock and user metadata. */
    private ObjectAttributes continued(Request request, Bucket bucket, ObjectAttributes former, ObjectAttributes given)
            throws RequestException {
        Map<String, String> metadata = lastingMetadata(former);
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
        // A file that is written anew must be readable without a restore.
        return isWhole && ClassMark.of(former).archive()
                ? classes.assign(request, bucket, kept)
                : classes.inherit(bucket, kept, ClassMark.nameIn(former));
    }

    private static Map<String, String> lastingMetadata(ObjectAttributes attributes) {
        Map<String, String> metadata = new HashMap<>(attributes.userMetadata());
        metadata.keySet().removeAll(ABOUT_BYTES);
        return metadata;
    }

    private static Map<String, String> lastingHeaders(ObjectAttributes attributes) {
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
        ObjectAttributes now = current.attributes();
        ObjectAttributes kept = upload.attributes();
        boolean sameProtection = now.tags().equals(kept.tags())
                && Objects.equals(now.acl(), kept.acl())
                && (now.encryption() == null || Encryption.mayShare(now.encryption(), kept.encryption()));
        boolean sameDescription = lastingHeaders(now).equals(lastingHeaders(kept))
                && lastingMetadata(now).equals(lastingMetadata(kept));
        if (!sameProtection || (keep == Keep.ALL && !sameDescription)) {
            throw new RequestException(
                    RequestError.PRECONDITION_FAILED, "Another client has changed the object during the upload.");
        }
        return pinned(condition, current);
    }
}
