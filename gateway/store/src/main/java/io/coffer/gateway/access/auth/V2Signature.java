package io.coffer.gateway.access.auth;

import static com.google.common.base.Strings.nullToEmpty;

import io.coffer.common.seal.Hmacs;
import io.coffer.gateway.access.request.QueryParameters;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.request.Subresources;
import io.coffer.gateway.core.http.Header;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The string to sign of version 2 and its signature.
 *
 * @see <a href="https://docs.aws.amazon.com/AmazonS3/latest/userguide/RESTAuthentication.html">S3: signing REST requests</a>
 */
final class V2Signature {
    private static final String APPEND = "append";
    private static final String POSITION = "position";

    /** Clients of Dell ECS sign the headers with this prefix among those of Amazon. */
    private static final String ECS_PREFIX = "x-emc-";

    /**
     * Parameters beside the subresources whose values change the answer and so are signed. In links all subresources are, newer ones
     * too: an unsigned one would let the holder of a link use it for another operation.
     */
    private static final Set<String> SIGNED_PARAMETERS = Set.of(
            "partNumber",
            "versionId",
            "select-type",
            "response-cache-control",
            "response-content-disposition",
            "response-content-encoding",
            "response-content-language",
            "response-content-type",
            "response-expires");

    /**
     * Subresources that are newer than version 2 clients such as boto3, which do not sign them. They may be unsigned in a request
     * with a signature header, because such a request is not passed on to others.
     */
    private static final Set<String> YOUNGER = Set.of(
            "abac",
            "annotation",
            "attributes",
            "default-storage-class",
            "encryption",
            "intelligent-tiering",
            "legal-hold",
            "ownershipControls",
            "part",
            "policyStatus",
            "publicAccessBlock",
            "retention");

    private V2Signature() {}

    /**
     * Returns the strings that a client may have signed for a signature header, the usual one first.
     *
     * @param date the Date line, which is empty if x-amz-date is present
     */
    static List<String> ofHeader(Request request, String date) {
        List<String> texts = new ArrayList<>(ofLink(request, date));
        if (YOUNGER.stream().anyMatch(request.query()::contains)) {
            texts.addAll(ofLink(without(request, YOUNGER), date));
        }
        if (isCephAppend(request)) {
            // Ceph signs neither of the two parameters.
            texts.addAll(ofLink(without(request, Set.of(APPEND)), date));
        }
        return texts;
    }

    private static boolean isCephAppend(Request request) {
        return request.query().contains(APPEND) && request.query().contains(POSITION);
    }

    private static Request without(Request request, Set<String> parameters) {
        return request.withQuery(new QueryParameters(request.query().list().stream()
                .filter(parameter -> !parameters.contains(parameter.name()))
                .toList()));
    }

    /**
     * Returns the strings that a client may have signed for a link, the usual one first. For a path-style bucket the Python SDK
     * sends {@code /bucket} but signs {@code /bucket/}, which S3 accepts. A plus in a path may have been signed in escaped form, but
     * only as the character that it is now read as.
     *
     * @param date the link's expiry
     */
    static List<String> ofLink(Request request, String date) {
        String path = request.rawPath();
        List<String> texts = new ArrayList<>(2);
        texts.add(stringToSign(request, date));
        if (request.hostBucket() == null && path.length() > 1 && path.lastIndexOf('/') == 0) {
            texts.add(stringToSign(request, date, path + '/'));
        }
        if (path.indexOf('+') >= 0) {
            texts.add(stringToSign(request, date, request.rawPathWithoutPlus()));
        }
        if (isCephAppend(request) || hasEcsHeaders(request)) {
            texts.add(stringToSign(request, date, path, true));
        }
        return texts;
    }

    /** In which each character stands for a byte. */
    static String stringToSign(Request request, String date) {
        return stringToSign(request, date, request.rawPath());
    }

    private static boolean hasEcsHeaders(Request request) {
        for (Header line : request.headers()) {
            if (line.lowerCaseName().startsWith(ECS_PREFIX)) {
                return true;
            }
        }
        return false;
    }

    private static String stringToSign(Request request, String date, String path) {
        return stringToSign(request, date, path, false);
    }

    /** @param dialects whether the position of an append and the headers of ECS are signed too */
    private static String stringToSign(Request request, String date, String path, boolean dialects) {
        StringBuilder out = new StringBuilder(256);
        out.append(request.method()).append('\n');
        out.append(nullToEmpty(request.headers().first("content-md5"))).append('\n');
        out.append(nullToEmpty(request.headers().first("content-type"))).append('\n');
        out.append(date).append('\n');
        for (String name : amazonHeaders(request, dialects)) {
            out.append(name).append(':');
            CanonicalRequest.appendValues(out, request.headers(), name);
            out.append('\n');
        }
        if (request.hostBucket() != null) {
            out.append('/').append(request.hostBucket());
        }
        out.append(path);
        appendSubresources(out, request.query(), dialects);
        return out.toString();
    }

    private static TreeSet<String> amazonHeaders(Request request, boolean dialects) {
        TreeSet<String> names = new TreeSet<>();
        for (Header line : request.headers()) {
            String name = line.lowerCaseName();
            if (name.startsWith("x-amz-") || dialects && name.startsWith(ECS_PREFIX)) {
                names.add(name);
            }
        }
        return names;
    }

    private static void appendSubresources(StringBuilder out, QueryParameters query, boolean dialects) {
        TreeMap<String, String> signed = new TreeMap<>();
        for (QueryParameters.Parameter parameter : query.list()) {
            String name = parameter.name();
            if (Subresources.includes(parameter, query)
                    || SIGNED_PARAMETERS.contains(name)
                    || dialects && name.equals(POSITION)) {
                signed.putIfAbsent(name, parameter.value());
            }
        }
        char separator = '?';
        for (var parameter : signed.entrySet()) {
            out.append(separator).append(parameter.getKey());
            if (!parameter.getValue().isEmpty()) {
                out.append('=').append(Header.bytesOf(parameter.getValue()));
            }
            separator = '&';
        }
    }

    /**
     * Whether a client that has the secret made the signature. It signs the bytes that it sends; some Python clients send headers in ISO
     * 8859-1 and sign them in UTF-8.
     */
    static boolean matches(Secret secret, String stringToSign, String signature) {
        return V4Verifier.equalInConstantTime(sign(secret, stringToSign), signature)
                || !isAscii(stringToSign)
                        && V4Verifier.equalInConstantTime(
                                sign(secret, stringToSign.getBytes(StandardCharsets.UTF_8)), signature);
    }

    private static boolean isAscii(String text) {
        return text.chars().allMatch(c -> c < 0x80);
    }

    static String sign(Secret secret, String stringToSign) {
        return sign(secret, stringToSign.getBytes(StandardCharsets.ISO_8859_1));
    }

    private static String sign(Secret secret, byte[] signed) {
        return Base64.getEncoder().encodeToString(Hmacs.sign(Hmacs.SHA_1, secret.bytes(), signed));
    }
}
