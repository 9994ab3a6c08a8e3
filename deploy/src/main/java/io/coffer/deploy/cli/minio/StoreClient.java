package io.coffer.deploy.cli.minio;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.gateway.access.auth.RequestSigner;
import io.coffer.gateway.access.auth.Secret;
import io.coffer.gateway.access.request.QueryParameters;
import io.coffer.gateway.api.minio.BodyKey;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.outbound.PooledClient;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Set;
import org.w3c.dom.Element;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Signed calls to the S3 address, of S3 and of MinIO's admin protocol. A refusal of one thing is an {@link Answer}; a failure that would
 * hit all further calls too is an {@link IOException}. Used by one thread.
 */
final class StoreClient implements AutoCloseable {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final JsonMapper JSON = JsonMapper.shared();
    private static final int NOT_IMPLEMENTED = 501;

    /** Refusals that are about the key, the clock or the region. */
    private static final Set<String> FATAL = Set.of(
            "InvalidAccessKeyId", "SignatureDoesNotMatch", "RequestTimeTooSkewed", "AuthorizationHeaderMalformed");

    private final MinioImport.Target target;
    private final RequestSigner s3Signer;
    private final RequestSigner adminSigner;
    private final SecureRandom random = new SecureRandom();
    private final BodyKey bodyKey;
    private final PooledClient http;

    /** @param code of the error; empty for a success */
    @SuppressWarnings("ArrayRecordComponent") // Answers are never compared.
    record Answer(int status, byte[] body, String code, String message) {
        boolean isOk() {
            return status / 100 == 2;
        }

        String reason() {
            return code.isEmpty() ? "The store answered with status " + status + "." : code + ": " + message;
        }
    }

    StoreClient(MinioImport.Target target) {
        this.target = target;
        Secret secret = Secret.of(target.secretKey());
        this.s3Signer = new RequestSigner(target.accessKey(), secret, target.region(), "s3");
        this.adminSigner = new RequestSigner(target.accessKey(), secret, "", "s3");
        this.bodyKey = BodyKey.create(BodyKey.Algorithm.PBKDF2_AES, target.secretKey(), random);
        this.http = new PooledClient(target.trust(), CONNECT_TIMEOUT);
    }

    /** @param subresource empty for the bucket itself */
    Answer bucket(String method, String bucket, String subresource, byte[] body) throws IOException {
        return send(s3Signer, method, '/' + bucket, subresource.isEmpty() ? Map.of() : Map.of(subresource, ""), body);
    }

    Answer admin(String method, String call, Map<String, String> query) throws IOException {
        return admin(method, call, query, new byte[0]);
    }

    Answer admin(String method, String call, Map<String, String> query, Object document) throws IOException {
        return admin(method, call, query, JSON.writeValueAsBytes(document));
    }

    Answer sealed(String method, String call, Map<String, String> query, Object document) throws IOException {
        return admin(method, call, query, bodyKey.seal(JSON.writeValueAsBytes(document), random));
    }

    private Answer admin(String method, String call, Map<String, String> query, byte[] body) throws IOException {
        return send(adminSigner, method, "/minio/admin/v3/" + call, query, body);
    }

    JsonNode json(Answer answer) throws IOException {
        return json(answer.body());
    }

    JsonNode unseal(Answer answer) throws IOException {
        return json(BodyKey.of(answer.body(), target.secretKey())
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

    private Answer send(RequestSigner signer, String method, String path, Map<String, String> parameters, byte[] body)
            throws IOException {
        QueryParameters query = new QueryParameters(parameters.entrySet().stream()
                .map(one -> new QueryParameters.Parameter(one.getKey(), one.getValue()))
                .toList());
        Headers headers =
                Headers.of("Content-MD5", Base64.getEncoder().encodeToString(ChecksumAlgorithm.MD5.digest(body)));
        Answer answer = answer(exchange(
                signer.httpRequest(target.s3(), method, path, query, headers, body, System.currentTimeMillis())));
        if ((answer.status() >= 500 && answer.status() != NOT_IMPLEMENTED) || FATAL.contains(answer.code())) {
            throw new IOException(target + " answered " + answer.reason());
        }
        return answer;
    }

    private HttpResponse<byte[]> exchange(HttpRequest request) throws IOException {
        try {
            return http.send(request, HttpResponse.BodyHandlers.ofByteArray(), TIMEOUT);
        } catch (InterruptedIOException e) {
            throw e;
        } catch (IOException e) {
            throw new IOException(
                    "can't reach " + target + ": "
                            + (e.getMessage() == null ? "nothing answers there" : e.getMessage()),
                    e);
        }
    }

    private Answer answer(HttpResponse<byte[]> response) throws IOException {
        byte[] body = response.body();
        int status = response.statusCode();
        if (status / 100 == 2 || body.length == 0) {
            return new Answer(status, body, "", "");
        }
        if (new String(body, StandardCharsets.UTF_8).startsWith("{")) {
            JsonNode error = json(body);
            if (!error.has("Code")) {
                throw new IOException(target + " is not the S3 address of Coffer");
            }
            return new Answer(
                    status,
                    body,
                    error.path("Code").asString(""),
                    error.path("Message").asString(""));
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
