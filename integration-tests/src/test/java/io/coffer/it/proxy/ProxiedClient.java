package io.coffer.it.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.it.StoreProcess;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.zip.GZIPOutputStream;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpConfigurationOption;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.http.apache5.ProxyConfiguration;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.auth.scheme.S3AuthSchemeProvider;
import software.amazon.awssdk.utils.AttributeMap;

/** The stock SDK before a proxy on loopback, with the requests that proxies tend to break. It repeats none of them. */
public final class ProxiedClient implements AutoCloseable {
    /** The store needs this name in {@code s3.domains}. The client resolves every name to loopback. */
    public static final String DOMAIN = "s3.example.org";

    private static final String OWN_ADDRESS = "127.0.0.2";

    private final URI endpoint;
    private final Set<String> payloadKinds = new HashSet<>();
    private final SdkHttpClient http = Apache5HttpClient.builder()
            .localAddress(InetAddress.ofLiteral(OWN_ADDRESS))
            .dnsResolver(new SystemDefaultDnsResolver() {
                @Override
                public InetAddress[] resolve(String host) {
                    return new InetAddress[] {InetAddress.ofLiteral("127.0.0.1")};
                }
            })
            .proxyConfiguration(ProxyConfiguration.builder()
                    .useEnvironmentVariableValues(false)
                    .useSystemPropertyValues(false)
                    .build())
            .socketTimeout(Duration.ofMinutes(2))
            .buildWithDefaults(AttributeMap.builder()
                    .put(SdkHttpConfigurationOption.TRUST_ALL_CERTIFICATES, true)
                    .build());

    public ProxiedClient(String scheme, int port) {
        endpoint = URI.create(scheme + "://" + DOMAIN + ":" + port);
    }

    /** Without TLS, the SDK signs the chunks in any case. */
    public S3Client s3(boolean signsChunks) {
        return S3Client.builder()
                .endpointOverride(endpoint)
                .region(Region.US_EAST_1)
                .credentialsProvider(() -> AwsBasicCredentials.create(StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY))
                .authSchemeProvider(call -> S3AuthSchemeProvider.defaultProvider().resolveAuthScheme(call).stream()
                        .map(scheme -> scheme.toBuilder()
                                .putSignerProperty(AwsV4HttpSigner.PAYLOAD_SIGNING_ENABLED, signsChunks)
                                .build())
                        .toList())
                .httpClient(http)
                .overrideConfiguration(client -> client.retryStrategy(AwsRetryStrategy.doNotRetry())
                        .addExecutionInterceptor(new ExecutionInterceptor() {
                            @Override
                            public void beforeTransmission(Context.BeforeTransmission call, ExecutionAttributes all) {
                                payloadKinds.addAll(call.httpRequest().matchingHeaders("x-amz-content-sha256"));
                            }
                        }))
                .build();
    }

    /** Creates the bucket, which takes objects only if the store learns this client's address and scheme. */
    public void assertEverythingPasses(String bucket) throws IOException {
        assertEverythingPasses(bucket, OWN_ADDRESS);
    }

    /** The same behind a proxy that hides the client, so that the store sees another address. */
    public void assertEverythingPasses(String bucket, String seenAddress) throws IOException {
        try (S3Client signing = s3(true);
                S3Client usual = s3(false)) {
            usual.createBucket(create -> create.bucket(bucket));
            usual.putBucketPolicy(put -> put.bucket(bucket).policy("""
                    {"Version": "2012-10-17", "Statement": [
                     {"Effect": "Deny", "Principal": "*", "Action": "s3:PutObject", "Resource": "arn:aws:s3:::%1$s/*", "Condition": {"NotIpAddress": {"aws:SourceIp": "%2$s"}}},
                     {"Effect": "Deny", "Principal": "*", "Action": "s3:PutObject", "Resource": "arn:aws:s3:::%1$s/*", "Condition": {"Bool": {"aws:SecureTransport": "%3$s"}}}]}
                    """.formatted(
                            bucket, seenAddress, endpoint.getScheme().equals("http"))));

            byte[] large = largeBody();
            assertKept(signing, bucket, "signed", large);
            assertThat(payloadKinds).contains("STREAMING-AWS4-HMAC-SHA256-PAYLOAD-TRAILER");
            assertKept(usual, bucket, "usual", large);
            for (String key : List.of("a//b/./c/../d/", "ü +%2F;?#\\&=:~")) {
                assertKept(usual, bucket, key, new byte[0]);
            }
            assertStaysCompressed(usual, bucket);
        }
    }

    static byte[] largeBody() {
        byte[] body = new byte[24 << 20];
        new Random(1).nextBytes(body);
        return body;
    }

    private static void assertKept(S3Client s3, String bucket, String key, byte[] body) {
        // Together these make the head of the answer longer than 4 KiB.
        Map<String, String> metadata = Map.of("source_id", "1", "source.name", "x".repeat(1900));
        String disposition = "attachment; filename=" + "x".repeat(2000);
        s3.putObject(
                put -> put.bucket(bucket).key(key).metadata(metadata).contentDisposition(disposition),
                RequestBody.fromBytes(body));

        var stored = s3.getObjectAsBytes(get -> get.bucket(bucket).key(key));
        assertThat(stored.response().metadata()).isEqualTo(metadata);
        assertThat(stored.asByteArrayUnsafe()).isEqualTo(body);
    }

    private static void assertStaysCompressed(S3Client s3, String bucket) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(packed)) {
            out.write(new byte[100]);
        }
        s3.putObject(
                put -> put.bucket(bucket).key("packed").contentEncoding("gzip"),
                RequestBody.fromBytes(packed.toByteArray()));
        assertThat(s3.getObjectAsBytes(get -> get.bucket(bucket).key("packed")).asByteArray())
                .isEqualTo(packed.toByteArray());
        var withSignedEncoding = s3.getObjectAsBytes(get -> get.bucket(bucket)
                .key("packed")
                .overrideConfiguration(call -> call.putHeader("Accept-Encoding", "gzip")));
        assertThat(withSignedEncoding.asByteArray()).isEqualTo(packed.toByteArray());
    }

    @Override
    public void close() {
        http.close();
    }
}
