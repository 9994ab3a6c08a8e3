package io.coffer.it.model;

import io.coffer.it.store.RawRequest;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A store as its users see it: a single node or a cluster. Each request goes to any host that is ready, with the root key. */
final class Site implements AutoCloseable {
    /** The status of a request that got no answer. */
    static final int NO_ANSWER = 599;

    /** The words of S3, and those of STS. */
    private static final Pattern SKEWED = Pattern.compile("RequestTimeTooSkewed|Signature expired");

    private static final Pattern ENDED_KEY = Pattern.compile("InvalidAccessKeyId|of this request has ended");

    final String name;
    final List<Host> hosts = new ArrayList<>();
    private final SteppedClock clock;

    /** Whether objects for which the client has asked for no encryption may have none. */
    volatile boolean mayHavePlaintext;

    /** The remote tiers of such a site keep their plaintext. */
    volatile boolean wasUpgraded;

    private volatile RootKey rootKey = RootKey.FIRST;

    /** The root key of a renewal that is under way. */
    private volatile @Nullable RootKey expected;

    Site(String name, SteppedClock clock) {
        this.name = name;
        this.clock = clock;
    }

    RootKey rootKey() {
        return rootKey;
    }

    /** The requests change to this key when the present one is refused. */
    void expect(RootKey key) {
        expected = key;
    }

    /** Call it while no request and no fault is under way. From then on, no refusal of the root key is excused. */
    void completeKeyChange() {
        RootKey key = Objects.requireNonNull(expected);
        signWith(key);
        hosts.forEach(host -> host.startWith(key));
        expected = null;
    }

    private synchronized void signWith(RootKey key) {
        if (!key.equals(rootKey)) {
            hosts.forEach(host -> host.signWith(key));
            rootKey = key;
        }
    }

    /** While the root key changes, its refusal counts as a passing failure. The answer to a HEAD does not tell its cause. */
    private RawResponse excuseKeyChange(RawResponse answer) {
        RootKey next = expected;
        if (next == null || answer.status() != 403) {
            return answer;
        }
        boolean hasEnded = ENDED_KEY.matcher(answer.text()).find();
        if (hasEnded) {
            signWith(next);
        }
        return hasEnded || answer.body().length == 0 ? new RawResponse(NO_ANSWER, List.of(), answer.body()) : answer;
    }

    boolean isChangingKey() {
        return expected != null;
    }

    boolean isCluster() {
        return hosts.size() > 1;
    }

    /** Waits if no host is ready. */
    Host anyHost() {
        List<Host> ready = new ArrayList<>();
        Waits.until(
                "a host of " + name + " is ready",
                () -> ready.addAll(hosts.stream().filter(Host::isReady).toList()));
        return ready.get(ThreadLocalRandom.current().nextInt(ready.size()));
    }

    /** Sends an S3 request once. The headers are pairs of a name and a value. */
    RawResponse send(String method, String target, byte[] body, List<String> headers) {
        RawRequest request = anyHost().root.request(method, target).body(body).payloadHash("UNSIGNED-PAYLOAD");
        if (body.length > 0 || headers.contains("x-amz-object-lock-mode")) {
            request.header("Content-MD5", md5(body));
        }
        for (int i = 0; i < headers.size(); i += 2) {
            request.header(headers.get(i), headers.get(i + 1));
        }
        return excuseKeyChange(send(request));
    }

    RawResponse send(String method, String target, String document, String... headers) {
        return send(method, target, document.getBytes(StandardCharsets.UTF_8), List.of(headers));
    }

    RawResponse send(RawRequest request) {
        try {
            return request.clockError(clock.ahead()).send();
        } catch (UncheckedIOException e) {
            return noAnswer(e.getCause());
        }
    }

    static RawResponse noAnswer(Exception cause) {
        return new RawResponse(NO_ANSWER, List.of(), cause.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Repeats an S3 request until it has an answer that is no passing failure. */
    RawResponse insist(String method, String target, String document, String... headers) {
        return insist(method + " " + target, () -> send(method, target, document, headers));
    }

    /** The same for a request that must succeed. */
    RawResponse s3(String method, String target, String document, String... headers) {
        return succeeded(method + " " + target, insist(method, target, document, headers));
    }

    /** Repeats a request with another key, as the admin API has returned it. Paths below /v1/ go to the admin API. */
    RawResponse insistAs(JsonNode with, String method, String target, String body, String... headers) {
        return insist(method + " " + target, () -> {
            Store root = anyHost().root;
            try (Store own = new Store(
                    root.endpoint(),
                    root.adminEndpoint(),
                    with.path("accessKey").asString(),
                    with.path("secretKey").asString())) {
                RawRequest request =
                        target.startsWith("/v1/") ? own.admin(method, target) : own.request(method, target);
                if (!body.isEmpty()) {
                    request.body(body).header("Content-MD5", md5(body.getBytes(StandardCharsets.UTF_8)));
                }
                for (int i = 0; i < headers.length; i += 2) {
                    request.header(headers[i], headers[i + 1]);
                }
                return send(request);
            }
        });
    }

    /** Sends a request to the admin API once. */
    RawResponse tryAdmin(String method, String route, Map<String, ?> document) {
        RawRequest request = anyHost().root.admin(method, "/v1/" + route);
        return excuseKeyChange(send(
                document.isEmpty() ? request : request.body(JsonMapper.shared().writeValueAsString(document))));
    }

    RawResponse insistAdmin(String method, String route, Map<String, ?> document) {
        return insist(method + " " + route, () -> tryAdmin(method, route, document));
    }

    /** Repeats a request to the admin API, which must succeed. */
    JsonNode admin(String method, String route, Map<String, ?> document) {
        return json(succeeded(method + " " + route, insistAdmin(method, route, document)));
    }

    JsonNode get(String route) {
        return admin("GET", route, Map.of());
    }

    List<JsonNode> list(String route) {
        return get(route).path("items").valueStream().toList();
    }

    /** All pages of a route that takes its position in the body. */
    List<JsonNode> pages(String route, Map<String, ?> document) {
        List<JsonNode> pages = new ArrayList<>();
        Map<String, Object> request = new HashMap<>(document);
        request.put("after", "");
        do {
            pages.add(admin("POST", route, request));
            request.put("after", pages.getLast().path("next").asString(""));
        } while (!"".equals(request.get("after")));
        return pages;
    }

    static RawResponse insist(String request, Supplier<RawResponse> attempt) {
        AtomicReference<RawResponse> last = new AtomicReference<>();
        Waits.untilNone(request + " is answered", () -> {
            last.set(attempt.get());
            return isPassing(last.get()) ? describe(last.get()) : "";
        });
        return last.get();
    }

    private RawResponse succeeded(String request, RawResponse answer) {
        if (answer.status() >= 300) {
            throw new AssertionError(name + ": " + request + " got " + describe(answer));
        }
        return answer;
    }

    /** Whether a fault or a step of the clock explains the answer. */
    static boolean isPassing(RawResponse answer) {
        return answer.status() > 500
                || (answer.status() == 403 && SKEWED.matcher(answer.text()).find());
    }

    static JsonNode json(RawResponse answer) {
        return answer.body().length == 0
                ? JsonMapper.shared().missingNode()
                : JsonMapper.shared().readTree(answer.body());
    }

    static String describe(RawResponse answer) {
        String text = answer.status() < 300 ? "" : Objects.requireNonNullElse(answer.element("Message"), answer.text());
        return (answer.status() + " " + (answer.status() < 300 ? "" : answer.code()) + " " + text).strip();
    }

    static String md5(byte[] bytes) {
        return Base64.getEncoder().encodeToString(RawRequest.digest("MD5", bytes));
    }

    @Override
    public String toString() {
        return name;
    }

    @Override
    public void close() throws IOException {
        hosts.forEach(Host::kill);
        for (Host host : hosts) {
            host.close();
        }
    }
}
