package io.coffer.deploy.client;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.text.SecretText;
import io.coffer.gateway.access.auth.RequestSigner;
import io.coffer.gateway.access.auth.Secret;
import io.coffer.gateway.access.request.QueryParameters;
import io.coffer.gateway.api.admin.AdminService;
import io.coffer.gateway.api.minio.BodyKey;
import io.coffer.gateway.core.header.ExpectedRevision;
import io.coffer.gateway.core.header.Revisions;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.outbound.PooledClient;
import io.coffer.gateway.core.outbound.Trust;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Element;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Signed calls of S3, of MinIO's admin protocol and of the admin API. The calls that return an {@link Answer} suit work that goes through many
 * items: a refusal of one thing is an answer, and a failure that would hit all further calls too is an {@link IOException}. Used by one thread.
 */
public final class StoreClient implements AutoCloseable {
    /** The limit for connecting includes the TLS handshake, which takes a new JVM seconds on a busy host. */
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(30);

    private static final String MINIO_PATH = "/minio/admin/v3/";
    private static final JsonMapper JSON = JsonMapper.shared();
    private static final int NOT_IMPLEMENTED = 501;

    /** The limit of attempts for one call: an expired session, the permanent key with and without white space, and a new session. */
    private static final int MAX_SIGNERS = 4;

    /** The error codes for a wrong key, clock or region, with which every further call would fail too. */
    private static final Set<String> FATAL = Set.of(
            "InvalidAccessKeyId", "SignatureDoesNotMatch", "RequestTimeTooSkewed", "AuthorizationHeaderMalformed");

    private final Target target;

    private final SecureRandom random = new SecureRandom();
    private final PooledClient http;
    private Duration timeout = Duration.ofSeconds(60);

    /** The key for encrypted bodies. It is derived at its first use, because the derivation is slow. */
    private @Nullable BodyKey bodyKey;

    /** The target with the key or session that currently signs requests. */
    private Target signing;

    /** Whether the secret is used with its surrounding white space, because the store has refused it without. */
    private boolean keepsSpaces;

    private enum Protocol {
        S3,
        MINIO,
        API
    }

    @FunctionalInterface
    private interface Call {
        Answer send() throws IOException;
    }

    /**
     * An address of a store, and the key that signs for it.
     *
     * @param sessionToken empty for a permanent key
     * @param trust the certificate authorities for HTTPS
     * @param clock the time of signatures
     */
    public record Target(
            URI address,
            String region,
            String accessKey,
            String secretKey,
            String sessionToken,
            Trust trust,
            InstantSource clock,
            SessionSource sessions) {

        public Target(
                URI address,
                String region,
                String accessKey,
                String secretKey,
                String sessionToken,
                Trust trust,
                InstantSource clock) {
            this(address, region, accessKey, secretKey, sessionToken, trust, clock, SessionSource.NONE);
        }

        public Target with(SessionSource source) {
            return new Target(address, region, accessKey, secretKey, sessionToken, trust, clock, source);
        }

        public Target withKey(String otherKey, String otherSecret) {
            return new Target(address, region, otherKey, otherSecret, "", trust, clock);
        }

        public Target at(URI other) {
            return new Target(other, region, accessKey, secretKey, sessionToken, trust, clock, sessions);
        }

        @Override
        public String toString() {
            return address.toString();
        }
    }

    /**
     * The store's answer to one call.
     *
     * @param code the error code; empty for a success
     * @param revision the revision of an S3 document; empty if the store names none
     */
    @SuppressWarnings("ArrayRecordComponent") // Answers are never compared.
    public record Answer(int status, byte[] body, String code, String message, String revision) {
        Answer(int status, byte[] body, String code, String message) {
            this(status, body, code, message, "");
        }

        public boolean isOk() {
            return status / 100 == 2;
        }

        public String reason() {
            return code.isEmpty() ? "The store answered with status " + status + "." : code + ": " + message;
        }
    }

    public StoreClient(Target target) {
        this.target = target;
        this.signing = target;
        this.http = new PooledClient(target.trust(), CONNECT_TIMEOUT);
    }

    /** Waits longer for the answers to the following calls. */
    public void waitUpTo(Duration patience) {
        timeout = patience;
    }

    /** @param subresource empty for the bucket itself */
    public Answer bucket(String method, String bucket, String subresource, byte[] body) throws IOException {
        return bucket(method, bucket, subresource, body, "");
    }

    /** @param revision the revision of the document that the call replaces; empty to replace any */
    public Answer bucket(String method, String bucket, String subresource, byte[] body, String revision)
            throws IOException {
        return send(
                Protocol.S3,
                method,
                '/' + bucket,
                subresource.isEmpty() ? Map.of() : Map.of(subresource, ""),
                expecting(revision),
                body);
    }

    public Answer createBucket(String bucket, Map<String, String> headers) throws IOException {
        return send(Protocol.S3, "PUT", '/' + bucket, Map.of(), headers, new byte[0]);
    }

    /**
     * Calls a route of the admin API. The target must be the admin address.
     *
     * @param path the path after {@code /v1/}
     * @param document empty for no body
     */
    public Answer api(String method, String path, Map<String, String> query, Map<String, ?> document)
            throws IOException {
        return api(method, path, query, document, "");
    }

    /** @param revision the revision of the document that the call replaces; empty to replace any */
    public Answer api(String method, String path, Map<String, String> query, Map<String, ?> document, String revision)
            throws IOException {
        byte[] body = document.isEmpty() ? new byte[0] : JSON.writeValueAsBytes(document);
        return send(Protocol.API, method, "/v1/" + path, query, expecting(revision), body);
    }

    private static Map<String, String> expecting(String revision) {
        return revision.isEmpty() ? Map.of() : Map.of(ExpectedRevision.HEADER, revision);
    }

    /** Calls a route of the admin API, and leaves the response and every failure of {@link PooledClient#send} to the caller. */
    public <T> HttpResponse<T> api(
            String method,
            String path,
            Map<String, ?> query,
            byte[] body,
            String revision,
            HttpResponse.BodyHandler<T> handler)
            throws IOException {
        followSession();
        Headers.Builder headers = new Headers.Builder();
        expecting(revision).forEach(headers::add);
        return http.send(signed(Protocol.API, method, "/v1/" + path, query, headers, body), handler, timeout);
    }

    /** Asks the admin API for the owner of the key. A refusal of the key is an answer here. */
    public Answer whoAmI() throws IOException {
        return repeating(() -> ask(Protocol.API, "GET", "/v1/whoami", Map.of(), Map.of(), new byte[0]));
    }

    public Answer admin(String method, String call, Map<String, String> query) throws IOException {
        return admin(method, call, query, new byte[0]);
    }

    public Answer admin(String method, String call, Map<String, String> query, Object document) throws IOException {
        return admin(method, call, query, JSON.writeValueAsBytes(document));
    }

    public Answer sealed(String method, String call, Map<String, String> query, Object document) throws IOException {
        return unlessFatal(repeating(() -> {
            if (bodyKey == null) {
                bodyKey = BodyKey.create(BodyKey.Algorithm.PBKDF2_AES, secretKey(), random);
            }
            return ask(
                    Protocol.MINIO,
                    method,
                    MINIO_PATH + call,
                    query,
                    Map.of(),
                    bodyKey.seal(JSON.writeValueAsBytes(document), random));
        }));
    }

    private Answer admin(String method, String call, Map<String, String> query, byte[] body) throws IOException {
        return send(Protocol.MINIO, method, MINIO_PATH + call, query, Map.of(), body);
    }

    public JsonNode json(Answer answer) throws IOException {
        return json(answer.body());
    }

    public JsonNode unseal(Answer answer) throws IOException {
        return json(BodyKey.of(answer.body(), secretKey())
                .flatMap(key -> key.open(answer.body()))
                .orElseThrow(() -> new IOException(target + " gave an answer that cannot be unsealed")));
    }

    private JsonNode json(byte[] body) throws IOException {
        try {
            return JSON.readTree(body);
        } catch (JacksonException e) {
            throw new IOException(target + " gave an answer that is not JSON", e);
        }
    }

    private Answer send(
            Protocol protocol,
            String method,
            String path,
            Map<String, String> parameters,
            Map<String, String> headers,
            byte[] body)
            throws IOException {
        return unlessFatal(repeating(() -> ask(protocol, method, path, parameters, headers, body)));
    }

    private Answer repeating(Call call) throws IOException {
        for (int attempt = 1; ; attempt++) {
            followSession();
            Answer answer = call.send();
            if (!mayRepeat(attempt, answer.code())) {
                return answer;
            }
        }
    }

    /** Tries to switch to another signer after a refusal, and returns whether it did. This may ask for a one-time code. */
    public boolean mayRepeat(int attempt, String errorCode) throws IOException {
        if (errorCode.equals("SignatureDoesNotMatch") && !secretKey().equals(signing.secretKey())) {
            keepsSpaces = true;
            bodyKey = null;
            return true;
        }
        return attempt < MAX_SIGNERS && target.sessions().recoverFrom(errorCode);
    }

    /** The secret that currently signs requests, with or without its surrounding white space. */
    public String secretKey() {
        return keepsSpaces ? signing.secretKey() : SecretText.strip(signing.secretKey());
    }

    private void followSession() {
        Target next = target.sessions().signerFor(target);
        if (!next.accessKey().equals(signing.accessKey())) {
            signing = next;
            bodyKey = null;
        }
    }

    private Answer unlessFatal(Answer answer) throws IOException {
        if ((answer.status() >= 500 && answer.status() != NOT_IMPLEMENTED) || FATAL.contains(answer.code())) {
            throw new IOException(target + " answered " + answer.reason());
        }
        return answer;
    }

    private Answer ask(
            Protocol protocol,
            String method,
            String path,
            Map<String, String> parameters,
            Map<String, String> headers,
            byte[] body)
            throws IOException {
        Headers.Builder all = new Headers.Builder();
        all.add("Content-MD5", Base64.getEncoder().encodeToString(ChecksumAlgorithm.MD5.digest(body)));
        headers.forEach(all::add);
        return answer(exchange(signed(protocol, method, path, parameters, all, body)), protocol == Protocol.API);
    }

    /** @param parameters a list as a value repeats its parameter */
    private HttpRequest signed(
            Protocol protocol,
            String method,
            String path,
            Map<String, ?> parameters,
            Headers.Builder headers,
            byte[] body) {
        QueryParameters query = new QueryParameters(parameters.entrySet().stream()
                .flatMap(one -> (one.getValue() instanceof List<?> all ? all : List.of(one.getValue()))
                        .stream().map(value -> new QueryParameters.Parameter(one.getKey(), String.valueOf(value))))
                .toList());
        if (!signing.sessionToken().isEmpty()) {
            headers.add("x-amz-security-token", signing.sessionToken());
        }
        RequestSigner signer = new RequestSigner(
                signing.accessKey(),
                Secret.of(secretKey()),
                protocol == Protocol.MINIO ? "" : target.region(),
                protocol == Protocol.API ? AdminService.SIGNING_SERVICE : "s3");
        return signer.httpRequest(
                target.address(),
                method,
                path,
                query,
                headers.build(),
                body,
                target.clock().millis());
    }

    private HttpResponse<byte[]> exchange(HttpRequest request) throws IOException {
        try {
            return http.send(request, HttpResponse.BodyHandlers.ofByteArray(), timeout);
        } catch (InterruptedIOException e) {
            throw e;
        } catch (IOException e) {
            throw new IOException(
                    "can't reach " + target + ": "
                            + (e.getMessage() == null ? "nothing answers there" : e.getMessage()),
                    e);
        }
    }

    /** An error of MinIO's admin API, which Coffer serves at its S3 address. */
    private record MinioError(
            @JsonProperty("Code") @Nullable String code,
            @JsonProperty("Message") String message) {}

    private Answer answer(HttpResponse<byte[]> response, boolean ofApi) throws IOException {
        byte[] body = response.body();
        int status = response.statusCode();
        if (status / 100 == 2 || body.length == 0) {
            String revision = response.headers().firstValue(Revisions.HEADER).orElse("");
            return new Answer(status, body, "", "", revision);
        }
        if (new String(body, StandardCharsets.UTF_8).startsWith("{")) {
            JsonNode error = json(body);
            if (ofApi) {
                return Answers.failure(error)
                        .map(failure -> new Answer(status, body, failure.code(), failure.message()))
                        .orElseGet(() -> new Answer(status, body, "", ""));
            }
            MinioError minio = Answers.read(MinioError.class, error);
            if (minio.code() == null) {
                throw new IOException(target + " is not the S3 address of Coffer");
            }
            return new Answer(status, body, minio.code(), minio.message());
        }
        Element error =
                XmlDocuments.parse(body).orElseThrow(() -> new IOException(target + " answered with status " + status));
        return new Answer(status, body, XmlDocuments.text(error, "Code"), XmlDocuments.text(error, "Message"));
    }

    @Override
    public void close() {
        http.close();
    }
}
