package io.coffer.common.io;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Runs a program without a shell, with limits on its time and its output. Thread-safe. */
public final class Tool {
    private static final int MAX_OUTPUT_BYTES = 1 << 20;

    /** A child may keep an output open after the program has ended. */
    private static final Duration OUTPUT_WAIT = Duration.ofSeconds(3);

    private final String program;
    private final Duration limit;
    private final int maxOutputBytes;
    private final Predicate<String> inherited;

    /** A process that waits for a broken device survives being killed. It gets no successor while it lives, so they cannot pile up. */
    private final Map<List<String>, Process> killed = new ConcurrentHashMap<>();

    /** The result of a program that has ended in time. */
    public record Output(int exitCode, String text, String errors) {}

    /** The program gets no environment variable but {@code PATH}. */
    public Tool(String program, Duration limit) {
        this(program, limit, "PATH"::equals);
    }

    /** @param inherited selects the environment variables that the program gets, by their names */
    public Tool(String program, Duration limit, Predicate<String> inherited) {
        this(program, limit, MAX_OUTPUT_BYTES, inherited);
    }

    public Tool(String program, Duration limit, int maxOutputBytes, Predicate<String> inherited) {
        this.program = program;
        this.limit = limit;
        this.maxOutputBytes = maxOutputBytes;
        this.inherited = inherited;
    }

    /** Like {@link #run}, but an exit code other than 0 is a failure. */
    public String require(List<String> arguments) throws IOException, InterruptedException {
        Output output = run(arguments);
        if (output.exitCode != 0) {
            throw new IOException(program + " ended with code " + output.exitCode + ": "
                    + (output.errors.isBlank() ? output.text : output.errors).strip());
        }
        return output.text;
    }

    /** @throws IOException with a {@link TimeoutException} as its cause if the program was killed at the time limit */
    public Output run(List<String> arguments) throws IOException, InterruptedException {
        killed.values().removeIf(process -> !process.isAlive());
        if (killed.containsKey(arguments)) {
            throw new IOException("an earlier call of " + program + " still hangs");
        }
        ProcessBuilder builder = new ProcessBuilder(
                        Stream.concat(Stream.of(program), arguments.stream()).toList())
                .redirectInput(new File("/dev/null"));
        builder.environment().keySet().removeIf(inherited.negate());
        Process process = builder.start();
        try {
            Capture text = new Capture(process.getInputStream());
            Capture errors = new Capture(process.getErrorStream());
            if (!process.waitFor(limit)) {
                throw new IOException(
                        program + " did not finish within " + limit.toSeconds() + " s", new TimeoutException());
            }
            return new Output(process.exitValue(), text.get(), errors.get());
        } finally {
            if (process.isAlive()) {
                List<ProcessHandle> children = process.descendants().toList();
                process.toHandle().destroyForcibly();
                children.forEach(ProcessHandle::destroyForcibly);
                killed.put(arguments, process);
            }
        }
    }

    /** Reads one output, and closes it at the limit, which ends a program that keeps writing. */
    private final class Capture {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private final Thread reader;
        private volatile String failure = "";

        Capture(InputStream stream) {
            reader = Thread.ofPlatform().daemon().name("tool-output").start(() -> read(stream));
        }

        private void read(InputStream stream) {
            try (stream) {
                byte[] piece = new byte[8192];
                for (int count = stream.read(piece); count >= 0; count = stream.read(piece)) {
                    if (bytes.size() + count > maxOutputBytes) {
                        throw new IOException("it is longer than " + maxOutputBytes + " bytes");
                    }
                    bytes.write(piece, 0, count);
                }
            } catch (IOException e) {
                failure = String.valueOf(e.getMessage());
            }
        }

        String get() throws IOException, InterruptedException {
            reader.join(OUTPUT_WAIT);
            if (!failure.isEmpty()) {
                throw new IOException("the output of " + program + " cannot be read: " + failure);
            }
            return bytes.toString(StandardCharsets.UTF_8);
        }
    }
}
