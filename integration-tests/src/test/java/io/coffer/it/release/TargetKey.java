package io.coffer.it.release;

import io.coffer.gateway.core.outbound.Trust;
import io.coffer.it.store.HostNames;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.regex.Pattern;
import javax.net.ssl.TrustManager;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/** An access key of the rack's cluster. */
record TargetKey(String accessKey, String secretKey) {
    /** The key in the lines that {@code key create} prints, or {@code backup-target} for restic or Veeam. */
    static TargetKey in(String lines) {
        return new TargetKey(
                find(lines, "(?:AWS_ACCESS_KEY_ID=|Access key: +|accessKey +)(\\S+)"),
                find(lines, "(?:AWS_SECRET_ACCESS_KEY=|Secret key: +|secretKey +)(\\S+)"));
    }

    private static String find(String lines, String regex) {
        return Pattern.compile(regex)
                .matcher(lines)
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError("no key in " + lines))
                .group(1);
    }

    /** A script for the office that succeeds if the admin API accepts this key. */
    String whoAmI() {
        return "COFFER_ACCESS_KEY='%s' COFFER_SECRET_KEY='%s' coffer admin whoami --admin https://s3.example.com:9001 --ca ca.pem"
                .formatted(accessKey, secretKey);
    }

    /** A client of the shared name with the SDK's default retries, which trusts only this authority. */
    S3Client client(Rack rack, String authority) throws IOException, GeneralSecurityException {
        return builder(rack, authority).build();
    }

    S3Client clientWithoutRetries(Rack rack, String authority) throws IOException, GeneralSecurityException {
        return builder(rack, authority)
                .overrideConfiguration(client -> client.retryStrategy(AwsRetryStrategy.doNotRetry()))
                .build();
    }

    private S3ClientBuilder builder(Rack rack, String authority) throws IOException, GeneralSecurityException {
        TrustManager[] trust = Trust.ofPem(authority.getBytes(StandardCharsets.US_ASCII))
                .factory()
                .getTrustManagers();
        return S3Client.builder()
                .httpClientBuilder(Apache5HttpClient.builder()
                        .dnsResolver((HostNames) _ -> InetAddress.getAllByName(rack.sharedAddress()))
                        .tlsTrustManagersProvider(() -> trust))
                .endpointOverride(URI.create("https://s3.example.com:9000"))
                .forcePathStyle(true)
                .region(Region.US_EAST_1)
                .credentialsProvider(
                        StaticCredentialsProvider.create(AwsBasicCredentials.create(accessKey, secretKey)));
    }
}
