package io.coffer.deploy.backup;

import io.coffer.common.backup.BackupTarget;
import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.gateway.access.auth.RequestSigner;
import io.coffer.gateway.access.request.QueryParameters;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.outbound.PooledClient;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import javax.net.ssl.SSLHandshakeException;

/**
 * Signed requests for objects of one bucket, repeated where that may help: each does the same when it is done twice. The digests of a body go with
 * it, so that the server refuses what isn't what was sent. Thread-safe.
 */
final class S3Requests implements AutoCloseable {
    /** Of a request with its whole answer: the longest content passes in it at 1 Mbit/s. */
    private static final Duration TIMEOUT = Duration.ofSeconds(150);

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    /** With pauses that double, half a minute passes: the restart of a server, or a leader's election. */
    private static final int ATTEMPTS = 8;

    /** Where nothing was ever answered, the address may be wrong, and somebody waits for the message. */
    private static final int FIRST_ATTEMPTS = 3;

    private static final Set<Integer> PASSING = Set.of(408, 429, 500, 502, 503, 504);

    /** Of a status that says that the client is wrong, although the way is. */
    private static final Set<String> PASSING_CODES =
            Set.of("BadDigest", "IncompleteBody", "RequestTimeout", "XAmzContentSHA256Mismatch");

    private final S3Location location;
    private final RequestSigner signer;
    private final InstantSource clock;
    private final Duration firstPause;
    private final PooledClient http;
    private volatile boolean answered;

    /** @param firstPause before the first repetition */
    S3Requests(S3Location location, InstantSource clock, Duration firstPause) {
        this.location = location;
        this.signer = new RequestSigner(location.accessKey(), location.secretKey(), location.region(), "s3");
        this.clock = clock;
        this.firstPause = firstPause;
        this.http = new PooledClient(location.trust(), CONNECT_TIMEOUT);
    }

    /**
     * The answer, which may be an error that won't pass.
     *
     * @param key of an object, or empty for the bucket
     * @throws IOException if there is none, however often it was tried
     */
    S3Answer send(String method, String key, QueryParameters query, byte[] body) throws IOException {
        for (int attempt = 1; ; attempt++) {
            boolean last = attempt >= (answered ? ATTEMPTS : FIRST_ATTEMPTS);
            try {
                S3Answer answer = sendOnce(method, key, query, body);
                answered = true;
                boolean passes = PASSING.contains(answer.status()) || PASSING_CODES.contains(answer.errorCode());
                if (!passes || last) {
                    return answer;
                }
            } catch (InterruptedIOException e) {
                throw e;
            } catch (IOException e) {
                if (last) {
                    throw new IOException("can't reach " + location + ": " + reason(e), e);
                }
            }
            pause(attempt);
        }
    }

    /** Some exceptions of the JDK's client have no text. */
    private static String reason(IOException e) {
        if (e instanceof SSLHandshakeException && String.valueOf(e.getMessage()).contains("PKIX path building")) {
            return "its certificate is from an unknown authority: give that with --ca-file or in AWS_CA_BUNDLE";
        }
        return e.getMessage() == null ? "nothing answers there" : e.getMessage();
    }

    private S3Answer sendOnce(String method, String key, QueryParameters query, byte[] body) throws IOException {
        String path = '/' + location.bucket() + (key.isEmpty() ? "" : '/' + key);
        Headers.Builder headers = new Headers.Builder();
        if (body.length > 0) {
            headers.add("Content-MD5", Base64.getEncoder().encodeToString(ChecksumAlgorithm.MD5.digest(body)));
        }
        if (!location.sessionToken().isEmpty()) {
            headers.add("x-amz-security-token", location.sessionToken());
        }
        HttpResponse<byte[]> response = http.send(
                signer.httpRequest(location.endpoint(), method, path, query, headers.build(), body, clock.millis()),
                BodyHandlers.limiting(BodyHandlers.ofByteArray(), BackupTarget.MAX_BYTES),
                TIMEOUT);
        return new S3Answer(
                response.statusCode(),
                response.headers().firstValue("x-amz-bucket-region").orElse(""),
                response.body());
    }

    /** Twice as long each time, and never as long as others who failed at the same time. */
    private void pause(int attempt) throws InterruptedIOException {
        long longest = firstPause.toMillis() << attempt;
        try {
            Thread.sleep(longest / 2 + ThreadLocalRandom.current().nextLong(longest / 2 + 1));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    @Override
    public void close() {
        http.close();
    }
}
