package io.coffer.gateway.core.http.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.io.BufferPool;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.PooledBuffer;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.net.Transport;
import io.coffer.gateway.core.http.ExchangeHandler;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.http.ResponseHead;
import io.coffer.gateway.core.http.ResponseSink;
import io.coffer.gateway.core.tls.TestTls;
import io.coffer.gateway.core.tls.TlsIdentity;
import io.coffer.gateway.core.tls.TlsSource;
import io.netty.util.ReferenceCountUtil;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HttpTlsTest {
    private static final List<String> HOSTS = List.of("localhost", "127.0.0.1", "::1");

    @TempDir
    Path directory;

    private FileSystem files() {
        return RealFileSystem.at(directory);
    }

    private TlsIdentity identity() throws IOException {
        return TlsIdentity.loadOrMake(files(), HOSTS, Instant.now());
    }

    private X509Certificate certificate() throws Exception {
        byte[] pem = files().readSmall(TlsIdentity.CERTIFICATE_FILE, 1 << 20);
        return (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(pem));
    }

    /** A client that trusts the self-made certificate alone, and checks the host's name. */
    private RawClient connect(RunningServer server, String... protocols) throws Exception {
        KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
        trusted.load(null);
        trusted.setCertificateEntry("server", certificate());
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket("localhost", server.port());
        var parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        if (protocols.length > 0) {
            socket.setEnabledProtocols(protocols);
        }
        return new RawClient(socket);
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void requestsAreServedOverTls(String protocol) throws Exception {
        ExchangeHandler handler = Handlers.of(exchange -> {
            byte[] body = Handlers.readAll(exchange.body());
            exchange.respond(
                    new ResponseHead(
                            200,
                            Headers.of(
                                    "X-Secure",
                                    Boolean.toString(exchange.peer().tls() != null),
                                    "X-Tls",
                                    String.valueOf(exchange.peer().tls()))),
                    ByteBuffer.wrap(body));
        });
        byte[] body = new byte[1 << 20];
        new java.util.Random(1).nextBytes(body);
        try (RunningServer server =
                        RunningServer.of(HttpLimits.DEFAULT, Optional.of(identity()), handler, Transport.best());
                RawClient client = connect(server, protocol)) {
            for (int i = 0; i < 3; i++) {
                RawClient.Response response = client.send(
                                "PUT / HTTP/1.1\r\nHost: x\r\nContent-Length: " + body.length + "\r\n\r\n")
                        .send(body)
                        .read();
                assertThat(response.header("x-secure")).isEqualTo("true");
                assertThat("TLSv" + response.header("x-tls")).isEqualTo(protocol);
                assertThat(response.body()).isEqualTo(body);
            }
            assertThat(((SSLSocket) client.socket()).getSession().getProtocol()).isEqualTo(protocol);
        }
    }

    /** The certificate that the server presents to a client that trusts any. */
    private static X509Certificate shown(RunningServer server) throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {new Trusting()}, null);
        try (SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket("localhost", server.port())) {
            socket.startHandshake();
            return (X509Certificate) socket.getSession().getPeerCertificates()[0];
        }
    }

    private static final class Trusting extends X509ExtendedTrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }

    @Test
    void aRenewedCertificateIsShownWithoutARestart() throws Exception {
        identity();
        X509Certificate first = certificate();
        Instant later = Instant.now().plus(Duration.ofDays(10));
        FileSystem next = files().subdirectory("next");
        TlsIdentity.loadOrMake(next, HOSTS, later);
        TlsSource source = () -> TlsIdentity.load(files(), TlsIdentity.CERTIFICATE_FILE, TlsIdentity.KEY_FILE);
        try (RunningServer running =
                        RunningServer.of(HttpLimits.DEFAULT, Optional.of(source), Handlers.ECHO, Transport.best());
                RawClient client = connect(running)) {
            HttpServer server = running.server();
            assertThat(client.get("/").status()).isEqualTo(200);
            assertThat(server.certificateExpires()).contains(first.getNotAfter().toInstant());

            files().replace(TlsIdentity.CERTIFICATE_FILE, next.readSmall(TlsIdentity.CERTIFICATE_FILE, 1 << 20));
            server.lookAtCertificate();
            assertThat(shown(running)).as("its key isn't there yet").isEqualTo(first);

            files().replace(TlsIdentity.KEY_FILE, next.readSmall(TlsIdentity.KEY_FILE, 1 << 20));
            server.lookAtCertificate();
            assertThat(shown(running)).isEqualTo(certificate()).isNotEqualTo(first);
            assertThat(server.certificateExpires())
                    .contains(certificate().getNotAfter().toInstant());
            assertThat(client.get("/").status())
                    .as("on the connection from before")
                    .isEqualTo(200);
        }
    }

    @Test
    void aSelfMadeCertificateIsRenewedBeforeItEnds() throws Exception {
        Instant now = Instant.now();
        TlsIdentity first = TlsIdentity.loadOrMake(files(), HOSTS, now);
        assertThat(TlsIdentity.loadOrMake(files(), HOSTS, now.plus(Duration.ofDays(700))))
                .isEqualTo(first);
        Instant late = now.plus(Duration.ofDays(800));
        TlsIdentity second = TlsIdentity.loadOrMake(files(), HOSTS, late);
        assertThat(second).isNotEqualTo(first);
        assertThat(second.expires()).isAfter(late.plus(Duration.ofDays(800)));
        assertThat(TlsIdentity.loadOrMake(files(), HOSTS, late)).isEqualTo(second);
    }

    @Test
    void aSwitchReplacesASelfMadeCertificateOnceEvenIfItsTimeIsAhead() throws Exception {
        TlsIdentity first = identity();
        assertThat(first.madeSince(Instant.EPOCH, files(), HOSTS)).isEqualTo(first);

        Instant switched = Instant.now().plus(Duration.ofMinutes(5));
        TlsIdentity second = first.madeSince(switched, files(), HOSTS);
        assertThat(second).isNotEqualTo(first).isEqualTo(identity());
        assertThat(first.madeSince(switched, files(), HOSTS)).isEqualTo(second);
        assertThat(second.madeSince(switched, files(), HOSTS)).isEqualTo(second);
    }

    /** A server may end when it has replaced the key, and not yet the certificate. */
    @Test
    void aSelfMadeCertificateOfAnotherKeyIsMadeAnew() throws Exception {
        FileSystem other = files().subdirectory("other");
        TlsIdentity.loadOrMake(other, HOSTS, Instant.now());
        identity();
        files().replace(TlsIdentity.KEY_FILE, other.readSmall(TlsIdentity.KEY_FILE, 1 << 20));
        ReferenceCountUtil.release(TestTls.serverContext(identity()));
        assertThat(identity()).isEqualTo(identity());
    }

    @Test
    void pooledBuffersAreSentOverTls() throws Exception {
        BufferPool pool = BufferPool.tracing(256 * 1024, 8);
        ExchangeHandler handler = Handlers.of(exchange -> {
            try (ResponseSink sink = exchange.begin(new ResponseHead(200, Headers.EMPTY), 40L * 256 * 1024)) {
                for (int i = 0; i < 40; i++) {
                    PooledBuffer buffer = pool.acquire(Duration.ofSeconds(10));
                    buffer.buffer().put(0, (byte) i);
                    sink.write(buffer);
                }
                sink.finish();
            } catch (InterruptedException e) {
                throw new IOException(e);
            }
        });
        try (RunningServer server =
                        RunningServer.of(HttpLimits.DEFAULT, Optional.of(identity()), handler, Transport.best());
                RawClient client = connect(server)) {
            byte[] body = client.get("/").body();
            for (int i = 0; i < 40; i++) {
                assertThat(body[i * 256 * 1024]).isEqualTo((byte) i);
            }
        }
        pool.requireNoneInUse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aClientThatPausesHoldsNoBufferAndLaterGetsEveryByte(boolean secure) throws Exception {
        byte[] body = new byte[24 << 20];
        new SplittableRandom(1).nextBytes(body);
        BufferPool pool = BufferPool.tracing(256 << 10, 8);
        CompletableFuture<Integer> heldInThePause = new CompletableFuture<>();
        ExchangeHandler handler = Handlers.of(exchange -> {
            try (ResponseSink sink = exchange.begin(new ResponseHead(200, Headers.EMPTY), body.length)) {
                for (int at = 0; at < body.length; ) {
                    int length = Math.min(pool.bufferBytes(), body.length - at);
                    PooledBuffer buffer = pool.tryAcquire().orElseThrow();
                    buffer.buffer().put(body, at, length).flip();
                    int unsent = sink.offer(buffer);
                    at += length - unsent;
                    if (unsent > 0) {
                        heldInThePause.complete(pool.inUse());
                        sink.awaitTaken(() -> 0);
                    }
                }
                sink.finish();
            }
        });
        Optional<TlsIdentity> tls = secure ? Optional.of(identity()) : Optional.empty();
        try (RunningServer server = RunningServer.of(HttpLimits.DEFAULT, tls, handler, Transport.best());
                RawClient client = secure ? connect(server) : server.connect()) {
            client.send("GET / HTTP/1.1\r\nHost: x\r\n\r\n");

            assertThat(heldInThePause.get(1, TimeUnit.MINUTES)).isZero();

            assertThat(Arrays.mismatch(client.read().body(), body)).isEqualTo(-1);
        }
        pool.requireNoneInUse();
    }

    @Test
    void aRefusedUploadIsAnsweredOverTls() throws Exception {
        try (RunningServer server =
                        RunningServer.of(HttpLimits.DEFAULT, Optional.of(identity()), Handlers.DEAF, Transport.best());
                RawClient client = connect(server)) {
            byte[] body = new byte[16 << 20];
            client.send("PUT / HTTP/1.1\r\nHost: x\r\nContent-Length: " + body.length + "\r\n\r\n")
                    .send(body);
            assertThat(client.read().status()).isEqualTo(403);
            assertThat(client.atEnd()).isTrue();
        }
    }

    @Test
    void oldProtocolsAreRefused() throws Exception {
        try (RunningServer server =
                RunningServer.of(HttpLimits.DEFAULT, Optional.of(identity()), Handlers.ECHO, Transport.best())) {
            assertThatThrownBy(() -> {
                        try (RawClient client = connect(server, "TLSv1.1")) {
                            client.get("/");
                        }
                    })
                    .isInstanceOf(IOException.class);
        }
    }

    @Test
    void theMadeCertificateIsKept() throws Exception {
        identity();
        X509Certificate first = certificate();
        identity();
        assertThat(certificate()).isEqualTo(first);
        assertThat(first.getSubjectAlternativeNames()).hasSize(HOSTS.size());
        first.checkValidity();
    }

    /** Load balancers have both in one file, in any order. */
    @Test
    void theKeyMayStandBeforeTheCertificateInOneFile() throws Exception {
        identity();
        ByteArrayOutputStream both = new ByteArrayOutputStream();
        both.write(files().readSmall(TlsIdentity.KEY_FILE, 1 << 20));
        both.write(files().readSmall(TlsIdentity.CERTIFICATE_FILE, 1 << 20));
        files().replace("both.pem", both.toByteArray());
        TlsIdentity identity = TlsIdentity.load(files(), "both.pem", "both.pem");
        try (RunningServer server =
                        RunningServer.of(HttpLimits.DEFAULT, Optional.of(identity), Handlers.ECHO, Transport.best());
                RawClient client = connect(server)) {
            assertThat(client.get("/").status()).isEqualTo(200);
        }
    }

    @Test
    void whatIsNoCertificateIsSaid() throws Exception {
        TlsIdentity rubbish = new TlsIdentity(new byte[] {'x'}, new byte[] {'y'});
        assertThatThrownBy(() ->
                        RunningServer.of(HttpLimits.DEFAULT, Optional.of(rubbish), Handlers.ECHO, Transport.best()))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("no usable certificate and key");
    }
}
