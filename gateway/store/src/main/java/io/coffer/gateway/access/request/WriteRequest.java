package io.coffer.gateway.access.request;

import io.coffer.common.metadata.object.EventHold;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.gateway.core.acl.AclRequest;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ContentHeaders;
import io.coffer.gateway.core.header.EncryptionHeaders;
import io.coffer.gateway.core.header.Keep;
import io.coffer.gateway.core.header.LockHeaders;
import io.coffer.gateway.core.header.TagSet;
import io.coffer.gateway.core.header.TaggingHeader;
import io.coffer.gateway.core.header.UserMetadata;
import io.coffer.gateway.core.header.WriteConditions;
import io.coffer.gateway.core.http.Headers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Holds the options of a write: metadata, tags, lock, ACL, encryption and conditions. The required permissions, the policy
 * conditions and the operation all read them here, so no option can bypass authorisation.
 *
 * <p>Each part is parsed on first use, because most requests have none. The {@code asksFor} methods also count a malformed part,
 * which the operation refuses when it reads that part. Used by the request's thread.
 */
public final class WriteRequest {
    private static final List<String> TELLING =
            List.of("If-Match", "If-None-Match", "x-amz-if-match-size", "x-amz-if-match-last-modified-time");

    private final Headers headers;
    private @Nullable ObjectAttributes attributes;
    private @Nullable TagSet tags;
    private @Nullable VersionLock lock;
    private @Nullable AclRequest acl;
    private @Nullable WriteCondition condition;
    private boolean ofSwift;
    private boolean bodyVerified;

    /** @param headers those that were sent, or that stand for a form's fields or a signed query's parameters */
    public WriteRequest(Headers headers) {
        this.headers = headers;
    }

    /** Everything that is stored with the object as the writer says it: content headers, storage class, metadata, tags and lock. */
    public ObjectAttributes attributes() throws RequestException {
        ObjectAttributes known = attributes;
        if (known == null) {
            known = new ObjectAttributes(
                    ContentHeaders.stored(headers), UserMetadata.parse(headers), tags().tags(), lock(), null);
            attributes = known;
        }
        return known;
    }

    /**
     * Marks a write of Swift's API, whose client expects the MD5 of its bytes as the ETag, and compares it.
     *
     * @param stored further headers for the object, which no request of S3 can have
     */
    public void markAsSwift(Map<String, String> stored) throws RequestException {
        Map<String, String> all = new HashMap<>(attributes().headers());
        all.putAll(stored);
        attributes = attributes().withHeaders(all);
        ofSwift = true;
    }

    public boolean isOfSwift() {
        return ofSwift;
    }

    /** Marks a write whose protocol has already verified every byte of the body, as SSH does. */
    public void markBodyVerified() {
        bodyVerified = true;
    }

    public boolean isBodyVerified() {
        return bodyVerified;
    }

    public TagSet tags() throws RequestException {
        TagSet known = tags;
        if (known == null) {
            known = TaggingHeader.parse(headers);
            tags = known;
        }
        return known;
    }

    public VersionLock lock() throws RequestException {
        VersionLock known = lock;
        if (known == null) {
            known = LockHeaders.parse(headers);
            lock = known;
        }
        return known;
    }

    public AclRequest acl() throws RequestException {
        AclRequest known = acl;
        if (known == null) {
            known = AclRequest.of(headers);
            acl = known;
        }
        return known;
    }

    public WriteCondition condition() throws RequestException {
        WriteCondition known = condition;
        if (known == null) {
            known = WriteConditions.ofWrite(headers);
            condition = known;
        }
        return known;
    }

    /** @param mayTravel whether customers' keys may come in this request */
    public EncryptionHeaders.Wish encryption(boolean mayTravel) throws RequestException {
        return EncryptionHeaders.parse(headers, mayTravel);
    }

    /** The attributes that the write takes from the object that it replaces; null for none. */
    public @Nullable Keep keep() throws RequestException {
        Keep keep = Keep.of(headers);
        if (keep != null && (asksForTags() || !(acl() instanceof AclRequest.Nothing))) {
            throw new RequestException(
                    RequestError.INVALID_REQUEST, "A write with " + Keep.HEADER + " cannot name tags or an ACL.");
        }
        return keep;
    }

    public boolean asksForEncryption() {
        return EncryptionHeaders.any(headers);
    }

    /** Whether the list takes a permission of its own: {@code private} and {@code bucket-owner-full-control} do not. */
    public boolean asksToGrant() {
        return AclRequest.grantsToOthers(headers);
    }

    public boolean asksForTags() {
        String text = headers.first(TaggingHeader.HEADER);
        return text != null && !text.isEmpty();
    }

    public boolean asksForRetention() {
        return LockHeaders.asksForRetention(headers);
    }

    public boolean asksForLegalHold() {
        return headers.contains(LockHeaders.HOLD);
    }

    /** Whether success or failure says what an object is like; that it is there at all may be found out by writing. */
    public boolean asksWhatIsThere() {
        for (String name : TELLING) {
            String value = headers.first(name);
            if (value != null && !value.strip().equals("*")) {
                return true;
            }
        }
        return headers.contains(Keep.HEADER);
    }

    /** The mode of the retention as it was written, with which policies compare it; null for none. */
    public @Nullable String retentionMode() {
        return headers.first(LockHeaders.MODE);
    }

    /** The end of the retention in milliseconds since 1970, for policies; 0 for none, and for one that isn't well-formed. */
    public long retentionEndMillis() {
        String until = headers.first(LockHeaders.UNTIL);
        return until == null ? 0 : LockHeaders.timeOf(until).orElse(0L);
    }

    /** The event hold, for policies; null for none, and for one that isn't well-formed. */
    public @Nullable EventHold eventHold() {
        try {
            return LockHeaders.eventHold(headers);
        } catch (RequestException e) {
            return null;
        }
    }

    /** The legal hold as it was written, with which policies compare it; null for none. */
    public @Nullable String legalHold() {
        return headers.first(LockHeaders.HOLD);
    }
}
