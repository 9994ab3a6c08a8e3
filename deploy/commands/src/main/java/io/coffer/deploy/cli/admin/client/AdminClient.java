package io.coffer.deploy.cli.admin.client;

import com.google.common.base.Throwables;
import io.coffer.deploy.client.Answers;
import io.coffer.deploy.client.StoreClient;
import io.coffer.deploy.config.RootCredentials;
import io.coffer.deploy.observe.StandardStreams;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.outbound.Failures;
import io.coffer.gateway.core.outbound.Trust;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;

/**
 * A command's view of the admin API: it calls a {@link StoreClient}, and words every failure as an {@link AdminFailure}. Used by one command.
 *
 * <p>An answer with a secret makes the file of standard output private, before any command can print it there.
 */
public final class AdminClient implements AutoCloseable {
    /** The region that requests are signed for. The admin API accepts any region. */
    public static final String REGION = "us-east-1";

    private static final List<String> NAMED_WITH_SLASHES = List.of("disks", "hosts", "orphans");

    /** The members in which the answer to a change has a secret, at any depth. */
    private static final List<String> SECRETS =
            List.of("secretKey", "secret", "signingSecret", "token", "seed", "joinLine", "recoveryCodes");

    /** At the top of such an answer, these are a recovery key and a link. */
    private static final List<String> SECRETS_AT_TOP = List.of("key", "url");

    private static final int MAX_EDITS = 5;

    private static final byte[] NO_BODY = {};
    private static final JsonMapper JSON = JsonMapper.shared();

    private final URI server;
    private final StoreClient store;

    public AdminClient(URI server, String accessKey, String secretKey, Trust trust, InstantSource clock) {
        this(new StoreClient.Target(server, REGION, accessKey, secretKey, "", trust, clock));
    }

    public AdminClient(StoreClient.Target target) {
        this.server = target.address();
        this.store = new StoreClient(target);
    }

    /** A client that asks for a one-time code at this process's terminal if the store requires one, or takes it from the environment. */
    public static AdminClient attended(
            URI server, RootCredentials root, Trust trust, InstantSource clock, Map<String, String> environment) {
        StoreClient.Target key =
                new StoreClient.Target(server, REGION, root.accessKey(), root.secretKey(), "", trust, clock);
        return new AdminClient(key.with(new CodeSessions(key, environment, new ProcessTerminal())));
    }

    public JsonNode get(String... path) throws AdminFailure {
        return getWith(Map.of(), path);
    }

    /** A GET, whose answer is read as the record of its route. */
    public <T extends Record> T get(Class<T> type, String... path) throws AdminFailure {
        return Answers.read(type, get(path));
    }

    /** The secret key in the form in which it has signed the last call. */
    public String secretKey() {
        return store.secretKey();
    }

    /** Waits longer for the answers to the following calls. */
    public void waitUpTo(Duration patience) {
        store.waitUpTo(patience);
    }

    /** A GET with parameters. */
    public JsonNode getWith(Map<String, ?> parameters, String... path) throws AdminFailure {
        return require(call("GET", path, parameters, NO_BODY));
    }

    public JsonNode post(Map<String, ?> document, String... path) throws AdminFailure {
        return require(send("POST", document, path));
    }

    /** A POST, whose answer is read as the record of its route. */
    public <T extends Record> T post(Class<T> type, Map<String, ?> document, String... path) throws AdminFailure {
        return Answers.read(type, post(document, path));
    }

    /** Sends a request without a body, and ignores its answer. */
    public void submit(String method, String... path) throws AdminFailure {
        ask(method, Map.of(), path);
    }

    /** Sends a request without a body. Returns null if the answer is empty. */
    @Nullable
    public JsonNode ask(String method, Map<String, String> parameters, String... path) throws AdminFailure {
        return call(method, path, parameters, NO_BODY);
    }

    /** Stores a document with PUT. */
    public void put(Map<String, ?> document, String... path) throws AdminFailure {
        send("PUT", document, path);
    }

    /**
     * Stores a document with PUT, provided that the stored one still has this revision. Call it within {@link #edit}.
     *
     * @param revision empty if the store's release has none
     */
    public @Nullable JsonNode replace(String revision, Map<String, ?> document, String... path) throws AdminFailure {
        return call("PUT", path, Map.of(), JSON.writeValueAsBytes(document), revision);
    }

    /** Reads a document, and {@linkplain #replace replaces} it with a changed one. */
    @FunctionalInterface
    public interface Edit {
        void run() throws AdminFailure;
    }

    /** Makes an edit, and makes it again whenever somebody else has changed the document between its read and its write. */
    public void edit(Edit edit) throws AdminFailure {
        for (int attempt = 0; attempt < MAX_EDITS; attempt++) {
            try {
                edit.run();
                return;
            } catch (AdminFailure refusal) {
                if (!refusal.is(RequestError.PRECONDITION_FAILED)) {
                    throw refusal;
                }
            }
        }
        throw new AdminFailure(
                "nothing was saved, because somebody else keeps changing the same thing: run the command again",
                RequestError.PRECONDITION_FAILED.code());
    }

    /** Sends a document. Returns null if the answer is empty. */
    public @Nullable JsonNode send(String method, Map<String, ?> document, String... path) throws AdminFailure {
        return call(method, path, Map.of(), JSON.writeValueAsString(document).getBytes(StandardCharsets.UTF_8));
    }

    /** A call with parameters and a body. The result is a missing node if it answers nothing. */
    public JsonNode sendWith(String method, Map<String, ?> parameters, Map<String, ?> document, String... path)
            throws AdminFailure {
        return Objects.requireNonNullElse(
                call(method, path, parameters, JSON.writeValueAsBytes(document)), JSON.missingNode());
    }

    /** All items of a list. */
    public ArrayNode list(Map<String, String> parameters, String... path) throws AdminFailure {
        ArrayNode all = JSON.createArrayNode();
        pages(parameters, items -> items.forEach(all::add), path);
        return all;
    }

    /** All items of a list, as the records of its route. */
    public <T extends Record> List<T> list(Class<T> type, Map<String, String> parameters, String... path)
            throws AdminFailure {
        return Answers.readAll(type, list(parameters, path));
    }

    /**
     * One page of a list.
     *
     * @param next the parameter {@code after} of the next page; empty on the last one
     */
    public record Page(JsonNode items, String next) {}

    /** Reads one page of a list. */
    public Page page(String method, Map<String, ?> parameters, String... path) throws AdminFailure {
        JsonNode page = require(call(method, path, parameters, NO_BODY));
        return new Page(Answers.items(page), page.path("next").asString(""));
    }

    /** Passes the items of a list to the consumer, one page at a time. */
    public void pages(Map<String, ?> parameters, Consumer<JsonNode> items, String... path) throws AdminFailure {
        Map<String, Object> asked = new LinkedHashMap<>(parameters);
        String after;
        do {
            Page page = page("GET", asked, path);
            items.accept(page.items);
            after = page.next;
            asked.put("after", after);
        } while (!after.isEmpty());
    }

    private static String path(String... segments) throws AdminFailure {
        StringJoiner path = new StringJoiner("/");
        for (String segment : segments) {
            if (segment.contains("/") && !NAMED_WITH_SLASHES.contains(segments[0])) {
                throw new AdminFailure("'" + segment
                        + "' is not a name or an id, because it contains a slash; the 'list' command shows them");
            }
            path.add(segment);
        }
        return path.toString();
    }

    private JsonNode require(@Nullable JsonNode answer) throws AdminFailure {
        if (answer == null) {
            throw strange("an empty answer");
        }
        return answer;
    }

    private @Nullable JsonNode call(String method, String[] path, Map<String, ?> query, byte[] body)
            throws AdminFailure {
        return call(method, path, query, body, "");
    }

    private @Nullable JsonNode call(String method, String[] path, Map<String, ?> query, byte[] body, String revision)
            throws AdminFailure {
        return repeating(() -> {
            HttpResponse<byte[]> response =
                    exchange(method, path, query, body, revision, HttpResponse.BodyHandlers.ofByteArray());
            JsonNode answer = answer(response.statusCode(), response.body());
            if (answer != null && !method.equals("GET") && hasSecret(answer)) {
                StandardStreams.makeOutputPrivate();
            }
            return answer;
        });
    }

    private static boolean hasSecret(JsonNode answer) {
        return Stream.concat(
                        SECRETS.stream().flatMap(name -> answer.findValues(name).stream()),
                        SECRETS_AT_TOP.stream().map(answer::path))
                .anyMatch(value -> value.isString() ? !value.asString().isEmpty() : !value.isEmpty());
    }

    @FunctionalInterface
    private interface Call<T extends @Nullable Object> {
        T send() throws AdminFailure;
    }

    private <T extends @Nullable Object> T repeating(Call<T> call) throws AdminFailure {
        for (int attempt = 1; ; attempt++) {
            try {
                return call.send();
            } catch (AdminFailure refusal) {
                try {
                    if (!store.mayRepeat(attempt, refusal.code())) {
                        throw refusal;
                    }
                } catch (IOException e) {
                    throw new AdminFailure(String.valueOf(e.getMessage()), refusal.code());
                }
            }
        }
    }

    /** The answer of a route that exports a table. */
    public String csv(Map<String, ?> parameters, String... path) throws AdminFailure {
        return repeating(() -> {
            HttpResponse<byte[]> response =
                    exchange("GET", path, parameters, NO_BODY, "", HttpResponse.BodyHandlers.ofByteArray());
            if (!response.headers().firstValue("Content-Type").orElse("").startsWith("text/csv")) {
                answer(response.statusCode(), response.body());
                throw strange("an answer that isn't CSV");
            }
            return new String(response.body(), StandardCharsets.UTF_8);
        });
    }

    /** The answer of a route that sends a short file. */
    public byte[] bytes(Map<String, ?> parameters, String... path) throws AdminFailure {
        return repeating(() -> {
            HttpResponse<byte[]> response =
                    exchange("GET", path, parameters, NO_BODY, "", HttpResponse.BodyHandlers.ofByteArray());
            if (response.statusCode() != 200) {
                answer(response.statusCode(), response.body());
                throw strange("status " + response.statusCode());
            }
            return response.body();
        });
    }

    /** Streams the answer of a route that sends bytes into a file. */
    public void download(Map<String, ?> parameters, SavedFile target, String... path) throws AdminFailure {
        var _ = repeating(() -> {
            HttpResponse<InputStream> response =
                    exchange("GET", path, parameters, NO_BODY, "", HttpResponse.BodyHandlers.ofInputStream());
            try (InputStream body = response.body()) {
                if (response.statusCode() == 200) {
                    target.save(body);
                } else {
                    answer(response.statusCode(), body.readAllBytes());
                    throw strange("status " + response.statusCode());
                }
            } catch (IOException e) {
                throw new AdminFailure(target.file() + " was not saved: " + e.getMessage());
            }
            return target;
        });
    }

    private @Nullable JsonNode answer(int status, byte[] body) throws AdminFailure {
        JsonNode answer = parse(body);
        if (status / 100 != 2) {
            throw Optional.ofNullable(answer)
                    .flatMap(Answers::failure)
                    .filter(failure -> !failure.message().isEmpty())
                    .map(failure -> new AdminFailure(failure.message(), failure.code()))
                    .orElseGet(() -> strange("status " + status));
        }
        return answer;
    }

    private <T> HttpResponse<T> exchange(
            String method,
            String[] path,
            Map<String, ?> query,
            byte[] body,
            String revision,
            HttpResponse.BodyHandler<T> handler)
            throws AdminFailure {
        try {
            return store.api(method, path(path), query, body, revision, handler);
        } catch (ConnectException e) {
            throw unreachable("nothing answers there");
        } catch (HttpTimeoutException e) {
            throw unreachable("no answer in time");
        } catch (InterruptedIOException e) {
            throw unreachable("interrupted");
        } catch (SSLException e) {
            throw unreachable(
                    Throwables.getCausalChain(e).stream().anyMatch(CertificateException.class::isInstance)
                            ? "its certificate is not trusted (%s). Name the store's authority with --ca FILE, and use a host name of the certificate"
                                    .formatted(Failures.reason(e))
                            : Failures.reason(e) + " (if it has no TLS, the address is http://…)");
        } catch (IOException e) {
            // A server that requires TLS closes a plain connection without an answer.
            throw unreachable(e.getMessage()
                    + ("http".equalsIgnoreCase(server.getScheme())
                            ? " (if it has TLS, the address is https://…)"
                            : ""));
        }
    }

    private @Nullable JsonNode parse(byte[] body) throws AdminFailure {
        if (body.length == 0) {
            return null;
        }
        try {
            return JSON.readTree(body);
        } catch (JacksonException e) {
            throw strange("an answer that isn't JSON");
        }
    }

    private AdminFailure unreachable(String why) {
        return new AdminFailure("can't reach the admin interface at " + server + ": " + why);
    }

    private AdminFailure strange(String what) {
        return new AdminFailure(server + " is no admin interface of Coffer: it gave " + what
                + ". Check that this is the admin port (by default 9001), and not that of S3");
    }

    @Override
    public void close() {
        store.close();
    }
}
