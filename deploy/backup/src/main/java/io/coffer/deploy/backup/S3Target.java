package io.coffer.deploy.backup;

import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.BackupTarget;
import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.io.NoSpaceException;
import io.coffer.gateway.core.outbound.Failures;
import io.coffer.gateway.core.outbound.S3Clients;
import java.io.ByteArrayInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Backups under a prefix of a bucket. The endpoint's listings must show each write and deletion at once. Thread-safe. */
public final class S3Target implements BackupTarget {
    /** The timeout of a request with its whole answer. It lets the longest content pass at 1 Mbit/s. */
    private static final Duration TIMEOUT = Duration.ofSeconds(150);

    private static final Duration FIRST_PAUSE = Duration.ofMillis(125);

    /** The attempts for one request. The pauses double and add up to half a minute, which outlasts the restart of a server or an election. */
    private static final int ATTEMPTS = 8;

    /**
     * The attempts while the endpoint has never answered. They are fewer, because the address may be wrong and an operator is waiting for
     * the error.
     */
    private static final int FIRST_ATTEMPTS = 3;

    private static final Set<Integer> PASSING = Set.of(408, 429, 500, 502, 503, 504);

    /** The error codes of transient failures that come with the status of a client error. */
    private static final Set<String> PASSING_CODES =
            Set.of("BadDigest", "IncompleteBody", "RequestTimeout", "XAmzContentSHA256Mismatch");

    /** The keys in one page of a listing, which is the most that S3 returns. */
    private static final int PAGE = 1000;

    private static final int FULL = 507;

    private final S3Location location;
    private final Duration firstPause;
    private final int page;
    private final SdkHttpClient connections;
    private final S3Client s3;
    private volatile boolean answered;

    public S3Target(S3Location location) {
        this(location, FIRST_PAUSE, PAGE);
    }

    S3Target(S3Location location, Duration firstPause, int page) {
        this.location = location;
        this.firstPause = firstPause;
        this.page = page;
        String secret = location.secretKey().reveal();
        AwsCredentials keys = location.sessionToken().isEmpty()
                ? AwsBasicCredentials.create(location.accessKey(), secret)
                : AwsSessionCredentials.create(location.accessKey(), secret, location.sessionToken());
        connections = S3Clients.unguardedConnections(location.trust())
                .socketTimeout(TIMEOUT)
                .build();
        S3ClientBuilder builder = S3Clients.builder(connections, location.endpoint(), location.region(), keys)
                .forcePathStyle(true);
        s3 = builder.overrideConfiguration(builder.overrideConfiguration().toBuilder()
                        .retryStrategy(AwsRetryStrategy.doNotRetry())
                        .addExecutionInterceptor(new ErrorDocuments())
                        .build())
                .build();
    }

    @Override
    public void put(String name, byte[] content) throws IOException {
        String md5 = Base64.getEncoder().encodeToString(ChecksumAlgorithm.MD5.digest(content));
        call(
                name,
                () -> s3.putObject(
                        put -> put.bucket(location.bucket()).key(key(name)).contentMD5(md5),
                        RequestBody.fromContentProvider(
                                () -> new ByteArrayInputStream(content), content.length, "application/octet-stream")));
    }

    @Override
    public byte[] get(String name) throws IOException {
        return call(name, () -> {
            try (ResponseInputStream<?> body =
                    s3.getObject(get -> get.bucket(location.bucket()).key(key(name)))) {
                byte[] content = body.readNBytes(MAX_BYTES + 1);
                if (content.length > MAX_BYTES) {
                    body.abort();
                    throw new IOException(name + " is longer than any part of a backup");
                }
                return content;
            }
        });
    }

    @Override
    public List<String> list(String directory) throws IOException {
        String prefix = key(directory) + '/';
        List<String> names = new ArrayList<>();
        String next = null;
        do {
            String asked = next;
            ListObjectsV2Response answer = call(
                    directory,
                    () -> s3.listObjectsV2(list -> list.bucket(location.bucket())
                            .prefix(prefix)
                            .maxKeys(page)
                            .continuationToken(asked)));
            answer.contents().forEach(object -> names.add(object.key().substring(prefix.length())));
            // Some servers send a token, or an empty one, on the last page too.
            String token = Objects.requireNonNullElse(answer.nextContinuationToken(), "");
            next = token.isBlank() || Boolean.FALSE.equals(answer.isTruncated()) ? null : token;
            if (next == null ? Boolean.TRUE.equals(answer.isTruncated()) : next.equals(asked)) {
                throw new IOException(this + " doesn't say how its listing goes on");
            }
        } while (next != null);
        return names;
    }

    @Override
    public void delete(Collection<String> names) throws IOException {
        for (String name : names) {
            try {
                call(
                        name,
                        () -> s3.deleteObject(
                                delete -> delete.bucket(location.bucket()).key(key(name))));
            } catch (FileNotFoundException e) {
                // Some servers report that it is gone already.
            }
        }
    }

    private String key(String name) {
        return location.prefix().isEmpty() ? name : location.prefix() + '/' + name;
    }

    /**
     * Makes an idempotent call, and repeats it after a transient failure. It runs on a virtual thread, because only there does an interrupt
     * end a blocked read or write.
     */
    private <T> T call(String name, Callable<T> call) throws IOException {
        try {
            for (int attempt = 1; ; attempt++) {
                boolean last = attempt >= (answered ? ATTEMPTS : FIRST_ATTEMPTS);
                FutureTask<T> task = new FutureTask<>(call);
                Thread.ofVirtual().name("backup-request").start(task);
                try {
                    T result = task.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
                    answered = true;
                    return result;
                } catch (ExecutionException | TimeoutException e) {
                    if (e.getCause() instanceof S3Exception refusal) {
                        answered = true;
                        if (last
                                || !PASSING.contains(refusal.statusCode())
                                        && !PASSING_CODES.contains(ErrorDocuments.element(refusal, "Code"))) {
                            throw explained(name, refusal);
                        }
                    } else if (last) {
                        throw new IOException("can't reach " + this + ": " + reason(e), e);
                    }
                } finally {
                    task.cancel(true);
                }
                // Exponential backoff, with jitter so that calls that failed together do not retry together.
                long longest = firstPause.toMillis() << attempt;
                Thread.sleep(longest / 2 + ThreadLocalRandom.current().nextLong(longest / 2 + 1));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    private static String reason(Exception failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof ConnectException) {
                return "nothing answers there";
            }
            if (String.valueOf(cause.getMessage()).contains("PKIX path building")) {
                return "its certificate is from an unknown authority: give that with --ca-file or in AWS_CA_BUNDLE";
            }
        }
        return Failures.reason(failure);
    }

    private IOException explained(String name, S3Exception refusal) {
        String code = ErrorDocuments.element(refusal, "Code");
        String message = Objects.requireNonNullElse(refusal.awsErrorDetails().errorMessage(), "");
        String error =
                refusal.statusCode() + (code.isEmpty() ? "" : ' ' + code + (message.isEmpty() ? "" : ": " + message));
        String region = refusal.awsErrorDetails()
                .sdkHttpResponse()
                .firstMatchingHeader("x-amz-bucket-region")
                .orElse(ErrorDocuments.element(refusal, "Region"));
        String endpoint = ErrorDocuments.element(refusal, "Endpoint");
        return switch (code) {
            case "NoSuchKey" -> new FileNotFoundException(name + " in " + this);
            case "NoSuchBucket" ->
                new BackupException("there is no bucket '" + location.bucket() + "' at " + location.endpoint());
            default ->
                refusal.statusCode() == FULL
                        ? new NoSpaceException(this + " is full: " + error)
                        : new BackupException(this + " answered " + error
                                + (region.isEmpty() || region.equals(location.region())
                                        ? ""
                                        : "; the bucket is in the region " + region + " (set AWS_REGION)")
                                + (endpoint.isEmpty()
                                        ? ""
                                        : "; it is served at " + endpoint
                                                + " (--endpoint takes the host without the bucket's name)"));
        };
    }

    @Override
    public void close() {
        s3.close();
        connections.close();
    }

    @Override
    public String toString() {
        return location.toString();
    }
}
