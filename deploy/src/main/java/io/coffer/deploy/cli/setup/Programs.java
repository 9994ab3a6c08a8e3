package io.coffer.deploy.cli.setup;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Runs the programs of the operating system, without a shell. */
@FunctionalInterface
interface Programs {
    /** The exit code of a program that is not installed, as in a shell. */
    int MISSING = 127;

    /** Formatting a large disk is the slowest call. */
    Duration TIMEOUT = Duration.ofMinutes(15);

    int MAX_OUTPUT_BYTES = 16 << 20;

    record Result(int exitCode, String output, String errors) {}

    Result attempt(List<String> command) throws InterruptedException;

    /** Returns the output of a program that must succeed. */
    default String run(String... command) throws SetupException, InterruptedException {
        Result result = attempt(List.of(command));
        if (result.exitCode != 0) {
            throw new SetupException("'%s' failed with exit code %d: %s"
                    .formatted(String.join(" ", command), result.exitCode, result.errors.strip()));
        }
        return result.output.strip();
    }

    static Result execute(List<String> command) throws InterruptedException {
        Process process;
        try {
            ProcessBuilder builder = new ProcessBuilder(command);
            builder.environment().put("LC_ALL", "C");
            process = builder.start();
            process.getOutputStream().close();
        } catch (IOException e) {
            return new Result(MISSING, "", String.valueOf(e.getMessage()));
        }
        try {
            CompletableFuture<String> output = read(process.getInputStream());
            CompletableFuture<String> errors = read(process.getErrorStream());
            return process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                    ? new Result(process.exitValue(), output.join(), errors.join())
                    : new Result(1, "", "it did not end within " + TIMEOUT.toMinutes() + " minutes");
        } finally {
            process.destroy();
        }
    }

    private static CompletableFuture<String> read(InputStream stream) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try (stream) {
                        return new String(stream.readNBytes(MAX_OUTPUT_BYTES), StandardCharsets.UTF_8);
                    } catch (IOException e) {
                        return "";
                    }
                },
                Thread::startVirtualThread);
    }
}
