package io.coffer.gateway.core.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.suite.Suite;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ServerSocketFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;

/** No failure on the way may pass for an answer of the store. Every connection is to a server that the test has started. */
class StoreConnectionsTest {
    private static final String HOST = "127.0.0.1";

    private static HttpExecuteResponse send(StoreConnections connections, SdkHttpMethod method, URI uri)
            throws IOException {
        return connections
                .prepareRequest(HttpExecuteRequest.builder()
                        .request(
                                SdkHttpRequest.builder().method(method).uri(uri).build())
                        .build())
                .call();
    }

    private static StoreConnections through(ScriptedServer proxy) {
        HttpProxy via = new HttpProxy(proxy.uri("http", "").toString(), "", "", List.of());
        return new StoreConnections(Outbound.of(List.of(), List.of(), via).configured(), Trust.SYSTEM);
    }

    private static String empty(int status, String type) {
        return "HTTP/1.1 " + status + " No\r\nContent-Type: " + type
                + "\r\nContent-Length: 0\r\nConnection: close\r\n\r\n";
    }

    /** An adoption would take a 404 for the deletion of an object. */
    @ParameterizedTest
    @CsvSource({"https,404,text/plain", "https,403,text/plain", "https,405,text/html", "http,404,text/html"})
    void theAnswerOfAProxyIsNotThatOfTheStore(String scheme, int status, String type) throws Exception {
        try (ScriptedServer proxy = new ScriptedServer(HOST, empty(status, type));
                StoreConnections connections = through(proxy)) {
            assertThatThrownBy(() -> send(connections, SdkHttpMethod.HEAD, proxy.uri(scheme, "/bucket/key")))
                    .hasMessageContaining("the HTTP proxy answers with status " + status);
        }
    }

    @Test
    void aForwardedErrorOfTheStoreIsItsAnswer() throws Exception {
        try (ScriptedServer proxy = new ScriptedServer(HOST, empty(404, "application/xml"));
                StoreConnections connections = through(proxy)) {
            assertThat(send(connections, SdkHttpMethod.HEAD, proxy.uri("http", "/bucket/key"))
                            .httpResponse()
                            .statusCode())
                    .isEqualTo(404);
        }
    }

    /** Each piece costs at least one TLS record and one system call. */
    @Test
    void aBodyIsSentInLargePiecesUpToItsLength() throws Exception {
        int length = 1_000_003;
        byte[] bytes = new byte[length + 100];
        new Random(1).nextBytes(bytes);
        AtomicInteger pieces = new AtomicInteger();
        ByteArrayInputStream body = new ByteArrayInputStream(bytes) {
            @Override
            public synchronized int read(byte[] into, int offset, int most) {
                pieces.incrementAndGet();
                return super.read(into, offset, most);
            }
        };
        AtomicReference<byte[]> received = new AtomicReference<>(new byte[0]);
        try (ScriptedServer server = new ScriptedServer(ServerSocketFactory.getDefault(), HOST, client -> {
                    received.set(client.getInputStream().readNBytes(length));
                    ScriptedServer.Script.sending(empty(200, "text/plain")).answer(client);
                });
                StoreConnections connections = new StoreConnections(Outbound.DEFAULT.configured(), Trust.SYSTEM)) {
            HttpExecuteResponse response = connections
                    .prepareRequest(HttpExecuteRequest.builder()
                            .request(SdkHttpRequest.builder()
                                    .method(SdkHttpMethod.PUT)
                                    .uri(server.uri("http", "/bucket/key"))
                                    .putHeader("Content-Length", Integer.toString(length))
                                    .build())
                            .contentStreamProvider(() -> body)
                            .build())
                    .call();
            assertThat(response.httpResponse().statusCode()).isEqualTo(200);
        }
        assertThat(Arrays.mismatch(received.get(), Arrays.copyOf(bytes, length)))
                .isEqualTo(-1);
        assertThat(body.available()).isEqualTo(100);
        assertThat(pieces).hasValueLessThan(length / (32 << 10));
    }

    @Tag(Suite.COUNTERPARTS)
    @ParameterizedTest
    @ValueSource(strings = {"Content-Length: 9\r\n\r\nhello", "Transfer-Encoding: chunked\r\n\r\n5\r\nhello\r\n"})
    void aTruncatedBodyFailsAndNeitherItNorAnAbortedOneKeepsItsConnection(String rest) throws Exception {
        try (ScriptedServer server = new ScriptedServer(HOST, "HTTP/1.1 200 OK\r\n" + rest);
                StoreConnections connections = new StoreConnections(Outbound.DEFAULT.configured(), Trust.SYSTEM)) {
            URI uri = server.uri("http", "/bucket/key");
            for (int i = 0; i <= S3Clients.MAX_CONNECTIONS; i++) {
                send(connections, SdkHttpMethod.GET, uri)
                        .responseBody()
                        .orElseThrow()
                        .abort();
                assertThatThrownBy(send(connections, SdkHttpMethod.GET, uri)
                                .responseBody()
                                .orElseThrow()::readAllBytes)
                        .isInstanceOf(IOException.class);
            }
        }
    }
}
