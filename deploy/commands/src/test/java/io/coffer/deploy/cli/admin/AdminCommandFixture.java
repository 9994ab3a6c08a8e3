package io.coffer.deploy.cli.admin;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.account.Account;
import io.coffer.deploy.cli.admin.client.Terminal;
import io.coffer.gateway.access.auth.AuthSettings;
import io.coffer.gateway.access.auth.Authenticator;
import io.coffer.gateway.access.auth.Credential;
import io.coffer.gateway.access.auth.Secret;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.admin.AdminService;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ExpectedRevision;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.sender.Identity;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Runs commands against a server that answers what it is told and verifies every signature. */
public abstract class AdminCommandFixture {
    private static final Account ROOT =
            new Account(new AccountId("000000000001"), "f".repeat(64), "root", "", true, true, 0);

    /** The secrets of the keys that work. That of ROOT serves for all keys that are not listed. */
    protected final Map<String, String> secrets = new HashMap<>(Map.of("ROOT", "the-secret"));

    protected Runnable afterRefusal = () -> {};
    private final Authenticator authenticator = new Authenticator(
            AuthSettings.DEFAULT.withServices(List.of(AdminService.SIGNING_SERVICES.getFirst())),
            key -> Optional.ofNullable(secrets.getOrDefault(key, secrets.get("ROOT")))
                    .map(secret -> new Credential(
                            new Identity.Signed(ROOT, key), Secret.of(secret), "", 0, Long.MAX_VALUE, null)));
    protected final List<String> requests = new ArrayList<>();
    /** The revisions that requests have expected. */
    protected final List<String> revisions = new ArrayList<>();

    protected final Map<String, String> answers = new HashMap<>();

    /** Each of these replaces an answer after its first use. */
    protected final Map<String, String> laterAnswers = new HashMap<>();

    /** Each of these runs after its request. */
    protected final Map<String, Runnable> effects = new HashMap<>();

    protected final StringWriter out = new StringWriter();
    protected final StringWriter err = new StringWriter();
    protected final Map<String, String> environment = new HashMap<>();
    final List<String> questions = new ArrayList<>();
    private Terminal terminal = Terminal.NONE;
    HttpServer server;

    @TempDir
    protected Path working;

    @BeforeEach
    protected void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
        environment.put(
                "COFFER_ADMIN", "http://127.0.0.1:" + server.getAddress().getPort());
        environment.put("COFFER_ROOT_ACCESS_KEY", "ROOT");
        environment.put("COFFER_ROOT_SECRET_KEY", "the-secret");
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void answer(HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        String target = exchange.getRequestURI().toString();
        String request = exchange.getRequestMethod() + " " + target;
        Headers.Builder headers = new Headers.Builder();
        exchange.getRequestHeaders().forEach((name, values) -> values.forEach(value -> headers.add(name, value)));
        String answer;
        int status = 200;
        try {
            authenticator.authenticate(
                    Request.parse(exchange.getRequestMethod(), target, headers.build(), null),
                    System.currentTimeMillis());
            requests.add(body.isEmpty() ? request : request + " " + body);
            revisions.addAll(headers.build().all(ExpectedRevision.HEADER));
            answer = answers.getOrDefault(request, "");
            answers.computeIfPresent(request, laterAnswers::getOrDefault);
            effects.getOrDefault(request, () -> {}).run();
            if (answer.startsWith("!")) {
                status = 409;
                answer = answer.substring(1);
            } else if (answer.isEmpty()) {
                status = 204;
            }
        } catch (RequestException e) {
            afterRefusal.run();
            status = 403;
            answer = "{\"error\":{\"code\":\"x\",\"message\":\"" + e.getMessage() + "\"}}";
        }
        byte[] bytes = answer.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    /** Runs the following commands at a terminal, where every question gets this answer. */
    protected void type(String answer) {
        terminal = new Terminal() {
            @Override
            public boolean isPresent() {
                return true;
            }

            @Override
            public String ask(String prompt) {
                questions.add(prompt);
                return answer;
            }
        };
    }

    protected int run(String... arguments) {
        AdminCommand admin = new AdminCommand(environment, working.toFile(), working.toFile());
        admin.askAt(terminal);
        return admin.commandLine(arguments)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .setExecutionExceptionHandler((failure, _, _) -> {
                    err.write(failure.getMessage());
                    return 1;
                })
                .execute(arguments);
    }
}
