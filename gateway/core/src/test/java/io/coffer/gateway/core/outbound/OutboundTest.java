package io.coffer.gateway.core.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coffer.common.io.RealFileSystem;
import io.coffer.common.suite.Fuzzer;
import io.coffer.gateway.core.outbound.ScriptedServer.Script;
import io.coffer.gateway.core.policy.IpRange;
import io.coffer.gateway.core.tls.TlsIdentity;
import java.io.IOException;
import java.io.InputStream;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ServerSocketFactory;
import javax.net.SocketFactory;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every address here is on loopback, and is that of a server which the test has started. */
class OutboundTest {
    private static final String OK = "HTTP/1.1 200 OK\r\nContent-Length: 5\r\nX-Kind: a\r\n\r\nhello";
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final String FORBIDDEN = "127.0.9.1";
    private static final String OPEN_TO_TENANTS = "127.0.8.1";

    private final Outbound outbound =
            Outbound.of(List.of(range("127.0.9.0/24")), List.of(range("127.0.8.0/24"), range(FORBIDDEN)));
    private final WebClient client = client(outbound.configured(), Trust.SYSTEM);

    private static IpRange range(String text) {
        return IpRange.parse(text).orElseThrow();
    }

    private static WebClient client(OutboundGuard guard, Trust trust) {
        return new WebClient(guard, trust, PATIENCE, 10);
    }

    @ParameterizedTest
    @ValueSource(strings = {FORBIDDEN, "[::ffff:127.0.9.1]", "[::ffff:7f00:901]", "2130708737"})
    void noSpellingOfAForbiddenAddressIsConnectedTo(String host) throws Exception {
        try (ScriptedServer server = new ScriptedServer(FORBIDDEN, OK)) {
            URI uri = URI.create("http://" + host + ":" + server.port() + "/");
            for (OutboundGuard guard : List.of(outbound.configured(), outbound.tenants())) {
                assertThatThrownBy(() -> client(guard, Trust.SYSTEM).get(uri, Map.of()))
                        .isInstanceOf(ForbiddenAddressException.class)
                        .hasMessageContaining("outbound.forbidden");
            }
            assertThat(server.connections).hasValue(0);
        }
    }

    @Test
    void theSocketsForLibrariesAreGuardedWhenTheyConnect() throws Exception {
        SocketFactory sockets = outbound.configured().sockets(PATIENCE);
        // A resolver may hand out a mapped address as an IPv6 address.
        InetAddress mapped = Inet6Address.getByAddress(
                "directory", new byte[] {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, -1, -1, 127, 0, 9, 1}, 0);
        try (ScriptedServer server = new ScriptedServer(FORBIDDEN, OK);
                Socket unconnected = sockets.createSocket()) {
            assertThatThrownBy(() -> unconnected.connect(new InetSocketAddress(mapped, server.port())))
                    .isInstanceOf(ForbiddenAddressException.class);
            assertThatThrownBy(() -> sockets.createSocket(FORBIDDEN, server.port()))
                    .isInstanceOf(ForbiddenAddressException.class);
            assertThat(server.connections).hasValue(0);
        }
    }

    @Test
    void tenantsReachLoopbackOnlyWhereTheOperatorAllowsIt() throws Exception {
        WebClient ofTenant = client(outbound.tenants(), Trust.SYSTEM);
        try (ScriptedServer closed = new ScriptedServer("127.0.0.1", OK);
                ScriptedServer open = new ScriptedServer(OPEN_TO_TENANTS, OK)) {
            assertThatThrownBy(() -> ofTenant.get(closed.uri("http", ""), Map.of()))
                    .isInstanceOf(ForbiddenAddressException.class)
                    .hasMessageContaining("outbound.allowed-for-tenants");
            assertThat(closed.connections).hasValue(0);
            assertThat(ofTenant.get(open.uri("http", ""), Map.of()).text()).isEqualTo("hello");
            assertThat(client.get(closed.uri("http", ""), Map.of()).text()).isEqualTo("hello");
        }
    }

    @Test
    void aRedirectIsNotFollowed() throws Exception {
        try (ScriptedServer target = new ScriptedServer("127.0.0.1", OK);
                ScriptedServer server = new ScriptedServer(
                        "127.0.0.1", "HTTP/1.1 302 Found\r\nLocation: " + target.uri("http", "/") + "\r\n\r\n")) {
            WebAnswer answer = client.get(server.uri("http", "/a%20b?c=d#e"), Map.of("Accept", "text/plain"));
            assertThat(answer.status()).isEqualTo(302);
            assertThat(answer.header("LOCATION")).isPresent();
            assertThat(target.connections).hasValue(0);
            assertThat(server.heads.getFirst())
                    .startsWith("GET /a%20b?c=d HTTP/1.1\r\nHost: 127.0.0.1:" + server.port() + "\r\n")
                    .contains("\r\nAccept: text/plain\r\n");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: Chunked\r\n\r\n4;x=y\r\n0123\r\n6\r\n456789\r\n0\r\n\r\n",
                "HTTP/1.1 103 Early Hints\r\nLink: a\r\n\r\nHTTP/1.1 200\r\ncontent-length:10\r\n\r\n0123456789",
                "HTTP/1.0 200 OK\n\n0123456789"
            })
    void everyFramingOfABodyIsRead(String answer) throws Exception {
        try (ScriptedServer server = new ScriptedServer("127.0.0.1", answer)) {
            assertThat(client.get(server.uri("http", "/"), Map.of()).text()).isEqualTo("0123456789");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n6\r\nsecret\r\n6\r\nsecret\r\n0\r\n\r\n",
                "HTTP/1.1 200 OK\r\nContent-Length: 12\r\n\r\nsecretsecret",
                "HTTP/1.1 200 OK\r\n\r\nsecretsecret",
                "HTTP/1.1 200 OK\r\nContent-Length: 7\r\n\r\nsecret",
                "HTTP/1.1 200 OK\r\nContent-Length: -1\r\n\r\nsecret",
                "HTTP/1.1 200 OK\r\nContent-Length: secret\r\n\r\n",
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: secret\r\n\r\n",
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\nsecret\r\n",
                "HTTP/1.1 200 OK\r\nsecret\r\n\r\n",
                "HTTP/1.1 200 OK\r\nA: secret\r\n",
                "SSH-2.0-secret\r\n"
            })
    void anAnswerThatIsTooLongOrBrokenFailsAndIsNotRepeated(String answer) throws Exception {
        try (ScriptedServer server = new ScriptedServer("127.0.0.1", answer)) {
            assertThatThrownBy(() -> client.get(server.uri("http", "/"), Map.of()))
                    .isInstanceOf(IOException.class)
                    .hasMessageStartingWith("the answer")
                    .hasMessageNotContaining("secret");
        }
    }

    @Test
    void oneLimitCoversAllHeadersInterimAnswersAndChunkLines() throws Exception {
        String filler = "a".repeat(40_000);
        String head = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\nA: " + filler + "\r\n" + "B: b\r\n".repeat(200)
                + "\r\n";
        assertThat(AnswerFuzzer.read(Fuzzer.bytes(head + "0\r\n\r\n"), 10).header("a"))
                .contains(filler);
        for (String answer : List.of(
                "HTTP/1.1 100 Continue\r\n\r\n".repeat(2000) + head + "0\r\n\r\n",
                head + "1;" + filler + "\r\na\r\n0\r\n\r\n",
                head + "0\r\nA: " + filler + "\r\n\r\n")) {
            assertThatThrownBy(() -> AnswerFuzzer.read(Fuzzer.bytes(answer), 10))
                    .hasMessage("the headers of the answer are longer than 65536 bytes");
        }
    }

    @Test
    void aServerThatNeverFinishesIsHungUpOn() throws Exception {
        AtomicBoolean hungUp = new AtomicBoolean();
        Script stalling = socket -> {
            Script.sending("HTTP/1.1 200 OK\r\n").answer(socket);
            hungUp.set(socket.getInputStream().read() < 0);
        };
        WebClient impatient = new WebClient(outbound.configured(), Trust.SYSTEM, Duration.ofSeconds(1), 10);
        try (ScriptedServer server = new ScriptedServer(ServerSocketFactory.getDefault(), "127.0.0.1", stalling)) {
            assertThatThrownBy(() -> impatient.get(server.uri("http", "/"), Map.of()))
                    .isInstanceOf(SocketTimeoutException.class);
            await().atMost(PATIENCE).until(() -> hungUp.get() || server.connections.get() == 0);
        }
    }

    @Test
    void aHeaderCannotSmuggleAnotherOne() throws Exception {
        try (ScriptedServer server = new ScriptedServer("127.0.0.1", OK)) {
            assertThatThrownBy(() -> client.get(server.uri("http", "/"), Map.of("Authorization", "secret\r\nX: y")))
                    .isInstanceOf(IOException.class)
                    .hasMessageNotContaining("secret");
            assertThat(server.connections).hasValue(0);
        }
    }

    @Test
    void aCertificateMustBeOfATrustedAuthorityAndForTheHost(@TempDir Path directory) throws Exception {
        TlsIdentity.loadOrMake(RealFileSystem.at(directory.toString()), List.of(OPEN_TO_TENANTS), Instant.now());
        WebClient trusting = client(
                outbound.configured(),
                Trust.ofFile(directory.resolve(TlsIdentity.CERTIFICATE_FILE).toString()));
        ServerSocketFactory tls = serverSockets(directory);
        try (ScriptedServer named = new ScriptedServer(tls, OPEN_TO_TENANTS, Script.sending(OK));
                ScriptedServer other = new ScriptedServer(tls, "127.0.8.2", Script.sending(OK))) {
            assertThat(trusting.get(named.uri("https", "/"), Map.of()).text()).isEqualTo("hello");
            assertThatThrownBy(() -> trusting.get(other.uri("https", "/"), Map.of()))
                    .isInstanceOf(SSLHandshakeException.class);
            assertThatThrownBy(() -> client.get(named.uri("https", "/"), Map.of()))
                    .isInstanceOf(SSLHandshakeException.class);
        }
    }

    @Test
    void aPinnedCertificateNeedsNoNameAndAdmitsNoOther(@TempDir Path own, @TempDir Path foreign) throws Exception {
        TlsIdentity.loadOrMake(RealFileSystem.at(own.toString()), List.of("s3.example.org"), Instant.now());
        TlsIdentity.loadOrMake(RealFileSystem.at(foreign.toString()), List.of(OPEN_TO_TENANTS), Instant.now());
        WebClient pinning = client(
                outbound.configured(), Trust.ofServer(Files.readAllBytes(own.resolve(TlsIdentity.CERTIFICATE_FILE))));
        try (ScriptedServer known = new ScriptedServer(serverSockets(own), OPEN_TO_TENANTS, Script.sending(OK));
                ScriptedServer other =
                        new ScriptedServer(serverSockets(foreign), OPEN_TO_TENANTS, Script.sending(OK))) {
            assertThat(pinning.get(known.uri("https", "/"), Map.of()).text()).isEqualTo("hello");
            assertThatThrownBy(() -> pinning.get(other.uri("https", "/"), Map.of()))
                    .isInstanceOf(SSLHandshakeException.class);
        }
    }

    static ServerSocketFactory serverSockets(Path directory) throws Exception {
        byte[] key = Base64.getMimeDecoder()
                .decode(Files.readString(directory.resolve(TlsIdentity.KEY_FILE))
                        .replaceAll("-----[A-Z ]+-----", ""));
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        try (InputStream pem = Files.newInputStream(directory.resolve(TlsIdentity.CERTIFICATE_FILE))) {
            Certificate[] chain = {CertificateFactory.getInstance("X.509").generateCertificate(pem)};
            KeyFactory keys = KeyFactory.getInstance(chain[0].getPublicKey().getAlgorithm());
            store.setKeyEntry("server", keys.generatePrivate(new PKCS8EncodedKeySpec(key)), new char[0], chain);
        }
        KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(store, new char[0]);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), null, null);
        return context.getServerSocketFactory();
    }
}
