package io.coffer.gateway.access.auth;

import static com.google.common.base.Strings.nullToEmpty;

import io.coffer.gateway.access.request.Authentication;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.request.Subresources;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.Header;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.store.payload.PayloadCheck;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Verifies version 4 signatures, in the header and in the query. Thread-safe. */
final class V4Verifier {
    private static final HexFormat HEX = HexFormat.of();

    private final AuthSettings settings;
    private final ScopeRules scopes;
    private final KnownKeys keys;
    private final SigningKeys signingKeys;

    V4Verifier(AuthSettings settings, ScopeRules scopes, KnownKeys keys, SigningKeys signingKeys) {
        this.settings = settings;
        this.scopes = scopes;
        this.keys = keys;
        this.signingKeys = signingKeys;
    }

    Authentication verifyHeader(String authorization, Request request, long nowMillis) throws RequestException {
        V4Claim claim = V4Claim.ofHeader(authorization);
        requireScope(claim);
        String payload = request.headers().first(PayloadDeclaration.HEADER);
        if (payload == null) {
            throw new RequestException(
                    RequestError.INVALID_REQUEST, "Missing required header for this request: x-amz-content-sha256");
        }
        PayloadDeclaration.require(payload);

        String sent = request.headers().first("x-amz-date");
        OptionalLong time = sent == null ? OptionalLong.empty() : SignatureTime.parse(sent);
        if (sent == null) {
            sent = request.headers().first("date");
            time = sent == null ? OptionalLong.empty() : SignatureTime.parse(sent);
        }
        if (sent == null || time.isEmpty()) {
            throw AuthErrors.dateRequired();
        }
        String signedTime = SignatureTime.isoBasic(time.getAsLong());
        requireSameDay(claim, signedTime);
        if (Math.abs(nowMillis - time.getAsLong()) > settings.maxSkew().toMillis()) {
            throw AuthErrors.skewed(sent, nowMillis, settings.maxSkew().toMillis());
        }
        return verify(claim, request, signedTime, payload, nowMillis);
    }

    Authentication verifyQuery(Request request, long nowMillis) throws RequestException {
        V4Claim claim = V4Claim.ofQuery(request.query());
        requireScope(claim);
        String sentTime = nullToEmpty(request.query().first("X-Amz-Date"));
        OptionalLong time = SignatureTime.parseIsoBasic(sentTime);
        if (time.isEmpty()) {
            throw AuthErrors.malformedQuery("X-Amz-Date must be in the ISO8601 Long Format \"yyyyMMdd'T'HHmmss'Z'\"");
        }
        requireSameDay(claim, sentTime);
        long expirySeconds = expirySeconds(nullToEmpty(request.query().first("X-Amz-Expires")));
        long expiresMillis = time.getAsLong() + expirySeconds * 1000;
        if (time.getAsLong() - nowMillis > settings.maxSkew().toMillis()) {
            throw AuthErrors.denied("Request is not yet valid")
                    .with("X-Amz-Date", sentTime)
                    .with("ServerTime", SignatureTime.iso(nowMillis));
        }
        if (nowMillis > expiresMillis) {
            throw AuthErrors.denied("Request has expired")
                    .with("X-Amz-Expires", Long.toString(expirySeconds))
                    .with("Expires", SignatureTime.iso(expiresMillis))
                    .with("ServerTime", SignatureTime.iso(nowMillis));
        }
        String payload = request.headers().first(PayloadDeclaration.HEADER);
        if (payload == null) {
            payload = request.query().first("X-Amz-Content-Sha256");
        }
        if (payload == null) {
            payload = PayloadDeclaration.UNSIGNED;
        }
        if (!PayloadDeclaration.isRead(request)) {
            PayloadDeclaration.require(payload);
        }
        return verify(claim, request, sentTime, payload, nowMillis);
    }

    private long expirySeconds(String text) throws RequestException {
        long max = settings.maxPresignedExpiry().toSeconds();
        if (text.startsWith("-") && isNumber(text.substring(1))) {
            throw AuthErrors.malformedQuery("X-Amz-Expires must be non-negative");
        }
        if (!isNumber(text)) {
            throw AuthErrors.malformedQuery("X-Amz-Expires should be a number");
        }
        // Nine digits are far beyond the limit already.
        long seconds = text.length() > 9 ? Long.MAX_VALUE : Long.parseLong(text);
        if (seconds > max) {
            throw AuthErrors.malformedQuery(
                    "X-Amz-Expires must be less than a week (in seconds); that is, the given X-Amz-Expires must be less than "
                            + max + " seconds");
        }
        if (seconds == 0) {
            throw AuthErrors.malformedQuery("X-Amz-Expires must be at least 1 second");
        }
        return seconds;
    }

    private static boolean isNumber(String text) {
        if (text.isEmpty()) {
            return false;
        }
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < '0' || text.charAt(i) > '9') {
                return false;
            }
        }
        return true;
    }

    private void requireScope(V4Claim claim) throws RequestException {
        ScopeRules.Fault fault = scopes.fault(claim.scope());
        if (fault != null) {
            RequestException refusal = claim.scopeError(fault.why());
            throw fault.region() == null ? refusal : refusal.with("Region", fault.region());
        }
    }

    private static void requireSameDay(V4Claim claim, String time) throws RequestException {
        if (!time.startsWith(claim.scope().date())) {
            throw claim.scopeError("Invalid credential date \"" + claim.scope().date()
                    + "\". This date is not the same as X-Amz-Date: \"" + time.substring(0, 8) + "\".");
        }
    }

    private Authentication verify(V4Claim claim, Request request, String time, String payload, long nowMillis)
            throws RequestException {
        requireSigned(claim, request.headers());
        CredentialScope scope = claim.scope();
        List<Credential> candidates = keys.require(scope.accessKey(), KnownKeys.token(request), nowMillis);
        String canonical = CanonicalRequest.of(request, claim.signedHeaders(), payload);
        String stringToSign = stringToSign(time, scope, canonical);
        SigningKeys.Signer signer = signingKeys.signer(scope, candidates, stringToSign, claim.signature());
        if (signer == null && request.query().all(Subresources.EVENTS).size() > 1) {
            String asSent = CanonicalRequest.withValuesAsSent(request, claim.signedHeaders(), payload);
            signer = signingKeys.signer(scope, candidates, stringToSign(time, scope, asSent), claim.signature());
        }
        SigningKeys.Signer found = signer;
        if (found == null || !claim.headersAreCanonical()) {
            RequestException mismatch = AuthErrors.mismatch(
                    scope.accessKey(),
                    stringToSign,
                    claim.signature(),
                    CanonicalRequest.shown(request, claim.signedHeaders(), payload));
            if (request.method().equals("GET")) {
                String ofHead = stringToSign(time, scope, AuthErrors.asHead(canonical));
                if (signingKeys.signer(scope, candidates, ofHead, claim.signature()) != null) {
                    throw AuthErrors.signedAsHead(mismatch);
                }
            }
            throw mismatch;
        }
        Identity identity = KnownKeys.holder(found.credential());
        PayloadCheck check =
                PayloadDeclaration.check(payload, () -> new V4ChunkSigner(found.key(), time, scope, claim.signature()));
        return new Authentication(identity, check, QueryHeaders.of(request));
    }

    private static String stringToSign(String time, CredentialScope scope, String canonical) {
        return V4Claim.ALGORITHM + '\n' + time + '\n' + scope.text() + '\n' + HEX.formatHex(Sha256.of(canonical));
    }

    static boolean equalInConstantTime(String expected, String provided) {
        return MessageDigest.isEqual(
                expected.getBytes(StandardCharsets.ISO_8859_1), provided.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * The host, Content-MD5 and every header that S3 acts on must be signed, or an intermediary could change the request's effect.
     * {@code x-amz-content-sha256} is always part of the canonical request.
     */
    private static void requireSigned(V4Claim claim, Headers headers) throws RequestException {
        List<String> signed = claim.signedHeaders();
        StringBuilder missing = null;
        if (!signed.contains("host")) {
            missing = append(missing, "host");
        }
        for (Header line : headers) {
            String name = line.name();
            boolean obeyed = name.regionMatches(true, 0, "x-amz-", 0, "x-amz-".length())
                            && !name.equalsIgnoreCase(PayloadDeclaration.HEADER)
                    || name.equalsIgnoreCase("content-md5");
            if (obeyed && !containsIgnoreCase(signed, name)) {
                missing = append(missing, name.toLowerCase(java.util.Locale.ROOT));
            }
        }
        if (missing != null) {
            throw AuthErrors.notSigned(missing.toString());
        }
    }

    private static StringBuilder append(@Nullable StringBuilder names, String name) {
        return names == null ? new StringBuilder(name) : names.append(", ").append(name);
    }

    private static boolean containsIgnoreCase(List<String> names, String name) {
        for (int i = 0; i < names.size(); i++) {
            if (names.get(i).equalsIgnoreCase(name)) {
                return true;
            }
        }
        return false;
    }
}
