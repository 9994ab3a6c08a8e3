package io.coffer.gateway.core.http.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.coffer.common.io.BufferPool;
import io.coffer.common.io.PooledBuffer;
import io.coffer.gateway.core.http.ExchangeHandler;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.http.ResponseHead;
import io.coffer.gateway.core.http.ResponseSink;
import io.netty.channel.epoll.Epoll;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Long answers of a server that has more requests than event loops, so that their own threads send them. */
class DirectWritesTest {
    private static final int BUFFER_BYTES = 256 * 1024;
    private static final ResponseHead OK = new ResponseHead(200, Headers.EMPTY);
    private static final String GET = "GET / HTTP/1.1\r\nHost: x\r\n\r\n";

    private final BufferPool pool = BufferPool.tracing(BUFFER_BYTES, 16);
    private final AtomicBoolean shortOfMemory = new AtomicBoolean();
    private final List<RawClient> others = new ArrayList<>();
    private final CompletableFuture<Void> over = new CompletableFuture<>();
    private RunningServer server;

    @BeforeEach
    void needsEpoll() {
        assumeTrue(Epoll.isAvailable());
    }

    @AfterEach
    void everyBufferIsGivenBack() throws IOException {
        over.complete(null);
        for (RawClient other : others) {
            other.close();
        }
        if (server != null) {
            server.close();
        }
        await().ignoreException(IllegalStateException.class).untilAsserted(pool::requireNoneInUse);
    }

    private void serve(ExchangeHandler download) throws IOException {
        HttpLimits limits = TestLimits.withResponse(new HttpLimits.Response(512 * 1024, Duration.ofMillis(200), 1000));
        ExchangeHandler handler = exchange -> {
            if (exchange.head().path().equals("/other")) {
                over.join();
                Handlers.of(it -> Handlers.respond(it, 200, "")).handle(exchange);
            } else {
                download.handle(exchange);
            }
        };
        server = RunningServer.of(limits, handler, shortOfMemory::get);
        while (others.size() < Runtime.getRuntime().availableProcessors()) {
            others.add(server.connect().send("GET /other HTTP/1.1\r\nHost: x\r\n\r\n"));
        }
        await().until(() -> server.server().counters().requests.get() == others.size());
    }

    private PooledBuffer piece(byte[] bytes, int from, int length) throws IOException {
        try {
            PooledBuffer buffer = pool.acquire(Duration.ofSeconds(10));
            buffer.buffer().position(BUFFER_BYTES - length).put(BUFFER_BYTES - length, bytes, from, length);
            return buffer;
        } catch (InterruptedException e) {
            throw new IOException(e);
        }
    }

    /** Sends until that fails, and tells why. */
    private ExchangeHandler endless(CompletableFuture<IOException> failure, CompletableFuture<DirectWrites> direct) {
        byte[] bytes = new byte[BUFFER_BYTES];
        return exchange -> {
            try (ResponseSink sink = exchange.begin(OK, Long.MAX_VALUE)) {
                while (true) {
                    sink.write(piece(bytes, 0, bytes.length));
                    sink.awaitTaken(() -> 2 * BUFFER_BYTES);
                    DirectWrites open = ((HttpExchange) exchange).direct();
                    if (open != null) {
                        direct.complete(open);
                    }
                }
            } catch (IOException e) {
                failure.complete(e);
            }
        };
    }

    @Test
    void piecesOfAllKindsArriveInOrderAlsoBehindAnswersThatWereNotTakenYet() throws Exception {
        byte[] body = new byte[12 << 20];
        new SplittableRandom(1).nextBytes(body);
        AtomicInteger answers = new AtomicInteger();
        serve(Handlers.of(exchange -> {
            SplittableRandom random = new SplittableRandom(answers.get());
            try (ResponseSink sink = exchange.begin(OK, body.length)) {
                if (answers.getAndIncrement() % 2 == 1) {
                    sink.flush();
                }
                for (int at = 0; at < body.length; ) {
                    int kind = at == 0 ? 2 : random.nextInt(5);
                    int length = Math.min(body.length - at, random.nextInt(1, kind < 2 ? 20_000 : BUFFER_BYTES));
                    if (kind == 0) {
                        sink.write(ByteBuffer.wrap(body, at, length));
                    } else {
                        sink.write(piece(body, at, length));
                    }
                    at += length;
                }
                sink.finish();
            }
        }));
        try (RawClient client = server.connect()) {
            client.send(GET.repeat(6));
            for (int answer = 0; answer < 6; answer++) {
                assertThat(Arrays.mismatch(client.read().body(), body)).isEqualTo(-1);
            }
        }
        await().untilAsserted(() ->
                assertThat(server.server().counters().sent.sum()).isBetween(6L * body.length, 6L * body.length + 2000));
    }

    @Test
    void theFirstPieceDoesNotOvertakeAHeadThatWasFlushed() throws Exception {
        byte[] body = new byte[2 * ResponseSink.COPIED_BYTES];
        new SplittableRandom(2).nextBytes(body);
        serve(Handlers.of(exchange -> {
            try (ResponseSink sink = exchange.begin(OK, body.length)) {
                PooledBuffer ready = piece(body, 0, body.length);
                sink.flush();
                sink.write(ready);
                sink.finish();
            }
        }));
        try (RawClient client = server.connect()) {
            for (int answer = 0; answer < 100; answer++) {
                assertThat(Arrays.mismatch(client.send(GET).read().body(), body))
                        .isEqualTo(-1);
            }
        }
    }

    @Test
    void aClientThatStopsTakingHoldsOneBufferAtMostAndIsCutWhenMemoryIsShort() throws Exception {
        CompletableFuture<IOException> failure = new CompletableFuture<>();
        serve(endless(failure, new CompletableFuture<>()));
        try (RawClient client = server.connect()) {
            client.send(GET).readHead();
            client.socket().getInputStream().skipNBytes(4 << 20);
            // It holds none if the socket has left so little of the last piece that the rest was copied.
            await().during(Duration.ofMillis(500)).until(() -> pool.inUse() <= 1 && !failure.isDone());
            shortOfMemory.set(true);
            assertThat(failure.get(1, TimeUnit.MINUTES)).hasMessage("the client is gone");
            assertThatThrownBy(() -> client.socket().getInputStream().readAllBytes())
                    .hasMessageContaining("reset");
        }
    }

    @Test
    void nothingCanBeWrittenOnceTheConnectionHasEnded() throws Exception {
        CompletableFuture<IOException> failure = new CompletableFuture<>();
        CompletableFuture<DirectWrites> opened = new CompletableFuture<>();
        serve(endless(failure, opened));
        DirectWrites direct;
        try (RawClient client = server.connect()) {
            client.send(GET).readHead();
            client.socket().getInputStream().skipNBytes(4 << 20);
            direct = opened.get(1, TimeUnit.MINUTES);
        }
        assertThat(failure.get(1, TimeUnit.MINUTES)).hasMessage("the client is gone");
        await().untilAsserted(() -> assertThatThrownBy(() -> direct.write(ByteBuffer.allocateDirect(1)))
                .hasMessage("the connection is closed"));
    }
}
