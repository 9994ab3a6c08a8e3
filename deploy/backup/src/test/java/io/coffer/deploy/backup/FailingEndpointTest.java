package io.coffer.deploy.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.coffer.common.backup.BackupException;
import io.coffer.common.io.NoSpaceException;
import io.coffer.gateway.core.outbound.Trust;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the handling of an endpoint that fails intermittently. */
final class FailingEndpointTest {
    private static final int HANG_UP = -1;

    /** Statuses of the next answers, with the code of an error; after them all is well. */
    private final Deque<String> answers = new ArrayDeque<>();

    private final List<String> requests = new ArrayList<>();
    private HttpServer server;
    private S3Target target;

    @BeforeEach
    void start() throws Exception {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
        URI endpoint = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        target = new S3Target(
                S3Location.parse("s3://b/p", endpoint, "us-east-1", "key", "secret", Trust.SYSTEM),
                Duration.ofMillis(1),
                1000);
    }

    private synchronized void answer(HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readAllBytes();
        requests.add(exchange.getRequestMethod() + ' ' + exchange.getRequestURI() + ' ' + body.length);
        String[] next =
                answers.isEmpty() ? new String[] {"200"} : answers.remove().split(" ");
        int status = Integer.parseInt(next[0]);
        if (status != HANG_UP) {
            byte[] answer = next.length == 1
                    ? new byte[0]
                    : ("<Error><Code>" + next[1] + "</Code><Message>so it is</Message></Error>")
                            .getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(status, answer.length == 0 ? -1 : answer.length);
            exchange.getResponseBody().write(answer);
        }
        exchange.close();
    }

    @AfterEach
    void stop() {
        target.close();
        server.stop(0);
    }

    @Test
    void whatMayPassIsTriedAgain() throws Exception {
        target.put("first", new byte[1]);
        requests.clear();
        answers.addAll(List.of("503 SlowDown", "500", "-1", "400 BadDigest", "429", "502"));
        target.put("a", new byte[10]);
        assertThat(requests).hasSize(7).containsOnly("PUT /b/p/a 10");
    }

    @Test
    void itIsGivenUpInTheEnd() throws Exception {
        for (int i = 0; i < 20; i++) {
            answers.add("503 SlowDown");
        }
        assertThatThrownBy(() -> target.put("a", new byte[10]))
                .isInstanceOf(BackupException.class)
                .hasMessageStartingWith("s3://b/p at http://127.0.0.1:")
                .hasMessageEndingWith(" answered 503 SlowDown: so it is");
        assertThat(requests).hasSize(8);
    }

    @Test
    void anErrorThatStaysIsntTriedAgain() throws Exception {
        answers.addAll(List.of("403 AccessDenied", "507 XMinioStorageFull"));
        assertThatThrownBy(() -> target.put("a", new byte[10])).hasMessageEndingWith("403 AccessDenied: so it is");
        assertThatThrownBy(() -> target.put("a", new byte[10])).isInstanceOf(NoSpaceException.class);
        assertThat(requests).hasSize(2);
    }

    @Test
    void anInterruptEndsARequestThatGetsNoAnswer() throws Exception {
        CountDownLatch arrived = new CountDownLatch(1);
        server.createContext("/b/p/silent", _ -> arrived.countDown());
        FutureTask<byte[]> get = new FutureTask<>(() -> target.get("silent"));
        Thread caller = Thread.ofPlatform().start(get);
        arrived.await();
        caller.interrupt();
        assertThatThrownBy(() -> get.get(10, TimeUnit.SECONDS)).hasCauseInstanceOf(InterruptedIOException.class);
    }

    @Test
    void nobodyWaitsLongWhereNothingEverAnswered() {
        answers.addAll(List.of("-1", "-1", "-1", "-1"));
        assertThatThrownBy(() -> target.put("a", new byte[1]))
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith("can't reach s3://b/p at http://127.0.0.1:");
        assertThat(requests).hasSize(3);
    }
}
