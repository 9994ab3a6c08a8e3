package io.coffer.gateway.core.header;

import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.Header;
import io.coffer.gateway.core.http.Headers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The headers that are stored with an object and come back with it, tags as their number; and those of its lock. */
public final class ContentHeaders {
    /** The content type of an object whose writer named none. */
    public static final String DEFAULT_CONTENT_TYPE = "binary/octet-stream";

    public static final String WEBSITE_REDIRECT = "x-amz-website-redirect-location";

    /** The stored name that marks the manifest of one of Swift's large objects. S3 clients can neither see nor send it. */
    public static final String SWIFT_MANIFEST = ObjectAttributes.SWIFT_MANIFEST;

    /** The response header that marks the refusal of a manifest, because the response to HEAD has no error code. */
    public static final String SEGMENTED = "x-coffer-segmented";

    public static final String IS_SEGMENTED =
            "The object was uploaded in segments through Swift. Use it through Swift's API, or join the segments there with a COPY.";

    /** Begins the mark of a replica, whose sender has not shown that it may read the segments here. */
    public static final String REPLICATED_MANIFEST = "replica ";

    /** The stored name that says that an ETag is an MD5 despite a managed key. S3 clients can neither see nor send it. */
    public static final String SWIFT_MD5 = "swift-md5";

    /** Longest redirect location, in bytes. */
    private static final int MAX_REDIRECT_BYTES = 2048;

    /** Stored name to the name in responses, in the order in which they are sent. */
    private static final List<Map.Entry<String, String>> STORED = List.of(
            Map.entry("content-type", "Content-Type"),
            Map.entry("cache-control", "Cache-Control"),
            Map.entry("content-disposition", "Content-Disposition"),
            Map.entry("content-encoding", "Content-Encoding"),
            Map.entry("content-language", "Content-Language"),
            Map.entry("expires", "Expires"),
            Map.entry(WEBSITE_REDIRECT, WEBSITE_REDIRECT),
            Map.entry(StorageClasses.HEADER, StorageClasses.HEADER));

    private static final Map<String, String> RESPONSE_NAMES =
            STORED.stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));

    private ContentHeaders() {}

    /**
     * The headers of a write that are stored with its object, by stored name: content headers, storage class and
     * redirect.
     */
    public static Map<String, String> stored(Headers headers) throws RequestException {
        Map<String, String> stored = new HashMap<>();
        for (Header line : headers) {
            String name = line.lowerCaseName();
            if (RESPONSE_NAMES.containsKey(name)) {
                stored.merge(name, line.value(), (one, other) -> one + "," + other);
            }
        }
        stored.computeIfPresent("content-encoding", (name, value) -> withoutFraming(value));
        stored.values().removeIf(String::isEmpty);
        if (stored.containsKey(StorageClasses.HEADER)) {
            StorageClasses.check(stored.get(StorageClasses.HEADER));
            stored.remove(StorageClasses.HEADER, StorageClasses.STANDARD);
        }
        if (stored.containsKey(WEBSITE_REDIRECT)) {
            checkRedirect(stored.get(WEBSITE_REDIRECT));
        }
        return stored;
    }

    /** {@code aws-chunked} is how the body travelled, not what it is; the rest is kept as it was written. */
    private static String withoutFraming(String contentEncoding) {
        return Stream.of(contentEncoding.split(",", -1))
                .filter(coding -> !coding.strip().equalsIgnoreCase("aws-chunked"))
                .collect(Collectors.joining(","))
                .strip();
    }

    private static void checkRedirect(String location) throws RequestException {
        boolean wellFormed =
                location.startsWith("/") || location.startsWith("http://") || location.startsWith("https://");
        if (!wellFormed || location.length() > MAX_REDIRECT_BYTES) {
            throw new RequestException(RequestError.INVALID_REDIRECT_LOCATION);
        }
    }

    /**
     * Adds the stored headers to a response.
     *
     * @param overrides by stored name, see {@link ResponseOverrides}
     */
    public static void write(ObjectAttributes attributes, Map<String, String> overrides, Headers.Builder response) {
        for (Map.Entry<String, String> name : STORED) {
            String value = overrides.get(name.getKey());
            if (value == null) {
                value = attributes.headers().get(name.getKey());
            }
            if (value == null && name.getKey().equals("content-type")) {
                value = DEFAULT_CONTENT_TYPE;
            }
            response.addIfPresent(name.getValue(), value);
        }
        UserMetadata.write(attributes.userMetadata(), response);
        LockHeaders.write(attributes.lock(), response);
        if (!attributes.tags().isEmpty()) {
            response.add(
                    "x-amz-tagging-count", Integer.toString(attributes.tags().size()));
        }
    }

    /**
     * The attributes of a copy that keeps its source's: all but the redirect and the storage class, which are the request's.
     */
    public static ObjectAttributes copied(ObjectAttributes source, ObjectAttributes request) {
        Map<String, String> stored = new HashMap<>(source.headers());
        stored.remove(AppendableObjects.TYPE);
        stored.remove(SWIFT_MD5);
        for (String name : List.of(WEBSITE_REDIRECT, StorageClasses.HEADER)) {
            stored.remove(name);
            if (request.headers().containsKey(name)) {
                stored.put(name, request.headers().get(name));
            }
        }
        return new ObjectAttributes(stored, source.userMetadata(), source.tags(), request.lock(), request.acl());
    }

    /**
     * InvalidObjectState for the manifest of a large object, whose stored bytes are not its content. Only Swift joins the segments: listings have the
     * size of the manifest, so a client that trusts them would take the first bytes for the whole.
     */
    public static void refuseManifest(ObjectAttributes attributes) throws RequestException {
        if (attributes.headers().containsKey(SWIFT_MANIFEST)) {
            throw segmented();
        }
    }

    /** The error of {@link #refuseManifest}. */
    public static RequestException segmented() {
        return new RequestException(RequestError.INVALID_OBJECT_STATE, IS_SEGMENTED).withHeader(SEGMENTED, "true");
    }

    /** Gives a copy the manifest mark of its source, whose bytes it has. */
    public static ObjectAttributes withManifestOf(ObjectAttributes source, ObjectAttributes copy) {
        Map<String, String> stored = new HashMap<>(copy.headers());
        stored.compute(SWIFT_MANIFEST, (name, _) -> source.headers().get(name));
        return copy.withHeaders(stored);
    }

    /** The attributes of a version's replica. */
    public static ObjectAttributes ofReplica(ObjectAttributes attributes) {
        Map<String, String> stored = new HashMap<>(attributes.headers());
        stored.computeIfPresent(
                SWIFT_MANIFEST, (_, mark) -> mark.startsWith(REPLICATED_MANIFEST) ? mark : REPLICATED_MANIFEST + mark);
        return attributes.withHeaders(stored);
    }
}
