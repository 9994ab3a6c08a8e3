package io.coffer.gateway.core.error;

import io.coffer.gateway.core.http.Headers;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A request is refused with a defined error, which becomes a document where the request came in. Carries no stack trace. */
public final class RequestException extends Exception {
    private final RequestError error;
    private final transient Map<String, String> details;
    private final transient Headers headers;
    private final String why;

    public RequestException(RequestError error) {
        this(error, error.message(), Map.of(), Headers.EMPTY);
    }

    public RequestException(RequestError error, String message) {
        this(error, message, Map.of(), Headers.EMPTY);
    }

    /**
     * @param message the text of the Message element
     * @param details further elements of the error document in order, e.g. {@code ArgumentName}
     * @param headers further response headers, e.g. {@code x-amz-delete-marker}
     */
    public RequestException(RequestError error, String message, Map<String, String> details, Headers headers) {
        this(error, message, details, headers, "");
    }

    private RequestException(
            RequestError error, String message, Map<String, String> details, Headers headers, String why) {
        super(message, null, false, false);
        this.why = why;
        this.error = error;
        this.details = java.util.Collections.unmodifiableMap(new LinkedHashMap<>(details));
        this.headers = headers;
    }

    /** InvalidArgument, naming the header, parameter or field; see {@link #withArgument}. */
    public static RequestException invalidArgument(String message, String name, @Nullable String value) {
        return new RequestException(RequestError.INVALID_ARGUMENT, message).withArgument(name, value);
    }

    public static RequestException invalidUri(String uri) {
        return new RequestException(RequestError.INVALID_URI).with("URI", uri);
    }

    public RequestError error() {
        return error;
    }

    public Map<String, String> details() {
        return details;
    }

    public Headers headers() {
        return headers;
    }

    /** The reason for the operator's log, which the client does not see; empty if the message says it all. */
    public String why() {
        return why;
    }

    /** The {@link #why}, or else the message. */
    public String reason() {
        return why.isEmpty() ? String.valueOf(getMessage()) : why;
    }

    /** The same with a reason that only the operator's log has. */
    public RequestException because(String reason) {
        return new RequestException(error, String.valueOf(getMessage()), details, headers, reason);
    }

    /** The same with one more element in the error document. */
    public RequestException with(String element, String value) {
        Map<String, String> more = new LinkedHashMap<>(details);
        more.put(element, value);
        return new RequestException(error, String.valueOf(getMessage()), more, headers, why);
    }

    /** The same with the name of the argument that was refused, and with its value unless that is null. */
    public RequestException withArgument(String name, @Nullable String value) {
        RequestException named = with("ArgumentName", name);
        return value == null ? named : named.with("ArgumentValue", value);
    }

    /** The same with one more response header. */
    public RequestException withHeader(String name, String value) {
        return new RequestException(
                error,
                String.valueOf(getMessage()),
                details,
                new Headers.Builder().addAll(headers).add(name, value).build(),
                why);
    }
}
