package io.coffer.it.event;

import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A webhook on loopback that keeps the messages which it acknowledges. */
public final class Webhook implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofMinutes(2);

    private final HttpServer server;
    private final Queue<Received> received = new ConcurrentLinkedQueue<>();
    private volatile int status = 200;
    private boolean picksNext;
    private boolean refusesPicked;

    /** The event that was refused and is not acknowledged yet. It holds its place among the messages. */
    private volatile String picked = "";

    record Received(Headers headers, String body) {
        JsonNode json() {
            return JsonMapper.shared().readTree(body);
        }
    }

    public Webhook() throws IOException {
        this(InetAddress.getLoopbackAddress());
    }

    public Webhook(InetAddress address) throws IOException {
        this(new InetSocketAddress(address, 0));
    }

    public Webhook(InetSocketAddress address) throws IOException {
        server = HttpServer.create(address, 128);
        server.createContext("/", exchange -> {
            try (exchange) {
                String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(receive(new Received(exchange.getRequestHeaders(), body)), -1);
            }
        });
        server.start();
    }

    private synchronized int receive(Received message) {
        if (status != 200) {
            return status;
        }
        if (picksNext
                && picked.isEmpty()
                && message.json().has("Records")
                && received.stream().noneMatch(one -> one.body().equals(message.body()))) {
            picksNext = false;
            picked = message.body();
            received.add(message);
        }
        if (message.body().equals(picked)) {
            if (refusesPicked) {
                return 422;
            }
            picked = "";
        }
        received.add(message);
        return 200;
    }

    /** Refuses the next event each time it comes, until {@link #refuseNone}. Once acknowledged, it has the place of its first arrival. */
    public synchronized void refuseNextEvent() {
        picksNext = true;
        refusesPicked = true;
    }

    public synchronized void refuseNone() {
        picksNext = false;
        refusesPicked = false;
    }

    public String url() {
        return "http://" + server.getAddress().getAddress().getHostAddress() + ":"
                + server.getAddress().getPort() + "/hidden-path";
    }

    public void answer(int newStatus) {
        status = newStatus;
    }

    public synchronized void forget() {
        picked = "";
        received.clear();
    }

    List<Received> received() {
        return received.stream()
                .filter(message -> !message.body().equals(picked))
                .toList();
    }

    public List<String> bodies() {
        return received().stream().map(Received::body).toList();
    }

    /** The records in the order of their first arrival. */
    public List<JsonNode> records() {
        return received().stream()
                .flatMap(message -> message.json().path("Records").valueStream())
                .distinct()
                .toList();
    }

    /** Each event as its name and its key. */
    public List<String> events() {
        return records().stream()
                .map(record -> record.path("eventName").asString() + " "
                        + record.at("/s3/object/key").asString())
                .toList();
    }

    public List<String> awaitEvents(int count) {
        return await().atMost(PATIENCE).until(this::events, events -> events.size() >= count);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
