package io.coffer.common.metadata.object;

import io.coffer.common.metadata.bucket.AccessControlList;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.proto.metadata.ValueMessages;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The metadata that a client stores with an object.
 *
 * @param headers the stored content headers by lower-case name: {@code content-type}, {@code cache-control},
 *     {@code content-disposition}, {@code content-encoding}, {@code content-language}, {@code expires},
 *     {@code x-amz-website-redirect-location}, {@code x-amz-storage-class}, {@code x-rgw-object-type}
 * @param userMetadata by lower-case name without the {@code x-amz-meta-} prefix
 * @param tags by key
 * @param lock the requested lock, or the effective one of a stored version
 * @param acl null if the owner has full control and there are no other grants
 * @param encryption null for none
 */
public record ObjectAttributes(
        Map<String, String> headers,
        Map<String, String> userMetadata,
        Map<String, String> tags,
        VersionLock lock,
        @Nullable AccessControlList acl,
        @Nullable Encryption encryption) {
    /** The entry of {@link #headers} that marks the manifest of one of Swift's large objects. */
    public static final String SWIFT_MANIFEST = "swift-manifest";

    public static final ObjectAttributes EMPTY = new ObjectAttributes(Map.of(), Map.of());

    /** The user metadata in which rclone and Swift's clients keep the time of a file, as seconds since 1970 with an optional fraction. */
    public static final String FILE_TIME = "mtime";

    /**
     * The user metadata in which clients keep the time and the MD5 of a file. The rules of the Raft state machine use
     * this set, so all replicas must agree on it.
     */
    private static final Set<String> ABOUT_BYTES = Set.of(FILE_TIME, "md5chksum", "s3cmd-attrs");

    public ObjectAttributes {
        headers = Map.copyOf(headers);
        userMetadata = Map.copyOf(userMetadata);
        tags = Map.copyOf(tags);
    }

    /** Creates attributes without tags, lock and ACL. */
    public ObjectAttributes(Map<String, String> headers, Map<String, String> userMetadata) {
        this(headers, userMetadata, Map.of(), VersionLock.NONE, null, null);
    }

    /** Creates the attributes of an unencrypted version. */
    public ObjectAttributes(
            Map<String, String> headers,
            Map<String, String> userMetadata,
            Map<String, String> tags,
            VersionLock lock,
            @Nullable AccessControlList acl) {
        this(headers, userMetadata, tags, lock, acl, null);
    }

    public ObjectAttributes withHeaders(Map<String, String> now) {
        return new ObjectAttributes(now, userMetadata, tags, lock, acl, encryption);
    }

    public ObjectAttributes withFileTime(long seconds) {
        Map<String, String> now = new HashMap<>(userMetadata);
        now.put(FILE_TIME, Long.toString(seconds));
        return new ObjectAttributes(headers, now, tags, lock, acl, encryption);
    }

    /** Drops the user metadata that would be false after a change of the bytes. */
    public ObjectAttributes forOtherBytes() {
        Map<String, String> now = new HashMap<>(userMetadata);
        now.keySet().removeAll(ABOUT_BYTES);
        return new ObjectAttributes(headers, now, tags, lock, acl, encryption);
    }

    public ObjectAttributes withTags(Map<String, String> now) {
        return new ObjectAttributes(headers, userMetadata, now, lock, acl, encryption);
    }

    public ObjectAttributes withLock(VersionLock now) {
        return new ObjectAttributes(headers, userMetadata, tags, now, acl, encryption);
    }

    public ObjectAttributes withAcl(@Nullable AccessControlList now) {
        return new ObjectAttributes(headers, userMetadata, tags, lock, now, encryption);
    }

    public ObjectAttributes withEncryption(@Nullable Encryption now) {
        return new ObjectAttributes(headers, userMetadata, tags, lock, acl, now);
    }

    public ValueMessages.Attributes toMessage() {
        ValueMessages.Attributes.Builder m = ValueMessages.Attributes.newBuilder();
        new TreeMap<>(headers).forEach((name, value) -> m.addHeaders(attribute(name, value)));
        new TreeMap<>(userMetadata).forEach((name, value) -> m.addUserMetadata(attribute(name, value)));
        m.addAllTags(toMessages(tags));
        if (!lock.equals(VersionLock.NONE)) {
            m.setLock(lock.toMessage());
        }
        if (acl != null) {
            m.setAcl(acl.toMessage());
        }
        if (encryption != null) {
            m.setEncryption(encryption.toMessage());
        }
        return m.build();
    }

    /** Ascending by name. */
    static List<ValueMessages.Attribute> toMessages(Map<String, String> attributes) {
        List<ValueMessages.Attribute> list = new ArrayList<>(attributes.size());
        new TreeMap<>(attributes).forEach((name, value) -> list.add(attribute(name, value)));
        return list;
    }

    private static ValueMessages.Attribute attribute(String name, String value) {
        return ValueMessages.Attribute.newBuilder()
                .setName(name)
                .setValue(value)
                .build();
    }

    public static ObjectAttributes fromMessage(ValueMessages.Attributes m) {
        return m.equals(ValueMessages.Attributes.getDefaultInstance())
                ? ObjectAttributes.EMPTY
                : new ObjectAttributes(
                        fromMessages(m.getHeadersList()),
                        fromMessages(m.getUserMetadataList()),
                        fromMessages(m.getTagsList()),
                        m.hasLock() ? VersionLock.fromMessage(m.getLock()) : VersionLock.NONE,
                        m.hasAcl() ? AccessControlList.fromMessage(m.getAcl()) : null,
                        m.hasEncryption() ? Encryption.fromMessage(m.getEncryption()) : null);
    }

    static Map<String, String> fromMessages(List<ValueMessages.Attribute> list) {
        Map<String, String> map = LinkedHashMap.newLinkedHashMap(list.size());
        list.forEach(attribute -> map.put(attribute.getName(), attribute.getValue()));
        return map;
    }
}
