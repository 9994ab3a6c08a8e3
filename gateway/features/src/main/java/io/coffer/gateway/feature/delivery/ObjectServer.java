package io.coffer.gateway.feature.delivery;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ByteRange;
import io.coffer.gateway.core.header.ContentHeaders;
import io.coffer.gateway.core.header.Keys;
import io.coffer.gateway.core.header.ReadConditions;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.feature.delivery.cache.FoundObject;
import io.coffer.gateway.feature.delivery.cache.ObjectSource;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Answers a GET or HEAD with an object: conditions, ranges and the stored headers that browsers need. Whether the visitor may have the
 * object is the caller's business. Version ids, user metadata, tags, locks and encryption are not revealed. Thread-safe.
 */
public final class ObjectServer {
    private static final int PARTIAL_CONTENT = 206;
    private static final int NOT_MODIFIED = 304;

    /** How often an object may be replaced between finding and reading it, before the visitor is told to ask again. */
    private static final int MAX_ATTEMPTS = 5;

    /** The types of text that name no character set, and cannot do so in their content. */
    private static final Pattern BARE_TEXT = Pattern.compile("(?i)text/(?!html$|xml$)[a-z0-9.-]+");

    private final ObjectSource objects;

    public ObjectServer(ObjectSource objects) {
        this.objects = objects;
    }

    /** The version that would be served; null if there is none. */
    public @Nullable ObjectVersion find(Bucket bucket, String key) throws RequestException {
        Keys.check(key);
        FoundObject found = objects.find(bucket, key);
        return found == null ? null : found.version();
    }

    /**
     * The answer, whose body the caller sends or closes. NoSuchKey, PreconditionFailed, InvalidRange, AccessDenied for an object under a
     * customer's key, and what the check throws.
     */
    public S3Response answer(Visit visit, Bucket bucket, String key, Terms terms) throws RequestException {
        return answer(visit, bucket, key, terms, false);
    }

    /**
     * The same for a request that may come from a browser's window.
     *
     * @param displayed whether a text in UTF-8 gets the character set that its stored type lacks
     */
    public S3Response answer(Visit visit, Bucket bucket, String key, Terms terms, boolean displayed)
            throws RequestException {
        Keys.check(key);
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            FoundObject found = objects.find(bucket, key);
            if (found == null) {
                throw new RequestException(RequestError.NO_SUCH_KEY).with("Key", key);
            }
            terms.check().require(found.version());
            refuseCustomerKey(found.version());
            ContentHeaders.refuseManifest(found.version().attributes());
            try {
                return answer(visit, bucket, found, terms, displayed);
            } catch (RequestException e) {
                if (e.error() != RequestError.NO_SUCH_KEY) {
                    throw e;
                }
            }
        }
        throw new RequestException(RequestError.SLOW_DOWN);
    }

    private static void refuseCustomerKey(ObjectVersion version) throws RequestException {
        Encryption encryption = version.attributes().encryption();
        if (encryption != null && encryption.method() == Encryption.Method.CUSTOMER_KEY) {
            throw new RequestException(
                    RequestError.ACCESS_DENIED,
                    "The object is encrypted with a customer's key, and can be read through S3 only.");
        }
    }

    private S3Response answer(Visit visit, Bucket bucket, FoundObject found, Terms terms, boolean displayed)
            throws RequestException {
        ObjectVersion version = found.version();
        Headers request = visit.head().headers();
        visit.found(version.size());
        Headers.Builder response = new Headers.Builder();
        ByteRange part = null;
        if (terms.status() == Terms.OK) {
            response.addAll(found.validators());
            terms.caching().write(version.attributes().headers(), response);
            switch (ReadConditions.of(request).check(version.etag(), version.date(), visit.nowMillis())) {
                case ReadConditions.Outcome.Holds() -> {}
                case ReadConditions.Outcome.NotModified _ -> {
                    return S3Response.empty(NOT_MODIFIED, response.build());
                }
                case ReadConditions.Outcome.Failed(String condition) ->
                    throw new RequestException(RequestError.PRECONDITION_FAILED).with("Condition", condition);
            }
            response.add("Accept-Ranges", "bytes");
            part = ByteRange.askedFor(request, version.size(), version.etag(), version.date());
        } else {
            terms.caching().write(Map.of(), response);
        }
        response.addAll(displayed ? withCharset(bucket, found) : found.description());
        if (part == null) {
            return with(terms.status(), response, visit, bucket, found, new ByteRange(0, version.size()));
        }
        response.add("Content-Range", part.contentRange(version.size()));
        return with(PARTIAL_CONTENT, response, visit, bucket, found, part);
    }

    private Headers withCharset(Bucket bucket, FoundObject found) throws RequestException {
        Headers stored = found.description();
        String type = String.valueOf(stored.first("Content-Type"));
        long length = Math.min(found.version().size(), TextSample.MAX_BYTES);
        if (length == 0
                || !BARE_TEXT.matcher(type).matches()
                || !TextSample.isUtf8(objects.open(bucket, found, 0, length))) {
            return stored;
        }
        return new Headers.Builder()
                .add("Content-Type", type + "; charset=utf-8")
                .addAll(stored.without("Content-Type"::equalsIgnoreCase))
                .build();
    }

    private S3Response with(
            int status, Headers.Builder response, Visit visit, Bucket bucket, FoundObject found, ByteRange part)
            throws RequestException {
        S3Response.Content content = visit.isHead() || part.length() == 0
                ? new S3Response.Content.Length(part.length())
                : new S3Response.Content.Stream(
                        part.length(), objects.open(bucket, found, part.offset(), part.length()));
        return new S3Response(status, response.build(), content);
    }
}
