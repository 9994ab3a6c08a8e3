package io.coffer.deploy.share;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.coffer.gateway.api.files.FileException;
import io.coffer.gateway.api.files.Folders;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The life of a user's session, against a stand-in of the store. Its listings name the token of their request. */
final class UserSessionsTest {
    private final HttpServer store = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final AtomicLong nanos = new AtomicLong();
    private final AtomicInteger requests = new AtomicInteger();
    private final Folders folders;
    private volatile String refusal = "";
    private volatile String ended = "";

    UserSessionsTest() throws IOException {
        store.createContext("/", this::answer);
        store.start();
        String endpoint = "http://127.0.0.1:" + store.getAddress().getPort();
        folders = new ShareConfig(
                        endpoint,
                        "us-east-1",
                        "",
                        "office",
                        "",
                        "KEY",
                        "secret",
                        false,
                        List.of(),
                        List.of(),
                        1,
                        Optional.of("A.ORG"))
                .views("team", new Domain("A.ORG", "A", "FILES", "S-1-5-21-1-2-3"), nanos::get)
                .apply(1_000_001_104)
                .orElseThrow()
                .folders();
    }

    @AfterEach
    void stop() {
        store.stop(0);
    }

    @Test
    void aSessionIsRenewedOutlastsAnOutageAndEndsWithARefusal() {
        assertThat(List.of(tokenAfter(Duration.ZERO), tokenAfter(UserSessions.PAUSE)))
                .containsOnly("token1");
        assertThat(tokenAfter(UserSessions.RENEWAL)).isEqualTo("token2");
        ended = "token2";
        assertThat(tokenAfter(Duration.ZERO)).isEqualTo("token3");

        refusal = "IDPCommunicationError";
        assertThat(tokenAfter(UserSessions.RENEWAL)).isEqualTo("token3");
        refusal = "AccessDenied";
        assertThat(tokenAfter(UserSessions.PAUSE)).isEqualTo("DENIED");
        refusal = "";
        assertThat(tokenAfter(Duration.ZERO)).isEqualTo("DENIED");
        assertThat(tokenAfter(UserSessions.PAUSE)).isEqualTo("token6");
    }

    private String tokenAfter(Duration time) {
        nanos.addAndGet(time.toNanos());
        try {
            return String.valueOf(folders.list("", null).next());
        } catch (FileException e) {
            return e.reason().name();
        }
    }

    private void answer(HttpExchange exchange) throws IOException {
        String token = exchange.getRequestHeaders().getFirst("X-Amz-Security-Token");
        String error = token == null ? refusal : token.equals(ended) ? "InvalidToken" : "";
        String xml = token == null
                ? "<AccessKeyId>k</AccessKeyId><SecretAccessKey>s</SecretAccessKey><SessionToken>token"
                        + requests.incrementAndGet() + "</SessionToken>"
                : "<ListBucketResult><NextContinuationToken>" + token + "</NextContinuationToken></ListBucketResult>";
        byte[] body =
                (error.isEmpty() ? xml : "<Error><Code>" + error + "</Code></Error>").getBytes(StandardCharsets.UTF_8);
        try (exchange) {
            exchange.sendResponseHeaders(error.isEmpty() ? 200 : 400, body.length);
            exchange.getResponseBody().write(body);
        }
    }
}
