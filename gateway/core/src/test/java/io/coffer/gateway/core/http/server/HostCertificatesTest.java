package io.coffer.gateway.core.http.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.id.ClusterId;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.rpc.CertificateAuthority;
import io.coffer.gateway.core.tls.CertificateDirectory;
import io.coffer.gateway.core.tls.HostCertificate;
import io.coffer.gateway.core.tls.TestCertificate;
import io.coffer.gateway.core.tls.TestTls;
import io.coffer.gateway.core.tls.TlsIdentity;
import io.coffer.gateway.core.tls.TlsSource;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server with a plain port and a secure one, which chooses its certificates by the names that clients ask for. */
final class HostCertificatesTest {
    private static final Instant NOW = Instant.now();
    private static final InetSocketAddress FREE = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    private final TestCertificate first = TestCertificate.of(NOW, "s3.example.com");
    private final List<HostCertificate> given = new CopyOnWriteArrayList<>();

    @TempDir
    Path directory;

    private HttpServer start(HttpLimits limits) throws IOException {
        TlsSource source = new TlsSource() {
            @Override
            public TlsIdentity identity() {
                return first.identity();
            }

            @Override
            public List<HostCertificate> others() throws IOException {
                List<HostCertificate> all = new ArrayList<>(given);
                all.addAll(CertificateDirectory.list(RealFileSystem.at(directory), ""));
                return all;
            }

            @Override
            public long revision() {
                return given.size();
            }
        };
        return new HttpServer(
                new HttpServer.Settings(
                        "http-test",
                        List.of(new HttpServer.Port(FREE, false), new HttpServer.Port(FREE, true)),
                        Optional.of(source),
                        limits,
                        _ -> false,
                        () -> false),
                Handlers.ECHO,
                HttpErrorRenderer.PLAIN_TEXT,
                InstantSource.system());
    }

    private static SSLSocket connect(HttpServer server, String host) throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
        SSLSocket socket = (SSLSocket) context.getSocketFactory()
                .createSocket(
                        FREE.getAddress(), server.ports().getLast().address().getPort());
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setServerNames(host.isEmpty() ? List.of() : List.of(new SNIHostName(host)));
        socket.setSSLParameters(parameters);
        return socket;
    }

    private static X509Certificate shown(HttpServer server, String host) throws Exception {
        try (SSLSocket socket = connect(server, host)) {
            socket.startHandshake();
            return (X509Certificate) socket.getSession().getPeerCertificates()[0];
        }
    }

    private static void assertShown(HttpServer server, String host, TestCertificate expected) throws Exception {
        assertThat(shown(server, host)).as(host).isEqualTo(TestTls.certificate(expected.identity()));
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        Files.writeString(directory.resolve(name), text);
    }

    private TestCertificate pair(String chain, String key, Instant made, String... names) throws IOException {
        TestCertificate certificate = TestCertificate.of(made, names);
        write(chain, certificate.chain());
        write(key, certificate.key());
        return certificate;
    }

    @Test
    void theNamesInTheCertificatesDecideWhichIsShown() throws Exception {
        TestCertificate wildcard = pair("a.crt", "a.key", NOW, "*.Example.com");
        TestCertificate exact = pair("live/fullchain.pem", "live/privkey.pem", NOW, "www.example.com");
        pair("older.pem", "older.key", NOW.minus(Duration.ofDays(5)), "www.example.com");
        pair("future/tls.crt", "future/tls.key", NOW.plus(Duration.ofDays(5)), "www.example.com");
        pair("ended/public.crt", "ended/private.key", NOW.minus(Duration.ofDays(900)), "old.example.com");
        TestCertificate both = TestCertificate.of(NOW, "example.org");
        write("both.pem", both.key() + both.chain());
        write("README", "no certificate");
        write("rubbish.pem", "no certificate");
        try (HttpServer server = start(HttpLimits.DEFAULT)) {
            assertShown(server, "WWW.example.com", exact);
            assertShown(server, "photos.example.com", wildcard);
            assertShown(server, "old.example.com", wildcard);
            assertShown(server, "example.org", both);
            assertShown(server, "s3.example.com", first);
            assertShown(server, "my.photos.example.com", first);
            assertShown(server, "", first);
            assertThat(server.hostCertificatesExpire())
                    .containsOnlyKeys("a", "live/", "older", "future/", "ended/", "both")
                    .containsEntry("a", wildcard.identity().expires());
        }
    }

    @Test
    void theSharedCertificateYieldsToThoseOfTheOperator() throws Exception {
        TlsIdentity shared = shared("s3.example.org", "*.s3.example.org", "127.0.0.1");
        given.add(new HostCertificate(HostCertificate.SHARED, null, shared));
        try (HttpServer server = start(HttpLimits.DEFAULT)) {
            for (String host : List.of("", "s3.example.org", "photos.s3.example.org")) {
                assertThat(shown(server, host)).as(host).isEqualTo(TestTls.certificate(shared));
            }
            assertShown(server, "s3.example.com", first);

            TestCertificate own = pair("a.crt", "a.key", NOW, "*.example.org");
            server.lookAtCertificate();
            assertShown(server, "s3.example.org", own);

            given.set(0, new HostCertificate(HostCertificate.SHARED, null, shared("192.0.2.100")));
            server.lookAtCertificate();
            assertShown(server, "", first);
        }
    }

    @Test
    void aCertificateOfTheClusterYieldsToTheOperatorsDespiteItsLaterExpiry() throws Exception {
        given.add(new HostCertificate("issued", null, shared("store-1.example.org")));
        TestCertificate own = pair("a.crt", "a.key", NOW, "store-1.example.org");
        try (HttpServer server = start(HttpLimits.DEFAULT)) {
            assertShown(server, "store-1.example.org", own);
        }
    }

    @Test
    void theSharedNameAndEachAddressHaveTheirOwnCertificates() throws Exception {
        TlsIdentity name = shared("s3.example.org", "*.s3.example.org");
        TlsIdentity address = shared("127.0.0.1");
        given.add(new HostCertificate(HostCertificate.SHARED + " 10.0.0.1", null, shared("10.0.0.1")));
        given.add(new HostCertificate(HostCertificate.SHARED + " 127.0.0.1", null, address));
        given.add(new HostCertificate(HostCertificate.SHARED + " s3.example.org", null, name));
        try (HttpServer server = start(HttpLimits.DEFAULT)) {
            assertThat(shown(server, "photos.s3.example.org")).isEqualTo(TestTls.certificate(name));
            assertThat(shown(server, "")).isEqualTo(TestTls.certificate(address));
            assertThat(server.certificateFor("127.0.0.1")).get().isEqualTo(TestTls.certificate(address));
        }
    }

    private static TlsIdentity shared(String... hosts) throws Exception {
        byte[] pem = CertificateAuthority.make(new ClusterId(new UUID(1, 1)), NOW, new SecureRandom())
                .issueShared(List.of(hosts), NOW);
        return new TlsIdentity(pem, pem);
    }

    @Test
    void aPairThatIsHalfReplacedKeepsTheOldOne() throws Exception {
        TestCertificate old = pair("www.crt", "www.key", NOW, "www.example.com");
        TestCertificate next = TestCertificate.of(NOW, "www.example.com");
        try (HttpServer server = start(HttpLimits.DEFAULT)) {
            Files.delete(directory.resolve("www.crt"));
            server.lookAtCertificate();
            assertShown(server, "www.example.com", old);

            write("www.crt", next.chain());
            server.lookAtCertificate();
            assertShown(server, "www.example.com", old);

            write("www.key", next.key());
            write("www.crt", next.chain() + first.chain().substring(0, 100));
            server.lookAtCertificate();
            assertShown(server, "www.example.com", old);

            write("www.crt", next.chain());
            server.lookAtCertificate();
            assertShown(server, "www.example.com", next);

            Files.delete(directory.resolve("www.crt"));
            Files.delete(directory.resolve("www.key"));
            server.lookAtCertificate();
            assertShown(server, "www.example.com", first);
        }
    }

    @Test
    void aCertificateForOneNameIsTakenUpByItselfAndShownForNoOther() throws Exception {
        TestCertificate greedy = TestCertificate.of(NOW.plusSeconds(60), "www.example.com", "s3.example.com");
        try (HttpServer server = start(HttpLimits.DEFAULT)) {
            given.add(new HostCertificate("www", "www.example.com", greedy.identity()));
            await().untilAsserted(() -> assertShown(server, "www.example.com", greedy));
            assertShown(server, "s3.example.com", first);
        }
    }

    @Test
    void bothPortsServeAndShareTheLimitOfConnections() throws Exception {
        pair("www.crt", "www.key", NOW, "www.example.com");
        byte[] body = "x".repeat(1 << 20).getBytes(StandardCharsets.US_ASCII);
        try (HttpServer server = start(HttpLimits.DEFAULT.withMaxConnections(2));
                RawClient secure = new RawClient(connect(server, "www.example.com"));
                RawClient plain = plain(server)) {
            secure.send("PUT / HTTP/1.1\r\nHost: x\r\nContent-Length: " + body.length + "\r\n\r\n");
            assertThat(secure.send(body).read().body()).endsWith(body);
            assertThat(plain.get("/").status()).isEqualTo(200);
            RunningServer.occupy(server, secure, plain);
            try (RawClient third = plain(server)) {
                assertThat(third.get("/").status()).isEqualTo(503);
            }
        }
    }

    private static RawClient plain(HttpServer server) throws IOException {
        return new RawClient(new Socket(FREE.getAddress(), server.address().getPort()));
    }
}
