package io.coffer.it.service;

import static io.coffer.it.store.S3Assertions.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** One store with two regions, hosts of all kinds, more listeners, and a proxy that it believes. */
@OwnStore
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // set before all tests
@Tag(Suite.FEATURES)
@Tag(Suite.CI)
class HostsIT {
    private static final String FREE = "127.0.0.1:0";
    private static final String KR2 = "kr2-api.example.com";

    private Path directory;
    private StoreProcess process;
    private Store store;

    @BeforeAll
    void start(@TempDir Path temporary) throws Exception {
        directory = temporary;
        process = StoreProcess.start(
                List.of(directory),
                Map.ofEntries(
                        Map.entry("COFFER_S3_DOMAINS", "example.com"),
                        Map.entry("COFFER_S3_HOSTS", "{region}-api.{domain}, {bucket}.s3.{region}.{domain}"),
                        Map.entry("COFFER_DELIVERY_HOSTS", "{bucket}.cdn.{domain}"),
                        Map.entry("COFFER_WEBSITE_HOSTS", "{bucket}.web.{domain}"),
                        Map.entry("COFFER_S3_REGIONS", "KR1, KR2, JP1, US1"),
                        Map.entry("COFFER_S3_REGION_POLICIES", "JP1:tokyo, US1:missing"),
                        Map.entry("COFFER_S3_LISTEN_HTTPS", FREE),
                        Map.entry("COFFER_S3_LISTEN_SITES_HTTP", FREE),
                        Map.entry("COFFER_S3_FORWARDED_FROM", "127.0.0.1")));
        store = new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
    }

    @AfterAll
    void stop() {
        store.close();
        process.close();
    }

    private RawResponse send(String method, String host, String target, String body) {
        return store.request(method, target)
                .header("Host", host)
                .region("KR1")
                .body(body)
                .send();
    }

    private URI listener(String label) {
        return URI.create(Pattern.compile(label + " on (http\\S+)")
                .matcher(process.output())
                .results()
                .findFirst()
                .orElseThrow()
                .group(1));
    }

    private static String in(String region) {
        return "<CreateBucketConfiguration><LocationConstraint>" + region
                + "</LocationConstraint></CreateBucketConfiguration>";
    }

    @Test
    void aBucketIsInTheRegionOfItsHostUnlessItsCreatorNamesOne() {
        assertThat(send("PUT", KR2, "/by-host", "").status()).isEqualTo(200);
        assertThat(send("PUT", KR2, "/by-host", "").status()).isEqualTo(200);
        assertThat(send("PUT", "my.dots.S3.KR2.example.com.:443", "/", "").status())
                .isEqualTo(200);
        assertThat(send("PUT", KR2, "/by-name", in("KR1")).status()).isEqualTo(200);
        assertThat(send("PUT", "unknown.example.org", "/by-default", "").status())
                .isEqualTo(200);
        Map.of("by-host", "KR2", "my.dots", "KR2", "by-name", "KR1", "by-default", "KR1")
                .forEach((bucket, region) -> {
                    assertThat(send("GET", "jp1-api.example.com", "/" + bucket + "?location", "")
                                    .text())
                            .contains(">" + region + "<");
                    assertThat(send("HEAD", KR2, "/" + bucket, "").header("x-amz-bucket-region"))
                            .isEqualTo(region);
                });
        assertRefused(400, "InvalidLocationConstraint", send("PUT", KR2, "/lower", in("kr2")));
        assertRefused(
                400,
                "AuthorizationHeaderMalformed",
                store.request("GET", "/").header("Host", KR2).region("kr2").send());
    }

    @Test
    void aRegionGivesItsBucketsAProtectionPolicy() {
        String policy = "{\"name\":\"tokyo\",\"large\":\"replica-1\"}";
        assertThat(store.adminRequest("POST", "/v1/protection/policies")
                        .body(policy)
                        .send()
                        .status())
                .isEqualTo(200);
        assertThat(send("PUT", "jp1-api.example.com", "/in-tokyo", "").header("x-coffer-protection"))
                .isEqualTo("tokyo");
        assertThat(send("PUT", KR2, "/chosen", in("JP1:replica-1")).header("x-coffer-protection"))
                .isEqualTo("replica-1");
        assertRefused(400, "InvalidLocationConstraint", send("PUT", "us1-api.example.com", "/nowhere", ""));
        assertThat(store.adminRequest("GET", "/v1/regions").send().text().replaceAll("\\s", ""))
                .contains("{\"name\":\"KR1\",\"isDefault\":true,")
                .contains("{\"name\":\"JP1\",\"isDefault\":false,\"protection\":\"tokyo\",\"sites\":[\"site\"]}");
    }

    @Test
    void noOtherProtocolAnswersAtTheHostsOfSites() {
        assertThat(send("PUT", KR2, "/site", "").status()).isEqualTo(200);
        String domain = "{\"name\":\"www.example.org\",\"bucket\":\"site\"}";
        assertThat(store.adminRequest("POST", "/v1/domains").body(domain).send().status())
                .isEqualTo(200);
        for (String host : List.of("site.cdn.example.com", "site.web.example.com", "www.example.org")) {
            assertThat(send("PUT", host, "/site/key", "x").status()).as(host).isBetween(403, 405);
            assertThat(send("GET", host, "/", "").status()).as(host).isBetween(403, 404);
            assertThat(send("GET", host, "/?Action=GetCallerIdentity&Version=2011-06-15", "")
                            .status())
                    .as(host)
                    .isBetween(403, 404);
            assertThat(store.request("GET", "/minio/health/live")
                            .header("Host", host)
                            .anonymous()
                            .send()
                            .status())
                    .as(host)
                    .isBetween(403, 404);
        }
        try (Store sites =
                new Store(listener("sites"), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY)) {
            assertThat(sites.request("GET", "/").region("KR1").send().status()).isEqualTo(404);
        }
        assertThat(send("GET", KR2, "/site", "").elements("Key")).isEmpty();
    }

    @Test
    void policiesSeeTheVisitorAndItsScheme() throws Exception {
        assertThat(send("PUT", KR2, "/guarded", "").status()).isEqualTo(200);
        assertThat(send("PUT", KR2, "/guarded/key", "hello").status()).isEqualTo(200);
        String policy = """
                {"Statement": {"Effect": "Allow", "Principal": "*", "Action": "s3:GetObject", "Resource": "arn:aws:s3:::guarded/*",
                "Condition": {"IpAddress": {"aws:SourceIp": "192.0.2.7"}, "Bool": {"aws:SecureTransport": "true"}}}}""";
        assertThat(send("PUT", KR2, "/guarded?policy", policy).status()).isEqualTo(204);
        assertThat(visit("192.0.2.7", "https").text()).isEqualTo("hello");
        assertRefused(403, "AccessDenied", visit("192.0.2.7", "http"));
        assertRefused(403, "AccessDenied", visit("192.0.2.7, 192.0.2.8", "https"));
        assertThat(overHttps("guarded.s3.kr2.example.com", "/key"))
                .startsWith("HTTP/1.1 200")
                .endsWith("hello");
    }

    private RawResponse visit(String addresses, String scheme) {
        return store.request("GET", "/guarded/key")
                .anonymous()
                .header("X-Forwarded-For", addresses)
                .header("X-Forwarded-Proto", scheme)
                .send();
    }

    /** As a client that trusts the self-made certificate alone, and checks the host's name. */
    private String overHttps(String host, String target) throws Exception {
        KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
        trusted.load(null);
        try (InputStream pem = Files.newInputStream(directory.resolve("keys/certificate.pem"))) {
            trusted.setCertificateEntry(
                    "store", CertificateFactory.getInstance("X.509").generateCertificate(pem));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        URI https = listener("also");
        try (Socket plain = new Socket(https.getHost(), https.getPort());
                SSLSocket socket =
                        (SSLSocket) context.getSocketFactory().createSocket(plain, host, https.getPort(), true)) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            socket.setSSLParameters(parameters);
            String request = "GET %s HTTP/1.1\r\nHost: %s\r\nX-Forwarded-For: 192.0.2.7\r\nConnection: close\r\n\r\n"
                    .formatted(target, host);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        }
    }
}
