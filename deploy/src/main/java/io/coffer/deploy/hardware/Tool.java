package io.coffer.deploy.hardware;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** Runs a program without a shell, with limits on its time and its output. Thread-safe. */
final class Tool {
    private static final int MAX_OUTPUT_BYTES = 1 << 20;

    private final String program;
    private final Duration limit;

    /** A process that waits for a broken device survives being killed. It gets no successor while it lives, so they cannot pile up. */
    private final Map<List<String>, Process> killed = new ConcurrentHashMap<>();

    record Output(int exitCode, String text, String errors) {}

    Tool(String program, Duration limit) {
        this.program = program;
        this.limit = limit;
    }

    /** Like {@link #run}, but an exit code other than 0 is a failure. */
    String require(List<String> arguments) throws IOException, InterruptedException {
        Output output = run(arguments);
        if (output.exitCode != 0) {
            throw new IOException(program + " ended with code " + output.exitCode + ": "
                    + (output.errors.isBlank() ? output.text : output.errors).strip());
        }
        return output.text;
    }

    Output run(List<String> arguments) throws IOException, InterruptedException {
        killed.values().removeIf(process -> !process.isAlive());
        if (killed.containsKey(arguments)) {
            throw new IOException("an earlier call of " + program + " still hangs");
        }
        ProcessBuilder builder = new ProcessBuilder(
                        Stream.concat(Stream.of(program), arguments.stream()).toList())
                .redirectInput(new File("/dev/null"));
        builder.environment().keySet().retainAll(List.of("PATH"));
        long deadline = System.nanoTime() + limit.toNanos();
        Process process = builder.start();
        try {
            FutureTask<String> text = read(process.getInputStream());
            FutureTask<String> errors = read(process.getErrorStream());
            if (!process.waitFor(limit)) {
                throw new TimeoutException();
            }
            return new Output(
                    process.exitValue(),
                    text.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS),
                    errors.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS));
        } catch (TimeoutException e) {
            throw new IOException(program + " did not finish within " + limit.toSeconds() + " s", e);
        } catch (ExecutionException e) {
            throw new IOException("the output of " + program + " cannot be read: " + e.getCause(), e);
        } finally {
            if (process.isAlive()) {
                List<ProcessHandle> children = process.descendants().toList();
                process.toHandle().destroyForcibly();
                children.forEach(ProcessHandle::destroyForcibly);
                killed.put(arguments, process);
            }
        }
    }

    private static FutureTask<String> read(InputStream stream) {
        FutureTask<String> task = new FutureTask<>(() -> {
            try (stream) {
                byte[] bytes = stream.readNBytes(MAX_OUTPUT_BYTES + 1);
                if (bytes.length > MAX_OUTPUT_BYTES) {
                    throw new IOException("it is longer than " + MAX_OUTPUT_BYTES + " bytes");
                }
                return new String(bytes, StandardCharsets.UTF_8);
            }
        });
        Thread.ofPlatform().daemon().name("tool-output").start(task);
        return task;
    }
}
