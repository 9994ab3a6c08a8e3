package io.coffer.gateway.access.auth;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.gateway.access.request.QueryParameters;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.core.header.UriEncoding;
import io.coffer.gateway.core.http.Header;
import io.coffer.gateway.core.http.Headers;
import java.net.URI;
import java.net.http.HttpRequest;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;

/**
 * Signs requests to this or any other S3 endpoint with signature version 4. The SDK's signer is not used, because loading it adds a tenth to the
 * processor time of a command, and more without the class cache. Thread-safe.
 */
public final class RequestSigner {
    /** The value of {@code x-amz-content-sha256} for an unsigned body. */
    public static final String UNSIGNED_PAYLOAD = PayloadDeclaration.UNSIGNED;

    private static final HexFormat HEX = HexFormat.of();

    private final String accessKey;
    private final Secret secret;
    private final String region;
    private final String service;

    /** The last day's key. */
    private volatile DayKey dayKey;

    private record DayKey(CredentialScope scope, HmacKey key) {}

    /** A signed request: headers to send, and what a chunked body goes on with. */
    public record Signed(Headers headers, io.coffer.gateway.store.payload.ChunkSigner chunks) {}

    public RequestSigner(String accessKey, Secret secret, String region, String service) {
        this.accessKey = accessKey;
        this.secret = secret;
        this.region = region;
        this.service = service;
        CredentialScope never = CredentialScope.of(accessKey, "00000000", region, service);
        this.dayKey = new DayKey(never, SigningKeys.derive(never, secret));
    }

    /**
     * Adds {@code x-amz-date}, {@code x-amz-content-sha256} and {@code Authorization}, and signs every header given.
     *
     * @param request with the Host header; {@code rawPath} and {@code hostBucket} don't matter
     * @param payload SHA-256 in hexadecimal, or one of the words that {@code x-amz-content-sha256} knows
     */
    public Signed sign(Request request, String payload, long nowMillis) {
        String time = SignatureTime.isoBasic(nowMillis);
        Headers headers = new Headers.Builder()
                .addAll(request.headers())
                .add("x-amz-date", time)
                .add(PayloadDeclaration.HEADER, payload)
                .build();
        TreeSet<String> names = new TreeSet<>();
        headers.forEach(line -> names.add(line.name().toLowerCase(Locale.ROOT)));
        List<String> signed = List.copyOf(names);
        Request complete = request.withHeaders(headers);
        DayKey day = dayKey(time);
        String signature = signature(complete, signed, payload, time);
        Headers all = new Headers.Builder()
                .addAll(headers)
                .add(
                        "Authorization",
                        V4Claim.ALGORITHM + " Credential=" + credential(time) + ",SignedHeaders="
                                + String.join(";", signed) + ",Signature=" + signature)
                .build();
        return new Signed(all, new V4ChunkSigner(day.key, time, day.scope, signature));
    }

    /**
     * A signed request for the HTTP client of the JDK.
     *
     * @param path not percent-encoded
     * @param more the headers besides Host and those of the signature
     */
    public HttpRequest httpRequest(
            URI server, String method, String path, QueryParameters query, Headers more, byte[] body, long nowMillis) {
        String target = UriEncoding.path(path) + (query.list().isEmpty() ? "" : '?' + encode(query));
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create(server.getScheme() + "://" + server.getRawAuthority() + target))
                .method(method, HttpRequest.BodyPublishers.ofByteArray(body));
        Headers headers = new Headers.Builder()
                .add("Host", hostHeader(server))
                .addAll(more)
                .build();
        Request toSign = new Request(method, path, path, query, headers, null);
        for (Header line : sign(toSign, HEX.formatHex(ChecksumAlgorithm.SHA256.digest(body)), nowMillis)
                .headers()) {
            if (!line.name().equals("Host")) {
                request.header(line.name(), line.value());
            }
        }
        return request.build();
    }

    /** The JDK's client sends Host by itself, without a port that the scheme implies. */
    private static String hostHeader(URI server) {
        int implied = "https".equalsIgnoreCase(server.getScheme()) ? 443 : 80;
        int port = server.getPort();
        return port < 0 || port == implied ? server.getHost() : server.getHost() + ':' + port;
    }

    /** The credential that a request of this time names. */
    String credential(String time) {
        return accessKey + '/' + dayKey(time).scope.text();
    }

    String signature(Request request, List<String> signed, String payload, String time) {
        DayKey day = dayKey(time);
        return HEX.formatHex(day.key.sign(V4Claim.ALGORITHM
                + '\n'
                + time
                + '\n'
                + day.scope.text()
                + '\n'
                + HEX.formatHex(Sha256.of(CanonicalRequest.of(request, signed, payload)))));
    }

    private DayKey dayKey(String time) {
        DayKey known = dayKey;
        if (time.startsWith(known.scope.date())) {
            return known;
        }
        CredentialScope scope = CredentialScope.of(accessKey, time.substring(0, 8), region, service);
        DayKey made = new DayKey(scope, SigningKeys.derive(scope, secret));
        dayKey = made;
        return made;
    }

    /** {@code name=value&…}, percent-encoded. */
    public static String encode(QueryParameters query) {
        StringBuilder out = new StringBuilder();
        for (QueryParameters.Parameter parameter : query.list()) {
            out.append(out.isEmpty() ? "" : "&")
                    .append(UriEncoding.component(parameter.name()))
                    .append('=')
                    .append(UriEncoding.component(parameter.value()));
        }
        return out.toString();
    }
}
