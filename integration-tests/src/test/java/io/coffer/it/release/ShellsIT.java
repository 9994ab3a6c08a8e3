package io.coffer.it.release;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.coffer.common.suite.Suite;
import io.coffer.it.CofferCommand;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** Types into interactive shells at a terminal. The store is a stand-in, because a real one refuses most dangerous names. */
@Tag(Suite.RELEASE)
@SuppressWarnings("NullAway.Init")
final class ShellsIT {
    private static final String AWKWARD = "ann $(touch ran) `touch ran`;'\"!*\\ é";
    private static final Map<String, List<Map<String, String>>> LISTS = Map.of(
            "nodes", List.of(Map.of("nodeId", "1", "name", "data", "location", "s/r/store-1")),
            "disks", List.of(Map.of("node", "data", "path", "/disks/1")),
            "users", List.of(Map.of("name", AWKWARD), Map.of("name", "--force"), Map.of("name", "a\033[2J")),
            "buckets", List.of(Map.of("name", "photos")));

    private final List<String> deletions = new CopyOnWriteArrayList<>();
    private HttpServer store;

    @TempDir
    Path home;

    @BeforeEach
    void start() throws IOException {
        store = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        store.createContext("/", exchange -> {
            String last = exchange.getRequestURI().getPath().replaceFirst(".*/", "");
            if (exchange.getRequestMethod().equals("DELETE")) {
                deletions.add(last);
            }
            byte[] body = JsonMapper.shared().writeValueAsBytes(Map.of("items", LISTS.getOrDefault(last, List.of())));
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        store.start();
    }

    @AfterEach
    void stop() {
        store.stop(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"bash", "zsh", "fish"})
    void namesAreCompletedAsText(String shell) throws IOException {
        Path program = Files.writeString(home.resolve("coffer"), """
                #!/bin/sh
                [ "$1" != completion ] || exec '%s' "$@"
                (IFS='|'; printf '%%s\\n' "$*") >> typed
                """.formatted(CofferCommand.program()));
        assertThat(program.toFile().setExecutable(true)).isTrue();
        Files.createFile(home.resolve("state.yaml"));
        String load = switch (shell) {
            case "bash" -> "source <(coffer completion bash)";
            case "zsh" -> "coffer completion zsh > _coffer; fpath=($PWD $fpath); autoload compinit; compinit -u -D";
            default -> "coffer completion fish | source";
        };
        // A slow machine may miss the deadline of a completion.
        await().atMost(Duration.ofMinutes(3)).pollInSameThread().untilAsserted(() -> {
            Files.writeString(home.resolve("typed"), "");
            String screen = type(shell, load + """

                    coffer admin dis\tdrain store-1:/d\t
                    coffer admin user show \t
                    coffer admin quota show --bucket=p\t
                    coffer admin apply sta\t
                    """);
            assertThat(Files.readAllLines(home.resolve("typed")))
                    .as(screen)
                    .containsExactly(
                            "admin|disk|drain|store-1:/disks/1",
                            "admin|user|show|" + AWKWARD,
                            "admin|quota|show|--bucket=photos",
                            "admin|apply|state.yaml");
        });
        assertThat(home.resolve("ran")).doesNotExist();
    }

    @Test
    void aTypedDeletionAsksButOneInAScriptDoesNot() throws Exception {
        Files.createSymbolicLink(home.resolve("coffer"), CofferCommand.program());
        Files.writeString(home.resolve("script"), "coffer admin key delete scripted\necho ended\n");
        assertThat(type("bash", "sh script\n")).doesNotContain("[y/N]");
        assertThat(type("bash", "coffer admin key delete kept; exit\nn\n"))
                .contains("Delete the key kept? [y/N]", "nothing was changed");
        type("bash", "coffer admin key delete confirmed; exit\ny\n");
        assertThat(deletions).containsExactly("scripted", "confirmed");
    }

    @Test
    void aProgramThatProvidesATerminalGetsNoQuestion() throws Exception {
        Files.createSymbolicLink(home.resolve("coffer"), CofferCommand.program());
        assertThat(atTerminal("exec coffer admin key delete remote", "")).doesNotContain("[y/N]");
        assertThat(deletions).containsExactly("remote");
    }

    private String type(String shell, String keys) throws IOException, InterruptedException {
        return atTerminal(Map.of("bash", "bash --norc", "zsh", "zsh -f").getOrDefault(shell, "fish --no-config"), keys);
    }

    /** Returns the output of the terminal. */
    private String atTerminal(String command, String keys) throws IOException, InterruptedException {
        Path screen = home.resolve("screen");
        ProcessBuilder builder = CofferCommand.process(
                        List.of("timeout", "120", "script", "--quiet", "--command", command, "/dev/null"))
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(screen.toFile());
        builder.environment()
                .putAll(Map.of(
                        "HOME", home.toString(),
                        "PATH", home + ":" + System.getenv("PATH"),
                        "TERM", "dumb",
                        "LC_ALL", "C.UTF-8",
                        "COFFER_ADMIN", "http://127.0.0.1:" + store.getAddress().getPort(),
                        "COFFER_ACCESS_KEY", "key",
                        "COFFER_SECRET_KEY", "secret"));
        Process terminal = builder.start();
        try (var keyboard = terminal.getOutputStream()) {
            keyboard.write((keys + "exit\n").getBytes(UTF_8));
            keyboard.flush();
            terminal.waitFor();
        }
        return new String(Files.readAllBytes(screen), UTF_8);
    }
}
