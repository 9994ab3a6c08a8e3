package io.coffer.deploy.share;

import io.coffer.common.time.Ticker;
import io.coffer.gateway.access.auth.RequestSigner;
import io.coffer.gateway.access.auth.Secret;
import io.coffer.gateway.access.request.QueryParameters;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.outbound.PooledClient;
import io.coffer.gateway.core.outbound.Trust;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.services.s3.DelegatingS3Client;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Request;

/** Gets the sessions of a share's domain users with the share's key, by AssumeDirectoryUser: docs/reference/sts.md. Thread-safe; blocks. */
final class UserSessions implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(UserSessions.class);

    /** A session lasts for 15 minutes, and is used to its end only while the store cannot issue another. */
    static final Duration RENEWAL = Duration.ofMinutes(5);

    /** The pause after a failure, so that a refused user causes few searches in the directory. */
    static final Duration PAUSE = Duration.ofSeconds(5);

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final String NOBODY = "NoSuchEntity";
    private static final Set<String> REFUSALS =
            Set.of("AccessDenied", NOBODY, "InvalidInput", "InvalidClientTokenId", "SignatureDoesNotMatch");
    private static final Set<String> ENDED = Set.of("InvalidToken", "ExpiredToken", "InvalidAccessKeyId");
    private static final int FORBIDDEN = 403;
    private static final int UNAVAILABLE = 503;

    private final String name;
    private final ShareConfig share;
    private final Ticker ticker;
    private final RequestSigner signer;
    private final PooledClient http;

    UserSessions(String name, ShareConfig share, Ticker ticker) throws IOException {
        this.name = name;
        this.share = share;
        this.ticker = ticker;
        this.signer = new RequestSigner(share.accessKey(), Secret.of(share.secretKey()), share.region(), "sts");
        this.http = new PooledClient(Trust.ofFile(share.caFile()), TIMEOUT);
    }

    /** Fails unless the key may act for the users of this domain. It asks for the account 0, which no domain has. */
    void probe(Domain domain) throws IOException {
        try {
            request(domain.sid() + "-0");
        } catch (S3Exception e) {
            if (!e.awsErrorDetails().errorCode().equals(NOBODY)) {
                throw new IOException(
                        "the key cannot act for the users of " + domain.realm() + " in " + share + ": "
                                + e.awsErrorDetails().errorMessage(),
                        e);
            }
        }
    }

    /** A client that sends its requests through another one, and signs them as one person. */
    S3Client clientOf(String sid, S3Client s3) {
        return new Personal(sid, s3);
    }

    private AwsSessionCredentials request(String sid) {
        QueryParameters query = new QueryParameters(List.of(
                new QueryParameters.Parameter("Action", "AssumeDirectoryUser"),
                new QueryParameters.Parameter("Version", "2011-06-15"),
                new QueryParameters.Parameter("Sid", sid),
                new QueryParameters.Parameter("Bucket", share.bucket()),
                new QueryParameters.Parameter("Prefix", share.prefix().isEmpty() ? "" : share.prefix() + "/")));
        HttpResponse<String> answer;
        try {
            answer = http.send(
                    signer.httpRequest(
                            URI.create(share.endpoint()),
                            "POST",
                            "/",
                            query,
                            Headers.of("User-Agent", "coffer-share/" + name),
                            new byte[0],
                            InstantSource.system().millis()),
                    HttpResponse.BodyHandlers.ofString(),
                    TIMEOUT);
        } catch (IOException e) {
            throw failure("", "the store does not answer: " + e);
        }
        String xml = answer.body();
        if (element(xml, "SessionToken").isEmpty()) {
            String message = element(xml, "Message");
            throw failure(
                    element(xml, "Code"),
                    message.isEmpty() ? "the store has answered " + answer.statusCode() : message);
        }
        return AwsSessionCredentials.create(
                element(xml, "AccessKeyId"), element(xml, "SecretAccessKey"), element(xml, "SessionToken"));
    }

    private static String element(String xml, String element) {
        Matcher found = Pattern.compile("<" + element + ">([^<]*)<").matcher(xml);
        return found.find() ? found.group(1).replace("&apos;", "'") : "";
    }

    /** Converts an STS error to an S3 error, because the mount handles only those. */
    private static S3Exception failure(String code, String message) {
        return (S3Exception) S3Exception.builder()
                .statusCode(REFUSALS.contains(code) ? FORBIDDEN : UNAVAILABLE)
                .awsErrorDetails(AwsErrorDetails.builder()
                        .errorCode(code)
                        .errorMessage(message)
                        .build())
                .build();
    }

    @Override
    public void close() {
        http.close();
    }

    private final class Personal extends DelegatingS3Client {
        private final String sid;
        private @Nullable AwsSessionCredentials session;
        private @Nullable S3Exception lastFailure;
        private long renewalNanos = ticker.nanos();

        Personal(String sid, S3Client s3) {
            super(s3);
            this.sid = sid;
        }

        @Override
        protected <T extends S3Request, R> R invokeOperation(T request, Function<T, R> operation) {
            AwsSessionCredentials first = session(null);
            try {
                return operation.apply(signedWith(first, request));
            } catch (S3Exception e) {
                if (!ENDED.contains(String.valueOf(e.awsErrorDetails().errorCode()))) {
                    throw e;
                }
                return operation.apply(signedWith(session(first), request));
            }
        }

        @SuppressWarnings("unchecked") // the builder of a request builds its own class
        private <T extends S3Request> T signedWith(AwsSessionCredentials credentials, T request) {
            return (T) request.toBuilder()
                    .overrideConfiguration(request.overrideConfiguration()
                            .map(AwsRequestOverrideConfiguration::toBuilder)
                            .orElseGet(AwsRequestOverrideConfiguration::builder)
                            .credentialsProvider(StaticCredentialsProvider.create(credentials))
                            .build())
                    .build();
        }

        /** @param ended a session that the store no longer accepts */
        private synchronized AwsSessionCredentials session(@Nullable AwsSessionCredentials ended) {
            boolean hasEnded = ended != null && ended.equals(session);
            session = hasEnded ? null : session;
            if (hasEnded || ticker.nanos() - renewalNanos >= 0) {
                renew();
            }
            if (session == null) {
                throw Objects.requireNonNull(lastFailure);
            }
            return session;
        }

        private void renew() {
            try {
                session = request(sid);
                lastFailure = null;
            } catch (S3Exception e) {
                if (lastFailure == null) {
                    LOG.warn(
                            "share {}: cannot create a session for the user {}: {}",
                            name,
                            sid,
                            e.awsErrorDetails().errorMessage());
                }
                lastFailure = e;
                session = e.statusCode() == FORBIDDEN ? null : session;
            }
            renewalNanos = ticker.nanos() + (lastFailure == null ? RENEWAL : PAUSE).toNanos();
        }
    }
}
