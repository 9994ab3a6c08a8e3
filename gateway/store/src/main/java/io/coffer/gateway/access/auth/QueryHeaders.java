package io.coffer.gateway.access.auth;

import io.coffer.gateway.access.request.QueryParameters;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.Header;
import io.coffer.gateway.core.http.Headers;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Extracts headers from the parameters of a signed query. Many SDKs move them there when presigning, so that the link's user need
 * not send them. S3 treats them as headers, with three exceptions that must be real headers: checksums (because SDKs add those of an
 * empty body), the source of a copy, and encryption. @see <a href="https://github.com/aws/aws-sdk-go/issues/1467">How SDKs and S3
 * treat metadata in the query</a>
 */
final class QueryHeaders {
    private static final String AMAZON = "x-amz-";

    private static final List<String> ONLY_AS_HEADERS =
            List.of("x-amz-checksum-", "x-amz-copy-source", "x-amz-server-side-encryption");

    /** The names that sign the request or describe the transfer of its body. */
    private static final Set<String> NOT_OBEYED = Set.of(
            "x-amz-algorithm",
            "x-amz-content-sha256",
            "x-amz-credential",
            "x-amz-date",
            "x-amz-decoded-content-length",
            "x-amz-expires",
            "x-amz-sdk-checksum-algorithm",
            "x-amz-security-token",
            "x-amz-signature",
            "x-amz-signedheaders",
            "x-amz-trailer");

    /** Headers of HTTP itself that describe an object, or are conditions. */
    private static final Set<String> STANDARD = Set.of(
            "cache-control",
            "content-disposition",
            "content-encoding",
            "content-language",
            "content-type",
            "if-match",
            "if-modified-since",
            "if-none-match",
            "if-unmodified-since");

    /** The names that version 2 also signs as headers, although other links do not treat them as headers. */
    private static final Set<String> SIGNED_BY_V2 = Set.of("content-md5", "x-amz-security-token");

    private QueryHeaders() {}

    /**
     * The headers that a request has together with its query, which must be signed as it is.
     *
     * @return the very same headers when the query adds none
     */
    static Headers of(Request request) throws RequestException {
        return merge(request, false);
    }

    /**
     * A link of version 2 whose query adds headers, with them in their places: its string to sign has them there, and {@code Content-MD5} and the
     * session token too.
     * Null for other links.
     */
    static @Nullable Request ofV2Link(Request request) throws RequestException {
        Headers headers = merge(request, true);
        return headers == request.headers() ? null : request.withHeaders(headers);
    }

    private static Headers merge(Request request, boolean v2) throws RequestException {
        List<Header> given = new ArrayList<>(0);
        for (QueryParameters.Parameter parameter : request.query().list()) {
            String name = parameter.name().toLowerCase(Locale.ROOT);
            if (isHeader(name) || v2 && SIGNED_BY_V2.contains(name)) {
                given.add(new Header(name, value(name, parameter.value())));
            }
        }
        if (given.isEmpty()) {
            return request.headers();
        }
        Headers.Builder merged = new Headers.Builder();
        Set<String> names = new HashSet<>();
        for (Header line : given) {
            merged.add(line.name(), line.value());
            names.add(line.name());
        }
        // A header that is signed into the link overrides one of the same name that the client sends.
        for (Header line : request.headers()) {
            if (!names.contains(line.name().toLowerCase(Locale.ROOT))) {
                merged.add(line.name(), line.value());
            }
        }
        return merged.build();
    }

    private static boolean isHeader(String name) {
        if (!name.startsWith(AMAZON)) {
            return STANDARD.contains(name);
        }
        return !NOT_OBEYED.contains(name) && ONLY_AS_HEADERS.stream().noneMatch(name::startsWith);
    }

    /** As it would have come in a header: without blanks at its ends, one character for each byte, and nothing that ends a line. */
    private static String value(String name, String text) throws RequestException {
        if (!name.chars().allMatch(Header::isOfLowerCaseName)) {
            throw AuthErrors.invalidArgument("A query parameter has a name that no header can have.", name, text);
        }
        String value = text.strip();
        if (!value.chars().allMatch(Header::isOfValue)) {
            throw AuthErrors.invalidArgument("A query parameter has a value that no header can have.", name, text);
        }
        return Header.bytesOf(value);
    }
}
