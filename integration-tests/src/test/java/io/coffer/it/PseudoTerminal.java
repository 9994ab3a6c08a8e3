package io.coffer.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A command of Coffer at a real terminal, at which a test answers one question after another. */
public final class PseudoTerminal implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private final Path screen;
    private final Process process;
    private int read;

    PseudoTerminal(Path directory, Map<String, String> environment, String words) throws IOException {
        this(directory, environment, List.of(CofferCommand.program().toString()), words);
    }

    /** @param program the words of the command that need quotes in a shell */
    public PseudoTerminal(Path directory, Map<String, String> environment, List<String> program, String words)
            throws IOException {
        screen = Files.createTempFile(directory, "screen", "");
        ProcessBuilder builder = CofferCommand.process(List.of(
                        "script",
                        "--quiet",
                        "--return",
                        "--command",
                        "exec '" + String.join("' '", program) + "' " + words,
                        "/dev/null"))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(screen.toFile());
        builder.environment().putAll(environment);
        builder.environment().putAll(Map.of("TERM", "dumb", "LC_ALL", "C.UTF-8"));
        process = builder.start();
    }

    public String screen() throws IOException {
        return new String(Files.readAllBytes(screen), StandardCharsets.UTF_8);
    }

    /** Waits for the next match, and returns its last group. */
    public String expect(String regex) throws IOException {
        Matcher matcher = Pattern.compile(regex).matcher("");
        await().atMost(PATIENCE)
                .pollInSameThread()
                .untilAsserted(() -> assertThat(
                                !process.isAlive() || matcher.reset(screen()).find(read))
                        .as("%s in %s", regex, screen())
                        .isTrue());
        assertThat(matcher.reset(screen()).find(read))
                .as("%s in %s", regex, screen())
                .isTrue();
        read = matcher.end();
        return matcher.group(matcher.groupCount());
    }

    /** Each line has a part of the next question, a bar, and the answer. */
    public void answer(String lines) throws IOException {
        for (String line : lines.lines().toList()) {
            String[] parts = line.split("\\|", -1);
            assertThat(expect("(?m)^[^\\n]*(?:]|:) \\z")).as("%s", screen()).contains(parts[0].strip());
            process.getOutputStream().write((parts[1].strip() + '\n').getBytes(StandardCharsets.UTF_8));
            process.getOutputStream().flush();
        }
    }

    public int exitCode() throws InterruptedException, IOException {
        assertThat(process.waitFor(PATIENCE)).as("%s", screen()).isTrue();
        return process.exitValue();
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }
}
