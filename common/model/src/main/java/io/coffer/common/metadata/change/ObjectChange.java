package io.coffer.common.metadata.change;

import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.bucket.Origin;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.search.Search;
import io.coffer.proto.metadata.ChangeMessages;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * An entry of a bucket's change log. It holds no reference to the object's bytes.
 *
 * @param tick the time in microseconds since 1970, which rises with every change of a key
 * @param version the version that was made, changed or deleted
 * @param storageClass the class after a transition, or that of a restored version; otherwise empty, as before version 7 of the cluster
 * @param restoredUntilMillis the end of a completed restore; otherwise 0
 * @param attributes the {@linkplain #announced part of the version's attributes} that events name; null if the log has no event target, as before
 *     version 7 of the cluster
 */
public record ObjectChange(
        long tick,
        Kind kind,
        Cause cause,
        String key,
        VersionId version,
        boolean nullVersion,
        long size,
        String etag,
        String contentType,
        Origin origin,
        String storageClass,
        long restoredUntilMillis,
        @Nullable ObjectAttributes attributes) {
    /** The stored headers that events name. */
    private static final Set<String> ANNOUNCED_HEADERS = Set.of(
            "cache-control",
            "content-disposition",
            "content-encoding",
            "content-language",
            "content-type",
            "x-amz-storage-class");

    /** A longer header is left out, which bounds the size of an entry. */
    private static final int MAX_ANNOUNCED_CHARS = 1024;

    /** The kind of change. The constants have the same names as in the protobuf message. */
    public enum Kind {
        OBJECT_PUT,
        UPLOAD_COMPLETED,
        /** A composition, or the new key of a rename. */
        OBJECT_COPIED,
        VERSION_DELETED,
        MARKER_ADDED,
        TAGS_SET,
        TAGS_DELETED,
        ACL_SET,
        /** A retention or a legal hold. */
        LOCK_SET,
        /** The time of a file, which has no event. */
        TIME_SET,
        /** A transition, or a recall. */
        CLASS_SET,
        RESTORE_BEGUN,
        RESTORE_COMPLETED,
        /** Takes the place of an entry from before a cut whose key belongs to another group, which delivers it. */
        IN_OTHER_GROUP
    }

    /** The cause of a change. The constants have the same names as in the protobuf message. */
    public enum Cause {
        BY_CLIENT,
        BY_LIFECYCLE,
        BY_PURGE
    }

    /** The user metadata, the lock, some headers, and the tags that permissions may depend on. A customer's key hides the metadata and most headers. */
    public static ObjectAttributes announced(ObjectAttributes all) {
        Map<String, String> headers = new HashMap<>(all.headers());
        boolean hidden = Search.hidesMetadata(all);
        headers.keySet().retainAll(hidden ? Set.of("content-type") : ANNOUNCED_HEADERS);
        headers.values().removeIf(value -> value.length() > MAX_ANNOUNCED_CHARS);
        return new ObjectAttributes(headers, hidden ? Map.of() : all.userMetadata(), all.tags(), all.lock(), null);
    }

    public ObjectChange withoutCaller() {
        return with(kind, new Origin(origin.operation(), "", "", "", "", ""), attributes);
    }

    public ObjectChange withoutAttributes() {
        return with(kind, origin, null);
    }

    /** The entry without the fields that only events and watches need. */
    public ObjectChange brief() {
        return with(kind, origin.brief(), null);
    }

    public ObjectChange inOtherGroup() {
        return with(Kind.IN_OTHER_GROUP, origin, attributes);
    }

    private ObjectChange with(Kind newKind, Origin newOrigin, @Nullable ObjectAttributes newAttributes) {
        return new ObjectChange(
                tick,
                newKind,
                cause,
                key,
                version,
                nullVersion,
                size,
                etag,
                contentType,
                newOrigin,
                storageClass,
                restoredUntilMillis,
                newAttributes);
    }

    public long millis() {
        return TimeUnit.MICROSECONDS.toMillis(tick);
    }

    public ChangeMessages.ObjectChange toMessage() {
        ChangeMessages.ObjectChange.Builder m = ChangeMessages.ObjectChange.newBuilder()
                .setTick(tick)
                .setKind(ChangeMessages.ChangeKind.valueOf(kind.name()))
                .setCause(ChangeMessages.ChangeCause.valueOf(cause.name()))
                .setKey(key)
                .setVersion(version.sequence())
                .setForeignId(version.foreign())
                .setNullVersion(nullVersion)
                .setSize(size)
                .setEtag(etag)
                .setContentType(contentType)
                .setOrigin(origin.toMessage())
                .setStorageClass(storageClass)
                .setRestoredUntilMillis(restoredUntilMillis);
        return (attributes == null ? m : m.setAttributes(attributes.toMessage())).build();
    }

    public static ObjectChange fromMessage(ChangeMessages.ObjectChange m) {
        return new ObjectChange(
                m.getTick(),
                Kind.valueOf(m.getKind().name()),
                Cause.valueOf(m.getCause().name()),
                m.getKey(),
                new VersionId(m.getVersion(), m.getForeignId()),
                m.getNullVersion(),
                m.getSize(),
                m.getEtag(),
                m.getContentType(),
                Origin.fromMessage(m.getOrigin()),
                m.getStorageClass(),
                m.getRestoredUntilMillis(),
                m.hasAttributes() ? ObjectAttributes.fromMessage(m.getAttributes()) : null);
    }
}
