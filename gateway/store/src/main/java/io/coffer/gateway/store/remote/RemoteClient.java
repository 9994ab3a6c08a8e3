package io.coffer.gateway.store.remote;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.core.header.UriEncoding;
import io.coffer.gateway.core.outbound.Failures;
import io.coffer.gateway.core.outbound.OutboundGuard;
import io.coffer.gateway.core.outbound.PortableSigning;
import io.coffer.gateway.core.outbound.S3Clients;
import io.coffer.gateway.core.outbound.StoreConnections;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.core.exception.NonRetryableException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.http.auth.spi.signer.HttpSigner;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.utils.DateUtils;

/** Calls one remote: any S3 store through the AWS SDK, and another Coffer also through the operations that S3 lacks. Thread-safe; blocks. */
public final class RemoteClient implements AutoCloseable {
    private static final AwsV4HttpSigner SIGNER = AwsV4HttpSigner.create();

    private static final ScopedValue<UnaryOperator<InputStream>> SENT = ScopedValue.newInstance();

    private volatile Remote remote;
    private final URI endpoint;
    private final AwsBasicCredentials credentials;
    private final SdkHttpClient connections;
    private final S3Client s3;

    /** The time by which the remote's clock is ahead, once it has refused a signature for its time. */
    private volatile Duration skew = Duration.ZERO;

    /** Calls of the SDK, and reads of their answers. */
    @FunctionalInterface
    public interface Call<T> {
        T on(S3Client s3) throws IOException;
    }

    /**
     * A request of {@link #post}. The body is not signed, so it must carry its own checksum, or a header must.
     *
     * @param path not percent-encoded
     * @param body is asked for a new stream for each attempt
     */
    public record Post(
            String path, String subresource, Map<String, String> headers, long length, Supplier<InputStream> body) {}

    RemoteClient(Remote remote, String secretKey, OutboundGuard guard) {
        this.remote = remote;
        endpoint = remote.uri();
        credentials = AwsBasicCredentials.create(remote.accessKey(), secretKey);
        connections = new Watched(new StoreConnections(guard, remote.trust()));
        s3 = S3Clients.builder(connections, endpoint, remote.region(), credentials)
                .putAuthScheme(new PortableSigning())
                .forcePathStyle(!remote.virtualHosts())
                .build();
    }

    public Remote remote() {
        return remote;
    }

    /** Takes a new definition of the remote, unless that needs other connections or keys. Calls that are under way go on. */
    boolean redefine(Remote next, String secretKey) {
        boolean fits = remote.connectsLike(next.withSealed(remote.sealed()))
                && credentials.secretAccessKey().equals(secretKey);
        if (fits) {
            remote = next;
        }
        return fits;
    }

    /** Encrypts bodies that only the holders of the remote's secret key may read. */
    public Sealer cipher() {
        return cipher(credentials.secretAccessKey());
    }

    /** The same cipher for the receiver, who knows the secret key of the signature. */
    public static Sealer cipher(String secretKey) {
        byte[] key = ChecksumAlgorithm.SHA256.digest(("coffer-body:" + secretKey).getBytes(StandardCharsets.UTF_8));
        return new Sealer(key, new SecureRandom());
    }

    /** The SDK repeats a request that may succeed the next time. */
    public <T> T call(Call<T> call) throws RemoteException {
        try {
            return call.on(s3);
        } catch (RemoteException e) {
            throw e;
        } catch (SdkException | IOException | UncheckedIOException | IllegalStateException e) {
            // The pool throws the last of these once the remote was defined anew.
            throw RemoteException.of(e);
        }
    }

    /**
     * The same with a filter for the bodies on their way to the network. The SDK may read a body more often than it sends it. A body that got no answer is not
     * sent again, because the store may have made a version of it.
     */
    public <T> T call(UnaryOperator<InputStream> sent, Call<T> call) throws RemoteException {
        return ScopedValue.where(SENT, sent).call(() -> call(call));
    }

    private record Watched(SdkHttpClient pool) implements SdkHttpClient {
        @Override
        public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
            if (!SENT.isBound() || request.contentStreamProvider().isEmpty()) {
                return pool.prepareRequest(request);
            }
            UnaryOperator<InputStream> filter = SENT.get();
            ExecutableHttpRequest filtered = pool.prepareRequest(HttpExecuteRequest.builder()
                    .request(request.httpRequest())
                    .contentStreamProvider(() ->
                            filter.apply(request.contentStreamProvider().get().newStream()))
                    .build());
            return new ExecutableHttpRequest() {
                @Override
                public HttpExecuteResponse call() {
                    try {
                        return filtered.call();
                    } catch (IOException e) {
                        // The SDK would repeat the request if an IOException were among the causes.
                        NonRetryableException unanswered = NonRetryableException.create(Failures.reason(e));
                        unanswered.addSuppressed(e);
                        throw unanswered;
                    }
                }

                @Override
                public void abort() {
                    filtered.abort();
                }
            };
        }

        @Override
        public void close() {
            pool.close();
        }
    }

    /** Checks that an S3 store answers and knows the keys. Keys that may not list its buckets pass. */
    public void test() throws RemoteException {
        try {
            call(S3Client::listBuckets);
        } catch (RemoteException e) {
            if (!e.code().equals("AccessDenied")) {
                throw e;
            }
        }
    }

    /** False if the store says that a bucket has never had versioning. Garage gives each write a version id nevertheless. */
    public boolean mayKeepVersions(String bucket) throws RemoteException {
        try {
            return call(s3 -> s3.getBucketVersioning(b -> b.bucket(bucket))).statusAsString() != null;
        } catch (RemoteException e) {
            if (!e.isDenial() && !e.isUnsupported()) {
                throw e;
            }
            return e.isDenial();
        }
    }

    /** Sends a signed POST in path style, and returns the body of a successful answer. */
    public byte[] post(Post post) throws RemoteException {
        try {
            return call(_ -> send(post));
        } catch (RemoteException e) {
            if (!e.code().equals("RequestTimeTooSkewed")) {
                throw e;
            }
            return call(_ -> send(post));
        }
    }

    private byte[] send(Post post) throws IOException {
        SdkHttpRequest.Builder request = SdkHttpRequest.builder()
                .method(SdkHttpMethod.POST)
                .uri(endpoint)
                .encodedPath(UriEncoding.path(post.path()))
                .putRawQueryParameter(post.subresource(), "")
                .putHeader("Content-Type", "application/octet-stream")
                .putHeader("Content-Length", Long.toString(post.length()));
        post.headers().forEach(request::putHeader);
        SdkHttpRequest signed = SIGNER.sign(sign -> sign.identity(credentials)
                        .request(request.build())
                        .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, "s3")
                        .putProperty(AwsV4HttpSigner.REGION_NAME, remote.region())
                        .putProperty(AwsV4HttpSigner.DOUBLE_URL_ENCODE, false)
                        .putProperty(AwsV4HttpSigner.NORMALIZE_PATH, false)
                        .putProperty(AwsV4HttpSigner.PAYLOAD_SIGNING_ENABLED, false)
                        .putProperty(HttpSigner.SIGNING_CLOCK, Clock.offset(Clock.systemUTC(), skew)))
                .request();
        HttpExecuteResponse response = connections
                .prepareRequest(HttpExecuteRequest.builder()
                        .request(signed)
                        .contentStreamProvider(post.body()::get)
                        .build())
                .call();
        byte[] answer = {};
        if (response.responseBody().isPresent()) {
            try (InputStream body = response.responseBody().get()) {
                answer = RemoteAnswers.PROCESS.read(
                        body,
                        response.httpResponse()
                                .firstMatchingHeader("Content-Length")
                                .filter(length -> length.matches("[0-9]{1,18}"))
                                .map(Long::parseLong)
                                .orElse(-1L));
            }
        }
        if (response.httpResponse().isSuccessful()) {
            return answer;
        }
        String error = new String(answer, StandardCharsets.UTF_8);
        if (element(error, "Code").equals("RequestTimeTooSkewed")) {
            response.httpResponse()
                    .firstMatchingHeader("Date")
                    .ifPresent(date -> skew = Duration.between(Instant.now(), DateUtils.parseRfc1123Date(date)));
        }
        throw new RemoteException(
                response.httpResponse().statusCode(), element(error, "Code"), element(error, "Message"));
    }

    private static String element(String error, String name) {
        Matcher found = Pattern.compile("<" + name + ">([^<]*)<").matcher(error);
        return found.find()
                ? found.group(1)
                        .replace("&quot;", "\"")
                        .replace("&lt;", "<")
                        .replace("&gt;", ">")
                        .replace("&amp;", "&")
                : "";
    }

    @Override
    public void close() {
        s3.close();
        connections.close();
    }
}
