package io.coffer.gateway.access.federation;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.seal.Hmacs;
import io.coffer.common.text.SecretText;
import io.coffer.gateway.access.auth.Secret;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.json.JsonException;
import io.coffer.gateway.core.json.JsonReader;
import io.coffer.gateway.core.outbound.Outbound;
import io.coffer.gateway.core.outbound.WebAnswer;
import io.coffer.gateway.core.outbound.WebClient;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeParseException;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Asks the cloud's Keystone as Coffer's service user. An empty result is Keystone's own refusal. Every other failure is ServiceUnavailable, so
 * that no client takes a busy or misconfigured Keystone for a wrong key. Thread-safe.
 */
final class KeystoneClient implements Measured {
    private static final Logger LOG = LoggerFactory.getLogger(KeystoneClient.class);

    private static final int MAX_ANSWER_BYTES = 256 << 10;

    /** A failed login of the service user is not repeated earlier, because Keystone may lock the user out. */
    private static final Duration LOGIN_PAUSE = Duration.ofSeconds(5);

    private static final Duration WARN_EVERY = Duration.ofMinutes(1);
    private static final int UNAUTHORIZED = 401;
    private static final int NOT_FOUND = 404;
    private static final Map<String, String> JSON = Map.of("Content-Type", "application/json");

    private final MetricSet metrics = new MetricSet();
    private final LongAdder calls = metrics.counter(
            "coffer.keystone.calls", "Questions to the cloud's Keystone about tokens, EC2 credentials and projects");
    private final LongAdder failures = metrics.counter(
            "coffer.keystone.failures",
            "Questions that the cloud's Keystone has not answered, so that clients got 503");
    private final Sources sources;
    private final KeystoneSettings settings;
    private final WebClient web;
    private final InstantSource clock;
    private final ReentrantLock login = new ReentrantLock();

    // Both are guarded by the lock.
    private String serviceToken = "";
    private long failedMillis;

    private volatile long warnedMillis;

    /**
     * A user with its roles in one project.
     *
     * @param secret the secret of an EC2 credential; empty for a token
     */
    record Subject(String project, String user, Set<String> roles, long expiresMillis, Secret secret) {}

    @FunctionalInterface
    private interface Asking<T> {
        T ask() throws IOException;
    }

    KeystoneClient(Sources sources, Outbound outbound, InstantSource clock) {
        this.sources = sources;
        this.settings = sources.settings().keystone();
        this.web = new WebClient(
                outbound.configured(),
                sources.trust(settings.ca(), settings.caFile()),
                settings.timeout(),
                MAX_ANSWER_BYTES);
        this.clock = clock;
    }

    /** @param allowExpired whether Keystone is to accept a token for some time after its expiry, unless it was revoked */
    Optional<Subject> ofToken(String token, boolean allowExpired) throws RequestException {
        return counted(() -> {
            WebAnswer answer = get(
                    "/auth/tokens?nocatalog" + (allowExpired ? "&allow_expired=true" : ""),
                    Map.of("X-Subject-Token", token));
            return answer.status() == NOT_FOUND ? Optional.empty() : Optional.of(subject(answer, ""));
        });
    }

    /** Fetches the secret, and signs a text with it, because only a signature makes Keystone check the user and tell its roles. */
    Optional<Subject> ofAccessKey(String accessKey) throws RequestException {
        return counted(() -> {
            WebAnswer stored = get("/credentials/" + digest(accessKey), Map.of());
            if (stored.status() == NOT_FOUND) {
                return Optional.empty();
            }
            byte[] blob = utf8(document(stored).path("credential").path("blob").asString(""));
            String secret = parse(blob).path("secret").asString("");
            if (secret.isEmpty()) {
                return Optional.empty();
            }
            byte[] text = utf8("Coffer " + clock.millis());
            ObjectNode proof = JsonNodeFactory.instance.objectNode();
            proof.putObject("credentials")
                    .put("access", accessKey)
                    .put("token", Base64.getUrlEncoder().encodeToString(text))
                    .put("signature", Base64.getEncoder().encodeToString(Hmacs.sign(Hmacs.SHA_1, utf8(secret), text)));
            WebAnswer answer = web.post(uri("/s3tokens"), withToken(JSON, serviceToken("")), utf8(proof.toString()));
            return answer.status() == UNAUTHORIZED || answer.status() == NOT_FOUND
                    ? Optional.empty()
                    : Optional.of(subject(answer, secret));
        });
    }

    boolean hasProject(String id) throws RequestException {
        return counted(() -> {
            WebAnswer answer = get("/projects/" + id, Map.of());
            return answer.status() != NOT_FOUND && document(answer).has("project");
        });
    }

    /** Keystone's id of an EC2 credential is this digest of its access key. */
    static String digest(String text) {
        return HexFormat.of().formatHex(ChecksumAlgorithm.SHA256.digest(utf8(text)));
    }

    private <T> T counted(Asking<T> question) throws RequestException {
        calls.increment();
        try {
            return question.ask();
        } catch (IOException e) {
            failures.increment();
            if (Math.abs(clock.millis() - warnedMillis) >= WARN_EVERY.toMillis()) {
                warnedMillis = clock.millis();
                LOG.warn("a request to Keystone failed: {}", e.getMessage());
            }
            throw new RequestException(
                            RequestError.SERVICE_UNAVAILABLE, "Keystone cannot be asked now. Please try again.")
                    .because("Keystone cannot be asked: " + e.getMessage());
        }
    }

    /** Logs in again if the service user's token has ended. */
    private WebAnswer get(String path, Map<String, String> headers) throws IOException {
        String token = serviceToken("");
        WebAnswer answer = web.get(uri(path), withToken(headers, token));
        return answer.status() == UNAUTHORIZED ? web.get(uri(path), withToken(headers, serviceToken(token))) : answer;
    }

    private static Map<String, String> withToken(Map<String, String> headers, String token) {
        Map<String, String> all = new HashMap<>(headers);
        all.put("X-Auth-Token", token);
        return all;
    }

    /** @param ended a token that must not be returned again */
    private String serviceToken(String ended) throws IOException {
        login.lock();
        try {
            if (serviceToken.isEmpty() || serviceToken.equals(ended)) {
                serviceToken = "";
                if (Math.abs(clock.millis() - failedMillis) < LOGIN_PAUSE.toMillis()) {
                    throw new IOException("the login of the service user has just failed");
                }
                try {
                    serviceToken = logIn();
                } catch (IOException e) {
                    failedMillis = clock.millis();
                    throw e;
                }
            }
            return serviceToken;
        } finally {
            login.unlock();
        }
    }

    String logIn() throws IOException {
        List<String> passwords = SecretText.candidates(sources.keystonePassword());
        WebAnswer first = logIn(passwords.getFirst());
        WebAnswer answer = passwords.size() > 1 && first.status() == 401 ? logIn(passwords.getLast()) : first;
        return answer.header("X-Subject-Token")
                .filter(_ -> answer.isSuccess())
                .orElseThrow(() -> new IOException(
                        "it has answered the login of " + settings.user() + " with status " + answer.status()));
    }

    private WebAnswer logIn(String password) throws IOException {
        ObjectNode request = JsonNodeFactory.instance.objectNode();
        ObjectNode auth = request.putObject("auth");
        ObjectNode identity = auth.putObject("identity");
        identity.putArray("methods").add("password");
        inDomain(identity.putObject("password").putObject("user"), settings.user())
                .put("password", password);
        inDomain(auth.putObject("scope").putObject("project"), settings.project());
        return web.post(uri("/auth/tokens?nocatalog"), JSON, utf8(request.toString()));
    }

    private ObjectNode inDomain(ObjectNode thing, String name) {
        thing.put("name", name).putObject("domain").put("name", settings.domain());
        return thing;
    }

    private URI uri(String path) {
        return URI.create(settings.url().replaceFirst("/$", "") + path);
    }

    private static Subject subject(WebAnswer answer, String secret) throws IOException {
        JsonNode token = document(answer).path("token");
        Set<String> roles = new HashSet<>();
        token.path("roles")
                .forEach(role -> roles.add(role.path("name").asString("").toLowerCase(Locale.ROOT)));
        try {
            return new Subject(
                    token.path("project").path("id").asString(""),
                    token.path("user").path("id").asString(""),
                    roles,
                    Instant.parse(token.path("expires_at").asString("")).toEpochMilli(),
                    Secret.of(secret));
        } catch (DateTimeParseException e) {
            throw new IOException("its answer describes no token", e);
        }
    }

    private static JsonNode document(WebAnswer answer) throws IOException {
        if (!answer.isSuccess()) {
            throw new IOException("it has answered with status " + answer.status());
        }
        return parse(answer.body());
    }

    private static JsonNode parse(byte[] document) throws IOException {
        try {
            return JsonReader.tree(document);
        } catch (JsonException e) {
            throw new IOException("its answer is not JSON", e);
        }
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }
}
