package io.coffer.gateway.core.outbound;

import java.net.ProxySelector;
import java.net.URI;
import java.time.Duration;
import org.apache.hc.client5.http.impl.routing.SystemDefaultRoutePlanner;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.internal.http.timers.ApiCallTimeoutTracker;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.http.apache5.ProxyConfiguration;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.retries.api.RetryStrategy;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/** Sets the AWS SDK up for any S3 store. It uses no profile file and no instance metadata. */
public final class S3Clients {
    static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    static final Duration READ_TIMEOUT = Duration.ofSeconds(60);
    static final int MAX_CONNECTIONS = 512;

    // The pauses of a request add up to about a second, in which a shared address moves. Callers repeat their work
    // after longer outages.
    private static final int ATTEMPTS = 4;
    private static final Duration FIRST_PAUSE = Duration.ofMillis(200);
    private static final Duration FIRST_THROTTLED_PAUSE = Duration.ofMillis(500);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);

    static {
        // If this class is first loaded during a call, compiled code that handles the call's exception on a virtual
        // thread can miss its deoptimization (JDK-8389310), and then throws an IncompatibleClassChangeError.
        Class<?> _ = ApiCallTimeoutTracker.class;
    }

    private S3Clients() {}

    /** A pool for backups and shares, whose endpoint the operator names. Like {@link PooledClient}, it passes no guard and obeys the JVM's proxy settings. */
    public static Apache5HttpClient.Builder unguardedConnections(Trust trust) {
        return Apache5HttpClient.builder()
                .connectionTimeout(CONNECT_TIMEOUT)
                .socketTimeout(READ_TIMEOUT)
                .maxConnections(MAX_CONNECTIONS)
                .tcpKeepAlive(true)
                .expectContinueEnabled(false)
                .useIdleConnectionReaper(false)
                .tlsTrustManagersProvider(trust::managers)
                .httpRoutePlanner(new SystemDefaultRoutePlanner(ProxySelector.getDefault()))
                .proxyConfiguration(ProxyConfiguration.builder()
                        .useSystemPropertyValues(false)
                        .useEnvironmentVariableValues(false)
                        .build());
    }

    /** A client whose uploads have neither the newer checksums nor chunked signatures, which many stores lack. Closing it leaves the pool open. */
    public static S3ClientBuilder builder(
            SdkHttpClient connections, URI endpoint, String region, AwsCredentials credentials) {
        return S3Client.builder()
                .httpClient(connections)
                .endpointOverride(endpoint)
                .region(Region.of(region))
                .dualstackEnabled(false)
                .fipsEnabled(false)
                .disableS3ExpressSessionAuth(true)
                .credentialsProvider(StaticCredentialsProvider.create(credentials))
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false))
                .overrideConfiguration(client -> client.defaultProfileFile(
                                ProfileFile.aggregator().build())
                        .retryStrategy(retries())
                        .addExecutionInterceptor(new LateRenames()));
    }

    /** The SDK's own strategy changes with its version and with variables of the host, and by default gives up after 0.15 seconds. */
    private static RetryStrategy retries() {
        return AwsRetryStrategy.standardRetryStrategy().toBuilder()
                .maxAttempts(ATTEMPTS)
                .backoffStrategy(BackoffStrategy.exponentialDelayHalfJitter(FIRST_PAUSE, LONGEST_PAUSE))
                .throttlingBackoffStrategy(
                        BackoffStrategy.exponentialDelayHalfJitter(FIRST_THROTTLED_PAUSE, LONGEST_PAUSE))
                .build();
    }
}
